import { parseGnuOptions, wholeNumber } from '../commands/options';
import { type Command, printLines } from '../context';
import { CommandError, ShellLimit } from '../errors';
import { bytesOf, textOf } from '../rawBytes';
import { forEachFile, LineReader, orInput, Printer, readNamed } from './lines';

/** Whether an index is in a list such as 1,3-5. @throws CommandError */
function selectionOf(list: string): (index: number) => boolean {
  const ranges = list.split(/[, ]/).map((range) => {
    const [isValid, first = '', last = first] = /^(?=.*\d)(\d*)(?:-(\d*))?$/.exec(range) ?? [];
    const [from, to] = [Number(first || 1), Number(last || Number.POSITIVE_INFINITY)];
    if (!isValid || from < 1 || to < from) throw new CommandError(`invalid range '${range}'. Counting begins at 1`);
    return { from, to };
  });
  return (index) => ranges.some(({ from, to }) => index + 1 >= from && index < to);
}

/** Like GNU's, it takes a byte as a character. */
const cut: Command = (context, args) => {
  const { options, operands } = parseGnuOptions(args, 'b:c:d:f:s', {
    bytes: 'b',
    characters: 'c',
    complement: 'complement',
    delimiter: 'd',
    fields: 'f',
    'only-delimited': 's',
    'output-delimiter': 'output-delimiter:',
  });
  const [list, otherList] = ['b', 'c', 'f'].flatMap((letter) => options.get(letter) ?? []);
  if (list === undefined || otherList !== undefined)
    throw new CommandError('you must specify one list of bytes, characters, or fields');
  if (!options.has('f') && ['d', 's', 'output-delimiter'].some((name) => options.has(name)))
    throw new CommandError('a delimiter may be specified only when operating on fields');
  const delimiter = options.get('d') ?? '\t';
  if (bytesOf(delimiter).length > 1) throw new CommandError('the delimiter must be a single character');
  const isListed = selectionOf(list);
  const isSelected = (_: unknown, index: number) => isListed(index) !== options.has('complement');
  const cutLine = (line: string) => {
    if (!options.has('f')) return `${textOf(bytesOf(line).filter(isSelected))}\n`;
    const fields = line.split(delimiter || '\0');
    if (fields.length === 1) return options.has('s') ? '' : `${line}\n`;
    return `${fields.filter(isSelected).join(options.get('output-delimiter') ?? (delimiter || '\0'))}\n`;
  };
  const printer = new Printer(context);
  return forEachFile(context, 'cut', orInput(operands), async (name) => {
    const reader = new LineReader(context, name, printer);
    for (let line = await reader.next(); line !== undefined; line = await reader.next())
      await printer.write(cutLine(line));
    await printer.flush();
  });
};

const uniq: Command = async (context, args) => {
  const longNames = { count: 'c', 'ignore-case': 'i', repeated: 'd', unique: 'u' };
  const { options, operands } = parseGnuOptions(args, 'cdf:is:uw:', longNames);
  if (operands.length > 1) throw new ShellLimit('this shell takes no output file. Use > instead');
  const [fields, skipped, compared] = ['f', 's', 'w'].map((letter) =>
    options.has(letter) ? wholeNumber(options.get(letter)!) : undefined,
  );
  const skippedFields = new RegExp(`^(?:[ \\t]*[^ \\t]*){${fields ?? 0}}`);
  const keyOf = (line: string) =>
    (options.has('i') ? line.toLowerCase() : line).replace(skippedFields, '').slice(skipped).slice(0, compared);
  const needsCount = ['c', 'd', 'u'].some((letter) => options.has(letter));
  const printer = new Printer(context);
  const reader = new LineReader(context, operands[0] ?? '-', printer);
  for (let line = await reader.next(); line !== undefined; ) {
    const first: string = line;
    let count = 0;
    if (!needsCount) await printer.write(`${first}\n`);
    for (; line !== undefined && keyOf(line) === keyOf(first); count++) line = await reader.next();
    if (needsCount && !options.has(count > 1 ? 'u' : 'd'))
      await printer.write(`${options.has('c') ? `${String(count).padStart(7)} ` : ''}${first}\n`);
  }
  await printer.flush();
  return 0;
};

const counters: Readonly<Record<string, (bytes: Uint8Array) => number>> = {
  l: (bytes) => bytes.reduce((count, byte) => count + Number(byte === 0x0a), 0),
  w: (bytes) => textOf(bytes).match(/\S+/g)?.length ?? 0,
  m: (bytes) => textOf(bytes).match(/\P{Cs}/gu)?.length ?? 0,
  c: (bytes) => bytes.length,
};

const wc: Command = async (context, args) => {
  const { options, operands } = parseGnuOptions(args, 'clmw', { bytes: 'c', chars: 'm', lines: 'l', words: 'w' });
  const letters = Object.keys(counters).filter((letter) => (options.size > 0 ? options.has(letter) : letter !== 'm'));
  const rows: { readonly name: string; readonly counts: readonly number[] }[] = [];
  let size = 0;
  const exitCode = await forEachFile(context, 'wc', orInput(operands), async (name) => {
    const bytes = await readNamed(context, name);
    size += bytes.length;
    rows.push({ name, counts: letters.map((letter) => counters[letter]!(bytes)) });
  });
  const totalOf = (_: string, index: number) => rows.reduce((sum, { counts }) => sum + counts[index]!, 0);
  if (operands.length > 1) rows.push({ name: 'total', counts: letters.map(totalOf) });
  // GNU's columns are wide enough for the size of the files. It does not know the size of a pipe.
  const fullWidth = Math.max(String(size).length, orInput(operands).includes('-') ? 7 : 1);
  const width = letters.length === 1 && operands.length < 2 ? 1 : fullWidth;
  const cells = (counts: readonly number[]) => counts.map((count) => String(count).padStart(width)).join(' ');
  await printLines(
    context,
    rows.map(({ name, counts }) => cells(counts) + (operands.length > 0 ? ` ${name}` : '')),
  );
  return exitCode;
};

/** `cut`, `uniq` and `wc`. */
export const lineTools: Readonly<Record<string, Command>> = { cut, uniq, wc };
