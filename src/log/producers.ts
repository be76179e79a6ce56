import { javaHashOrder, javaLongHash } from '../jvm/hashOrder';
import type { Partition } from '../model/cluster';
import { type BatchHeader, emptyLog, type ReplicaLog } from '../model/log';
import type { ClusterView } from '../model/turn';
import { hasEntry } from './lineage';
import { isProducerExpired } from './producerChecks';
import { openTransactions, transactionalBatches } from './read';
import { markerEpoch } from './storedBatch';

/** A replica's state of one producer (ProducerStateEntry). */
export interface ProducerState {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** -1 before the first marker. */
  readonly coordinatorEpoch: number;
  /** -1 if the producer has written no data in its current epoch. */
  readonly lastSequence: number;
  readonly lastTimestampMs: number;
  /** Its last batch with data of this epoch. */
  readonly lastBatch: BatchHeader | undefined;
  /** Undefined if no transaction is open. */
  readonly transactionStartOffset: number | undefined;
}

/** The producers that a broker's replica of a partition remembers, in the order of Kafka's map. */
export function producersOn(view: ClusterView, partition: Partition, brokerId: number): readonly ProducerState[] {
  const log = view.replicaLogs(partition).get(brokerId) ?? emptyLog(brokerId);
  return producersAt(view, partition, log, log.endOffset);
}

/** The producers that a replica remembered when its log ended at this offset. */
export function producersAt(
  view: ClusterView,
  partition: Partition,
  fullLog: ReplicaLog,
  endOffset: number,
): readonly ProducerState[] {
  // A replica remembers producers even if their segments are deleted.
  const log = { ...fullLog, endOffset, startOffset: 0 };
  const open = openTransactions(transactionalBatches(view, partition, log));
  const states = view.producerIds(partition).flatMap((producerId): ProducerState[] => {
    const batchesInLog = view
      .producerBatches(partition, producerId, endOffset < fullLog.endOffset ? Number.MAX_SAFE_INTEGER : 10)
      .filter((batch) => hasEntry(log, batch.leaderEpoch, batch.baseOffset));
    const [last] = batchesInLog;
    if (!last || (!open.has(producerId) && isProducerExpired(view, partition, fullLog.broker, last))) return [];
    const data = batchesInLog.find(({ control }) => control === 'none');
    const marker = batchesInLog.find(({ control }) => control !== 'none');
    return [
      {
        producerId,
        producerEpoch: last.producerEpoch,
        coordinatorEpoch: marker ? markerEpoch(marker) : -1,
        lastSequence:
          data && data.producerEpoch === last.producerEpoch
            ? data.baseSequence + data.lastOffset - data.baseOffset
            : -1,
        lastTimestampMs: last.maxTimestampMs,
        lastBatch: data && data.producerEpoch === last.producerEpoch ? data : undefined,
        transactionStartOffset: open.get(producerId),
      },
    ];
  });
  return javaHashOrder(states, ({ producerId }) => javaLongHash(producerId));
}
