import { displayWidth } from '../../../../base/text/columns';
import { shellText } from '../../../../base/text/shell';
import { currentHost } from '../../../../host/host';
import type { CliContext } from '../context';
import { isFreePlay } from '../hints/freePlay';
import { isBesideGuide } from './guide';
import { ownRows } from './ownText';

/** The typed command and the next prompt take a row each. */
const promptRows = 2;

/** Labs and drills are written for a terminal of this height. */
export const lessonRows = 24;

/** Infinite unless a terminal reports its size. */
export function windowRows(context: CliContext): number {
  return (context.streams.isTerminal(1) && currentHost().terminal.rows) || Number.POSITIVE_INFINITY;
}

/** The height for which a view is laid out. */
export function screenRows(context: CliContext): number {
  const rows = windowRows(context);
  // The page's terminal is low, and a view that fits it may lack what the guide asks about.
  return isBesideGuide(context) && !isFreePlay(context.streams) ? Math.max(rows, lessonRows) : rows;
}

/** The rows that a view may fill. Infinite unless a terminal reports its size. */
export function freeRows(context: CliContext): number {
  return context.columns === undefined ? Number.POSITIVE_INFINITY : Math.max(1, screenRows(context) - promptRows);
}

/** An empty line takes a row too. */
export const rowsOfLine = (line: string, columns: number): number => Math.ceil(displayWidth(line) / columns) || 1;

/** The rows that a terminal needs for these lines, if it breaks them itself. */
export function heightOf(lines: readonly string[], columns = Number.POSITIVE_INFINITY): number {
  return lines.flatMap((line) => line.split('\n')).reduce((sum, line) => sum + rowsOfLine(line, columns), 0);
}

/** Whether `context.out` can print these lines on one screen. */
export function fitsScreen(context: CliContext, lines: readonly string[]): boolean {
  const { columns } = context;
  const rows = lines.flatMap((line) => ownRows(line, columns));
  return heightOf(rows, columns) <= freeRows(context);
}

/** Draws as many of `count` items as fit the screen, but at least one. */
export function drawnToFit(
  context: CliContext,
  count: number,
  draw: (shownCount: number) => readonly string[],
): readonly string[] {
  for (let shownCount = Math.min(count, freeRows(context)); ; shownCount--) {
    const lines = draw(shownCount);
    if (shownCount <= 1 || fitsScreen(context, lines)) return lines;
  }
}

/** The typed command with further options, which show what the view has left out. */
export function commandWith({ argv }: CliContext, ...options: readonly string[]): string {
  return shellText(['kafka-lab', ...argv, ...options]);
}
