import type { Statements } from './connection';

/** The number of records of some types up to an offset, inclusive. */
interface CachedCount {
  readonly types: string;
  readonly offset: number;
  readonly count: number;
}

/** Counting this many records again is as fast as storing the count. */
const fewRecords = 1000;

/**
 * Counts records of certain types. Table `meta` has the last count, so that only the end of a long history is read.
 * Undo restores that table together with the history.
 */
export class RecordCount {
  private known: CachedCount | undefined;

  constructor(
    private readonly file: Statements,
    private readonly meta: {
      readonly read: (name: string) => string | undefined;
      readonly write: (name: string, value: string) => void;
    },
  ) {}

  /** The number of records of these types up to a time, ms. */
  upTo(types: ReadonlySet<string>, untilMs: number): number {
    const { file } = this;
    const typesKey = [...types].join(' ');
    const offset = this.lastUpTo(untilMs);
    const cached = (this.known ??= this.load());
    const before = cached?.types === typesKey && cached.offset <= offset ? cached : { offset: -1, count: 0 };
    const newCount = file
      .sql('SELECT count(*) FROM record WHERE offset > ? AND offset <= ? AND type IN (SELECT value FROM json_each(?))')
      .pluck()
      .get(before.offset, offset, JSON.stringify([...types])) as number;
    const count = before.count + newCount;
    if (offset - before.offset > fewRecords) this.known = { types: typesKey, offset, count };
    return count;
  }

  /** The offset of the last record that is not later than a time (ms), by binary search; -1 if there is none. */
  private lastUpTo(untilMs: number): number {
    const nearest = this.file.sql('SELECT offset, time_ms FROM record WHERE offset <= ? ORDER BY offset DESC LIMIT 1');
    const find = (offset: number) => (nearest.raw().get(offset) ?? [-1, untilMs]) as [offset: number, timeMs: number];
    let low = -1;
    let [high, lastMs] = find(Number.MAX_SAFE_INTEGER);
    if (lastMs <= untilMs) return high;
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      const [offset, timeMs] = find(middle);
      if (timeMs > untilMs) high = offset;
      else low = middle;
    }
    return low;
  }

  /** Drops the count, because a rollback or another process may have changed the history. */
  clearCache(): void {
    this.known = undefined;
  }

  /** Stores the count, as part of the transaction that writes. */
  save(): void {
    const { known } = this;
    if (known && known.offset !== this.load()?.offset)
      this.meta.write('counted', `${known.count} up to ${known.offset}: ${known.types}`);
  }

  private load(): CachedCount | undefined {
    const [, count, offset, types] = /^(\d+) up to (\d+): (.*)$/.exec(this.meta.read('counted') ?? '') ?? [];
    return types === undefined ? undefined : { types, offset: Number(offset), count: Number(count) };
  }
}
