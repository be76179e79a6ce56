import { unlessFailed } from '../../base/unlessFailed';
import { fileSystem } from '../../host/host';
import type { ShellClock } from '../../host/interfaces/shell';
import type { Output } from '../../host/terminal/output';
import { currentPaths } from '../../storage/locations/clusterPaths';
import { withSession } from '../../storage/sessions/openSessions';

const advance = (ms: number): string[] => ['kafka-lab', 'clock', 'advance', `${ms}ms`];

/** The clock of the cluster that the current command would use. Undefined without a usable cluster. */
export function shellClock(output: Output): ShellClock | undefined {
  // The user needs the shell's commands to repair a cluster that does not open.
  return unlessFailed(() => {
    if (!fileSystem().exists(currentPaths.path)) return undefined;
    return withSession(currentPaths.path, output, (session) =>
      session.read((view) => ({
        nowMs: view.nowMs,
        timeZone: session.view.meta('timeZone'),
        ...(session.clock().mode === 'manual' && { advance }),
      })),
    );
  });
}
