import { fitLine } from '../../../../base/text/fitLine';
import { terminalColumns } from '../commandStreams';
import type { CommandStreams } from '../context';
import { usesWindowsShell } from '../hints/shownCommands';

/** The rows for a line of kafka-lab's own text. A terminal would break a long line inside a word. */
export function ownRows(line: string, columns: number | undefined): readonly string[] {
  return fitLine(line, columns, columns === undefined || !usesWindowsShell());
}

/** Prints a line of kafka-lab's own text on standard error. */
export function printOwnMessage(streams: CommandStreams, line: string): void {
  const rows = ownRows(line, streams.isTerminal(2) ? terminalColumns(streams) : undefined);
  for (const row of rows) streams.output.printMessage(row);
}
