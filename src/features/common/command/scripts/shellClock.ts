import { unlessFailed } from '../../../../base/unlessFailed';
import { DiskFullError } from '../../../../host/files/fileErrors';
import { fileSystem } from '../../../../host/host';
import type { ShellClock } from '../../../../host/interfaces/shell';
import type { RunningCommand } from '../../../../host/terminal/streams';
import { signalledNodes } from '../../../../sim/model/scriptedNodes';
import { currentPaths } from '../../../../storage/locations/clusterPaths';
import { simulatedStartMs } from '../../../../storage/sessions/clock';
import { withSession } from '../../../../storage/sessions/openSessions';
import { hasCurrentLayout } from '../../../../storage/store/clusterFile';

/** When `sleep` moves the cluster's clock. */
type SleepRule = 'always' | 'if-simulated' | 'never';

const advance = (ms: number): string[] => ['kafka-lab', 'clock', 'advance', `${ms}ms`];

/** A simulated computer has this clock until it gets a cluster. */
const withoutCluster: ShellClock = { nowMs: simulatedStartMs, timeZone: 'UTC', seed: '0' };
const pageWaitMs = 1000;

/**
 * Which clock `date` shows and `sleep` moves in each shell. docs/reference/time.md has the same rules.
 * @throws DiskFullError because another clock would give wrong results silently
 */
export const shellClocks = {
  test: (command) => clusterClock(command, 'always') ?? withoutCluster,
  page: (command) => {
    const clock = clusterClock(command, 'if-simulated');
    return clock && { ...clock, realWaitMs: pageWaitMs, fileId: fileSystem().status(clock.path!).ino };
  },
  user: (command) => unlessBroken(() => scriptClock(command)),
  // A container has no kafka-lab, so its `sleep` cannot move the clock.
  container: (command) => clusterClock(command, 'never'),
} satisfies Record<string, (command: RunningCommand) => ShellClock | undefined>;

/** The clock of the user's shell, for a caller that must go on if the disk is full. */
export function scriptClockIfReadable(command: RunningCommand): ShellClock | undefined {
  return unlessFailed(() => scriptClock(command));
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

function scriptClock(command: RunningCommand): ShellClock | undefined {
  // `date` must not migrate the file of an earlier release.
  const clock = hasCurrentLayout(currentPaths.path) ? readClock(command, 'if-simulated') : undefined;
  return clock?.advance ? clock : undefined;
}

/** Undefined without a usable cluster. */
function clusterClock(command: RunningCommand, sleepMovesIt: SleepRule): ShellClock | undefined {
  return unlessBroken(() => readClock(command, sleepMovesIt));
}

/** The clock of the cluster that the current command would use. */
function readClock(command: RunningCommand, sleepMovesIt: SleepRule): ShellClock | undefined {
  const { path } = currentPaths;
  if (!fileSystem().exists(path)) return undefined;
  return withSession(path, command, (session) => {
    const isLive = session.clock().mode === 'live';
    const isMoved = sleepMovesIt === 'always' || (sleepMovesIt === 'if-simulated' && !isLive);
    return {
      path,
      nowMs: session.view.nowMs,
      timeZone: session.view.meta('timeZone'),
      seed: session.view.meta('seed'),
      isLive,
      stoppingMs: Math.max(0, ...signalledNodes(session.view).map(({ endMs }) => endMs - session.view.nowMs)),
      ...(isMoved && { advance, takesTurns: !isLive }),
    };
  });
}
