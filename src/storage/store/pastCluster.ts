import type { Connection, Statement } from '../../host/interfaces/databases';
import type { HistoryEntry, PastMoment } from '../../sim/model/history';
import type { RecordType } from '../../sim/model/records';
import type { PastCluster, StoredCluster } from '../../sim/model/storedCluster';
import { history } from './history';
import { Replay } from './replay';
import { schema } from './schema';
import type { StateView } from './stateView';
import type { ReplayedPasts } from './topicPast';

/** A batch that is larger than this is copied without its records, to save memory. */
const maxCopiedBytes = 4096;

const logRecordTypes: ReadonlySet<RecordType> = new Set<RecordType>([
  'AppendRecord',
  'AcknowledgeRecord',
  'RefusedWriteRecord',
  'ReplicaLogsRecord',
]);

type Source = StateView & StoredCluster;

/** Replays the history of a cluster's file into a database in memory. */
export class ReplayedCluster implements PastCluster {
  private readonly db: Connection;
  private readonly replay: Replay;
  private lastRecord: { readonly offset: number; readonly mark: string } | undefined;

  /** @param view the view of an empty database */
  constructor(
    readonly view: Source,
    private readonly pasts: ReplayedPasts,
  ) {
    this.db = view.db;
    // Nothing here is ever rolled back. One transaction for everything is faster than one for each record.
    this.db.exec(`${schema}; BEGIN`);
    // This replay is faster, but needs `flush` before each read.
    this.replay = new Replay(view, { isTemporary: true });
  }

  /**
   * Whether the replayed records are still the beginning of the history of `source`. After `kafka-lab undo`, that
   * history may have fewer or other records.
   */
  isPastOf(source: Source): boolean {
    const { profile, clusterId } = this.view;
    if (clusterId !== source.clusterId || profile !== source.profile) return false;
    return this.lastRecord === undefined || source.past.markAt(this.lastRecord.offset) === this.lastRecord.mark;
  }

  /** Replays the new records of `source`. Pauses (yields) after the last record of each command or timer. */
  *moments(source: Source, onRecord: (entry: HistoryEntry) => void, shouldPause?: () => boolean): Iterable<PastMoment> {
    const copiers = [
      new BatchCopier(source.db, this.db, 'batch', 'record'),
      new BatchCopier(source.db, this.db, 'cleaned_batch', 'cleaning'),
    ];
    let current: PastMoment | undefined;
    for (const entry of history(source, { firstOffset: (this.lastRecord?.offset ?? -1) + 1 })) {
      const { offset, timeMs, record, cause } = entry;
      if (current && current.cause.id !== cause.id) yield this.showMoment(source, current);
      else if (current && shouldPause?.()) return this.markAsReplayed(source, current.offset);
      for (const copier of copiers) copier.copyUpTo(offset);
      this.replay.apply(record);
      this.pasts.apply(entry);
      onRecord(entry);
      current = { offset, timeMs, cause };
    }
    if (current) yield this.showMoment(source, current);
  }

  *metadataMoments(source: Source, onRecord: (entry: HistoryEntry) => void): Iterable<PastMoment> {
    let current: PastMoment | undefined;
    for (const entry of history(source)) {
      if (logRecordTypes.has(entry.record.type)) continue;
      if (current && current.cause.id !== entry.cause.id) {
        this.replay.flush();
        yield current;
      }
      this.replay.apply(entry.record);
      onRecord(entry);
      current = entry;
    }
    this.replay.flush();
    if (current) yield current;
  }

  close(): void {
    this.db.close();
  }

  /** Makes `view` show the state at this moment. */
  private showMoment(source: Source, moment: PastMoment): PastMoment {
    this.replay.flush();
    this.markAsReplayed(source, moment.offset);
    this.view.nowMs = moment.timeMs;
    return moment;
  }

  private markAsReplayed(source: Source, offset: number): void {
    this.lastRecord = { offset, mark: source.past.markAt(offset) };
  }
}

/**
 * Copies the rows of a table of batches while the replay moves forward. A batch of a later moment must not be there
 * yet: its partition may not exist, and a later marker or cleaning would change the fate of earlier records.
 */
class BatchCopier {
  private readonly selectNext: Statement;
  private readonly insert: Statement;
  private readonly offsetIndex: number;
  private nextRow: unknown[] | undefined;

  /** @param offsetColumn the column with the offset in the history at which a row was written */
  constructor(source: Connection, target: Connection, table: string, offsetColumn: string) {
    this.selectNext = source.prepare(`SELECT * FROM ${table} WHERE id > ? ORDER BY id LIMIT 1`).raw();
    const columns = this.selectNext.columns().map(({ name }) => name);
    this.offsetIndex = columns.indexOf(offsetColumn);
    this.insert = target.prepare(`INSERT INTO ${table} VALUES (${columns.map(() => '?').join()})`);
    this.nextRow = this.rowAfter(target.prepare(`SELECT coalesce(max(id), 0) FROM ${table}`).pluck().get());
  }

  copyUpTo(offset: number): void {
    for (let row = this.nextRow; row && (row[this.offsetIndex] as number) <= offset; row = this.nextRow) {
      const records = row.at(-1);
      if (records instanceof Uint8Array && records.length > maxCopiedBytes) row[row.length - 1] = new Uint8Array();
      this.insert.run(...row);
      const [id] = row;
      this.nextRow = this.rowAfter(id);
    }
  }

  private rowAfter(id: unknown): unknown[] | undefined {
    return this.selectNext.get(id) as unknown[] | undefined;
  }
}
