import type { HistoryEntry, PastMoment } from '../model/history';
import type { PastCluster, StoredCluster } from '../model/storedCluster';
import type { Connection } from './connection';
import { history } from './history';
import { Replay } from './replay';
import { schema } from './schema';
import type { StateView } from './stateView';

/** A batch that is larger than this is copied without its records, to save memory. */
const maxCopiedBytes = 4096;

type Source = StateView & StoredCluster;

/** Replays the history of a cluster's file into a database in memory. */
export class ReplayedCluster implements PastCluster {
  private readonly db: Connection;
  private readonly replay: Replay;
  /** The last record that was replayed. */
  private lastRecord: { readonly offset: number; readonly text: string } | undefined;

  /** @param view the view of an empty database */
  constructor(readonly view: Source) {
    this.db = view.db;
    // Nothing here is ever rolled back. One transaction for everything is faster than one for each record.
    this.db.exec(`${schema}; BEGIN`);
    // `isCopy` makes the replay faster, but `flush` must then be called before each read.
    this.replay = new Replay(view, { isCopy: true });
  }

  /**
   * Whether the replayed records are still the beginning of the history of `source`. After `kafka-lab undo`, that
   * history may have fewer or other records.
   */
  isPastOf(source: Source): boolean {
    const { profile, clusterId } = this.view;
    if (clusterId !== source.clusterId || profile !== source.profile) return false;
    return this.lastRecord === undefined || recordText(source, this.lastRecord.offset) === this.lastRecord.text;
  }

  /** Replays the new records of `source`. Pauses (yields) after the last record of each command or timer. */
  *moments(source: Source, onRecord: (entry: HistoryEntry) => void): Iterable<PastMoment> {
    this.copyBatches(source);
    let current: PastMoment | undefined;
    for (const entry of history(source, { firstOffset: (this.lastRecord?.offset ?? -1) + 1 })) {
      const { offset, timeMs, record, cause } = entry;
      if (current && current.cause.id !== cause.id) yield this.showMoment(source, current);
      this.replay.apply(record);
      onRecord(entry);
      current = { offset, timeMs, cause };
    }
    if (current) yield this.showMoment(source, current);
  }

  close(): void {
    this.db.close();
  }

  /** Makes `view` show the state at this moment. */
  private showMoment(source: Source, moment: PastMoment): PastMoment {
    this.replay.flush();
    this.lastRecord = { offset: moment.offset, text: recordText(source, moment.offset) };
    this.view.nowMs = moment.timeMs;
    return moment;
  }

  /**
   * Copies all new batches before the replay. A batch stays invisible until the replay reaches the record that appends
   * it to a log.
   */
  private copyBatches(source: Source): void {
    for (const table of ['batch', 'cleaned_batch']) {
      const lastCopiedId = this.db.prepare(`SELECT coalesce(max(id), 0) FROM ${table}`).pluck().get() as number;
      const rows = source.db.prepare(`SELECT * FROM ${table} WHERE id > ?`).raw();
      const placeholders = rows.columns().map(() => '?');
      const insert = this.db.prepare(`INSERT INTO ${table} VALUES (${placeholders.join()})`);
      for (const row of rows.iterate(lastCopiedId) as Iterable<unknown[]>) {
        const records = row.at(-1);
        if (records instanceof Uint8Array && records.length > maxCopiedBytes) row[row.length - 1] = new Uint8Array();
        insert.run(...row);
      }
    }
  }
}

/** A record as text, to distinguish it from a different record at the same offset. */
function recordText(view: StateView, offset: number): string {
  const row = view.sql('SELECT time_ms, cause, data FROM record WHERE offset = ?').raw().get(offset);
  return JSON.stringify(row ?? null);
}
