import { type JavaException, stackTraceText } from '../../base/jvm/exception';
import { logLine } from '../../base/text/logLine';
import type { ToolCluster, ToolOutput } from './tool';

export function printLines(context: ToolOutput, lines: Iterable<string>): void {
  for (const line of lines) context.out(line);
}

/** Prints a log4j line to standard error. If there is an exception, it follows on the next line. */
export function printLog(
  context: ToolOutput & ToolCluster,
  level: 'WARN' | 'ERROR',
  message: string,
  logger: string,
  thrown?: JavaException,
): void {
  if (level === 'ERROR') context.environment.noteErrorLine?.(thrown?.message ?? message);
  context.err(logLine(context.environment.clock.nowMs, level, message, logger));
  if (thrown) context.err(stackTraceText(thrown));
}

export type Row = readonly (string | number)[];

/** The length of the longest text, but at least `minWidth`. */
export function columnWidth(texts: readonly string[], minWidth: number): number {
  return Math.max(minWidth, ...texts.map((text) => text.length));
}

/** Joins cells like the Java format "%-15s %-10s ... %s". A width of 0 adds no padding. */
export function formatRow(widths: readonly number[], row: Row): string {
  return row.map((cell, column) => String(cell).padEnd(widths[column] ?? 0)).join(' ');
}

/** Pads each cell to the width of its column and adds a tab (ToolsUtils.prettyPrintTable). */
export function prettyTable(header: Row, rows: readonly Row[]): readonly string[] {
  const table = [header, ...rows].map((row) => row.map(String));
  const widths = header.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  return table.map((row) => row.map((cell, column) => `${cell.padEnd(widths[column]!)}\t`).join(''));
}
