import { inScratchFolder, removeWhileOpen } from '../../../host/files/scratchFolder';
import { currentHost } from '../../../host/host';
import { saveCluster } from '../../../storage/files/savedClusters';
import { clusterFileIn } from '../../../storage/locations/clusterPaths';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import type { CliContext } from '../../common/command/context';
import { cancelPendingInCopy } from '../../operations/faults/schedule';

// Node runs no signal listener during synchronous work, so a rehearsal cannot clean up after a signal. If a process is
// killed before it has deleted its copy, the next rehearsal deletes the folder.

/** A temporary copy of the user's cluster. It has a manual clock, so that the times are exact. */
export interface TemporaryCopy {
  readonly folder: string;
  use<T>(action: (session: ClusterSession) => T): T;
  /** Like `use`, but deletes the copy as soon as it is open. So any signal ends the process and leaves nothing. */
  useLastTime<T>(action: (session: ClusterSession) => T): Promise<T>;
}

/** Runs `action` with a temporary copy of the cluster. @throws ClusterFileError if no copy can be made */
export function withTemporaryCopy<T>(context: CliContext, action: (copy: TemporaryCopy) => Promise<T>): Promise<T> {
  // Saves memory. A rehearsal keeps the state of all partitions, and V8 lets the heap grow to four times its live data.
  currentHost().processes.limitHeapGrowth(50);
  return inScratchFolder('trial', (folder, releaseSignals) => {
    const path = clusterFileIn(folder);
    saveCluster(context.path, path, context.wallClock);
    cancelPendingInCopy(context, path);
    const use: TemporaryCopy['use'] = (inspect) =>
      context.withCluster(path, (session) => {
        session.setClockMode('manual');
        return inspect(session);
      });
    return action({
      folder,
      use,
      async useLastTime(inspect) {
        await releaseSignals();
        return context.withCluster(path, (session) => {
          session.store.allowRemoval();
          removeWhileOpen(folder);
          session.setClockMode('manual');
          return inspect(session);
        });
      },
    });
  });
}
