import { diffArrays } from 'diff';
import { toBytes } from '../bytes';
import { decodedText, encodingOf } from './textEncoding';

/**
 * The bytes of a file after a change of its text. The encoding and the byte order mark stay. An unchanged line keeps
 * its bytes, and a new line gets the most frequent line end.
 * @param original must pass `isUnicodeText`
 * @param decode the function with which the caller has read the text that it changed
 */
export function rewrittenText(original: Uint8Array, text: string, decode = decodedText): Uint8Array {
  const encoding = encodingOf(original);
  const stored = new TextDecoder(encoding, { ignoreBOM: true }).decode(original);
  const mark = /^\ufeff*/.exec(stored)![0];
  const separator = stored.includes('\r') && !stored.includes('\n') ? '\r' : '\n';
  const storedLines = linesOf(stored.slice(mark.length), separator);
  const crlfCount = storedLines.filter((line) => line.endsWith('\r\n')).length;
  const lineEnd = crlfCount > 0 && crlfCount >= storedLines.length / 2 ? '\r\n' : separator;
  let result = mark;
  let position = 0;
  for (const { added, removed, value } of diffArrays(linesOf(decode(original), '\n'), linesOf(text, '\n'))) {
    if (added) result += value.join('').replaceAll('\n', lineEnd);
    else {
      if (!removed) result += storedLines.slice(position, position + value.length).join('');
      position += value.length;
    }
  }
  return encoding === 'utf-8' ? toBytes(result) : utf16Bytes(result, encoding === 'utf-16le');
}

/** Each line includes its end. */
function linesOf(text: string, separator: string): string[] {
  return text.split(new RegExp(`(?<=${separator})`));
}

function utf16Bytes(text: string, isLittleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let index = 0; index < text.length; index++) view.setUint16(2 * index, text.charCodeAt(index), isLittleEndian);
  return new Uint8Array(view.buffer);
}
