import { toBytes, toText } from '../../base/bytes';
import { shellQuote } from '../../base/text/shell';

// An escape such as \xff gives a byte that is no UTF-8. A text of the shell keeps it as a *raw byte*: a lone surrogate,
// which no real text has.

const rawByteBase = 0xdc00;
const rawBytes = /[\udc80-\udcff]/gu;

const rawByte = (byte: number): string => String.fromCharCode(byte < 0x80 ? byte : rawByteBase + byte);

/** The bytes of a text that may have raw bytes. */
export function encoded(text: string): Uint8Array {
  if (text.search(rawBytes) < 0) return toBytes(text);
  const asLatin1 = (found: string, raw?: string) =>
    raw ? String.fromCharCode(raw.charCodeAt(0) - rawByteBase) : toText(toBytes(found), 'latin1');
  return toBytes(text.replace(/([\udc80-\udcff])|[^\udc80-\udcff]+/gu, asLatin1), 'latin1');
}

/** The text for any bytes. What is no UTF-8 becomes raw bytes. */
export function decoded(bytes: Uint8Array): string {
  const text = toText(bytes);
  if (!text.includes('\ufffd')) return text;
  const sequence = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g;
  return toText(bytes, 'latin1').replace(sequence, (found) => {
    const own = toBytes(found, 'latin1');
    return toText(own).includes('\ufffd') ? Array.from(own, rawByte).join('') : toText(own);
  });
}

/** The same text with one character for each byte. */
export const asBytes = (text: string): string =>
  text.replace(/\P{ASCII}+/gu, (found) => Array.from(encoded(found), rawByte).join(''));

/** Joins raw bytes into characters where they are UTF-8. */
export const asCharacters = (text: string): string => decoded(encoded(text));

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
  if (/[0-7]/.test(letter)) return rawByte(Number.parseInt(sequence.slice(1), 8) & 0xff);
  if (rest.length === 0) return letterEscapes[letter] ?? sequence;
  if (letter === 'c') return rawByte(rest[0]!.charCodeAt(0) & 0x1f);
  const code = Number.parseInt(rest.join(''), 16);
  return letter === 'x' ? rawByte(code) : String.fromCodePoint(Math.min(code, 0x10ffff));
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
    return Array.from(encoded(character), (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');
  };
  return `$'${text.replace(/[\p{Cc}\p{Cs}'\\]/gu, escapeOf)}'`;
}
