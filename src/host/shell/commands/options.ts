import { CommandError, ShellLimit, usageExitCode } from '../errors';

/** The options by letter, and the other words. An option without a value has ''. */
export interface Arguments {
  readonly options: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
  /** The options in their order, also repeated ones. */
  readonly list: readonly (readonly [letter: string, value: string])[];
  valuesOf(letter: string): readonly string[];
}

/** The letters of options such as --append. An option without a letter has a name of its own, with the same colons. */
type LongNames = Readonly<Record<string, string>>;

/** GNU's programs accept each beginning that fits only one option. So the table must be complete. */
export function withBeginnings(longNames: LongNames): LongNames {
  const all = Object.entries({ ...longNames, help: 'help', version: 'version' });
  const beginnings = Object.entries(longNames).flatMap(([name, letter]) =>
    Array.from(name, (_, at) => name.slice(0, at + 1))
      .filter((start) => all.every(([other, otherLetter]) => otherLetter === letter || !other.startsWith(start)))
      .map((start) => [start, letter]),
  );
  return { ...Object.fromEntries(beginnings), ...longNames };
}

/**
 * Reads the options before the first operand.
 * @param letters as for getopts: a colon follows each letter that has a value, and two colons if the value is optional
 * @throws CommandError
 */
export function parseOptions(args: readonly string[], letters: string, longNames: LongNames = {}): Arguments {
  const list: [string, string][] = [];
  const operands = [...args];
  while (/^-./.test(operands[0] ?? '') && operands[0] !== '--') list.push(...takeOptions(operands, letters, longNames));
  return argumentsOf(list, operands[0] === '--' ? operands.slice(1) : operands);
}

/**
 * Like `parseOptions`, but options may also follow operands.
 * @param numberLetter the option for which a word such as -5 stands
 */
export function parseGnuOptions(
  args: readonly string[],
  letters: string,
  longNames: LongNames = {},
  numberLetter = '',
): Arguments {
  const list: [string, string][] = [];
  const operands: string[] = [];
  const words = [...args];
  while (words.length > 0 && words[0] !== '--') {
    if (!/^-./.test(words[0]!)) operands.push(words.shift()!);
    else if (numberLetter && /^-\d+$/.test(words[0]!)) list.push([numberLetter, words.shift()!.slice(1)]);
    else list.push(...takeOptions(words, letters, longNames));
  }
  return argumentsOf(list, [...operands, ...words.slice(1)]);
}

function argumentsOf(list: Arguments['list'], operands: readonly string[]): Arguments {
  const valuesOf = (wanted: string) => list.flatMap(([letter, value]) => (letter === wanted ? [value] : []));
  return { options: new Map(list), operands, list, valuesOf };
}

/** Removes the first word, and the next one if it is a value. */
function takeOptions(words: string[], letters: string, longNames: LongNames): [string, string][] {
  const word = words.shift()!;
  const rules = letters.match(/[^:]:*/g) ?? [];
  const withValue = (rule: string, attached: string | undefined): [string, string] => {
    const value = attached ?? (/[^:]:$/.test(rule) ? words.shift() : '');
    if (value === undefined) throw new CommandError(`${word}: option requires an argument`, usageExitCode);
    return [rule.replaceAll(':', ''), value];
  };
  if (word === '--help')
    throw new ShellLimit(`options in this shell: ${rules.map(([letter]) => `-${letter}`).join(' ')}`, usageExitCode);
  const [, longName, longValue] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
  if (longName !== undefined) {
    if (!Object.hasOwn(longNames, longName)) throw invalid(word);
    return [withValue(rules.find(([letter]) => letter === longNames[longName]) ?? longNames[longName]!, longValue)];
  }
  const options: [string, string][] = [];
  for (let at = 1; at < word.length; at++) {
    const rule = rules.find(([letter]) => letter === word[at]);
    if (!rule) throw invalid(`-${word[at]}`);
    if (rule.endsWith(':')) return [...options, withValue(rule, word.slice(at + 1) || undefined)];
    options.push([rule, '']);
  }
  return options;
}

const invalid = (option: string): CommandError => new ShellLimit(`${option}: invalid option`, usageExitCode);

const unitMs: Readonly<Record<string, number>> = { '': 1000, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

const hexNumber = String.raw`0x(?=\.?[\da-f])([\da-f]*)(?:\.([\da-f]*))?(?:p([-+]?\d+))?`;
const decimalNumber = String.raw`((?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?)`;
/** A number for C's strtod, and a unit. */
const durationForm = new RegExp(String.raw`^\s*([-+]?)(?:(inf(?:inity)?)|${hexNumber}|${decimalNumber})(.?)$`, 'i');

/** A time such as 0.5, 1e3 or 2m, in ms. @throws CommandError */
export function durationMs(text: string, exitCode = 1): number {
  const [, sign, endless, hex = '', hexFraction = '', power = 0, decimal, unit = ''] = durationForm.exec(text) ?? [];
  const hexCount = Number(`0x${hex}${hexFraction}`) * 2 ** (Number(power) - 4 * hexFraction.length);
  const ms = (endless ? Number.POSITIVE_INFINITY : Number(decimal ?? hexCount)) * (unitMs[unit] ?? Number.NaN);
  if (Number.isNaN(ms) || (sign === '-' && ms > 0)) throw new CommandError(`invalid time interval '${text}'`, exitCode);
  return ms;
}

/** The time for the arguments of `sleep`. @throws CommandError */
export function sleepMs(args: readonly string[]): number {
  const times = args.filter((_, at) => at !== args.indexOf('--'));
  if (times.length === 0) throw new CommandError('missing operand');
  return times.reduce((sum, time) => sum + durationMs(time), 0);
}

/** @throws CommandError if the text is no whole number */
export function wholeNumber(text: string): number {
  if (!/^[-+]?\d+$/.test(text)) throw new CommandError(`${text}: numeric argument required`, usageExitCode);
  return Number(text);
}
