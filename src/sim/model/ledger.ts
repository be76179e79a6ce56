import { hasOldEffect } from '../../base/oldEffects';
import type { LogRecord } from '../../base/protocol/records';
import type { Phrase } from '../../base/text/phrase';
import type { Partition, Topic } from './cluster';
import type { HistoryEntry } from './history';
import type { StoredBatch } from './log';
import type { LossesByEpoch } from './lossesByEpoch';
import type { RecordCause, RefusedWriteRecord, RetryEffect } from './records';

/**
 * The present state of a record that was once written.
 * - `committed`, `waiting`: it is in the log. It waits until the high watermark has passed it and its transaction.
 *   It also waits while its leader lacks it and another member of the ISR still has it.
 * - `lost`, `never acknowledged`: it has disappeared, after its producer got an acknowledgement or without one.
 *   A record is also lost if its committed transaction counts as aborted, because the commit marker has disappeared.
 * - `deleted`, `compacted`: retention, a DeleteRecords request or the log cleaner removed it.
 * - `aborted`: it is in the log, but its transaction was aborted.
 */
export type Fate = 'committed' | 'waiting' | 'never acknowledged' | 'lost' | 'deleted' | 'compacted' | 'aborted';

/** A written batch, and whether its producer got an acknowledgement. */
export interface LedgerBatch extends StoredBatch {
  readonly partition: number;
  /** The history offset of the batch's AppendRecord. */
  readonly record: number;
  readonly isAcknowledged: boolean;
}

/** Why records disappeared: the election of a replica without them, a lost disk, a move, a deletion, a compaction. */
export interface LossEvent {
  /** The offset of the event in the history. */
  readonly record: number;
  readonly timeMs: number;
  readonly what: Phrase;
  /** Set if the event is an election. Missing in JSON. */
  readonly election?: { readonly leader: number; readonly isUnclean: boolean };
  /** The command or due event that caused it. */
  readonly cause: RecordCause;
  /** Without any of these events, the records would be there too: losses of other copies, or a later election. */
  readonly alsoNeeded?: readonly LossEvent[];
}

/** A written record, and what happened to it. */
export interface RecordWithFate {
  readonly partition: Partition;
  readonly batch: LedgerBatch;
  readonly record: LogRecord;
  /** Ids of the brokers that have the record. */
  readonly heldBy: readonly number[];
  /** A leader answers, and lacks the batch. */
  readonly isMissingOnLeader: boolean;
  readonly fate: Fate;
  /** How its transaction has ended in the log. Undefined if it has none, or if its batch has disappeared. */
  readonly transaction: 'commit' | 'abort' | 'open' | 'commit lost' | undefined;
  readonly lostBy: LossEvent | undefined;
  /** The event that removed the record, if it was written with acks=0. Such a record is missing, but not lost. */
  readonly vanishedBy: LossEvent | undefined;
  /** The deletion or compaction that removed the record on purpose. */
  readonly removedBy: LossEvent | undefined;
}

/** Neighbouring records of one batch that have the same fate and the same holders. */
export interface FateRun extends Omit<RecordWithFate, 'record'> {
  readonly firstOffset: number;
  readonly count: number;
}

/** The acknowledged records that a topic had lost before it was deleted. */
export interface DeletedTopicLoss {
  readonly topic: string;
  readonly lost: number;
  readonly lostBy: readonly LossEvent[];
}

/** Acknowledged records of one partition that went with their topic, or through a DeleteRecords request. */
export interface DeletedRecords extends Pick<LossEvent, 'record' | 'cause'> {
  readonly topic: string;
  readonly partition: number;
  readonly count: number;
  readonly isWithTopic: boolean;
}

/** Thrown if a stored batch differs from what was written. */
export class DamagedRecords extends Error {
  constructor(
    readonly partition: string,
    readonly offset: number,
    message: string,
  ) {
    super(message);
  }
}

/** Whether a hand-in of 1.4.0 is replayed. Its checks must pass as they did, also those that read a wrong value. */
export function hasOldChecks(view: Parameters<typeof hasOldEffect>[0]): boolean {
  return hasOldEffect(view, 'checksReadUnconfirmedValues');
}

