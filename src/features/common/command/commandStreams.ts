import { DeadlineReached } from '../../../base/deadline';
import type { ResultNotes } from '../../../base/text/commandResult';
import type { Translator } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import { changedInvocation, runWithInvocation } from '../../../host/process/commandState';
import { killedExitCode } from '../../../host/process/exitCodes';
import type { Streams } from '../../../host/terminal/streams';
import { isReplayed, openSessions, recorderOf } from '../../../storage/sessions/openSessions';
import type { CommandStreams } from './context';

/** The streams with which a command begins. */
export function commandStreams(given: Streams, invocation: Invocation, notes: ResultNotes): CommandStreams {
  return { ...given, invocation, notes, waitState: { isSignalled: false }, notices: { language: undefined } };
}

/** Runs a part of a command, which is given other values than the whole. */
export function withChanges<T>(
  streams: CommandStreams,
  changes: Partial<Invocation>,
  run: (own: CommandStreams) => T,
): T {
  const invocation = changedInvocation(streams.invocation, changes);
  return runWithInvocation(invocation, () => run({ ...streams, invocation }));
}

/**
 * Flushes the output and sleeps for `ms`, or until `isWoken` returns true. Returns an exit code if a signal ends the
 * sleep. The sleep starts before the flush, because a program that reads the output may send a signal immediately.
 * @throws DeadlineReached after `kill -9` in the built-in shell, so that the command cannot clean up
 */
export async function pause(
  streams: CommandStreams,
  ms: number,
  isWoken?: () => boolean,
  sleepInScript?: Invocation['sleep'],
): Promise<number | undefined> {
  const recorder = recorderOf(streams.invocation);
  if (ms > 0) recorder?.beginWait();
  if (ms > 0 && !sleepInScript) for (const { waits } of openSessions(streams.invocation)) waits.release();
  const sleeping = (sleepInScript ?? streams.invocation.sleep)(ms, isWoken);
  flushBeforeWait(streams);
  const exitCode = await sleeping;
  if (exitCode !== undefined) {
    if (ms <= 0) recorder?.beginWait();
    recorder?.noteSignal(exitCode);
    streams.waitState.isSignalled = true;
  }
  // A link has a stretch after this signal only if the command has gone on.
  if (exitCode === killedExitCode && !isReplayed(streams.invocation)) {
    for (const { runningMembers } of openSessions(streams.invocation)) runningMembers.forgetOwnMembers();
    throw new DeadlineReached(exitCode);
  }
  return exitCode;
}

/** Waits for the end of standard input, and returns all of it. */
export async function wholeInput(streams: Streams): Promise<Uint8Array> {
  await streams.waitForInput?.('readInput');
  return streams.readInput();
}

/** The width for the command's output. Undefined if there is no limit. */
export function terminalColumns({ isTerminal, shownColumns, invocation }: CommandStreams): number | undefined {
  return isTerminal(1) && invocation.ownsProcess ? currentHost().terminal.columns : shownColumns;
}

/** Whether standard output (1) or standard error (2) gets colours. A pipe never does, so that snapshots stay equal. */
export function hasColour({ isTerminal, invocation }: CommandStreams, stream: 1 | 2): boolean {
  const { environment, ownsProcess } = invocation;
  return isTerminal(stream) && !environment.NO_COLOR && (!ownsProcess || currentHost().terminal.hasColours);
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
