import type { Partition } from '../../sim/model/cluster';
import { type ActiveFault, busyKinds, type FaultKind } from '../../sim/model/faults';
import type { GroupMetadata } from '../../sim/model/groups';
import type { ReplicaLog } from '../../sim/model/log';
import type { LogView } from '../../sim/model/logView';
import type { TransactionMetadata } from '../../sim/model/transactions';
import { BatchReader } from './batchReader';
import { LogCache } from './logCache';
import { lastProducerIdCounter } from './producerRows';
import { type LogRow, logFromRow, type PartitionRow, partitionColumns, partitionFromRow } from './rows';
import { selectTransactions, type TransactionRow, transactionFromRow } from './transactionRows';

const noLogs: ReadonlyMap<number, ReplicaLog> = new Map();

/** Reads replicas' logs and the coordinators' state from the cluster's file. */
export class LogsView extends BatchReader implements LogView {
  /** The result of `hasNoLogs`; undefined if not known. */
  private lacksLogs: boolean | undefined;
  readonly logCache = new LogCache();

  override clearCache(): void {
    super.clearCache();
    this.lacksLogs = undefined;
    this.logCache.clear();
  }

  replicaLogs({ topicKey, partition }: Pick<Partition, 'topicKey' | 'partition'>): ReadonlyMap<number, ReplicaLog> {
    if (this.reads.isCurrent && this.hasNoLogs()) return noLogs;
    return this.cached('log', `${topicKey}-${partition}`, () => {
      // Reading all rows as one JSON text is faster than reading an object for each row.
      const select = this.sql(`SELECT json_group_array(json_array(broker, start_offset, end_offset, high_watermark,
        fetched_offset, lineage, first_segment, cleaned)) FROM log WHERE topic = ? AND partition = ?`);
      const text = select.pluck().get(topicKey, partition) as string;
      return new Map((JSON.parse(text) as LogRow[]).map((row) => [row[0], logFromRow(row)]));
    });
  }

  hasNoLogs(): boolean {
    this.lacksLogs ??= this.sql('SELECT 1 FROM log LIMIT 1').get() === undefined;
    return this.lacksLogs;
  }

  /** Updates the cached values. A request changes its logs several times, and reads them after each change. */
  noteWrittenLog(topicKey: number, partition: number, row: LogRow): void {
    const key = `${topicKey}-${partition}`;
    const logs = this.reads.peek('log', key) as ReadonlyMap<number, ReplicaLog> | undefined;
    // A new log must get its place in the order of the brokers.
    if (logs?.has(row[0])) this.reads.set('log', key, new Map(logs).set(row[0], logFromRow(row)));
    else if (logs) this.reads.drop('log');
    this.lacksLogs = false;
    this.logCache.markChanged(topicKey, partition);
  }

  /** Each partition with batches, and the result of `derive` for it. The results are cached. */
  cachedPerLog<T>(derive: (partition: Partition) => T): Iterable<readonly [Partition, T]> {
    return this.logCache.cachedPerLog(this, derive);
  }

  partitionIdsWithLogs(): ReadonlySet<string> {
    const rows = this.sql('SELECT DISTINCT t.topic_id, l.partition FROM log l JOIN topic t ON t.key = l.topic')
      .raw()
      .all() as [string, number][];
    return new Set(rows.map(([topicId, partition]) => `${topicId}-${partition}`));
  }

  partitionsWithLogsOn(brokerId: number): readonly Partition[] {
    // In SQLite, CROSS JOIN is a normal join that fixes the order of the tables.
    const query = `SELECT ${partitionColumns} FROM replica r CROSS JOIN partition p ON p.topic = r.topic
       AND p.partition = r.partition WHERE r.broker = ?
       AND EXISTS (SELECT 1 FROM log l WHERE l.topic = r.topic AND l.partition = r.partition)
       ORDER BY r.topic, r.partition`;
    return this.readPartitions(query, brokerId);
  }

  /**
   * The followers that have not fetched from the current leader yet, as pairs of partition and broker id. Their
   * `fetched_offset` is -1.
   */
  followersBeforeFirstFetch(): readonly (readonly [Partition, number])[] {
    const rows = this.sql(
      `SELECT ${partitionColumns}, l.broker FROM log l JOIN partition p ON p.topic = l.topic AND p.partition = ` +
        `l.partition WHERE l.fetched_offset < 0 ORDER BY l.broker, p.topic, p.partition`,
    );
    return (rows.raw().all() as [...PartitionRow, number][]).map((row) => [
      partitionFromRow(row as unknown as PartitionRow, this.topicByKey(row[0])),
      row.at(-1) as number,
    ]);
  }

  groupMetadata(group: string): GroupMetadata | undefined {
    const read = () =>
      this.sql('SELECT data FROM group_metadata WHERE id = ?').pluck().get(group) as string | undefined;
    const data = this.cached('group_metadata', `of ${group}`, read);
    return data === undefined ? undefined : (JSON.parse(data) as GroupMetadata);
  }

  /** Table `group_metadata` stores what a real coordinator has in its memory: the groups that have members. */
  groupsInMemory(): readonly { readonly group: string; readonly metadata: GroupMetadata }[] {
    const read = () => this.sql('SELECT id, data FROM group_metadata ORDER BY id').all();
    const rows = this.cached('group_metadata', 'all', read) as { id: string; data: string }[];
    return rows.map(({ id, data }) => ({ group: id, metadata: JSON.parse(data) as GroupMetadata }));
  }

