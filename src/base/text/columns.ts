import truncatedWidth from 'fast-string-truncated-width';
import stringWidth from 'fast-string-width';
import { wrapAnsi } from 'fast-wrap-ansi';

// Most texts are ASCII and fit their line. A command with only such texts loads none of the libraries.

const printableAscii = /^[ -~]*$/;
/** When `wrapLine` splits a line, all parts but the first get this extra indentation. */
const continuationIndent = '    ';
/** A line feed in a user's data begins no row. It is printed as visible text. */
const lineFeedMark = '\ufdd2';
const colourCode = /\u001b\[[0-9;]*m/g;

/** The number of columns that a text takes on a terminal. Colour codes take none. */
export function displayWidth(text: string): number {
  const plain = text.includes('\u001b') ? text.replace(colourCode, '') : text;
  return printableAscii.test(plain) ? plain.length : stringWidth(plain);
}

/** Adds spaces until a text takes `columns` columns. Unlike String.padEnd, it counts a wide character twice. */
export function padEnd(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - displayWidth(text)));
}

/** Shortens a text that is wider than `columns`, and ends it with "...". */
export function shortened(text: string, columns: number): string {
  return cutLine(text, columns, '...');
}

/**
 * Wraps a text between words. A word that is too long gets its own line.
 * @param columns the longest allowed line
 */
export function wrapWords(text: string, columns: number): readonly string[] {
  if (columns === Number.POSITIVE_INFINITY || displayWidth(text) <= columns) return [text];
  const rows = wrapAnsi(text.replaceAll('\n', lineFeedMark), columns).split('\n');
  return rows.map((row) => row.replaceAll(lineFeedMark, '\n'));
}

/** Where a command must not be wrapped: inside quotes, and at a space unless an option follows it. */
const unbreakable = /'[^']*'|"(?:\\.|[^"\\])*"| (?!--)/g;

/**
 * Wraps a command, with a backslash at the end of each line but the last, so that users can paste it. An option stays
 * with its value. A command that already has several lines does not change.
 * @param columns the maximum width of a line. A part that cannot be split may exceed it
 */
export function wrapCommand(command: string, columns: number): readonly string[] {
  // A command with an escaped space is not wrapped either.
  if (/\n|\\ /.test(command)) return [command];
  // `wrapWords` does not break at a no-break space (U+00A0).
  const protectedText = command.replace(unbreakable, (part) => part.replaceAll(' ', '\u00a0'));
  const lines = displayWidth(command) <= columns ? [protectedText] : wrapWords(protectedText, columns - ' \\'.length);
  return lines.map((line, index) => line.replaceAll('\u00a0', ' ') + (index < lines.length - 1 ? ' \\' : ''));
}

/**
 * Wraps an output line between words and indents the further lines. A terminal would break the line within a word.
 * @param columns the maximum width of a line. A long word may exceed it
 */
export function wrapLine(line: string, columns: number): readonly string[] {
  const [, indent = '', text = ''] = /^( *)(.*)$/s.exec(line) ?? [];
  if (displayWidth(line) <= columns) return [line];
  return wrapWords(text, columns - indent.length - continuationIndent.length).map((each, index) =>
    (indent + (index === 0 ? '' : continuationIndent) + each).trimEnd(),
  );
}

/** Cuts a line that is wider than `columns`, and adds a mark. It keeps all colour codes, so that every colour ends. */
export function cutLine(line: string, columns: number, mark = '…'): string {
  if (displayWidth(line) <= columns) return line;
  const { index } = truncatedWidth(line, { limit: Math.max(0, columns - mark.length) });
  return line.slice(0, index) + mark + (line.slice(index).match(colourCode) ?? []).join('');
}
