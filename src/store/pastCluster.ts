import type { RecordCause } from '../model/records';
import type { Connection } from './connection';
import { memoryDatabase } from './database';
import { type HistoryEntry, history } from './history';
import { Replay } from './replay';
import { schema } from './schema';
import { StateView } from './stateView';

/** The moment after the last record of one cause. */
export interface PastMoment {
  /** The offset of that record in the history. */
  readonly offset: number;
  /** Cluster time, ms. */
  readonly timeMs: number;
  readonly cause: RecordCause;
}

/** Larger batches, in bytes, are copied without their records. */
const mostCopiedBytes = 4096;

/**
 * A copy of a cluster in memory that replays the history, so that code can read each past moment as if it were now. The
 * source view is a parameter of each call, because it may have been reopened in between.
 */
export class PastCluster {
  private readonly db: Connection = memoryDatabase();
  /** The cluster at the current moment of the replay. It does not support partitionsOnBroker. */
  readonly view: StateView;
  private readonly replay: Replay;
  private last: { readonly offset: number; readonly text: string } | undefined;

  constructor(source: StateView) {
    // Nothing here is ever rolled back. One transaction for everything is faster than one for each record.
    this.db.exec(`${schema}; BEGIN`);
    this.view = new StateView(this.db, source.profile, source.controller, source.clusterId);
    this.replay = new Replay(this.view, false);
  }

  /** Whether the cluster's history still has the records replayed so far. It does not after an undo. */
  isPastOf(source: StateView): boolean {
    const { profile, clusterId } = this.view;
    if (clusterId !== source.clusterId || profile !== source.profile) return false;
    return this.last === undefined || recordText(source, this.last.offset) === this.last.text;
  }

  /**
   * Replays the next records, one cause at a time. Read `view` before asking for the next moment.
   * @param see receives each record
   */
  *moments(source: StateView, see: (entry: HistoryEntry) => void): Iterable<PastMoment> {
    this.copyBatches(source);
    let reached: PastMoment | undefined;
    for (const entry of history(source, { firstOffset: (this.last?.offset ?? -1) + 1 })) {
      const { offset, timeMs, record, cause } = entry;
      if (reached && reached.cause.id !== cause.id) yield this.stop(source, reached);
      this.replay.apply(record);
      see(entry);
      reached = { offset, timeMs, cause };
    }
    if (reached) yield this.stop(source, reached);
  }

  close(): void {
    this.db.close();
  }

  private stop(source: StateView, moment: PastMoment): PastMoment {
    this.last = { offset: moment.offset, text: recordText(source, moment.offset) };
    this.view.nowMs = moment.timeMs;
    return moment;
  }

  /** Copies all batches at once. Batches of later records do no harm, because no log contains them yet. */
  private copyBatches(source: StateView): void {
    for (const table of ['batch', 'cleaned_batch']) {
      const from = this.db.prepare(`SELECT coalesce(max(id), 0) FROM ${table}`).pluck().get() as number;
      const rows = source.db.prepare(`SELECT * FROM ${table} WHERE id > ?`).raw();
      const insert = this.db.prepare(
        `INSERT INTO ${table} VALUES (${rows
          .columns()
          .map(() => '?')
          .join()})`,
      );
      for (const row of rows.iterate(from) as Iterable<unknown[]>) {
        const records = row.at(-1);
        if (records instanceof Uint8Array && records.length > mostCopiedBytes) row[row.length - 1] = new Uint8Array();
        insert.run(...row);
      }
    }
  }
}

/** A record as text, to tell it from a different record at the same offset. */
function recordText(view: StateView, offset: number): string {
  const row = view.sql('SELECT time_ms, cause, data FROM record WHERE offset = ?').raw().get(offset);
  return JSON.stringify(row ?? null);
}
