import { diffArrays } from 'diff';
import { toBytes } from '../bytes';
import { lineSeparatorOf, withPlainLines } from './userText';

/**
 * The UTF-8 bytes of a file after a change of its text. A byte order mark and each unchanged line stay as they are. A
 * new line gets the most frequent line end.
 * @param stored the characters of the file
 * @param clean what the caller has done to the file's text before it changed that
 */
export function rewrittenText(stored: string, text: string, clean = (plain: string): string => plain): Uint8Array {
  const mark = /^\ufeff*/.exec(stored)![0];
  const separator = lineSeparatorOf(stored);
  const storedLines = linesOf(stored.slice(mark.length), separator);
  const crlfCount = storedLines.filter((line) => line.endsWith('\r\n')).length;
  const lineEnd = crlfCount > 0 && crlfCount >= storedLines.length / 2 ? '\r\n' : separator;
  let result = mark;
  let position = 0;
  for (const { added, removed, value } of diffArrays(
    linesOf(clean(withPlainLines(stored)), '\n'),
    linesOf(text, '\n'),
  )) {
    if (added) result += value.join('').replaceAll('\n', lineEnd);
    else {
      if (!removed) result += storedLines.slice(position, position + value.length).join('');
      position += value.length;
    }
  }
  return toBytes(result);
}

/** Each line includes its end. */
function linesOf(text: string, separator: string): string[] {
  return text.split(new RegExp(`(?<=${separator})`));
}
