import { displayWidth, padEnd, shortened } from '../../../base/text/columns';
import type { Phrase } from '../../../base/text/phrase';
import type { LossEvent, RecordWithFate } from '../../../sim/model/ledger';
import type { RetryEffect } from '../../../sim/model/records';
import { lossSummary, neededEvents } from '../../../sim/story/lossText';
import { keepsOldText } from '../../common/command/oldReleases/oldText';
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

/** The event that removed a record, with its translated text. */
export interface TranslatedLoss extends Omit<LossEvent, 'what' | 'alsoNeeded'> {
  readonly what: string;
  readonly alsoNeeded?: readonly TranslatedLoss[];
}

const retryTexts = {
  doubled: 'doubled: a retry wrote it again',
  reordered: 'reordered: later records overtook its retry',
} as const;

/** Longer values are shortened to this number of characters. */
const maxValueLength = 24;
/** The widths of the position and of the acknowledgement, in terminal columns. */
const positionColumns = 14;
const ackColumns = 25;

/**
 * Formats an entry: its value, its position and its status. In a narrow terminal the status has its own line. If the
 * record was removed or refused, another line shows the reason.
 */
export function* ledgerLines(entry: LedgerEntry, { paint, translate, columns }: Canvas): Iterable<string> {
  const { value, partition, offset, leaderEpoch, heldBy, fate, transaction, error, retry } = entry;
  const removedBy = entry.lostBy ?? entry.takenBy;
  const colour =
    { committed: paint.good, lost: paint.bad, refused: paint.bad, missing: paint.bad }[fate as string] ?? paint.warning;
  const recordText = [
    padEnd(shortened(value ?? 'null', maxValueLength), maxValueLength),
    padEnd(offset === null ? partition : `${partition} ${offset}`, positionColumns),
    padEnd(
      leaderEpoch === null ? '' : translate(['epoch {0}', leaderEpoch]),
      displayWidth(translate(['epoch {0}', 0])),
    ),
  ].join('  ');
  const statusText = [
    padEnd(translate(ackPhrase(entry)), ackColumns),
    padEnd(
      translate(['on {0}', heldBy.length > 0 ? heldBy.join() : ['none']]),
      displayWidth(translate(['on {0}', '1,2,3'])),
    ),
    colour(translate([fate === 'never acknowledged' ? 'gone' : fate])),
  ].join('  ');
  const line = `${recordText}  ${statusText}`;
  if (columns === undefined || displayWidth(line) <= columns) yield line;
  else yield* [recordText.trimEnd(), `  ${statusText}`];
  const causes = removedBy && neededEvents(removedBy, !keepsOldText({ columns }));
  const why: Phrase | undefined = causes ? ['cause: {0}', lossSummary(causes)] : error;
  if (why !== undefined) yield paint.faint(`    ${translate(why)}`);
  if (fate === 'waiting' && transaction === 'open') yield paint.faint(`    ${translate(['its transaction is open'])}`);
  if (fate === 'lost' && transaction === 'commit lost')
    yield paint.faint(`    ${translate(['its commit marker is gone, so a later marker has aborted it'])}`);
  if (retry) yield paint.warning(`    ${translate([retryTexts[retry]])}`);
}

/** The producer's acks setting, and the response that the producer got. */
function ackPhrase({ acks, promised, fate }: LedgerEntry): Phrase {
  if (promised === null && fate === 'refused') return ['acks={0}: an error', acks];
  if (promised === null) return [acks === '0' ? 'acks={0}: did not wait' : 'acks={0}: no answer', acks];
  return [promised === 'isr' ? 'acks={0}: the ISR got it' : 'acks={0}: the leader got it', acks];
}
