import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { unlessFailed } from '../unlessFailed';
import { UnknownEncoding } from './unknownEncoding';

/**
 * Every character of a file, also its byte order mark. That mark decides on the encoding, as in the WHATWG standard.
 * @throws UnknownEncoding
 */
export function charactersOf(bytes: Uint8Array, path: string): string {
  const decoder = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true, ignoreBOM: true });
  const text = unlessFailed(() => decoder.decode(bytes));
  // UTF-32, and UTF-16 without a byte order mark, can be decoded, but their first letters come with a NUL.
  if (text === undefined || text.slice(0, 2).includes('\0')) throw new UnknownEncoding(path);
  return text;
}

/**
 * The text of a user's file, without a byte order mark, and with `\n` as its line end.
 * @throws UnknownEncoding
 */
export function userText(bytes: Uint8Array, path: string): string {
  return withPlainLines(charactersOf(bytes, path));
}

/** Like `userText`, but it replaces bytes that are no text. For the beginning of a file, and for our own copies. */
export function lenientText(bytes: Uint8Array): string {
  return withPlainLines(legacyHookDecode(bytes));
}

/** A lone CR ends a line only in a text without LF. In any other text it is data, as in a script's `tr -d`. */
export const lineSeparatorOf = (text: string): string => (text.includes('\n') || !text.includes('\r') ? '\n' : '\r');

/** Removes the byte order mark, and ends each line with `\n`. */
export function withPlainLines(text: string): string {
  return text.replace(/^\ufeff+/, '').replaceAll(lineSeparatorOf(text) === '\n' ? '\r\n' : '\r', '\n');
}

/** Text that was copied from a web page has no-break spaces. In a document, they mean normal ones. */
export const withPlainSpaces = (text: string): string => text.replaceAll('\u00a0', ' ');
