import { toBytes, toText } from '../../../base/bytes';
import { parseGnuOptions } from '../commands/options';
import { type Command, print } from '../context';
import { CommandError, usageExitCode } from '../errors';
import { randomOf } from '../random';
import { openToWrite } from '../redirections';
import type { ShellState } from '../shellState';
import { monthNames } from './dateText';
import { orInput, readNamed } from './lines';

// In this file, a line has one character for each byte.

const longNames = {
  check: 'c',
  'dictionary-order': 'd',
  'field-separator': 't',
  'general-numeric-sort': 'g',
  'human-numeric-sort': 'h',
  'ignore-case': 'f',
  'ignore-leading-blanks': 'b',
  key: 'k',
  'month-sort': 'M',
  'numeric-sort': 'n',
  output: 'o',
  'random-sort': 'R',
  reverse: 'r',
  stable: 's',
  unique: 'u',
  'version-sort': 'V',
};

type Comparison = (first: string, second: string) => number;

const byValue = <T>(first: T, second: T): number => Number(first > second) - Number(first < second);
const by =
  (valueOf: (text: string) => unknown): Comparison =>
  (first, second) =>
    byValue(valueOf(first), valueOf(second));

function numberOf(text: string, letters: string): number | bigint {
  const general = Number.parseFloat(text);
  if (letters.includes('g')) return Number.isNaN(general) ? Number.NEGATIVE_INFINITY : general;
  const [, digits = '', unit = ''] = /^\s*(-?\d*\.?\d*)([kKMGTP]?)/.exec(text)!;
  if (letters.includes('h') && unit) return (Number(digits) || 0) * 1024 ** ('KMGTP'.indexOf(unit.toUpperCase()) + 1);
  return /^-?\d{16,}$/.test(digits) ? BigInt(digits) : Number(digits) || 0;
}

/** In a version, numbers come before letters, and letters before other characters. */
const versionOf = (text: string): string =>
  text.replace(/(\d+)|[^a-z]/gi, (other, digits) => digits?.padStart(30, '0') ?? `~${other}`);

function comparisonOf(state: ShellState, letters: string): Comparison {
  if (/[ngh]/.test(letters)) return by((text) => numberOf(text, letters));
  if (letters.includes('M'))
    return by((text) => monthNames.findIndex((name) => new RegExp(`^\\s*${name.slice(0, 3)}`, 'i').test(text)));
  if (letters.includes('R')) {
    const [ranks, random] = [new Map<string, number>(), randomOf(state)];
    return by((text) => ranks.get(text) ?? ranks.set(text, random(2 ** 48)).get(text));
  }
  return by((text) => {
    const kept = letters.includes('d') ? text.replace(/[^a-z\d \t]/gi, '') : text;
    const cased = letters.includes('f') ? kept.replace(/[a-z]+/g, (word) => word.toUpperCase()) : kept;
    return letters.includes('V') ? versionOf(cased) : cased;
  });
}

/** The comparison for a key such as 2,2nr. Without a separator, a field begins with the blanks before it. */
function keyComparison(
  state: ShellState,
  key: string,
  separator: string | undefined,
  globalLetters: string,
): Comparison {
  const match = /^([1-9]\d*)(?:\.([1-9]\d*))?([bdfghMnRrV]*)(?:,(\d+)(?:\.(\d+))?([bdfghMnRrV]*))?$/.exec(key);
  if (!match) throw new CommandError(`invalid field specification '${key}'`, usageExitCode);
  const [, start, character = '1', startLetters = '', end, endCharacter, endLetters = ''] = match;
  const letters = startLetters + endLetters || globalLetters;
  const keyOf = (line: string) => {
    const fields = separator ? line.split(separator) : (line.match(/[ \t]*[^ \t]+|[ \t]+/g) ?? []);
    const lengthOf = (count: number) => fields.slice(0, count).join(separator ?? '').length;
    const startOf = (field: number) => {
      const index = lengthOf(field - 1) + Number(field > 1 && separator !== undefined);
      return letters.includes('b') ? index + line.slice(index).search(/[^ \t]|$/) : index;
    };
    const to =
      Number(endCharacter) > 0 ? startOf(Number(end)) + Number(endCharacter) : lengthOf(Number(end ?? fields.length));
    return line.slice(startOf(Number(start)) + Number(character) - 1, to);
  };
  const compare = comparisonOf(state, letters);
  const sign = letters.includes('r') ? -1 : 1;
  if (key === '1' && !letters.includes('b')) return (first, second) => sign * compare(first, second);
  return (first, second) => sign * compare(keyOf(first), keyOf(second));
}

/** Sorts by bytes, as in the locale C, so that the order is the same in every browser. */
export const sort: Command = async (context, args) => {
  const { options, operands, valuesOf } = parseGnuOptions(args, 'bcdfghk:Mno:Rrst:uV', longNames);
  const separator = options.get('t');
  if (separator !== undefined && toBytes(separator).length !== 1)
    throw new CommandError(`multi-character tab '${separator}'`, usageExitCode);
  const letters = [...options.keys()].join('');
  const comparisons = (options.has('k') ? valuesOf('k') : ['1']).map((key) =>
    keyComparison(context.state, key, separator, letters),
  );
  if (!/[su]/.test(letters))
    comparisons.push(keyComparison(context.state, '1', undefined, options.has('r') ? 'r' : ''));
  const compare: Comparison = (first, second) => comparisons.reduce((order, each) => order || each(first, second), 0);
  let text = '';
  for (const name of orInput(operands))
    text += toText(await readNamed(context, name), 'latin1').replace(/(?<=[^\n])$/, '\n');
  const lines = text.split('\n').slice(0, -1);
  if (options.has('c')) {
    const wrong = lines.findIndex((line, at) => at > 0 && compare(lines[at - 1]!, line) > (options.has('u') ? -1 : 0));
    if (wrong < 0) return 0;
    throw new CommandError(`${operands[0] ?? '-'}:${wrong + 1}: disorder: ${toText(toBytes(lines[wrong]!, 'latin1'))}`);
  }
  lines.sort(compare);
  const kept = options.has('u') ? lines.filter((line, at) => at === 0 || compare(lines[at - 1]!, line) !== 0) : lines;
  const file = options.get('o');
  const channels = file ? new Map([[1, openToWrite(context, file, { append: false })]]) : context.channels;
  await print({ ...context, channels }, toBytes(kept.map((line) => `${line}\n`).join(''), 'latin1'));
  return 0;
};
