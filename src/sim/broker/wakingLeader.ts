import { hasOldEffect } from '../../base/oldEffects';
import type { TopicPartition } from '../../base/protocol/topicPartition';
import type { FormerLeader } from '../log/append';
import { noLeader, type Partition } from '../model/cluster';
import { findPartition } from '../model/findPartition';
import { emptyLog } from '../model/log';
import type { ClusterView } from '../model/turn';
import type { BrokerConnection } from './handler';

// A leader that wakes up from a freeze reads the requests in its sockets before it learns of its successor. The
// waiting client may run only after the cluster has moved on. So the connection remembers what the leader knew.

/** How long a woken leader goes on with its old metadata, ms. It is enough for a producer's ready batches. */
const unawareMs = 50;

interface FrozenLeader extends FormerLeader {
  readonly frozenSinceMs: number;
  /** Identifies the broker's process. */
  readonly startOffset: number;
  /** The time at which the broker has answered the first waiting write. */
  wokeMs?: number;
}

/** The inner key is the topic id with the partition's number. */
const frozenLeaders = new WeakMap<BrokerConnection, Map<string, FrozenLeader>>();

function keyOf({ topicId, partition }: Partition): string {
  return `${topicId}-${partition}`;
}

/** Remembers the state of a frozen broker's replica, because a write for it waits in this connection. */
export function noteUnreadWrite(view: ClusterView, connection: BrokerConnection, current: Partition): void {
  if (hasOldEffect(view, 'wokenLeaderRefusesWrites')) return;
  const { id, processSinceMs: frozenSinceMs, metadataCutSinceMs = Infinity } = view.node(connection.nodeId)!;
  const leaders = frozenLeaders.get(connection) ?? new Map<string, FrozenLeader>();
  if (leaders.get(keyOf(current))?.frozenSinceMs === frozenSinceMs) return;
  const partition =
    metadataCutSinceMs <= frozenSinceMs ? view.partitionKnownTo(id, current) : view.partitionAtFreezeOf(id, current);
  if (partition?.leader !== id) return;
  const log = view.replicaLogs(current).get(id) ?? emptyLog(id);
  leaders.set(keyOf(current), { partition, log, frozenSinceMs, startOffset: view.startOffset(id) });
  frozenLeaders.set(connection, leaders);
}

/**
 * What the broker knew when it froze, if it has just woken up and another broker leads the partition now.
 * @param createdMs the cluster time since which the client has had the batch
 */
export function replacedWhileFrozen(
  view: ClusterView,
  connection: BrokerConnection,
  name: TopicPartition,
  createdMs: number,
): FormerLeader | undefined {
  const { nodeId } = connection;
  const leaders = frozenLeaders.get(connection);
  const current = leaders && findPartition(view, name);
  const frozen = current && leaders.get(keyOf(current));
  if (!frozen) return undefined;
  const { wokeMs } = frozen;
  frozen.wokeMs ??= view.nowMs;
  // A simulated clock stands still, so only its age shows that a batch was ready when the broker woke up.
  const isLate = wokeMs !== undefined && (createdMs >= wokeMs || view.nowMs >= wokeMs + unawareMs);
  if (isLate || view.startOffset(nodeId) !== frozen.startOffset) {
    leaders.delete(keyOf(current));
    return undefined;
  }
  const hasSuccessor = current.leader !== nodeId && current.leader !== noLeader;
  return hasSuccessor && current.replicas.includes(nodeId) && !view.isOffline(current, nodeId) ? frozen : undefined;
}
