import type { Phrase } from '../../../base/text/phrase';
import type { FateRun, LossEvent, RecordWithFate } from '../../../sim/model/ledger';
import type { RetryEffect } from '../../../sim/model/records';
import { lossSummary, neededEvents } from '../../../sim/story/lossText';
import type { Canvas } from '../../common/command/printing/canvas';

/** A record that a producer sent, and what happened to it. `kafka-lab ledger --format json` prints these fields. */
export interface LedgerEntry {
  readonly value: string | null;
  /** Topic and partition, such as "orders-0". */
  readonly partition: string;
  /** null if the record was not written. */
  readonly offset: number | null;
  readonly leaderEpoch: number | null;
  readonly acks: 'all' | '0' | '1';
  /** Which replicas had the record when it was acknowledged: the leader, or the whole ISR. null: no acknowledgement. */
  readonly promised: 'leader' | 'isr' | null;
  /** Brokers that store the record now. */
  readonly heldBy: readonly number[];
  /**
   * The record's status, such as "committed" or "deleted". A record that an election or a lost disk removed is "lost"
   * if it was acknowledged, else "never acknowledged". A "missing" record has acks=0 and came to no leader.
   */
  readonly fate: RecordWithFate['fate'] | 'refused' | 'missing';
  readonly transaction?: RecordWithFate['transaction'];
  /** What the producer's retry did, if it wrote this record. */
  readonly retry?: RetryEffect | undefined;
  /** The election or lost disk that removed the record. */
  readonly lostBy?: TranslatedLoss | undefined;
  /** The retention, deletion or compaction that removed the record. */
  readonly takenBy?: TranslatedLoss | undefined;
  /** Why the record was not written: the name of the error, or a sentence. */
  readonly error?: string;
}

/** Written records that have not been read yet, or one record that was not written. */
export type SentRecords =
  | { readonly run: FateRun; readonly retry: RetryEffect | undefined }
  | { readonly entry: LedgerEntry };

/** The event that removed a record, with its translated text. */
export interface TranslatedLoss extends Omit<LossEvent, 'what' | 'alsoNeeded'> {
  readonly what: string;
  readonly alsoNeeded?: readonly TranslatedLoss[];
}

const retryTexts = {
  doubled: 'doubled: a retry wrote it again',
  reordered: 'reordered: later records overtook its retry',
} as const;

/** Whether the record was lost or refused. */
export function isProblemEntry({ fate }: Pick<LedgerEntry, 'fate'>): boolean {
  return ['lost', 'never acknowledged', 'refused', 'missing'].includes(fate);
}

export function holdersPhrase({ heldBy }: LedgerEntry): Phrase {
  return ['on {0}', heldBy.length > 0 ? heldBy.join() : ['none']];
}

export function statusOf({ fate }: LedgerEntry, { paint, translate }: Canvas): string {
  const colour =
    { committed: paint.good, lost: paint.bad, refused: paint.bad, missing: paint.bad }[fate as string] ?? paint.warning;
  return colour(translate([fate === 'never acknowledged' ? 'gone' : fate]));
}

/** Why the record was removed or refused, and what a transaction or a retry has done to it. */
export function* notesOf(
  { fate, transaction, error, retry, lostBy, takenBy }: LedgerEntry,
  { paint, translate }: Canvas,
): Iterable<{ readonly text: string; readonly colour: (text: string) => string }> {
  const note = (phrase: Phrase, colour = paint.faint) => ({ text: translate(phrase), colour });
  const removedBy = lostBy ?? takenBy;
  const causes = removedBy && neededEvents(removedBy);
  const why: Phrase | undefined = causes ? ['cause: {0}', lossSummary(causes)] : error;
  if (why !== undefined) yield note(why);
  if (fate === 'waiting' && transaction === 'open') yield note(['its transaction is open']);
  if (fate === 'lost' && transaction === 'commit lost')
    yield note(['its commit marker is gone, so a later marker has aborted it']);
  if (retry) yield note([retryTexts[retry]], paint.warning);
}

/** The producer's acks setting, and the response that the producer got. */
export function ackPhrase({ acks, promised, fate }: LedgerEntry): Phrase {
  if (promised === null && fate === 'refused') return ['acks={0}: an error', acks];
  if (promised === null) return [acks === '0' ? 'acks={0}: did not wait' : 'acks={0}: no answer', acks];
  return [promised === 'isr' ? 'acks={0}: the ISR got it' : 'acks={0}: the leader got it', acks];
}
