import type { ErrorCode } from '../../base/protocol/errors';
import type { TopicPartition } from '../../base/protocol/topicPartition';
import { hasActiveLeader, isFetching } from '../log/replication';
import type { Partition } from '../model/cluster';
import { findPartition } from '../model/findPartition';
import type { ClusterView } from '../model/turn';

/**
 * The partition if this node leads it, otherwise the error (ReplicaManager.getPartitionOrException,
 * Partition.checkCurrentLeaderEpoch).
 * @param knownEpoch the leader epoch that the client knows, -1 for none; if the node's epoch differs, the client must
 * refresh its metadata (KIP-320)
 */
export function partitionIfLeader(
  view: ClusterView,
  nodeId: number,
  name: TopicPartition,
  knownEpoch = -1,
): Partition | ErrorCode {
  const current = findPartition(view, name);
  // A node that is cut off from the controller knows only an earlier state of the partition.
  const partition = current && view.partitionKnownTo(nodeId, current);
  if (!current || !partition) return 'UNKNOWN_TOPIC_OR_PARTITION';
  const { leader, leaderEpoch, replicas } = partition;
  if (knownEpoch >= 0 && knownEpoch !== leaderEpoch && replicas.includes(nodeId))
    return knownEpoch < leaderEpoch ? 'FENCED_LEADER_EPOCH' : 'UNKNOWN_LEADER_EPOCH';
  if (leader !== nodeId || !hasActiveLeader(view, partition)) return 'NOT_LEADER_OR_FOLLOWER';
  return leaderEpoch !== current.leaderEpoch && hasLostReplica(view, partition, current)
    ? 'NOT_LEADER_OR_FOLLOWER'
    : partition;
}

/**
 * Whether a reassignment has removed the replica of a leader that is cut off from the controller. A real broker keeps
 * the log until it learns of that. The simulation deletes it at once, so the broker cannot go on as the leader.
 */
function hasLostReplica(view: ClusterView, known: Partition, current: Partition): boolean {
  if (!current.replicas.includes(known.leader)) return true;
  // A second reassignment may have added the replica again.
  const isEmpty = !view.replicaLogs(current).get(known.leader)?.endOffset;
  return isEmpty && view.appendTimeMs(known, known.leaderEpoch, Number.MAX_SAFE_INTEGER) !== undefined;
}

/**
 * Like `partitionIfLeader`, for a node with any replica of the partition. Consumers may read from followers since
 * version 11 of Fetch (Partition.fetchRecords without fetchOnlyFromLeader).
 */
export function partitionIfReplica(
  view: ClusterView,
  nodeId: number,
  name: TopicPartition,
  knownEpoch = -1,
): Partition | ErrorCode {
  const found = partitionIfLeader(view, nodeId, name, knownEpoch);
  if (found !== 'NOT_LEADER_OR_FOLLOWER') return found;
  const partition = findPartition(view, name)!;
  const isFollower = partition.leader !== nodeId && partition.replicas.includes(nodeId);
  return isFollower && isFetching(view, nodeId) && !view.isOffline(partition, nodeId) ? partition : found;
}
