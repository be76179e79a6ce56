import { DeadlineReached } from '../../../base/deadline';
import { LimitReached } from '../../../base/jvm/limit';
import { cannotRun, type Problem, undone } from '../../../base/text/commandResult';
import { fixedCommand, type Message, type Phrase, phraseOf, type Translator } from '../../../base/text/phrase';
import { DiskFullError, NoClusterError } from '../../../host/files/fileErrors';
import { interruptedExitCode, isSignalExitCode } from '../../../host/process/exitCodes';
import { BrokenPipeError } from '../../../host/terminal/output';
import { InputInterrupted } from '../../../host/terminal/streams';
import { failureText } from '../../../storage/sessions/failureText';
import { openSessions } from '../../../storage/sessions/openSessions';
import type { CommandStreams } from './context';
import { phraseInLesson, withLabAdvice } from './hints/labAdvice';
import { withWayBack } from './hints/noCluster';
import { terminalTranslator } from './language';
import { printOwnMessage } from './printing/ownText';

/** The exit code if the error only stops a command, as a signal or a closed pipe does. */
export function exitCodeOfStop(error: unknown): number | undefined {
  if (error instanceof BrokenPipeError) return 0;
  if (error instanceof DeadlineReached) return error.signal;
  return error instanceof InputInterrupted ? interruptedExitCode : undefined;
}

/** Prints the error that ended a command, and returns the exit code. */
export function reportFailure(error: unknown, streams: CommandStreams, translate: Translator): number {
  const { isTerminal } = streams;
  const exitCode = exitCodeOfStop(error);
  if (exitCode !== undefined) return exitCode;
  streams.notes.report(problemOf(error));
  if (error instanceof NoClusterError && isTerminal(2)) {
    const isNamed = streams.invocation.environment.KAFKA_LAB_HOME;
    const message = isNamed
      ? error.phrase
      : withWayBack(['There is no cluster here. Create one with: {0}', fixedCommand`kafka-lab init`]);
    printOwnMessage(streams, translate(message));
    return 1;
  }
  const isDebugging = streams.invocation.environment.KAFKA_LAB_DEBUG !== undefined;
  for (const line of failureText(error, openSessions(streams.invocation), isDebugging, phraseInLesson))
    printOwnMessage(streams, translate(isTerminal(2) ? withLabAdvice(line) : line));
  return 1;
}

/** The exit code of kafka-lab for a wrong command line. */
export const usageExitCode = 2;

/** Reports why a command of kafka-lab ends with this code, unless it has a problem already. Returns the code. */
export function reportExit(
  { notes }: CommandStreams,
  exitCode: number,
  message: Phrase = ['exits with {0}', exitCode],
): number {
  if (notes.problems.length > 0 || exitCode === 0 || isSignalExitCode(exitCode)) return exitCode;
  notes.report(exitCode === usageExitCode ? cannotRun(message) : undone('Refused', message));
  return exitCode;
}

/** A script cannot expect a limit of the simulation, a missing cluster, a full disk or a bug. */
function problemOf(error: unknown): Problem {
  const isLack = [LimitReached, NoClusterError, DiskFullError].some((kind) => error instanceof kind);
  const isRefusal = error instanceof Error && 'phrase' in error && !isLack;
  return isRefusal ? undone('Refused', phraseOf(error)) : cannotRun(phraseOf(error));
}

/** Returns the exit code of a command whose standard output could not be written. */
export function reportLostOutput(streams: CommandStreams, writeError: string, exitCode: number): number {
  const { output } = streams;
  const lost: Message = ['kafka-lab: standard output cannot be written ({0}): some of its text is lost', writeError];
  const message: Message = exitCode === 0 ? ['{0}. Any changes that the command made are saved', lost] : lost;
  streams.notes.report(cannotRun(lost));
  output.printMessage(terminalTranslator(streams)(message));
  output.flush();
  return exitCode === 0 ? 1 : exitCode;
}
