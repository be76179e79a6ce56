import type { Phrase } from '../../../../base/text/phrase';
import { ambientVariable } from '../../../../host/process/commandState';
import type { CommandStreams } from '../context';
import { terminalTranslator } from '../language';
import { printOwnMessage } from '../printing/ownText';

/** Whether a person reads standard error and wants hints. Pipes and files get exactly what Kafka prints. */
export function showsHints(streams: CommandStreams): boolean {
  return streams.isTerminal(2) && !streams.hidesHints && !streams.invocation.environment.KAFKA_LAB_NO_HINTS;
}

/**
 * Prints one note of kafka-lab's own on a terminal's standard error.
 * @param command a line for the user to copy. It gets a line of its own
 */
export function printHintLine(streams: CommandStreams, text: string, command?: Phrase): void {
  if (!showsHints(streams)) return;
  if (streams.holdHint && command === undefined) {
    streams.holdHint(text);
    return;
  }
  printOwnMessage(streams, `kafka-lab: ${text}`);
  if (command !== undefined) streams.output.printMessage(`    ${terminalTranslator(streams)(command)}`);
}

/** A failed search for a hint must not change the result of the command. */
export function ignoreFailedSearch(error: unknown): undefined {
  if (ambientVariable('KAFKA_LAB_DEBUG') !== undefined) throw error;
}
