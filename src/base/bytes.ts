import { portableBytes } from './portableBytes';

/** How a text stands for bytes. */
export type Encoding = 'utf8' | 'latin1' | 'base64' | 'base64url' | 'hex';

/** Node's Buffer is faster than the portable code. A browser does not have it. */
const hasBuffer = typeof Buffer !== 'undefined';

/** The bytes for which a text stands. Invalid characters in Base64 are skipped. */
export function toBytes(text: string, encoding: Encoding = 'utf8'): Uint8Array {
  return hasBuffer ? Buffer.from(text, encoding) : portableBytes.toBytes(text, encoding);
}

/** The text that stands for bytes. Invalid UTF-8 becomes U+FFFD, and a byte order mark stays. */
export function toText(bytes: Uint8Array, encoding: Encoding = 'utf8'): string {
  return hasBuffer ? asBuffer(bytes).toString(encoding) : portableBytes.toText(bytes, encoding);
}

/** Like `toText` for a part of the bytes, but faster than making a subarray first. */
export function utf8TextAt(bytes: Uint8Array, start: number, end: number): string {
  return hasBuffer ? asBuffer(bytes).toString('utf8', start, end) : toText(bytes.subarray(start, end));
}

/** The length of a text in UTF-8, bytes. */
export function utf8Length(text: string): number {
  return hasBuffer ? Buffer.byteLength(text) : toBytes(text).length;
}

/** Writes a text as UTF-8 at an offset, and returns the number of bytes. `target` must have room for it. */
export function writeUtf8(target: Uint8Array, text: string, offset: number): number {
  return hasBuffer ? asBuffer(target).write(text, offset) : portableBytes.writeUtf8(target, text, offset);
}

export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  return hasBuffer ? Buffer.concat(parts) : portableBytes.concatBytes(parts);
}

/** A new array that may contain old data, so the caller must write each byte that it uses. */
export function uninitializedBytes(length: number): Uint8Array {
  return hasBuffer ? Buffer.allocUnsafe(length) : new Uint8Array(length);
}

export function equalBytes(first: Uint8Array, second: Uint8Array): boolean {
  if (hasBuffer) return Buffer.compare(first, second) === 0;
  return first.length === second.length && first.every((byte, index) => byte === second[index]);
}

/** Whether the bytes contain a text in UTF-8. */
export function includesText(bytes: Uint8Array, text: string): boolean {
  return hasBuffer ? asBuffer(bytes).includes(text) : toText(bytes, 'latin1').includes(toText(toBytes(text), 'latin1'));
}

/** A view for reading and writing numbers. Its offsets count from the first of these bytes. */
export function dataView(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function asBuffer(bytes: Uint8Array): Buffer {
  return bytes instanceof Buffer ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
