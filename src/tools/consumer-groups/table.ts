import type { ToolContext } from '../tool';

type Cell = string | number;

/** The text of an empty cell (MISSING_COLUMN_VALUE). */
export const missing = '-';

/** The length of the longest text, but at least `minWidth`. */
export const widest = (texts: readonly string[], minWidth: number): number =>
  Math.max(minWidth, ...texts.map((text) => text.length));

/** Joins cells like the format "%-15s %-10s ... %s". A width of 0 adds no spaces. */
export function cells(widths: readonly number[], values: readonly Cell[]): string {
  return values.map((value, index) => String(value).padEnd(widths[index] ?? 0)).join(' ');
}

/**
 * Prints a table.
 * @param kind where the line ends are: after each row, before each row, before the header only and after each row, or
 * before the header only
 */
export function printRows(
  context: ToolContext,
  kind: 'ended' | 'begun' | 'begun-then-ended' | 'run-on',
  widths: readonly number[],
  header: readonly Cell[],
  rows: readonly (readonly Cell[])[],
): void {
  const lines = [header, ...rows].map((row) => cells(widths, row));
  switch (kind) {
    case 'ended':
      context.write(`\n${lines.join('\n')}\n`);
      return;
    case 'begun':
      context.write(lines.map((line) => `\n${line}`).join(''));
      return;
    case 'begun-then-ended':
      context.write(`${lines.map((line) => `\n${line}`).join('')}\n`);
      return;
    case 'run-on':
      context.write(`\n${lines.join('')}`);
      return;
  }
}
