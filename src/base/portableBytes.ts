const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
/** The number of arguments that one call of `String.fromCharCode` gets. */
const pieceLength = 8192;

function latin1Text(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += pieceLength) {
    text += String.fromCharCode(...bytes.subarray(at, at + pieceLength));
  }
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

const codecs = {
  utf8: { toBytes: (text: string) => encoder.encode(text), toText: (bytes: Uint8Array) => decoder.decode(bytes) },
  latin1: { toBytes: latin1Bytes, toText: latin1Text },
  base64: { toBytes: base64Bytes, toText: (bytes: Uint8Array) => btoa(latin1Text(bytes)) },
  base64url: {
    toBytes: base64Bytes,
    toText: (bytes: Uint8Array) =>
      btoa(latin1Text(bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''),
  },
  hex: {
    toBytes: (text: string) => Uint8Array.from(text.match(/[0-9a-f]{2}/giy) ?? [], (pair) => Number.parseInt(pair, 16)),
    toText: (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(''),
  },
};

/** The functions of bytes.ts for a platform without Node's Buffer. They give the same results. */
export const portableBytes = {
  toBytes: (text: string, encoding: keyof typeof codecs): Uint8Array => codecs[encoding].toBytes(text),
  toText: (bytes: Uint8Array, encoding: keyof typeof codecs): string => codecs[encoding].toText(bytes),
  writeUtf8: (target: Uint8Array, text: string, offset: number): number =>
    encoder.encodeInto(text, target.subarray(offset)).written,
  concatBytes(parts: readonly Uint8Array[]): Uint8Array {
    const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
    let at = 0;
    for (const part of parts) {
      bytes.set(part, at);
      at += part.length;
    }
    return bytes;
  },
};
