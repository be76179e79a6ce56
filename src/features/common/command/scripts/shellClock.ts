import { unlessFailed } from '../../../../base/unlessFailed';
import { DiskFullError } from '../../../../host/files/fileErrors';
import { fileSystem } from '../../../../host/host';
import type { ShellClock } from '../../../../host/interfaces/shell';
import type { Output } from '../../../../host/terminal/output';
import { clockModes } from '../../../../sim/model/time';
import { currentPaths } from '../../../../storage/locations/clusterPaths';
import { type ClockMode, seededStartMs } from '../../../../storage/sessions/clock';
import { withSession } from '../../../../storage/sessions/openSessions';
import { hasCurrentLayout } from '../../../../storage/store/clusterFile';

const advance = (ms: number): string[] => ['kafka-lab', 'clock', 'advance', `${ms}ms`];

/** A simulated computer has this clock until it gets a cluster. */
const withoutCluster: ShellClock = { nowMs: seededStartMs, timeZone: 'UTC', seed: '0' };
const pageWaitMs = 1000;

/**
 * Which clock `date` shows and `sleep` moves in each shell. docs/reference/time.md has the same rules.
 * @throws DiskFullError because another clock would give wrong results silently
 */
export const shellClocks = {
  test: (output) => clusterClock(output, clockModes) ?? withoutCluster,
  lab: (output) => clusterClock(output, ['script', 'live']) ?? withoutCluster,
  page: (output) => {
    const clock = clusterClock(output, ['script', 'manual']);
    return clock && { ...clock, realWaitMs: pageWaitMs, fileId: fileSystem().status(clock.path!).ino };
  },
  user: (output) => unlessBroken(() => scriptClock(output)),
  // A container has no kafka-lab, so its `sleep` cannot move the clock.
  container: (output) => clusterClock(output, []),
} satisfies Record<string, (output: Output) => ShellClock | undefined>;

/** The clock of the user's shell, for a caller that must go on if the disk is full. */
export function scriptClockIfReadable(output: Output): ShellClock | undefined {
  return unlessFailed(() => scriptClock(output));
}

/** The user needs the shell's commands to repair a cluster that does not open. */
function unlessBroken(read: () => ShellClock | undefined): ShellClock | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof DiskFullError) throw error;
    return undefined;
  }
}

function scriptClock(output: Output): ShellClock | undefined {
  // `date` must not migrate the file of an earlier release.
  const clock = hasCurrentLayout(currentPaths.path) ? readClock(output, ['script']) : undefined;
  return clock?.advance ? clock : undefined;
}

/** Undefined without a usable cluster. */
function clusterClock(output: Output, movedBySleep: readonly ClockMode[]): ShellClock | undefined {
  return unlessBroken(() => readClock(output, movedBySleep));
}

/** The clock of the cluster that the current command would use. */
function readClock(output: Output, movedBySleep: readonly ClockMode[]): ShellClock | undefined {
  const { path } = currentPaths;
  if (!fileSystem().exists(path)) return undefined;
  return withSession(path, output, (session) => {
    const { mode } = session.clock();
    return {
      path,
      nowMs: session.view.nowMs,
      timeZone: session.view.meta('timeZone'),
      seed: session.view.meta('seed'),
      isLive: mode === 'live',
      ...(movedBySleep.includes(mode) && { advance, takesTurns: mode === 'script' }),
    };
  });
}
