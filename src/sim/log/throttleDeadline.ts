import type { Partition } from '../model/cluster';
import { emptyLog, originalBytes } from '../model/log';
import type { ClusterView } from '../model/turn';
import { commonEndOffset, epochRanges } from '../rules/lineage';
import { allowedBurstBytes, maxWindowMs } from '../rules/throttle';
import { throttledFetchRate } from './replicationThrottle';
import { fetchLimits } from './transfers';

// The old effect `throttleIsOneDeadline`. Links and hand-ins need exactly these times, so do not improve them.

/**
 * How long a throttled broker needs to fetch its missing records, ms; null if no records are missing or there is no
 * throttle. Kafka checks the quota before a fetch, not during it
 * (kafka.server.ReplicationQuotaManager.isQuotaExceeded). So the first bytes arrive at once: one fetch or one second's
 * quota, whichever is more. The rest arrives at the throttle's rate, or at one fetch per `maxWindowMs` if that is
 * faster.
 */
export function throttledFetchMs(view: ClusterView, brokerId: number): number | null {
  if (view.hasNoLogs()) return null;
  const { partitionBytes: fetchMaxBytes, responseBytes: responseMaxBytes } = fetchLimits(view, brokerId);
  const leaders = new Set<number>();
  const missingPerPartition: number[] = [];
  let lacksRecordsWithoutSize = false;
  let rate = Number.POSITIVE_INFINITY;
  for (const partition of [...view.partitionsOnBroker(brokerId, 'out-of-sync')].flat()) {
    const limit = throttledFetchRate(view, partition, brokerId);
    if (limit === undefined) continue;
    const bytes = missingBytes(view, partition, brokerId);
    if (bytes === 0) {
      // A copy of a real cluster can know the offsets of a log without its size. The follower still has to fetch.
      lacksRecordsWithoutSize ||= isBehindLeader(view, partition, brokerId);
      continue;
    }
    missingPerPartition.push(bytes);
    leaders.add(partition.leader);
    rate = Math.min(rate, limit);
  }
  if (missingPerPartition.length === 0) return lacksRecordsWithoutSize ? 0 : null;
  const totalBytes = missingPerPartition.reduce((sum, bytes) => sum + bytes);
  const requestedBytes = missingPerPartition.reduce((sum, bytes) => sum + Math.min(bytes, fetchMaxBytes), 0);
  const firstFetchBytes = Math.min(requestedBytes, leaders.size * responseMaxBytes);
  const initialBytes = Math.max(firstFetchBytes, allowedBurstBytes(rate));
  const sustainedRate = Math.max(rate, (firstFetchBytes / maxWindowMs) * 1000);
  return Math.round((Math.max(0, totalBytes - initialBytes) / sustainedRate) * 1000);
}

function isBehindLeader(view: ClusterView, partition: Partition, follower: number): boolean {
  const logs = view.replicaLogs(partition);
  return (logs.get(follower)?.endOffset ?? 0) < (logs.get(partition.leader)?.endOffset ?? 0);
}

/** It also counts the records that the leader has deleted or compacted. */
function missingBytes(view: ClusterView, partition: Partition, follower: number): number {
  const logs = view.replicaLogs(partition);
  const leaderLog = logs.get(partition.leader);
  if (!leaderLog) return 0;
  const followerLog = logs.get(follower) ?? emptyLog(follower);
  const from = commonEndOffset(leaderLog, followerLog);
  // In a copy of a real cluster, the `original` part of a log has a size but no stored batches.
  let bytes =
    from < (leaderLog.original?.endOffset ?? 0)
      ? Math.max(0, originalBytes(leaderLog) - originalBytes(followerLog))
      : 0;
  for (const range of epochRanges(leaderLog, from))
    bytes += view.bytesOf({ topicKey: partition.topicKey, partition: partition.partition, ...range });
  return bytes;
}
