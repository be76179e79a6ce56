import { DeadlineReached } from '../../../base/deadline';
import { LimitReached } from '../../../base/jvm/limit';
import { type Message, type Phrase, phraseOf, type Translator } from '../../../base/text/phrase';
import { DiskFullError, NoClusterError } from '../../../host/files/fileErrors';
import { currentCommand } from '../../../host/process/commandState';
import { interruptedExitCode, isSignalExitCode } from '../../../host/process/exitCodes';
import { noteCannotRun, noteError } from '../../../host/process/outcome';
import { BrokenPipeError } from '../../../host/terminal/output';
import { InputInterrupted, type Streams } from '../../../host/terminal/streams';
import { failureText } from '../../../storage/sessions/failureText';
import { openSessions } from '../../../storage/sessions/openSessions';
import { phraseInLesson, withLabAdvice } from './hints/labAdvice';
import { withWayBack } from './hints/noCluster';
import { terminalTranslator } from './language';
import { printOwnMessage } from './printing/ownText';

/** Prints the error that ended a command, and returns the exit code. */
export function reportFailure(error: unknown, streams: Streams, translate: Translator): number {
  const { isTerminal } = streams;
  if (error instanceof BrokenPipeError) return 0;
  if (error instanceof DeadlineReached) return error.signal;
  if (error instanceof InputInterrupted) return interruptedExitCode;
  noteInTest(error);
  if (error instanceof NoClusterError && isTerminal(2)) {
    const isNamed = currentCommand().environment.KAFKA_LAB_HOME;
    const message = isNamed ? error.phrase : withWayBack(['There is no cluster here. Create one with: kafka-lab init']);
    printOwnMessage(streams, translate(message));
    return 1;
  }
  const isDebugging = currentCommand().environment.KAFKA_LAB_DEBUG !== undefined;
  for (const line of failureText(error, openSessions(), isDebugging, phraseInLesson))
    printOwnMessage(streams, translate(isTerminal(2) ? withLabAdvice(line) : line));
  return 1;
}

/** The exit code of kafka-lab for a wrong command line. */
export const usageExitCode = 2;

/** Tells a test why a command of kafka-lab ends with this code, unless the command has done that. Returns the code. */
export function noteExit(exitCode: number, message: Phrase = ['exits with {0}', exitCode]): number {
  if (currentCommand().outcome?.problems.length !== 0 || exitCode === 0 || isSignalExitCode(exitCode)) return exitCode;
  if (exitCode === usageExitCode) noteCannotRun(message);
  else noteError('Refused', message);
  return exitCode;
}

/** A script cannot expect a limit of the simulation, a missing cluster, a full disk or a bug. */
function noteInTest(error: unknown): void {
  if (!currentCommand().outcome) return;
  const isLack = [LimitReached, NoClusterError, DiskFullError].some((kind) => error instanceof kind);
  if (error instanceof Error && 'phrase' in error && !isLack) noteError('Refused', phraseOf(error));
  else noteCannotRun(phraseOf(error));
}

/** Returns the exit code of a command whose standard output could not be written. */
export function reportLostOutput(streams: Streams, writeError: string, exitCode: number): number {
  const { output } = streams;
  const lost: Message = ['kafka-lab: standard output cannot be written ({0}): some of its text is lost', writeError];
  const message: Message = exitCode === 0 ? ['{0}. Any changes that the command made are saved', lost] : lost;
  noteCannotRun(lost);
  output.printMessage(terminalTranslator(streams)(message));
  output.flush();
  return exitCode === 0 ? 1 : exitCode;
}
