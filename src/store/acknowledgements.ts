import type { Acknowledgement } from '../model/ledger';
import type { AppendRecord } from '../model/records';
import { history } from './history';
import type { StateView } from './stateView';

interface WaitingBatch {
  readonly record: AppendRecord;
  readonly timeMs: number;
  /** Brokers that had the batch within the same millisecond. */
  readonly had: Set<number>;
  /** Brokers that fetched the batch later. */
  readonly fetched: Set<number>;
  /** Brokers that left the ISR while the batch waited. */
  readonly left: Set<number>;
}

/** Batches with acks=all that were acknowledged, from this offset of the history on. */
export function* acknowledgementsSince(view: StateView, firstOffset: number): Iterable<Acknowledgement> {
  const waiting = new Map<string, WaitingBatch>();
  for (const { record, timeMs, cause } of history(view, { firstOffset })) {
    if (!('partitionId' in record)) continue;
    const key = `${record.topicId}-${record.partitionId}`;
    if (record.type === 'AppendRecord' && record.acks === -1)
      waiting.set(key, { record, timeMs, had: new Set([record.leader]), fetched: new Set(), left: new Set() });
    const batch = waiting.get(key);
    if (!batch) continue;
    if (record.type === 'ReplicaLogsRecord' && timeMs === batch.timeMs) {
      for (const { broker, fetchedOffset } of record.logs)
        if (fetchedOffset > batch.record.lastOffset) batch.had.add(broker);
    } else if (record.type === 'ReplicaLogsRecord') {
      for (const { broker, endOffset } of record.logs)
        if (!batch.had.has(broker) && endOffset > batch.record.lastOffset) batch.fetched.add(broker);
    } else if (record.type === 'PartitionChangeRecord' && record.isr && cause.kind === 'due' && 'node' in cause) {
      if (!record.isr.includes(cause.node.id)) batch.left.add(cause.node.id);
    } else if (record.type === 'AcknowledgeRecord') {
      const isr = view.partitionById(record.topicId, record.partitionId)?.isr ?? [];
      yield {
        writtenMs: batch.timeMs,
        tookMs: timeMs - batch.timeMs,
        isr,
        fetched: [...batch.fetched],
        left: [...batch.left],
      };
      waiting.delete(key);
    }
  }
}
