import { CommandError, usageExitCode } from '../errors';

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
    throw new CommandError(`options in this shell: ${rules.map(([letter]) => `-${letter}`).join(' ')}`, usageExitCode);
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

const invalid = (option: string): CommandError => new CommandError(`${option}: invalid option`, usageExitCode);

const unitMs: Readonly<Record<string, number>> = { '': 1000, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** A time such as 0.5 or 2m, in ms. @throws CommandError */
export function durationMs(text: string, exitCode = 1): number {
  if (/^inf(?:inity)?$/.test(text)) return Number.POSITIVE_INFINITY;
  const [, count, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text) ?? [];
  if (count === undefined) throw new CommandError(`invalid time interval '${text}'`, exitCode);
  return Number(count) * unitMs[unit]!;
}

/** @throws CommandError if the text is no whole number */
export function wholeNumber(text: string): number {
  if (!/^[-+]?\d+$/.test(text)) throw new CommandError(`${text}: numeric argument required`, usageExitCode);
  return Number(text);
}
