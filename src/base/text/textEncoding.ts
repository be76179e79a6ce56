import { toText } from '../bytes';
import { unlessFailed } from '../unlessFailed';
import type { Message } from './phrase';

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
  const decoded = new TextDecoder(encodingOf(bytes)).decode(bytes);
  const text = decoded.replace(/^\ufeff+/, '');
  return text.includes('\n') ? text.replaceAll('\r\n', '\n') : text.replaceAll('\r', '\n');
}

/** A file without a byte order mark counts as UTF-8. */
export function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const mark = toText(bytes.subarray(0, 2), 'latin1');
  return utf16.find(([each]) => each === mark)?.[1] ?? 'utf-8';
}

/** Whether `decodedText` reads every letter of a file. */
export function isUnicodeText(bytes: Uint8Array): boolean {
  const text = unlessFailed(() => new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes));
  // UTF-32, and UTF-16 without a byte order mark, can be decoded, but their first letters come with a NUL.
  return text !== undefined && !text.slice(0, 2).includes('\0');
}

/** The message for a file that does not pass `isUnicodeText`. */
export function encodingMessage(path: string): Message {
  return [
    'The encoding of {0} is not UTF-8, or UTF-16 with a BOM. It may be "ANSI", such as CP949. Save the file as UTF-8',
    path,
  ];
}

/**
 * Whether a text has a byte order mark, or all its lines end with CR LF. bash cannot run such a file. In any other file
 * a CR may be data.
 */
export function isWindowsText(bytes: Uint8Array): boolean {
  const text = toText(bytes, 'latin1');
  return /^(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)/.test(text) || (text.includes('\r') && !/(?<!\r)\n/.test(text));
}
