import { concatBytes, toBytes, toText } from '../../base/bytes';

// The shell and its text programs keep a byte that is no UTF-8 as a *raw byte*, so that they can print it unchanged.
// It is a lone surrogate, which no real text has.

const firstByteSurrogate = 0xdc00;
const utf8OrByte =
  /((?:[\xc2-\xdf]|\xe0(?=[\xa0-\xbf]).|[\xe1-\xef][\x80-\xbf]|[\xf0-\xf4][\x80-\xbf]{2})[\x80-\xbf])|[\x80-\xff]/g;

export const characterOfByte = (byte: number): string =>
  String.fromCharCode(byte < 0x80 ? byte : firstByteSurrogate + byte);

/** The text for any bytes. `bytesOf` gives them back. */
export function textOf(bytes: Uint8Array): string {
  const text = toText(bytes);
  if (!text.includes('\ufffd')) return text;
  const escaped = (byte: string) => characterOfByte(byte.charCodeAt(0));
  return toText(bytes, 'latin1').replace(utf8OrByte, (all, sequence) => {
    const character = toText(toBytes(all, 'latin1'));
    return sequence && toBytes(character).length === all.length ? character : all.replace(/./gs, escaped);
  });
}

/** The bytes of a text from `textOf`. */
export function bytesOf(text: string): Uint8Array {
  const byteOf = (surrogate: string) => Uint8Array.of(surrogate.charCodeAt(0) - firstByteSurrogate);
  return concatBytes(text.split(/(\p{Cs})/u).map((part, index) => (index % 2 === 1 ? byteOf(part) : toBytes(part))));
}

/** The same text with one character for each byte. */
export const asBytes = (text: string): string =>
  text.replace(/\P{ASCII}+/gu, (found) => Array.from(bytesOf(found), characterOfByte).join(''));

/** Joins raw bytes into characters where they are UTF-8. */
export const asCharacters = (text: string): string => textOf(bytesOf(text));
