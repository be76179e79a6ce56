// Only what Node and browsers have in common, so that both run the same code.

/** How a text stands for bytes. */
export type Encoding = 'utf8' | 'latin1' | 'base64' | 'base64url' | 'hex';

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
/** The number of arguments that one call of `String.fromCharCode` gets. */
const pieceLength = 8192;

const codecs: Readonly<Record<Encoding, { toBytes(text: string): Uint8Array; toText(bytes: Uint8Array): string }>> = {
  utf8: { toBytes: (text) => encoder.encode(text), toText: (bytes) => decoder.decode(bytes) },
  latin1: { toBytes: latin1Bytes, toText: latin1Text },
  base64: { toBytes: base64Bytes, toText: (bytes) => btoa(latin1Text(bytes)) },
  base64url: {
    toBytes: base64Bytes,
    toText: (bytes) => btoa(latin1Text(bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''),
  },
  hex: {
    toBytes: (text) => Uint8Array.from(text.match(/[0-9a-f]{2}/giy) ?? [], (pair) => Number.parseInt(pair, 16)),
    toText: (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(''),
  },
};

/** The bytes for which a text stands. Invalid characters in Base64 are skipped. */
export function toBytes(text: string, encoding: Encoding = 'utf8'): Uint8Array {
  return codecs[encoding].toBytes(text);
}

/** The text that stands for bytes. Invalid UTF-8 becomes U+FFFD, and a byte order mark stays. */
export function toText(bytes: Uint8Array, encoding: Encoding = 'utf8'): string {
  return codecs[encoding].toText(bytes);
}

/** The length of a text in UTF-8, bytes. */
export function utf8Length(text: string): number {
  return /^[\0-\x7f]*$/.test(text) ? text.length : toBytes(text).length;
}

/** Writes a text as UTF-8 at an offset, and returns the number of bytes. `target` must have room for it. */
export function writeUtf8(target: Uint8Array, text: string, offset: number): number {
  return encoder.encodeInto(text, target.subarray(offset)).written;
}

export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

export function equalBytes(first: Uint8Array, second: Uint8Array): boolean {
  if (first.length !== second.length) return false;
  // `every` is several times slower than this loop.
  for (let index = 0; index < first.length; index++) if (first[index] !== second[index]) return false;
  return true;
}

/** Whether the bytes contain a text in UTF-8. */
export function includesText(bytes: Uint8Array, text: string): boolean {
  return latin1Text(bytes).includes(latin1Text(toBytes(text)));
}

/** A view for reading and writing numbers. Its offsets count from the first of these bytes. */
export function dataView(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function latin1Text(bytes: Uint8Array): string {
  let text = '';
  // A spread of the bytes would be several times slower.
  for (let at = 0; at < bytes.length; at += pieceLength)
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + pieceLength));
  return text;
}

function latin1Bytes(text: string): Uint8Array {
  // `Uint8Array.from` is many times slower than this loop.
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index);
  return bytes;
}

/** Accepts both alphabets of Base64, and stops at the padding. */
function base64Bytes(text: string): Uint8Array {
  const digits = text
    .replace(/=.*/s, '')
    .replaceAll('-', '+')
    .replaceAll('_', '/')
    .replace(/[^A-Za-z0-9+/]/g, '');
  // A single digit at the end has too few bits for a byte.
  return latin1Bytes(atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits));
}
