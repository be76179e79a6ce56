import type { Statements } from './connection';

/** The number of records of some types up to an offset, inclusive. */
interface CachedCount {
  readonly types: string;
  readonly offset: number;
  readonly count: number;
}

/** A count is cached only after more than this number of new records. Fewer records are fast to count again. */
const cacheThreshold = 1000;

/**
 * Counts the history's records of certain types. Table `meta` stores the last count, so that only the end of a long
 * history is read. Undo restores that table together with the history.
 */
export class RecordCount {
  private cachedCount: CachedCount | undefined;

  constructor(
    /** Prepares SQL statements for the cluster's SQLite file. */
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
    const offset = this.lastOffsetUpTo(untilMs);
    this.cachedCount ??= this.load();
    const cached = this.cachedCount;
    const before = cached?.types === typesKey && cached.offset <= offset ? cached : { offset: -1, count: 0 };
    const newCount = file
      .sql('SELECT count(*) FROM record WHERE offset > ? AND offset <= ? AND type IN (SELECT value FROM json_each(?))')
      .pluck()
      .get(before.offset, offset, JSON.stringify([...types])) as number;
    const count = before.count + newCount;
    if (offset - before.offset > cacheThreshold) this.cachedCount = { types: typesKey, offset, count };
    return count;
  }

  /** The offset of the last record that is not later than a time (ms), by binary search; -1 if there is none. */
  lastOffsetUpTo(untilMs: number): number {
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

  /** Forgets the cached count, because a rollback or another process may have changed the history. */
  clearCache(): void {
    this.cachedCount = undefined;
  }

  /** Stores the cached count in table `meta`. Call it inside a write transaction. */
  save(): void {
    const { cachedCount } = this;
    if (cachedCount && cachedCount.offset !== this.load()?.offset)
      this.meta.write('counted', `${cachedCount.count} up to ${cachedCount.offset}: ${cachedCount.types}`);
  }

  private load(): CachedCount | undefined {
    const [, count, offset, types] = /^(\d+) up to (\d+): (.*)$/.exec(this.meta.read('counted') ?? '') ?? [];
    return types === undefined ? undefined : { types, offset: Number(offset), count: Number(count) };
  }
}
