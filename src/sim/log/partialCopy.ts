import type { Partition } from '../model/cluster';
import { emptyLog, originalBytes, type ReplicaLog } from '../model/log';
import type { ClusterView } from '../model/turn';
import { commonEndOffset } from '../rules/lineage';
import { cleanedUpTo } from '../rules/truncation';
import { logAfterFetch } from './replication';
import { batchPositions, bytesFrom } from './segments';

// A follower that copies its leader's log part by part. In a copy of a real cluster, the `original` part of a log has a
// size but no stored batches.

function logsOf(view: ClusterView, partition: Partition, followerId: number) {
  const logs = view.replicaLogs(partition);
  const leader = logs.get(partition.leader) ?? emptyLog(partition.leader);
  const follower = logs.get(followerId) ?? emptyLog(followerId);
  const fetchOffset = Math.max(commonEndOffset(leader, follower), leader.startOffset);
  const lacksOriginal = commonEndOffset(leader, follower) < (leader.original?.endOffset ?? 0);
  const missingOriginalBytes = lacksOriginal ? Math.max(0, originalBytes(leader) - originalBytes(follower)) : 0;
  return { leader, follower, fetchOffset, missingOriginalBytes };
}

/** Whether the follower lacks records of its leader, or has others. */
export function differsFromLeader(view: ClusterView, partition: Partition, followerId: number): boolean {
  const { leader, follower } = logsOf(view, partition, followerId);
  return commonEndOffset(leader, follower) < Math.max(leader.endOffset, follower.endOffset);
}

/** The bytes that a broker has to fetch until it has the whole log of the leader. */
export function missingBytes(view: ClusterView, partition: Partition, followerId: number): number {
  const { leader, fetchOffset, missingOriginalBytes } = logsOf(view, partition, followerId);
  return missingOriginalBytes + bytesFrom(view, partition, leader, fetchOffset);
}

/** The size of the next batch that the follower needs; 0 if that is not stored. */
export function nextBatchBytes(view: ClusterView, partition: Partition, followerId: number): number {
  const { leader, fetchOffset, missingOriginalBytes } = logsOf(view, partition, followerId);
  const [batch] = missingOriginalBytes > 0 ? [] : batchPositions(view, partition, leader, fetchOffset);
  return batch?.bytes ?? 0;
}

/** The follower's log after it has fetched whole batches of at most `maxBytes`, and the bytes that it has fetched. */
export function copyPart(
  view: ClusterView,
  partition: Partition,
  followerId: number,
  maxBytes: number,
): { readonly log: ReplicaLog; readonly bytes: number } {
  const { leader, follower, fetchOffset, missingOriginalBytes } = logsOf(view, partition, followerId);
  const fetchUpTo = (endOffset: number): ReplicaLog => {
    const cleaned = cleanedUpTo(leader, endOffset);
    return { ...logAfterFetch(view, { ...leader, endOffset, cleaned }, follower), fetchedOffset: endOffset };
  };
  const originalEnd = Math.max(fetchOffset, leader.original?.endOffset ?? 0);
  if (maxBytes < missingOriginalBytes) {
    const endOffset = fetchOffset + Math.floor(((originalEnd - fetchOffset) * maxBytes) / missingOriginalBytes);
    const original = { endOffset, bytes: originalBytes(follower) + maxBytes };
    const log = fetchUpTo(endOffset);
    // A log whose first segment begins at its end would count as empty.
    const firstSegment = Math.min(log.firstSegment, Math.max(0, endOffset - 1));
    return { log: { ...log, firstSegment, original }, bytes: maxBytes };
  }
  let [endOffset, bytes] = [originalEnd, missingOriginalBytes];
  for (const batch of batchPositions(view, partition, leader, fetchOffset)) {
    if (bytes + batch.bytes > maxBytes) break;
    bytes += batch.bytes;
    endOffset = batch.lastOffset + 1;
  }
  return { log: fetchUpTo(endOffset), bytes };
}
