import { appendTo, firstIndexAfter } from '../../base/lists';
import { noLeader, type Partition } from '../model/cluster';
import { type BatchHeader, emptyLog, type ReplicaLog, type StoredBatch } from '../model/log';
import type { ClusterView } from '../model/turn';
import { epochAt, epochRanges } from '../rules/lineage';

/** A consumer's isolation.level. */
export type Isolation = 'read_uncommitted' | 'read_committed';

/** The leader's log, from which consumers read. An empty log if the partition has no leader. */
export function leaderLog(view: ClusterView, partition: Partition): ReplicaLog {
  return (
    (partition.leader === noLeader ? undefined : view.replicaLogs(partition).get(partition.leader)) ??
    emptyLog(partition.leader)
  );
}

/**
 * The batches of a log between two offsets, in order. The first and the last batch are returned whole, even if they
 * exceed the range.
 */
export function* batchesOf(
  view: ClusterView,
  { topicKey, partition: partitionId }: Pick<Partition, 'topicKey' | 'partition'>,
  log: ReplicaLog,
  fromOffset = log.startOffset,
  toOffset = log.endOffset,
): Iterable<StoredBatch> {
  // `cleaning` is the number of this log's last compaction. The storage returns the result of that compaction.
  for (const range of epochRanges(log, fromOffset, toOffset))
    yield* view.batches({ topicKey, partition: partitionId, cleaning: log.cleaned?.cleaning, ...range });
}

/**
 * Transactional batches and end markers of a log, sorted by offset. Deleted batches are included, because their
 * transaction may still be open.
 */
export function transactionalBatches(view: ClusterView, partition: Partition, log: ReplicaLog): readonly BatchHeader[] {
  // The storage has the batches of all replicas. The leader epoch at the offset shows which ones this log has.
  return view.transactionalBatches(partition).filter((batch) => epochAt(log, batch.baseOffset) === batch.leaderEpoch);
}

/** The first offset of each open transaction, by producer id. */
export function openTransactions(batches: readonly BatchHeader[]): ReadonlyMap<number, number> {
  const open = new Map<number, number>();
  for (const { producerId, baseOffset, control } of batches) {
    if (control !== 'none') open.delete(producerId);
    else if (!open.has(producerId)) open.set(producerId, baseOffset);
  }
  return open;
}

/**
 * The offset up to which a consumer may read a replica's log: the high watermark for read_uncommitted, and the last
 * stable offset for read_committed.
 */
export function readableEndOffset(
  view: ClusterView,
  partition: Partition,
  isolation: Isolation,
  log = leaderLog(view, partition),
): number {
  return lastStableOffset(log, isolation === 'read_committed' ? transactionalBatches(view, partition, log) : []);
}

/**
 * A transaction counts as open until the high watermark has passed its end marker
 * (ProducerStateManager.firstUnstableOffset).
 */
function lastStableOffset({ highWatermark, startOffset }: ReplicaLog, transactions: readonly BatchHeader[]): number {
  const replicated = transactions.filter(({ baseOffset }) => baseOffset < highWatermark);
  return Math.min(highWatermark, Math.max(startOffset, Math.min(...openTransactions(replicated).values())));
}

/** End markers of a partition's transactions, by producer. */
export class EndMarkers {
  private readonly byProducer = new Map<number, BatchHeader[]>();

  /** @param batches transactional batches and markers, sorted by offset */
  constructor(batches: readonly BatchHeader[]) {
    for (const batch of batches) if (batch.control !== 'none') appendTo(this.byProducer, batch.producerId, batch);
  }

  /** Whether the transaction of a batch was aborted, according to the first marker after the batch. */
  isAborted({ producerId, baseOffset, isTransactional }: BatchHeader): boolean {
    const markers = isTransactional ? this.byProducer.get(producerId) : undefined;
    if (!markers) return false;
    return markers[firstIndexAfter(markers, (marker) => marker.baseOffset > baseOffset)]?.control === 'abort';
  }
}

/** An entry of a transaction index (org.apache.kafka.storage.internals.log.AbortedTxn). */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
  /** The offset of its end marker. */
  readonly lastOffset: number;
  /** The partition's last stable offset right after the abort. */
  readonly lastStableOffset: number;
}

/**
 * Aborted transactions that may have records between two offsets (ProducerStateManager's aborted index), in the order
 * of their markers.
 */
export function abortedTransactions(
  view: ClusterView,
  partition: Partition,
  log: ReplicaLog,
  fromOffset: number,
  toOffset: number,
): readonly AbortedTransaction[] {
  const open = new Map<number, number>();
  const aborted: AbortedTransaction[] = [];
  for (const { producerId, baseOffset, control } of transactionalBatches(view, partition, log)) {
    if (control === 'none') {
      if (!open.has(producerId)) open.set(producerId, baseOffset);
      continue;
    }
    const firstOffset = open.get(producerId);
    open.delete(producerId);
    if (control === 'abort' && firstOffset !== undefined && baseOffset >= fromOffset && firstOffset < toOffset)
      aborted.push({
        producerId,
        firstOffset,
        lastOffset: baseOffset,
        lastStableOffset: Math.min(baseOffset + 1, ...open.values()),
      });
  }
  return aborted;
}
