import { displayWidth, wrapCommand, wrapLine } from '../../../base/text/columns';
import { currentCommand } from '../../../host/process/commandState';
import type { Streams } from '../../../host/terminal/streams';
import { terminalColumns } from './commandStreams';
import { usesWindowsShell } from './shownCommands';

/** Whether a person reads standard error and wants hints. Pipes and files get exactly what Kafka prints. */
export function showsHints(streams: Streams): boolean {
  return streams.isTerminal(2) && !streams.hidesHints && !currentCommand().environment.KAFKA_LAB_NO_HINTS;
}

/**
 * Prints one note of kafka-lab's own on a terminal's standard error.
 * @param command a line for the user to copy. It gets a line of its own
 */
export function printHintLine(streams: Streams, text: string, command?: string): void {
  if (!showsHints(streams)) return;
  if (streams.holdHint && command === undefined) {
    streams.holdHint(text);
    return;
  }
  for (const line of fitted(`kafka-lab: ${text}`, terminalColumns(streams))) streams.output.printMessage(line);
  if (command !== undefined) streams.output.printMessage(`    ${command}`);
}

/** A terminal would break a long note inside a word. The command at its end moves to a line of its own. */
function fitted(note: string, columns: number | undefined): readonly string[] {
  if (!columns || displayWidth(note) <= columns) return [note];
  const [, text = note, command] = /^(.+ .+:) ((?:kafka-|zookeeper-|docker )(?:(?!\. )[ -~])+)$/.exec(note) ?? [];
  // cmd and PowerShell do not continue a line after a backslash.
  const commandLines = command === undefined ? [] : wrapCommand(command, usesWindowsShell() ? Infinity : columns - 4);
  return [...wrapLine(text, columns), ...commandLines.map((line) => `    ${line}`)];
}

/** A failed search for a hint must not change the result of the command. */
export function ignoreFailedSearch(error: unknown): undefined {
  if (currentCommand().environment.KAFKA_LAB_DEBUG !== undefined) throw error;
}
