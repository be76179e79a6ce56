import { CorruptBatchError, requireIntact } from '../../base/protocol/recordBatch';
import { decodeRecords } from '../../base/protocol/records';
import { asRecordBatch } from '../../sim/log/storedBatch';
import type { Partition, Topic } from '../../sim/model/cluster';
import type { LedgerBatch, LossEvent, OffsetRange, RecordWithFate } from '../../sim/model/ledger';
import { DamagedRecords, hasOldChecks, hasVanished } from '../../sim/model/ledger';
import type { ReplicaLog } from '../../sim/model/log';
import { fateOf } from '../../sim/rules/fate';
import { containsRecord } from '../../sim/rules/lineage';
import { DecidingLogs } from './decidingLogs';
import { ledgerBatch, ledgerRows, sealedHeader } from './ledgerRows';
import { type RemainingRecords, remainingRecordsOf } from './removals';
import type { StateView } from './stateView';
import type { TopicPast } from './topicPast';
import { type TransactionEnd, TransactionEnds } from './transactionEnds';

/**
 * Whether a log still has the record at this offset after its cleanings (runs of log compaction).
 * @param remaining for each cleaning of the record's batch, the offsets that it kept
 */
function survivesCleaning({ cleaned }: ReplicaLog, remaining: readonly RemainingRecords[], offset: number): boolean {
  // A cleaning is identified by its offset in the history. `cleaned.cleaning` is this log's last cleaning.
  const afterLastCleaning = cleaned && remaining.findLast(({ cleaning }) => cleaning <= cleaned.cleaning);
  return !afterLastCleaning || afterLastCleaning.offsets.has(offset);
}

/** Decides the fate of each record of a partition: whether it is committed, lost, deleted, and so on. */
class RecordClassifier {
  private readonly replicas: readonly (readonly [id: number, log: ReplicaLog])[];
  readonly logs: DecidingLogs;
  readonly transactions: TransactionEnds;
  /** Whether log compaction has ever changed a batch of the partition. */
  private readonly isCleaned: boolean;

  constructor(
    private readonly view: StateView,
    readonly partition: Partition,
    private readonly past: TopicPast,
  ) {
    this.isCleaned = view.lastCleaning(partition) >= 0; // -1 means that there was none.
    const logs = view.replicaLogs(partition);
    this.replicas = partition.replicas.flatMap((id) => {
      const log = logs.get(id);
      return log ? [[id, log] as const] : [];
    });
    this.logs = new DecidingLogs(view, partition, past);
    this.transactions = new TransactionEnds(view, partition);
  }

  /** The records of a batch that remain after each cleaning. */
  remaining(batch: LedgerBatch): readonly RemainingRecords[] {
    return this.isCleaned ? remainingRecordsOf(this.view, this.partition, batch) : [];
  }

  /** False also if that depends on the records themselves. */
  isWhollyCommitted(batch: LedgerBatch): boolean {
    if (this.isCleaned) return false;
    const log = this.logs.logOf(batch);
    const end = log && batch.isTransactional ? this.transactions.endOf(batch, log) : undefined;
    return [batch.baseOffset, batch.lastOffset].every(
      (offset) => this.fate(batch, log, offset, [], end).fate === 'committed',
    );
  }

  /** The brokers whose logs have the record. */
  holders({ leaderEpoch }: LedgerBatch, offset: number, remaining: readonly RemainingRecords[]): readonly number[] {
    const ids: number[] = [];
    for (const [id, log] of this.replicas)
      if (containsRecord(log, leaderEpoch, offset) && survivesCleaning(log, remaining, offset)) ids.push(id);
    return ids;
  }

  /** @param log the result of `logs.logOf` for the batch */
  fate(
    batch: LedgerBatch,
    log: ReplicaLog | undefined,
    offset: number,
    remaining: readonly RemainingRecords[],
    end: TransactionEnd | undefined,
  ): Pick<RecordWithFate, 'fate' | 'removedBy'> {
    let deletion: LossEvent | undefined;
    let compaction: LossEvent | undefined;
    const fate = fateOf(
      { offset, isAcknowledged: batch.isAcknowledged, isAborted: end?.state === 'abort' },
      log && {
        startOffset: log.startOffset,
        highWatermark: log.highWatermark,
        hasCompactedIt: !survivesCleaning(log, remaining, offset),
      },
      () => {
        deletion = this.past.removals().deletion(batch, offset);
        compaction = this.past.removals().compaction(remaining, offset);
        return { deletedAt: deletion?.record, compactedAt: compaction?.record };
      },
    );
    const isOpen = fate === 'committed' && end?.state === 'open';
    const isReversed = fate === 'aborted' && end?.lostCommit !== undefined;
    if ((isOpen || isReversed) && !hasOldChecks(this.view))
      return { fate: isOpen ? 'waiting' : 'lost', removedBy: undefined };
    return { fate, removedBy: fate === 'compacted' ? compaction : deletion };
  }
}

/**
 * Every record that was ever written to a topic, with its fate. Transaction markers are left out. The records are
 * sorted by partition, then in the order of writing. SQLite refuses writes until the iteration has ended.
 * @throws DamagedRecords
 */
export function* recordFates(
  view: StateView,
  topic: Topic,
  past: TopicPast,
  only?: OffsetRange,
  countCommitted?: (batch: LedgerBatch) => void,
): Iterable<RecordWithFate> {
  let classifier: RecordClassifier | undefined;
  for (const row of ledgerRows(view, topic, only)) {
    if (row.control !== 'none') continue;
    if (classifier?.partition.partition !== row.partition)
      classifier = new RecordClassifier(view, view.partition(topic, row.partition)!, past);
    const header = countCommitted && sealedHeader(row);
    if (header && classifier.isWhollyCommitted(header)) {
      countCommitted(header);
      continue;
    }
    const batch = ledgerBatch(row);
    const { partition } = classifier;
    try {
      requireIntact(asRecordBatch(batch));
      const remaining = classifier.remaining(batch);
      const log = classifier.logs.logOf(batch);
      const end = log && batch.isTransactional ? classifier.transactions.endOf(batch, log) : undefined;
      const transaction = end?.lostCommit ? 'commit lost' : end?.state;
      const isMissingOnLeader = classifier.logs.isMissingOnLeader(batch);
      let loss: LossEvent | undefined;
      for (const record of decodeRecords(batch)) {
        if (only && (record.offset < only.from || record.offset >= only.to)) continue;
        const { fate, removedBy } = classifier.fate(batch, log, record.offset, remaining, end);
        const isVanished = hasVanished({ fate, batch });
        if (fate === 'lost' || isVanished) loss ??= past.losses().causeOf(end?.lostCommit ?? batch);
        const lostBy = fate === 'lost' ? loss : undefined;
        const heldBy = classifier.holders(batch, record.offset, remaining);
        const vanishedBy = isVanished ? loss : undefined;
        yield { partition, batch, record, heldBy, isMissingOnLeader, fate, transaction, lostBy, vanishedBy, removedBy };
      }
    } catch (error) {
      if (!(error instanceof CorruptBatchError)) throw error;
      throw new DamagedRecords(`${topic.name}-${batch.partition}`, batch.baseOffset, error.message);
    }
  }
}
