import { isLagCause } from '../../sim/model/causes';
import type { Partition } from '../../sim/model/cluster';
import type { Acknowledgement } from '../../sim/model/ledger';
import type { AppendRecord } from '../../sim/model/records';
import { isrRemovals } from '../../sim/story/partitionStory';
import { history } from './history';
import type { StateView } from './stateView';
import { topicHistory } from './topicHistory';

interface WaitingBatch {
  readonly record: AppendRecord;
  readonly timeMs: number;
  /** The leader, and the followers whose fetch position (`fetchedOffset`) passed the batch at the time of the write. */
  readonly fetchedAtOnce: Set<number>;
  /** Brokers that fetched the batch later. */
  readonly fetchedLater: Set<number>;
  /** Brokers that a timer removed from the ISR while the batch waited. */
  readonly leftIsr: Set<number>;
}

function removalsByOffset(view: StateView, partition: Partition): ReadonlyMap<number, readonly number[]> {
  const removals = isrRemovals(topicHistory(view, partition.topic, partition.partition), partition);
  return new Map(Array.from(removals, ({ offset, brokers }) => [offset, brokers]));
}

/**
 * Reports how long acknowledged batches with acks=all (-1) waited, and for which brokers. If several batches of a
 * partition wait at the same time, only the newest is reported. `isr` is the current ISR, not the ISR at the write.
 * @param firstOffset the offset in the cluster's history at which the search starts
 */
export function* acknowledgementsSince(view: StateView, firstOffset: number): Iterable<Acknowledgement> {
  const waiting = new Map<string, WaitingBatch>();
  const removalsByPartition = new Map<string, ReadonlyMap<number, readonly number[]>>();
  for (const { record, offset, timeMs, cause } of history(view, { firstOffset })) {
    if (!('partitionId' in record)) continue;
    const key = `${record.topicId}-${record.partitionId}`;
    if (record.type === 'AppendRecord' && record.acks === -1)
      waiting.set(key, {
        record,
        timeMs,
        fetchedAtOnce: new Set([record.leader]),
        fetchedLater: new Set(),
        leftIsr: new Set(),
      });
    const batch = waiting.get(key);
    if (!batch) continue;
    if (record.type === 'ReplicaLogsRecord' && timeMs === batch.timeMs) {
      for (const { broker, fetchedOffset } of record.logs)
        if (fetchedOffset > batch.record.lastOffset) batch.fetchedAtOnce.add(broker);
    } else if (record.type === 'ReplicaLogsRecord') {
      for (const { broker, endOffset } of record.logs)
        if (!batch.fetchedAtOnce.has(broker) && endOffset > batch.record.lastOffset) batch.fetchedLater.add(broker);
    } else if (record.type === 'PartitionChangeRecord' && record.isr && cause.kind === 'due' && 'node' in cause) {
      // A timer of a node has changed the ISR, for example because the node's session expired.
      if (!record.isr.includes(cause.node.id)) batch.leftIsr.add(cause.node.id);
      // The leader removes all lagging followers at once, but the cause names only one.
      const partition = isLagCause(cause) && view.partitionById(record.topicId, record.partitionId);
      if (!partition) continue;
      if (!removalsByPartition.has(key)) removalsByPartition.set(key, removalsByOffset(view, partition));
      for (const id of removalsByPartition.get(key)!.get(offset) ?? []) batch.leftIsr.add(id);
    } else if (record.type === 'AcknowledgeRecord') {
      const isr = view.partitionById(record.topicId, record.partitionId)?.isr ?? [];
      yield {
        writtenMs: batch.timeMs,
        waitedMs: timeMs - batch.timeMs,
        isr,
        fetchedBy: [...batch.fetchedLater],
        leftIsr: [...batch.leftIsr],
      };
      waiting.delete(key);
    }
  }
}