/** Whether a record with acks=0 was written and has disappeared. Its producer has counted it as sent. */
export function hasVanished({ fate, batch }: Pick<RecordWithFate, 'fate' | 'batch'>): boolean {
  return fate === 'never acknowledged' && batch.acks === 0;
}

/** Whether a batch with acks=0 never came to a leader. Such a batch does not count as refused, and makes no event. */
export function missedLeader({ drop }: RefusedWriteRecord): boolean {
  return drop !== undefined && drop.reason !== 'refused' && drop.reason !== 'frozen';
}

/** A record that its leader refused, or one with acks=0 that came to no leader. No later attempt wrote it. */
export interface RefusedWrite {
  /** Such as "orders-0". */
  readonly partition: string;
  readonly record: LogRecord;
  readonly refusal: RefusedWriteRecord;
  /** The entry of the history that contains `refusal`. */
  readonly entry: HistoryEntry;
}

/** A batch that was acknowledged by the whole ISR, and what the acknowledgement waited for. */
export interface Acknowledgement {
  /** Cluster time at which the leader wrote it, ms. */
  readonly writtenMs: number;
  /** Cluster time between the write and the acknowledgement, ms. */
  readonly waitedMs: number;
  /** The partition's current ISR, not the ISR at the time of the write. */
  readonly isr: readonly number[];
  /** Brokers that fetched the batch while the acknowledgement waited. */
  readonly fetchedBy: readonly number[];
  /** Brokers that delayed the acknowledgement until they left the ISR. */
  readonly leftIsr: readonly number[];
}

/** The offsets of a partition from `from` on, and below `to`. */
export interface OffsetRange {
  readonly partition: number;
  readonly from: number;
  readonly to: number;
}

/** What happened to the records that producers sent. Do not change the cluster while you iterate over a result. */
export interface Ledger {
  /** Every record that was ever written, sorted by partition, then in the order of writing. @throws DamagedRecords */
  fates(topic: Topic, only?: OffsetRange): Iterable<RecordWithFate>;
  /** Like `fates`, but much faster after a load, because it does not make the records. @throws DamagedRecords */
  fateRuns(topic: Topic, partition?: number): Iterable<FateRun>;
  /** Like `fateRuns` without `lostBy` and `vanishedBy`, which need the whole history. @throws DamagedRecords */
  runsWithoutCauses(topic: Topic, partition: number): Iterable<FateRun>;
  /** The records of a run. @throws DamagedRecords */
  recordsOf(run: FateRun): readonly RecordWithFate[];
  refusedWrites(topic: Topic): Iterable<RefusedWrite>;
  /** By the batch's offset in the history. Only the retries of simulated producers are known. */
  retryEffects(topic: Topic): ReadonlyMap<number, RetryEffect>;
  /**
   * The number of acknowledged records that are lost, by "<topic key>-<partition>". A topic's key is its number in the
   * cluster's file.
   * @param isCounted selects topics by name. The default leaves out Kafka's own
   */
  lostCounts(isCounted?: (topic: string) => boolean): ReadonlyMap<string, number>;
  /** Like `lostCounts`, for a comparison of two states with `addedLosses`. */
  lossesByEpoch(isCounted?: (topic: string) => boolean): LossesByEpoch;
  /** Why the leader lacks the record that was written at this offset. The `leaderEpoch` -1 means any epoch. */
  lossAt(
    partition: Partition,
    offset: number,
    leaderEpoch: number,
  ): { readonly event: LossEvent; readonly leaderEpoch: number } | undefined;
  /** The tombstones of expired offsets and groups, oldest first. */
  expiryTombstones(): readonly LogRecord[];
  lossesOfDeletedTopics(): readonly DeletedTopicLoss[];
  /** Of the user's topics. Records that were lost, expired or compacted before do not count. */
  deletedRecords(): readonly DeletedRecords[];
  /** The acknowledged batches with acks=all, from this offset of the history on. */
  acknowledgementsSince(firstOffset: number): Iterable<Acknowledgement>;
}
