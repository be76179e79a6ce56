import { hasOldEffect } from '../../base/oldEffects';
import { throttledFetchMs } from '../log/throttleDeadline';
import { fetchThrottled, hasThrottledCopy } from '../log/throttledCopies';
import type { Partition } from '../model/cluster';
import { isBroker } from '../model/liveness';
import type { ReplicaLog } from '../model/log';
import { faultRecord, type PartitionChangeRecord } from '../model/records';
import type { Turn } from '../model/turn';

// These operations put a cluster directly into a state that was observed in a real one. No controller decides.

export type CopiedFields = Pick<
  PartitionChangeRecord,
  'leader' | 'isr' | 'elr' | 'lastKnownElr' | 'addingReplicas' | 'removingReplicas'
>;

/** Adds a topic that has no partitions yet. */
export function addTopic(turn: Turn, topicId: string, name: string): void {
  turn.emit({ type: 'TopicRecord', topicId, name });
}

/** Sets a dynamic configuration without checking it. The value null removes it. */
export function overwriteConfig(
  turn: Turn,
  resourceType: 'topic' | 'broker',
  resourceName: string,
  name: string,
  value: string | null,
): void {
  turn.emit({ type: 'ConfigRecord', resourceType, resourceName, name, value });
}

/** Replaces these fields of a partition, and raises its epochs. */
export function overwritePartition(turn: Turn, before: Partition, fields: CopiedFields, controllerEpoch: number): void {
  turn.emit(
    {
      type: 'PartitionChangeRecord',
      topicId: before.topicId,
      partitionId: before.partition,
      ...fields,
      // `killNodesLongAgo` may have caused an unclean election. The changed partition does not keep its recovery state.
      ...(before.recovering && { recovering: false }),
      leaderEpoch: before.leaderEpoch + (fields.leader === undefined ? 0 : 1),
      partitionEpoch: before.partitionEpoch + 1,
      controllerEpoch,
    },
    before,
  );
}

/** Replaces the offsets and sizes of a partition's replicas. */
export function overwriteLogs(turn: Turn, topicId: string, partitionId: number, logs: readonly ReplicaLog[]): void {
  turn.emit({ type: 'ReplicaLogsRecord', topicId, partitionId, logs });
}

/** Puts a broker's replica into one of its log directories. */
export function placeReplicaInDir(turn: Turn, brokerId: number, topicId: string, partition: number, dir: string): void {
  turn.emit({ type: 'AssignReplicasToDirsRecord', brokerId, topicId, dir, partitions: [partition] });
}

/** Marks a log directory as failed. Leaders and ISRs do not change. */
export function markDirFailed(turn: Turn, broker: number, dir: string): void {
  turn.emit(faultRecord({ kind: 'failed-dir', broker, dir }, turn.nowMs));
}

/** Starts the broker's next throttled fetch, if it has a throttle and something to copy. */
export function startThrottledFetch(turn: Turn, brokerId: number): void {
  const hasDeadline = hasOldEffect(turn, 'throttleIsOneDeadline');
  if (!(hasDeadline ? throttledFetchMs(turn, brokerId) : hasThrottledCopy(turn, brokerId))) return;
  turn.emit({ type: 'ThrottledFetchRecord', brokerId, sinceMs: turn.nowMs });
  if (!hasDeadline) fetchThrottled(turn, brokerId, { hasJustFetched: true });
}

/** How long ago (ms) dead brokers sent their last heartbeat. Their sessions have expired. */
const lastHeartbeatAgeMs = 60_000;

/** Kills nodes as if their sessions had expired long ago. The controller elects new leaders as usual. */
export function killNodesLongAgo(turn: Turn, ids: readonly number[]): void {
  for (const id of ids) {
    turn.emit({ type: 'NodeProcessRecord', id, process: 'killed', sinceMs: turn.nowMs - lastHeartbeatAgeMs });
    const node = turn.node(id)!;
    if (isBroker(node)) turn.controller.sessions.end(turn, node);
    turn.controller.quorum.onNodeChange(turn, node);
  }
}
