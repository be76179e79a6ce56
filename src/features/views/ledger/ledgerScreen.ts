import { Tail } from '../../../base/tail';
import { cutLine, displayWidth, wrapLine } from '../../../base/text/columns';
import { alignedRows } from '../../../base/text/table';
import { escapeControls } from '../../../base/text/visible';
import type { Canvas } from '../../common/command/printing/canvas';
import {
  ackPhrase,
  holdersPhrase,
  isProblemEntry,
  type LedgerEntry,
  notesOf,
  type SentRecords,
  statusOf,
} from './ledgerLines';

const maxValueColumns = 32;
/** A long list is aligned in parts of this length, so that it need not be in memory. */
const alignedCount = 1000;

/** The rows of the records. What neighbours share stands above them: the partition, the epoch and the answer. */
export function* recordRows(entries: Iterable<LedgerEntry>, canvas: Canvas): Iterable<string> {
  const { paint, translate, columns = Number.POSITIVE_INFINITY } = canvas;
  let lastHeading = '';
  for (const part of inParts(entries)) {
    const cells = part.map((entry) => [
      entry.offset === null ? '-' : translate(['offset {0}', entry.offset]),
      cutLine(escapeControls(entry.value ?? 'null'), maxValueColumns),
      translate(holdersPhrase(entry)),
      statusOf(entry, canvas),
    ]);
    const rows = alignedRows(cells);
    for (const [index, entry] of part.entries()) {
      const epoch = entry.leaderEpoch === null ? [] : [translate(['epoch {0}', entry.leaderEpoch])];
      const heading = [entry.partition, ...epoch, translate(ackPhrase(entry))].join(', ');
      if (heading !== lastHeading) yield paint.heading(heading);
      lastHeading = heading;
      const row = `  ${rows[index]}`;
      const notes = [...notesOf(entry, canvas)];
      const whole = [row, ...notes.map(({ text, colour }) => colour(text))].join('  ');
      if (displayWidth(whole) <= columns) yield whole;
      else
        yield* [
          row,
          ...notes.flatMap(({ text, colour }) => wrapLine(`    ${text}`, columns).map((each) => colour(each))),
        ];
    }
  }
}

function* inParts(entries: Iterable<LedgerEntry>): Iterable<readonly LedgerEntry[]> {
  let part: LedgerEntry[] = [];
  try {
    for (const entry of entries) {
      if (part.push(entry) < alignedCount) continue;
      yield part;
      part = [];
    }
  } catch (error) {
    // The records before a damaged one can still be read.
    yield part;
    throw error;
  }
  if (part.length > 0) yield part;
}

type PlacedEntry = readonly [position: number, entry: LedgerEntry];

/** Reads the entries that may get a row on the screen. Lost records come first, then other problems, then the rest. */
export class NotableEntries {
  count = 0;
  /** The most notable one first. */
  private readonly notable: PlacedEntry[] = [];

  constructor(all: Iterable<SentRecords>, entriesOf: (each: SentRecords) => readonly LedgerEntry[], maxCount: number) {
    const byRank = [0, 1, 2].map(() => new Tail<readonly [position: number, records: SentRecords]>(maxCount));
    for (const each of all) {
      byRank[rankOf('entry' in each ? each.entry : { fate: each.run.fate, retry: each.retry })]!.add([
        this.count,
        each,
      ]);
      this.count += 'entry' in each ? 1 : each.run.count;
    }
    for (const [position, each] of byRank.flatMap(({ values }) => values.toReversed())) {
      if (this.notable.length >= maxCount) break;
      const placed = entriesOf(each).map((entry, index): PlacedEntry => [position + index, entry]);
      this.notable.push(...placed.slice(-maxCount).reverse());
    }
  }

  /** So many entries, in the order of the ledger. */
  first(count: number): readonly LedgerEntry[] {
    return this.notable
      .slice(0, count)
      .sort(([one], [other]) => one - other)
      .map(([, entry]) => entry);
  }
}

function rankOf(entry: Pick<LedgerEntry, 'fate' | 'retry'>): number {
  if (entry.fate === 'lost') return 0;
  return isProblemEntry(entry) || entry.retry || entry.fate === 'waiting' ? 1 : 2;
}
