import type { Judged, LossEvent } from '../model/ledger';
import { columnsOf } from '../text/columns';
import type { Phrase } from '../text/phrase';
import type { Canvas } from './overview/canvas';

/** A record that a producer sent, and its fate. */
export interface LedgerEntry {
  readonly value: string | null;
  /** "orders-0" */
  readonly partition: string;
  /** null if the write was refused. */
  readonly offset: number | null;
  readonly leaderEpoch: number | null;
  readonly acks: 'all' | '0' | '1';
  /** Which replicas had the record when it was acknowledged: the leader, or all in sync. null: no acknowledgement. */
  readonly promised: 'leader' | 'isr' | null;
  /** Brokers that hold it now. */
  readonly heldBy: readonly number[];
  readonly fate: Judged['fate'] | 'refused';
  /** The election or lost disk that removed it. */
  readonly lostBy?: ToldLoss | undefined;
  /** The retention, deletion or compaction that removed it. */
  readonly takenBy?: ToldLoss | undefined;
  /** Why the write was refused: the name of the error, or a sentence. */
  readonly error?: string;
}

/** The event that removed a record, in words. */
export interface ToldLoss extends Omit<LossEvent, 'what'> {
  readonly what: string;
}

/** Characters of a value that a line shows. */
const shownValue = 24;

/**
 * An entry of the ledger as lines, its value first. Below it stands what removed or refused the record. In a narrow
 * terminal the record's fate has its own line.
 */
export function* ledgerLines(entry: LedgerEntry, { paint, tell, columns }: Canvas): Iterable<string> {
  const { value, partition, offset, leaderEpoch, heldBy, fate, error } = entry;
  const lostBy = entry.lostBy ?? entry.takenBy;
  const text = value === null ? 'null' : value.length > shownValue ? `${value.slice(0, shownValue - 3)}...` : value;
  const colour = { committed: paint.good, lost: paint.bad, refused: paint.bad }[fate as string] ?? paint.warning;
  const sent = [
    padded(text, shownValue),
    padded(offset === null ? partition : `${partition} ${offset}`, 14),
    padded(leaderEpoch === null ? '' : tell(['epoch {0}', leaderEpoch]), columnsOf(tell(['epoch {0}', 0]))),
  ].join('  ');
  const known = [
    padded(tell(promisePhrase(entry)), 25),
    padded(tell(['on {0}', heldBy.length > 0 ? heldBy.join() : ['none']]), columnsOf(tell(['on {0}', '1,2,3']))),
    colour(tell([fate === 'never acknowledged' ? 'gone' : fate])),
  ].join('  ');
  const line = `${sent}  ${known}`;
  if (columns === undefined || columnsOf(line) <= columns) yield line;
  else yield* [sent.trimEnd(), `  ${known}`];
  const why: Phrase | undefined = lostBy ? ['cause: {0}', lostBy.what] : error;
  if (why !== undefined) yield paint.faint(`    ${tell(why)}`);
}

/** The acknowledgement that the producer got, for the acks that it asked for. */
function promisePhrase({ acks, promised, fate }: LedgerEntry): Phrase {
  if (promised === null) return [fate === 'refused' ? 'acks={0}: an error' : 'acks={0}: no answer', acks];
  return [promised === 'isr' ? 'acks={0}: the ISR got it' : 'acks={0}: the leader got it', acks];
}

function padded(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - columnsOf(text)));
}
