import { currentCommand } from '../../../../host/process/commandState';
import { scriptClockCommand } from '../../../../host/process/scriptClock';
import type { Streams } from '../../../../host/terminal/streams';
import { bashTimeoutAround } from './bashScript';
import { scriptClockIfReadable } from './shellClock';

/** Runs a command inside a `timeout`. If it reaches the deadline, the exit code is that of the signal. */
export async function runInTimeLimit(
  argv: readonly string[],
  streams: Streams,
  run: () => Promise<number>,
): Promise<number> {
  const command = currentCommand();
  const timeout = command.timeLimit || argv[0] === scriptClockCommand ? undefined : bashTimeoutAround();
  if (timeout) {
    command.timeLimit = timeout;
    // Another job may have moved the clock past the deadline.
    timeout.isReached = (scriptClockIfReadable(streams.output)?.nowMs ?? 0) > timeout.deadline.atMs;
  }
  const exitCode = timeout?.isReached ? 0 : await run();
  const { timeLimit } = command;
  if (timeout) command.timeLimit = undefined;
  if (!timeLimit?.isReached) return exitCode;
  streams.output.flush();
  await timeout?.expire();
  return timeLimit.deadline.signal;
}
