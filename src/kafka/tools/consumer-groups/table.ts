import { formatRow, type Row } from '../output';
import type { ToolOutput } from '../tool';

/** The text of an empty cell (MISSING_COLUMN_VALUE). */
export const missingValue = '-';

/**
 * Where a table has line ends. Every table starts with an empty line.
 * - 'after-each-row': a normal table.
 * - 'between-rows': the last row has no line end.
 * - 'none': all rows are on one line. This reproduces a bug of 3.9.
 */
export type LineEnds = 'after-each-row' | 'between-rows' | 'none';

export function printTable(
  context: ToolOutput,
  lineEnds: LineEnds,
  widths: readonly number[],
  header: Row,
  rows: readonly Row[],
): void {
  const lines = [header, ...rows].map((row) => formatRow(widths, row));
  context.write(`\n${lines.join(lineEnds === 'none' ? '' : '\n')}${lineEnds === 'after-each-row' ? '\n' : ''}`);
}
