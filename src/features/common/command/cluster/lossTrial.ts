import { ClusterFileError } from '../../../../host/files/fileErrors';
import { inScratchFolder } from '../../../../host/files/scratchFolder';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import { innerInvocation, runWithInvocation } from '../../../../host/process/commandState';
import { addedLosses, highestLosses, type LossesByEpoch } from '../../../../sim/model/lossesByEpoch';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { saveCluster } from '../../../../storage/files/savedClusters';
import { clusterFileIn } from '../../../../storage/locations/clusterPaths';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import type { CliContext } from '../context';
import { byPartitionName } from './partitionKeys';
import { comeToRest } from './waitOnCopy';

/** The acknowledged records that are lost after a command, as counts by the name of the partition. */
export interface TriedLoss {
  /** Those that waiting alone would keep. */
  readonly byCommand: ReadonlyMap<string, number>;
  /** Those that waiting alone loses. Empty if the command loses nothing at all. */
  readonly byWaiting: ReadonlyMap<string, number>;
}

const lossesIn = (view: StoredCluster): LossesByEpoch => byPartitionName(view, view.ledger.lossesByEpoch());

/**
 * Tries a command of kafka-lab on a copy, and lets the copy come to rest: an election dooms records, but they count as
 * lost only when the last follower with them truncates or leaves. Undefined if the command or the copy fails.
 */
export async function tryForLoss(context: CliContext, argv: readonly string[]): Promise<TriedLoss | undefined> {
  const { path, wallClock } = context;
  const { folder, environment } = context.invocation;
  const from = clientLocation();
  const trial = async (scratch: string): Promise<TriedLoss | undefined> => {
    const [untouched, home] = [join(scratch, 'waiting.db'), join(scratch, 'command')];
    saveCluster(path, untouched, wallClock);
    fileSystem().makeFolder(home, { mode: 0o755 });
    fileSystem().copy(untouched, clusterFileIn(home));
    const lossesAtRest = (file: string): LossesByEpoch =>
      context.withCluster(file, (copy) => {
        comeToRest(copy);
        return copy.read(lossesIn);
      });
    const before = context.withCluster(untouched, (copy) => copy.read(lossesIn));
    const call = { folder: scratch, home, from, name: 'kafka-lab', argv, input: new Uint8Array() };
    if ((await context.runCall(call)).exitCode !== 0) return undefined;
    const after = lossesAtRest(clusterFileIn(home));
    if (addedLosses(before, after).size === 0) return { byCommand: new Map(), byWaiting: new Map() };
    const waited = lossesAtRest(untouched);
    return { byCommand: addedLosses(highestLosses(before, waited), after), byWaiting: addedLosses(before, waited) };
  };
  try {
    // A call closes the sessions of its caller, and a tool that gets a hint still needs them.
    return await inScratchFolder('trial', (scratch) =>
      runWithInvocation(innerInvocation({ folder, environment, ownsProcess: false }), () => trial(scratch)),
    );
  } catch (error) {
    if (error instanceof ClusterFileError) return undefined;
    throw error;
  }
}
