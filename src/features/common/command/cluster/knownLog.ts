import { leaderLog } from '../../../../sim/log/read';
import { hasActiveLeader } from '../../../../sim/log/replication';
import { noLeader, type Partition } from '../../../../sim/model/cluster';
import type { ReplicaLog } from '../../../../sim/model/log';
import type { ClusterView } from '../../../../sim/model/turn';

/**
 * The log that tells a partition's offsets, and so the lag of groups. Undefined if the next election decides them: the
 * partition has no leader, or a dead leader has less than a follower.
 */
export function knownLog(view: ClusterView, partition: Partition): ReplicaLog | undefined {
  if (partition.leader === noLeader) return undefined;
  const log = leaderLog(view, partition);
  if (hasActiveLeader(view, partition)) return log;
  const logs = view.replicaLogs(partition);
  return partition.isr.some((id) => (logs.get(id)?.endOffset ?? 0) > log.endOffset) ? undefined : log;
}
