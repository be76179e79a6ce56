import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { inScratchFolder } from '../../../host/files/scratchFolder';
import type { LossesByEpoch } from '../../../sim/model/lossesByEpoch';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { saveCluster } from '../../../storage/files/savedClusters';
import { clusterFileIn, currentPaths } from '../../../storage/locations/clusterPaths';
import { withSession } from '../../../storage/sessions/openSessions';
import { partitionAtRisk } from '../../common/command/cluster/lossRisk';
import { allowsQuickTrial } from '../../common/command/cluster/trialLimit';
import type { CliContext } from '../../common/command/context';
import { ignoreFailedSearch } from '../../common/command/hints/hint';
import { explainCommand } from '../../common/command/hints/suggestedCommand';
import { lossesBeyond, placeOf, totalOf } from './losses';
import { offeredWaitMs } from './pending';

/** An election dooms records, but they count as lost only when the last follower with them truncates or leaves. */
const aftermathMs = 60_000;

/** An offered wait that may lose records, because a replica that lacks some leads or can be elected. */
export interface DoubtfulWait {
  readonly waitMs: number;
  readonly partitionName: string;
  readonly canTry: boolean;
  readonly losses: LossesByEpoch;
}

export function doubtfulWait(view: StoredCluster): DoubtfulWait | undefined {
  const waitMs = view.hasNoLogs() ? undefined : offeredWaitMs(view);
  const partition = waitMs !== undefined && partitionAtRisk(view, 'recovery');
  if (!partition) return undefined;
  // The trial would have to write all records of a load.
  const canTry = allowsQuickTrial(view, currentPaths.path) && view.loads().length === 0;
  return { waitMs, partitionName: partitionText(partition), canTry, losses: view.ledger.lossesByEpoch() };
}

/** Tries the wait on a copy. Undefined if it loses nothing. */
export async function waitWarning(context: CliContext, wait: DoubtfulWait): Promise<Phrase | undefined> {
  const lost = wait.canTry ? await lossesOnCopy(context, wait) : undefined;
  if (!lost)
    return [
      'Not checked: whether waiting loses acknowledged records. First see: {0}',
      explainCommand(wait.partitionName),
    ];
  const [first] = lost.keys();
  if (first === undefined) return undefined;
  const [count, command] = [totalOf(lost), explainCommand(first)];
  return count === 1
    ? ['Careful, waiting loses 1 acknowledged record of {0}. First see: {1}', first, command]
    : ['Careful, waiting loses {2} acknowledged records of {0}. First see: {1}', placeOf(lost), command, count];
}

/** By the names of the partitions. Undefined if no copy can be made. */
async function lossesOnCopy(
  { streams, wallClock }: CliContext,
  wait: DoubtfulWait,
): Promise<ReadonlyMap<string, number> | undefined> {
  try {
    return await inScratchFolder('trial', async (home) => {
      saveCluster(currentPaths.path, clusterFileIn(home), wallClock);
      return withSession(clusterFileIn(home), streams.output, (copy) => {
        copy.advance(wait.waitMs + aftermathMs);
        return copy.read((view) => lossesBeyond(view, { losses: view.ledger.lossesByEpoch() }, wait));
      });
    });
  } catch (error) {
    return error instanceof ClusterFileError ? undefined : ignoreFailedSearch(error);
  }
}
