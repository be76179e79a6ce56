import { DeadlineReached } from '../../../base/deadline';
import type { Message, Translator } from '../../../base/text/phrase';
import { NoClusterError } from '../../../host/files/fileErrors';
import { currentCommand } from '../../../host/process/commandState';
import { interruptedExitCode } from '../../../host/process/exitCodes';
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
  if (error instanceof NoClusterError && isTerminal(2)) {
    const isNamed = currentCommand().environment.KAFKA_LAB_HOME;
    const message = isNamed ? error.phrase : withWayBack(['There is no cluster here. Create one with: kafka-lab init']);
    printOwnMessage(streams, translate(message));
    return 1;
  }
  const isDebugging = currentCommand().environment.KAFKA_LAB_DEBUG !== undefined;
  for (const line of failureText(error, openSessions(), isDebugging, phraseInLesson))
    printOwnMessage(streams, isTerminal(2) ? withLabAdvice(translate(line)) : translate(line));
  return 1;
}

/** Returns the exit code of a command whose standard output could not be written. */
export function reportLostOutput(streams: Streams, writeError: string, exitCode: number): number {
  const { output } = streams;
  const lost: Message = ['kafka-lab: standard output cannot be written ({0}): some of its text is lost', writeError];
  const message: Message = exitCode === 0 ? ['{0}. Any changes that the command made are saved', lost] : lost;
  output.printMessage(terminalTranslator(streams)(message));
  output.flush();
  return exitCode === 0 ? 1 : exitCode;
}