  transaction(transactionalId: string): TransactionMetadata | undefined {
    const row = this.sql(`${selectTransactions} WHERE txn.id = ?`).get(transactionalId) as TransactionRow | undefined;
    return row && transactionFromRow(row);
  }

  transactions(): readonly TransactionMetadata[] {
    return (this.sql(`${selectTransactions} ORDER BY txn.id`).all() as TransactionRow[]).map(transactionFromRow);
  }

  unfinishedTransactions(): readonly TransactionMetadata[] {
    if (this.cached('txn', 'none', () => this.sql('SELECT 1 FROM txn LIMIT 1').get() === undefined)) return [];
    const open = "SELECT id FROM txn WHERE state IN ('Ongoing', 'PrepareCommit', 'PrepareAbort')";
    // `waits` is 1 while the coordinator waits for its followers to fetch the transaction's next state.
    const ids = `${open} UNION SELECT id FROM txn_memory WHERE waits = 1`;
    const rows = this.sql(`${selectTransactions} WHERE txn.id IN (${ids}) ORDER BY txn.id`);
    return (rows.all() as TransactionRow[]).map(transactionFromRow);
  }

  transactionsUntouchedSince(timeMs: number): readonly TransactionMetadata[] {
    const rows = this.sql(`${selectTransactions} WHERE updated_ms <= ? ORDER BY updated_ms, txn.id`);
    return (rows.all(timeMs) as TransactionRow[]).map(transactionFromRow);
  }

  /** The earliest time after `timeMs` at which a transaction had its last change. */
  transactionUpdateAfter(timeMs: number): number | undefined {
    const first = this.sql('SELECT min(updated_ms) AS ms FROM txn_memory WHERE updated_ms > ?').get(timeMs);
    return (first as { ms: number | null }).ms ?? undefined;
  }

  faultSinceMs(kind: FaultKind, target: string): number | undefined {
    const read = () => this.sql('SELECT since_ms FROM fault WHERE kind = ? AND target = ?').pluck().get(kind, target);
    return this.cached('fault', `${kind} ${target}`, read) as number | undefined;
  }

  faults(): readonly ActiveFault[] {
    return this.faultRows().filter(({ kind }) => !busyKinds.includes(kind));
  }

  catchUpTimeMs(): number {
    return Number(this.faultRows().find(({ kind }) => kind === 'catch-up-time')?.target ?? 0);
  }

  chosenCopyRate(): number | undefined {
    const row = this.faultRows().find(({ kind }) => kind === 'copy-rate');
    return row && Number(row.target);
  }

  loads(): readonly ActiveFault[] {
    return this.faultRows().filter(({ kind }) => kind === 'load');
  }

  openWrites(): readonly ActiveFault[] {
    return this.faultRows().filter(({ kind }) => kind === 'open-write');
  }

  private faultRows(): readonly ActiveFault[] {
    const read = () => this.sql('SELECT kind, target, since_ms AS sinceMs FROM fault ORDER BY kind, target').all();
    return this.cached('fault', 'all', read) as ActiveFault[];
  }

  /** Whether a leader of the partition has refused a batch with this checksum. */
  wasRefused({ topicKey, partition }: Pick<Partition, 'topicKey' | 'partition'>, checksum: number): boolean {
    const refused = 'SELECT 1 FROM refused WHERE topic = ? AND partition = ? AND checksum = ?';
    return this.sql(refused).get(topicKey, partition, checksum) !== undefined;
  }

  /** Partitions for which some replica has a stored log, with or without batches. */
  partitionsHoldingRecords(): readonly Partition[] {
    return this.readPartitions(`SELECT ${partitionColumns} FROM (SELECT DISTINCT topic, partition FROM log) l
      JOIN partition p ON p.topic = l.topic AND p.partition = l.partition ORDER BY p.topic, p.partition`);
  }

  /** Partitions that a batch was written to. A copy of a real cluster has many logs without batches. */
  partitionsWithBatches(): readonly Partition[] {
    // The recursive part lists the topics that have batches. It needs one index search per topic, instead of a scan.
    return this.readPartitions(`WITH RECURSIVE written (key) AS (SELECT min(topic) FROM batch UNION ALL
         SELECT (SELECT min(topic) FROM batch WHERE topic > key) FROM written WHERE key IS NOT NULL)
       SELECT ${partitionColumns} FROM written CROSS JOIN partition p ON p.topic = key
       WHERE EXISTS (SELECT 1 FROM batch b WHERE b.topic = p.topic AND b.partition = p.partition)
       ORDER BY p.topic, p.partition`);
  }

  private readPartitions(query: string, ...parameters: readonly number[]): readonly Partition[] {
    const rows = this.sql(query).raw().all(parameters) as PartitionRow[];
    return rows.map((row) => partitionFromRow(row, this.topicByKey(row[0])));
  }

  hasBatches(topicKey: number, partition: number): boolean {
    return this.sql('SELECT 1 FROM batch WHERE topic = ? AND partition = ?').get(topicKey, partition) !== undefined;
  }

  /** The first id of the next block of producer ids. */
  nextProducerId(): number {
    return this.counter('nextProducerId') ?? 0;
  }

  /** The last producer id that the broker has given out since it started. */
  lastProducerId(brokerId: number): number | undefined {
    return this.counter(lastProducerIdCounter(brokerId));
  }

  private counter(name: string): number | undefined {
    return (this.sql('SELECT value FROM counter WHERE name = ?').get(name) as { value: number } | undefined)?.value;
  }
}
