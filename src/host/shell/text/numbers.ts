import { parseGnuOptions, parseOptions, wholeNumber } from '../commands/options';
import type { Command } from '../context';
import { CommandError } from '../errors';
import { randomOf } from '../random';
import { textOf } from '../rawBytes';
import { Printer, readNamed } from './lines';
import { floatText } from './numberFormats';

const decimalsOf = (word: string): number => word.split('.')[1]?.length ?? 0;

function formatterOf(format: string): (text: string) => string {
  const parts = /^((?:[^%]|%%)*)%([-+ #0]*)(\d*)(?:\.(\d*))?([efgEFG])((?:[^%]|%%)*)$/s.exec(format);
  if (!parts) throw new CommandError(`format '${format}' needs one of %g, %f and %e`);
  const [, before = '', flags = '', width, precision, letter = '', after = ''] = parts;
  const conversion = {
    flags,
    width: Number(width),
    precision: precision === undefined ? undefined : Number(precision),
    letter,
  };
  return (text) => before.replaceAll('%%', '%') + floatText(Number(text), conversion) + after.replaceAll('%%', '%');
}

/** It calculates with whole numbers, so that no step has a rounding error. */
export const seq: Command = async (context, args) => {
  const firstNegative = args.findIndex((word, at) => /^-\.?\d/.test(word) && !/^-[fs]$/.test(args[at - 1] ?? ''));
  const longNames = { 'equal-width': 'w', format: 'f', separator: 's' };
  const { options, operands } = parseOptions(
    firstNegative < 0 ? args : args.slice(0, firstNegative),
    'f:s:w',
    longNames,
  );
  const words = [...operands, ...(firstNegative < 0 ? [] : args.slice(firstNegative))];
  if (words.length === 0 || words.length > 3) throw new CommandError('usage: seq [FIRST [INCREMENT]] LAST');
  const wrong = words.find((word) => !/^[-+]?(?:\d+\.?\d*|\.\d+)$/.test(word));
  if (wrong !== undefined) throw new CommandError(`invalid floating point argument: '${wrong}'`);
  const texts = [words.length > 1 ? words[0]! : '1', words.length > 2 ? words[1]! : '1', words.at(-1)!];
  const scale = Math.max(...texts.map(decimalsOf));
  const decimals = Math.max(...texts.slice(0, 2).map(decimalsOf));
  const [first = 0n, step = 0n, last = 0n] = texts.map((word) =>
    BigInt(word.replace('.', '') + '0'.repeat(scale - decimalsOf(word))),
  );
  if (step === 0n) throw new CommandError(`invalid Zero increment value: '${texts[1]}'`);
  const plain = (number: bigint, width = 0) => {
    const digits = String(number < 0n ? -number : number).padStart(scale + 1, '0');
    const point = digits.length - scale;
    const text = digits.slice(0, point) + (decimals > 0 ? `.${digits.slice(point, point + decimals)}` : '');
    return number < 0n ? `-${text.padStart(width - 1, '0')}` : text.padStart(width, '0');
  };
  const typedWidths = [texts[0]!, texts[2]!].map((word) => (scale === 0 ? word.replace('+', '').length : 0));
  const width = options.has('w') ? Math.max(plain(first).length, plain(last).length, ...typedWidths) : 0;
  const format = options.has('f') ? formatterOf(options.get('f')!) : (text: string) => text;
  const isInRange = (number: bigint) => (step > 0n ? number <= last : number >= last);
  const printer = new Printer(context);
  for (let number = first; isInRange(number); number += step)
    await printer.write(format(plain(number, width)) + (isInRange(number + step) ? (options.get('s') ?? '\n') : '\n'));
  await printer.flush();
  return 0;
};

/** The greatest number of lines that one random number can choose from. */
const maxChoices = 2 ** 48;

/** It does not store a range, so `shuf -i 1-1000000000 -n 1` is fast. */
export const shuf: Command = async (context, args) => {
  const longNames = { echo: 'e', 'head-count': 'n', 'input-range': 'i', repeat: 'r' };
  const { options, operands } = parseGnuOptions(args, 'ei:n:r', longNames);
  const range = options.get('i');
  const extra = options.has('e') ? undefined : operands[range === undefined ? 1 : 0];
  if (extra !== undefined) throw new CommandError(`extra operand '${extra}'`);
  const [, from = '0', to] = /^(\d+)-(\d+)$/.exec(range ?? '') ?? [];
  const readsFile = range === undefined && !options.has('e');
  const lines = readsFile
    ? (textOf(await readNamed(context, operands[0] ?? '-')).match(/[^\n]*\n|[^\n]+/g) ?? [])
    : operands.map((word) => `${word}\n`);
  const size = range === undefined ? lines.length : Number(to) - Number(from) + 1;
  if (!(size >= 0 && size <= maxChoices)) throw new CommandError(`invalid input range: '${range}'`);
  const isRepeating = options.has('r');
  const wanted = options.has('n') ? wholeNumber(options.get('n')!) : Number.POSITIVE_INFINITY;
  if (wanted < 0) throw new CommandError(`invalid line count: '${wanted}'`);
  if (isRepeating && size === 0 && wanted > 0) throw new CommandError('no lines to repeat');
  const random = randomOf(context.state);
  const moved = new Map<number, number>();
  const printer = new Printer(context);
  for (let done = 0; done < (isRepeating ? wanted : Math.min(wanted, size)); done++) {
    const place = isRepeating ? random(size) : done + random(size - done);
    const index = moved.get(place) ?? place;
    if (!isRepeating) moved.set(place, moved.get(done) ?? done);
    await printer.write(
      range === undefined ? lines[index]!.replace(/\n?$/, '\n') : `${BigInt(from) + BigInt(index)}\n`,
    );
  }
  await printer.flush();
  return 0;
};
