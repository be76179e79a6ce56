import { CommandError, ShellLimit, usageExitCode } from '../../errors';
import { floatText, integerText, padded, radixes } from '../numberFormats';
import { awkEscape, escapedCharacter } from '../patterns';

/** Text that came from outside and looks like a number. It is compared as a number, but printed as it came. */
export interface NumericInput {
  readonly text: string;
  readonly number: number;
}

/** Undefined is the value of a new variable. It is both 0 and the empty text. */
export type Value = number | string | NumericInput | undefined;

/** An error that ends the program. */
export const fatal = (message: string): CommandError => new CommandError(message, usageExitCode);

/** For what GNU's awk has. */
export const limit = (message: string): ShellLimit => new ShellLimit(message, usageExitCode);

const numberAtStart = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?\s*/i;

/** The value of a field, or of another text from outside. */
export const inputValue = (text: string): Value =>
  numberAtStart.exec(text)?.[0] === text ? { text, number: Number(text) } : text;

/** A text counts as the number at its start. */
export function numberOf(value: Value): number {
  if (typeof value === 'string') return Number(numberAtStart.exec(value)?.[0] ?? 0);
  return typeof value === 'object' ? value.number : (value ?? 0);
}

/** @param fractionFormat for a number that is not whole */
export function stringOf(value: Value, fractionFormat = '%.6g'): string {
  if (typeof value !== 'number') return typeof value === 'object' ? value.text : (value ?? '');
  if (Number.isInteger(value)) return String(Number.isSafeInteger(value) ? value : BigInt(value));
  return formatted(fractionFormat, [value]);
}

/** A number is true unless it is 0, and a text unless it is empty. */
export const isTrue = (value: Value): boolean => (typeof value === 'string' ? value !== '' : numberOf(value) !== 0);

/** Negative if the first value is smaller. Two values are compared as texts if one of them is no number. */
export function compare(first: Value, second: Value): number {
  const read = typeof first === 'string' || typeof second === 'string' ? (value: Value) => stringOf(value) : numberOf;
  const [left, right] = [read(first), read(second)];
  return Number(left > right) - Number(left < right);
}

const anyEscape = new RegExp(String.raw`(${awkEscape})|\\(.)`, 'gs');

/** Replaces the escapes of a string in the program, or of a value on the command line. */
export const unescaped = (text: string): string =>
  text.replace(anyEscape, (_, sequence, other) => (sequence ? escapedCharacter(sequence) : other.replace('\n', '')));

const conversionPattern = /%([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?[hlL]*([diuoxXeEfFgGcs%])/g;

/** What `printf` prints. @throws CommandError */
export function formatted(format: string, values: readonly Value[]): string {
  let used = 0;
  const next = () => {
    if (used === values.length) throw fatal('not enough arguments to satisfy format string');
    return values[used++];
  };
  const size = (text: string) => Math.trunc(text === '*' ? numberOf(next()) : Number(text));
  return format.replace(conversionPattern, (_, flags, widthText, precisionText, letter) => {
    if (letter === '%') return letter;
    const width = size(widthText);
    const precision = precisionText === undefined ? undefined : size(precisionText);
    const conversion = { flags, width, precision, letter };
    const value = next();
    const number = numberOf(value);
    if (letter === 's') return padded(stringOf(value).slice(0, precision), conversion);
    if (letter === 'c')
      return padded(typeof value === 'string' ? ([...value][0] ?? '') : String.fromCharCode(number), conversion);
    if (radixes[letter] && Number.isFinite(number)) return integerText(BigInt(Math.trunc(number)), conversion);
    return floatText(number, conversion);
  });
}
