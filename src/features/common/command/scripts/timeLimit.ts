import { scriptClockCommand } from '../../../../host/process/scriptClock';
import { withChanges } from '../commandStreams';
import type { CommandStreams } from '../context';
import { bashTimeoutAround } from './bashScript';
import { scriptClockIfReadable } from './shellClock';

/** Runs a command inside a `timeout`. If it reaches the deadline, the exit code is that of the signal. */
export async function runInTimeLimit(
  argv: readonly string[],
  streams: CommandStreams,
  run: (streams: CommandStreams) => Promise<number>,
): Promise<number> {
  const { invocation } = streams;
  const timeout = invocation.timeLimit || argv[0] === scriptClockCommand ? undefined : bashTimeoutAround(invocation);
  let exitCode = 0;
  if (timeout) {
    // Another job may have moved the clock past the deadline.
    timeout.isReached = (scriptClockIfReadable(streams)?.nowMs ?? 0) > timeout.deadline.atMs;
    if (!timeout.isReached) exitCode = await withChanges(streams, { timeLimit: timeout }, run);
  } else exitCode = await run(streams);
  const timeLimit = timeout ?? invocation.timeLimit;
  if (!timeLimit?.isReached) return exitCode;
  streams.output.flush();
  await timeout?.expire();
  return timeLimit.deadline.signal;
}
