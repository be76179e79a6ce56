import { toBytes, toText } from '../../../base/bytes';
import { type Command, type Context, print, readAll } from '../context';
import { CommandError, usageExitCode } from '../errors';
import { openToRead, openToWrite } from '../redirections';
import { captureUtility, runFilter, runUtility } from './borrowedPrograms';
import { splitArguments } from './gnu';
import { printBuiltins } from './printing';

// These programs replace those of just-bash, whose results differ from GNU's. A line has one character for each byte.

function linesOf(bytes: Uint8Array): string[] {
  const lines = toText(bytes, 'latin1').split('\n');
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
}

const bytesOf = (lines: readonly string[]): Uint8Array => toBytes(lines.map((line) => `${line}\n`).join(''), 'latin1');

async function readLines(context: Context, names: readonly string[]): Promise<string[]> {
  const files: string[][] = [];
  for (const name of names.length > 0 ? names : ['-']) {
    const channels = name === '-' ? context.channels : new Map([[0, openToRead(context, name)]]);
    files.push(linesOf(await readAll({ ...context, channels })));
  }
  return files.flat();
}

type Comparison = (first: string, second: string) => number;

const byBytes: Comparison = (first, second) => Number(first > second) - Number(first < second);

function numberOf(text: string, letters: string): number {
  if (letters.includes('g')) return Number.parseFloat(text) || 0;
  const [, digits, unit = ''] = /^\s*(-?\d*\.?\d*)([KMGT]?)/.exec(text)!;
  return (Number(digits) || 0) * (letters.includes('h') && unit ? 1024 ** ('KMGT'.indexOf(unit) + 1) : 1);
}

function comparisonOf(letters: string): Comparison {
  if (/[ngh]/.test(letters)) return (first, second) => numberOf(first, letters) - numberOf(second, letters);
  const form = (text: string) => {
    const cased = letters.includes('f') ? text.replace(/[a-z]+/g, (word) => word.toUpperCase()) : text;
    return letters.includes('V') ? cased.replace(/\d+/g, (digits) => digits.padStart(30, '0')) : cased;
  };
  return (first, second) => byBytes(form(first), form(second));
}

/** The comparison for a key such as 2,2nr. Without a separator, a field begins with the blanks before it. */
function keyComparison(key: string, separator: string | undefined, globalLetters: string): Comparison {
  const match = /^([1-9]\d*)(?:\.(\d+))?([bfghnrV]*)(?:,(\d+)([bfghnrV]*))?$/.exec(key);
  if (!match) throw new CommandError(`invalid field specification '${key}'`, usageExitCode);
  const [, start, character = '1', startLetters = '', end, endLetters = ''] = match;
  const letters = startLetters + endLetters || globalLetters;
  const keyOf = (line: string) => {
    const fields = separator ? line.split(separator) : (line.match(/[ \t]*[^ \t]+|[ \t]+/g) ?? []);
    const text = fields.slice(Number(start) - 1, end ? Number(end) : undefined).join(separator ?? '');
    return (letters.includes('b') ? text.replace(/^[ \t]+/, '') : text).slice(Number(character) - 1);
  };
  const compare = comparisonOf(letters);
  const sign = letters.includes('r') ? -1 : 1;
  if (key === '1' && !letters.includes('b')) return (first, second) => sign * compare(first, second);
  return (first, second) => sign * compare(keyOf(first), keyOf(second));
}

/** Sorts by bytes, as in the locale C, so that the order is the same in every browser. */
const sort: Command = async (context, args) => {
  const { options, operands } = splitArguments(args, 'kot');
  if (options.some(([name]) => !/^-[bfghknorstuV]$/.test(name))) return runUtility(context, 'sort', args);
  const given = new Map(options.map(([name, value]) => [name.slice(1), value]));
  const letters = [...given.keys()].join('');
  const keys = options.filter(([name]) => name === '-k').map(([, key]) => key!);
  const comparisons = (keys.length > 0 ? keys : ['1']).map((key) => keyComparison(key, given.get('t'), letters));
  if (!/[su]/.test(letters)) comparisons.push(keyComparison('1', undefined, given.has('r') ? 'r' : ''));
  const compare: Comparison = (first, second) => comparisons.reduce((order, each) => order || each(first, second), 0);
  const lines = (await readLines(context, operands)).sort(compare);
  const kept = given.has('u') ? lines.filter((line, at) => at === 0 || compare(lines[at - 1]!, line) !== 0) : lines;
  const file = given.get('o');
  const channels = file ? new Map([[1, openToWrite(context, file, { append: false })]]) : context.channels;
  await print({ ...context, channels }, bytesOf(kept));
  return 0;
};

/** `cut -f` prints a line without a delimiter as it is. */
const cut: Command = async (context, args) => {
  const { options, operands } = splitArguments(args, 'bcdf');
  const given = new Map(options.map(([name, value]) => [name, value]));
  const list = given.get('-f') ?? '';
  const isKnown = /^[\d,-]+$/.test(list) && options.every(([name]) => /^-[dfs]$/.test(name));
  if (!isKnown) return runUtility(context, 'cut', args);
  const delimiter = toText(toBytes(given.get('-d') || '\t'), 'latin1');
  const ranges = list.split(',').map((range) => range.split('-').map(Number));
  const isSelected = (_: string, at: number) =>
    ranges.some(([from = 0, to = from]) => at + 1 >= from && (to === 0 || at < to));
  const cutLine = (line: string) =>
    line.includes(delimiter) ? line.split(delimiter).filter(isSelected).join(delimiter) : line;
  const cutLines = (lines: readonly string[]) =>
    bytesOf(lines.filter((line) => !given.has('-s') || line.includes(delimiter)).map(cutLine));
  if (operands.length === 0) {
    return runFilter(context, { lines: 'alone' }, async (input) => ({
      output: cutLines(linesOf(input)),
      errors: '',
      exitCode: 0,
    }));
  }
  await print(context, cutLines(await readLines(context, operands)));
  return 0;
};

/** just-bash has no `seq -f`. */
const seq: Command = async (context, args) => {
  const [first = '', ...rest] = args;
  if (!first.startsWith('-f')) return runUtility(context, 'seq', args);
  const format = first.slice(2) || (rest.shift() ?? '');
  const numbers = linesOf(await captureUtility(context, 'seq', rest));
  if (numbers.length === 0) return 0;
  const isWhole = numbers.every((number) => /^-?\d+$/.test(number));
  const printed = isWhole ? format.replace(/(%[-+0 ]*\d*)(?:g|\.0f)/, '$1d') : format;
  return printBuiltins.printf!(context, ['--', `${printed.replaceAll('\\', '\\\\')}\n`, ...numbers]);
};

/** `sort`, `cut` and `seq`. */
export const lineTools: Readonly<Record<string, Command>> = { cut, seq, sort };
