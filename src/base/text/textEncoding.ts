import { includesText, toBytes, toText } from '../bytes';

/** Byte order marks of UTF-16, which some editors write, with the names of their encodings. */
const utf16 = [
  ['\u00ff\u00fe', 'utf-16le'],
  ['\u00fe\u00ff', 'utf-16be'],
] as const;

/**
 * Decodes a text file from any editor. The result has no byte order mark, and its lines end with `\n`. No-break spaces,
 * which come from text that was copied from web pages, become normal spaces.
 */
export function normalizedText(bytes: Uint8Array): string {
  return decodedText(bytes).replaceAll('\u00a0', ' ');
}

/** Like `normalizedText`, but it keeps no-break spaces, because they may be data. */
export function decodedText(bytes: Uint8Array): string {
  const mark = toText(bytes.subarray(0, 2), 'latin1');
  const encoding = utf16.find(([each]) => each === mark)?.[1] ?? 'utf-8';
  const decoded = new TextDecoder(encoding).decode(bytes);
  const text = decoded.replace(/^\ufeff+/, '');
  return text.includes('\n') ? text.replaceAll('\r\n', '\n') : text.replaceAll('\r', '\n');
}

/**
 * Encodes a text as UTF-8. Its lines end with `\r\n` if the original file contains these two bytes. The result has a
 * UTF-8 byte order mark if the original has one.
 */
export function encodeWithLineEndsOf(original: Uint8Array, text: string): Uint8Array {
  const hasUtf8Mark = toText(original.subarray(0, 3)) === '\ufeff';
  const lines = includesText(original, '\r\n') ? text.replaceAll('\n', '\r\n') : text;
  return toBytes(hasUtf8Mark ? `\ufeff${lines}` : lines);
}

/**
 * Whether a text has a byte order mark, or all its lines end with CR LF. bash cannot run such a file. In any other file
 * a CR may be data.
 */
export function isWindowsText(bytes: Uint8Array): boolean {
  const text = toText(bytes, 'latin1');
  return /^(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)/.test(text) || (text.includes('\r') && !/(?<!\r)\n/.test(text));
}
