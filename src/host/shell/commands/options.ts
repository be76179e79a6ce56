import { CommandError, usageExitCode } from '../errors';

/** The options by letter, and the words after them. An option without a value has ''. */
export interface Arguments {
  readonly options: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/**
 * Reads the options before the first operand.
 * @param letters as for getopts: a colon follows each letter that has a value
 * @param longNames the letters of options such as --append
 * @throws CommandError
 */
export function parseOptions(
  args: readonly string[],
  letters: string,
  longNames: Readonly<Record<string, string>> = {},
): Arguments {
  const options = new Map<string, string>();
  const operands = [...args];
  while (/^-./.test(operands[0] ?? '')) {
    const word = operands.shift()!;
    if (word === '--') break;
    const [, longName, longValue = ''] = /^--([^=]+)=?(.*)$/s.exec(word) ?? [];
    if (longName !== undefined && !Object.hasOwn(longNames, longName)) throw invalid(word);
    let rest = longName === undefined ? word.slice(1) : longNames[longName] + longValue;
    for (; rest !== ''; rest = rest.slice(1)) {
      const letter = rest[0]!;
      if (letter === ':' || !letters.includes(letter)) throw invalid(`-${letter}`);
      const hasValue = letters.includes(`${letter}:`);
      const value = hasValue ? rest.slice(1) || operands.shift() : '';
      if (value === undefined) throw new CommandError(`-${letter}: option requires an argument`, usageExitCode);
      options.set(letter, value);
      if (hasValue) break;
    }
  }
  return { options, operands };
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
