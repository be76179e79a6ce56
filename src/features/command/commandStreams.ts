import { translatorFor } from '../../base/text/language';
import type { Translator } from '../../base/text/phrase';
import { NoClusterError } from '../../host/files/fileErrors';
import { currentHost } from '../../host/host';
import { currentCommand } from '../../host/process/commandState';
import { interruptedExitCode } from '../../host/process/exitCodes';
import { BrokenPipeError } from '../../host/terminal/output';
import { InputInterrupted, type Streams } from '../../host/terminal/streams';
import { withRecentFolders } from '../../storage/locations/userFolder';
import { failureText } from '../../storage/sessions/failureText';
import { currentRecorder, openSessions } from '../../storage/sessions/openSessions';

/**
 * Flushes the output and sleeps for `ms`, or until `isWoken` returns true. Returns an exit code if a signal ends the
 * sleep. The sleep starts before the flush, because a program that reads the output may send a signal immediately.
 */
export async function pause(streams: Streams, ms: number, isWoken?: () => boolean): Promise<number | undefined> {
  const recorder = currentRecorder();
  if (ms > 0) recorder?.beginWait();
  const sleeping = currentCommand().sleep(ms, isWoken);
  flushBeforeWait(streams);
  const exitCode = await sleeping;
  if (exitCode !== undefined) {
    if (ms <= 0) recorder?.beginWait();
    recorder?.noteSignal(exitCode);
  }
  return exitCode;
}

/** Waits for the end of standard input, and returns all of it. */
export async function wholeInput(streams: Streams): Promise<Uint8Array> {
  await streams.waitForInput?.('readInput');
  return streams.readInput();
}

/** The width for the command's output. Undefined if there is no limit. */
export function terminalColumns({ isTerminal, shownColumns }: Streams): number | undefined {
  return isTerminal(1) && currentCommand().ownsProcess ? currentHost().terminal.columns : shownColumns;
}

/** Shows all output, and hides the line of progress. */
export function flushBeforeWait({ output, progress }: Streams): void {
  output.flush();
  progress?.pause();
}

/** While `run` works, a terminal shows a line of progress. */
export function withProgress<T>(
  { progress }: Streams,
  translate: Translator | undefined,
  run: () => Promise<T>,
): Promise<T> {
  return progress ? progress.during(translate, run) : run();
}

/** Prints the error that ended a command, and returns the exit code. */
export function reportFailure(
  error: unknown,
  { output, isTerminal, language }: Streams,
  translate: Translator,
): number {
  if (error instanceof BrokenPipeError) return 0;
  if (error instanceof InputInterrupted) return interruptedExitCode;
  if (error instanceof NoClusterError && isTerminal(2)) {
    const isNamed = currentCommand().environment.KAFKA_LAB_HOME;
    const message = isNamed
      ? error.phrase
      : withRecentFolders(['There is no cluster here. Create one with: kafka-lab init'], true);
    output.printMessage(translatorFor(language ?? 'en')(message));
    return 1;
  }
  for (const line of failureText(error, openSessions(), currentCommand().environment.KAFKA_LAB_DEBUG !== undefined))
    output.printMessage(translate(line));
  return 1;
}
