import { CorruptBatchError, requireIntact } from '../../base/protocol/recordBatch';
import { decodeRecords, type LogRecord } from '../../base/protocol/records';
import { asRecordBatch } from '../../sim/log/storedBatch';
import type { Partition, Topic } from '../../sim/model/cluster';
import type { LedgerBatch, LossEvent, OffsetRange, RecordWithFate } from '../../sim/model/ledger';
import { DamagedRecords, type FateRun, hasOldChecks, hasVanished } from '../../sim/model/ledger';
import type { ReplicaLog } from '../../sim/model/log';
import { fateOf } from '../../sim/rules/fate';
import { containsRecord } from '../../sim/rules/lineage';
import { DecidingLogs } from './decidingLogs';
import { ledgerBatch, ledgerRows, sealedHeader } from './ledgerRows';
import { type RemainingRecords, remainingRecordsOf } from './removals';
import { type BatchRow, batchFromRow } from './rows';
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

type RecordState = Omit<RecordWithFate, 'record'>;

/** Decides the fate of each record of a partition: whether it is committed, lost, deleted, and so on. */
class RecordClassifier {
  private readonly replicas: readonly (readonly [id: number, log: ReplicaLog])[];
  readonly logs: DecidingLogs;
  readonly transactions: TransactionEnds;
  /** Whether log compaction has ever changed a batch of the partition. */
  readonly isCleaned: boolean;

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

  /** The records of a batch that remain after each cleaning. @throws DamagedRecords */
  remaining(batch: LedgerBatch): readonly RemainingRecords[] {
    try {
      return this.isCleaned ? remainingRecordsOf(this.view, this.partition, batch) : [];
    } catch (error) {
      throw asDamage(error, this.partition.topic, batch);
    }
  }

  /** Returns a function that decides the state of each record of this batch. */
  statesOf(batch: LedgerBatch, findsCauses = true): (offset: number) => RecordState {
    const { partition } = this;
    const remaining = this.remaining(batch);
    const log = this.logs.logOf(batch);
    const end = log && batch.isTransactional ? this.transactions.endOf(batch, log) : undefined;
    const transaction = end?.lostCommit ? 'commit lost' : end?.state;
    const isMissingOnLeader = this.logs.isMissingOnLeader(batch);
    let loss: LossEvent | undefined;
    return (offset) => {
      const { fate, removedBy } = this.fate(batch, log, offset, remaining, end);
      const isVanished = hasVanished({ fate, batch });
      if (findsCauses && (fate === 'lost' || isVanished)) loss ??= this.past.losses().causeOf(end?.lostCommit ?? batch);
      const lostBy = fate === 'lost' ? loss : undefined;
      const heldBy = this.holders(batch, offset, remaining);
      const vanishedBy = isVanished ? loss : undefined;
      return { partition, batch, heldBy, isMissingOnLeader, fate, transaction, lostBy, vanishedBy, removedBy };
    };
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
): Iterable<RecordWithFate> {
  for (const [row, classifier] of classifiedRows(view, topic, past, only)) {
    const batch = ledgerBatch(row);
    const stateAt = classifier.statesOf(batch);
    for (const record of intactRecords(topic.name, batch)) {
      if (only && (record.offset < only.from || record.offset >= only.to)) continue;
      yield Object.assign(stateAt(record.offset), { record });
    }
  }
}

/** See `Ledger.fateRuns`. */
export function* fateRuns(
  view: StateView,
  topic: Topic,
  past: TopicPast,
  partition?: number,
  findsCauses = true,
): Iterable<FateRun> {
  const only = partition === undefined ? undefined : { partition, from: 0, to: Number.MAX_SAFE_INTEGER };
  for (const [row, classifier] of classifiedRows(view, topic, past, only)) {
    const header = classifier.isCleaned ? undefined : sealedHeader(row);
    const batch = header ?? ledgerBatch(row);
    const stateAt = classifier.statesOf(batch, findsCauses);
    const first = header && stateAt(batch.baseOffset);
    // Without a compaction, the state changes only at the start, the end or the high watermark of a log.
    if (first && isAlike(first, stateAt(batch.lastOffset))) {
      yield Object.assign(first, { firstOffset: batch.baseOffset, count: batch.recordCount });
      continue;
    }
    let run: FateRun | undefined;
    for (const { offset } of intactRecords(topic.name, header ? ledgerBatch(row) : batch)) {
      const state = stateAt(offset);
      if (run && run.firstOffset + run.count === offset && isAlike(run, state)) run = { ...run, count: run.count + 1 };
      else {
        if (run) yield run;
        run = { ...state, firstOffset: offset, count: 1 };
      }
    }
    if (run) yield run;
  }
}

/** See `Ledger.recordsOf`. */
export function recordsOfRun(view: StateView, { firstOffset, count, ...state }: FateRun): readonly RecordWithFate[] {
  const { partition, batch } = state;
  const row = view
    .sql('SELECT * FROM batch WHERE topic = ? AND partition = ? AND leader_epoch = ? AND base_offset = ?')
    .get(partition.topicKey, batch.partition, batch.leaderEpoch, batch.baseOffset) as BatchRow;
  return [...intactRecords(partition.topic, { ...batch, ...batchFromRow(row) })]
    .filter(({ offset }) => firstOffset <= offset && offset < firstOffset + count)
    .map((record) => ({ ...state, record }));
}

function isAlike(one: RecordState, other: RecordState): boolean {
  return (
    one.fate === other.fate &&
    one.removedBy?.record === other.removedBy?.record &&
    one.heldBy.length === other.heldBy.length &&
    one.heldBy.every((id, index) => id === other.heldBy[index])
  );
}

function* classifiedRows(
  view: StateView,
  topic: Topic,
  past: TopicPast,
  only: OffsetRange | undefined,
): Iterable<readonly [Parameters<typeof ledgerBatch>[0], RecordClassifier]> {
  let classifier: RecordClassifier | undefined;
  for (const row of ledgerRows(view, topic, only)) {
    if (row.control !== 'none') continue;
    if (classifier?.partition.partition !== row.partition)
      classifier = new RecordClassifier(view, view.partition(topic, row.partition)!, past);
    yield [row, classifier];
  }
}

/** @throws DamagedRecords */
function* intactRecords(topic: string, batch: LedgerBatch): Iterable<LogRecord> {
  try {
    requireIntact(asRecordBatch(batch));
    yield* decodeRecords(batch);
  } catch (error) {
    throw asDamage(error, topic, batch);
  }
}

/** Adds the place to the error of a corrupt batch. Any other error stays as it is. */
function asDamage(error: unknown, topic: string, { partition, baseOffset }: LedgerBatch): unknown {
  return error instanceof CorruptBatchError
    ? new DamagedRecords(`${topic}-${partition}`, baseOffset, error.message)
    : error;
}
