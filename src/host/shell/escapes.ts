import { shellQuote } from '../../base/text/shell';
import { asCharacters, bytesOf, characterOfByte } from './rawBytes';

const letterEscapes: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  E: '\u001b',
  e: '\u001b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};

/** The source of a regular expression for what follows the backslash in `\x41` or `\u00e9`. */
export const hexEscapes = 'x[0-9a-fA-F]{1,2}|u[0-9a-fA-F]{1,4}|U[0-9a-fA-F]{1,8}';
const dollarEscape = new RegExp(String.raw`\\(?:[0-7]{1,3}|${hexEscapes}|c.|.)`, 'gs');

/** The text for one escape with its backslash. An unknown one stays. */
export function unescaped(sequence: string): string {
  const [, letter = '', ...rest] = sequence;
  if (/[0-7]/.test(letter)) return characterOfByte(Number.parseInt(sequence.slice(1), 8) & 0xff);
  if (rest.length === 0) return letterEscapes[letter] ?? sequence;
  if (letter === 'c') return characterOfByte(rest[0]!.charCodeAt(0) & 0x1f);
  const code = Number.parseInt(rest.join(''), 16);
  return letter === 'x' ? characterOfByte(code) : String.fromCodePoint(Math.min(code, 0x10ffff));
}

/** Like `unescaped`, but it also knows escaped quotes, as `$'...'` and the format of `printf` do. */
export const unescapedWithQuotes = (sequence: string): string => unescaped(sequence).replace(/^\\(["'?])/, '$1');

/** A variable of bash ends at its first zero byte. */
export const beforeZeroByte = (text: string): string => text.split('\0', 1)[0]!;

/** The value of `$'text'`. */
export const withDollarEscapes = (text: string): string =>
  beforeZeroByte(asCharacters(text.replace(dollarEscape, unescapedWithQuotes)));

/** Quotes a text as bash does: with `$'...'` if it has a character that cannot be printed, otherwise with `quote`. */
export function quotedText(text: string, quote: (text: string) => string = shellQuote): string {
  if (!/[\p{Cc}\p{Cs}]/u.test(text)) return quote(text);
  const escapeOf = (character: string) => {
    const letter = character === "'" ? "'" : Object.keys(letterEscapes).find((key) => letterEscapes[key] === character);
    if (letter) return `\\${letter}`;
    return Array.from(bytesOf(character), (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');
  };
  return `$'${text.replace(/[\p{Cc}\p{Cs}'\\]/gu, escapeOf)}'`;
}
