import type { Timestamp } from '../../base/protocol/timestamp';
import type { Partition, PartitionKey } from './cluster';
import type { ActiveFault, FaultKind } from './faults';
import type { GroupMetadata } from './groups';
import type { BatchHeader, CleanedBatch, ReplicaLog, StoredBatch } from './log';
import type { TransactionMetadata } from './transactions';

/** A range of a partition's records from one leader epoch. `endOffset` is exclusive. */
export interface EntryRange {
  /** The topic's number in the cluster's SQLite file. */
  readonly topicKey: number;
  readonly partition: number;
  readonly epoch: number;
  readonly startOffset: number;
  readonly endOffset: number;
  /**
   * A run of the log cleaner (a cleaning), identified by its offset in the history. The records are read as they were
   * after that run. Without this field, they are read as they were written.
   */
  readonly cleaning?: number | undefined;
}

/** The position of a batch, without its records. */
export interface BatchPosition {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly maxTimestampMs: Timestamp;
  /** The size on disk, with the header. */
  readonly bytes: number;
  /** Base offset of the segment that the leader appended it to, and the bytes before it in that segment. */
  readonly segment: number;
  readonly position: number;
}

/** The facts that decide when a log's oldest segment is deleted. */
export interface OldestSegment {
  /** Its greatest timestamp, ms; -1 if it has none. */
  readonly maxTimestampMs: Timestamp;
  /** Start of the next segment; undefined if this one is active. */
  readonly nextSegment: number | undefined;
}

/** Stores the batches that a request or a timer writes. The history has only their offsets, not their content. */
export interface BatchStorage {
  /**
   * Stores a batch's records. The caller must emit the batch's AppendRecord next, because the batch is stored under
   * that record's offset in the history.
   */
  storeBatch(partition: Pick<Partition, 'topic' | 'topicKey' | 'partition'>, batch: StoredBatch): void;
  /** Stores a batch as the log cleaner left it. The caller must emit the record with the cleaned log next. */
  storeCleanedBatch(partition: PartitionKey, batch: CleanedBatch): void;
}

/** Read access to logs, groups and transactions; part of ClusterView. */
export interface LogView {
  /** The logs of a partition that have, or had, a record, by broker. Other logs are not stored. */
  replicaLogs(partition: PartitionKey): ReadonlyMap<number, ReplicaLog>;
  /** No log of the cluster has ever had a record. */
  hasNoLogs(): boolean;
  /** Partitions for which some replica has a stored log, as "<topic id>-<partition>". */
  partitionIdsWithLogs(): ReadonlySet<string>;
  partitionsWithLogsOn(brokerId: number): readonly Partition[];
  /** Partitions that a batch was written to, even if no replica has it any more. */
  partitionsWithBatches(): readonly Partition[];
  /** Followers that have not fetched from the new leader yet: the partition and the follower's broker id. */
  followersBeforeFirstFetch(): readonly (readonly [Partition, number])[];
  /** Batches that overlap the range, sorted by offset. They are read one by one during the iteration. */
  batches(range: EntryRange): Iterable<StoredBatch>;
  /** Batches that start in the range, without their records. They are read during the iteration. */
  batchPositions(range: EntryRange): Iterable<BatchPosition>;
  /** The first or last batch written in the range. */
  batchPositionAt(edge: 'first' | 'last', range: EntryRange): BatchPosition | undefined;
  /**
   * The oldest segment of a log. It comes from an index of the batches of all replicas, not from reading the log. If
   * replicas have diverged, the next segment may seem to start too early.
   * @param countsDiverged the timestamp may also come from a batch that only another replica has
   */
  oldestSegment(partition: PartitionKey, log: ReplicaLog, countsDiverged: boolean): OldestSegment;
  /** The history offset of the last cleaning that changed a batch of the partition, on any replica; -1 without one. */
  lastCleaning(partition: PartitionKey): number;
  /**
   * The cached result of `derive` for each partition with records. A change of its logs, its leader or a configuration
   * clears the result. There is only one cache, so only the code that schedules log cleanup may use this.
   */
  cachedPerLog<T>(derive: (partition: Partition) => T): Iterable<readonly [Partition, T]>;
  /**
   * The object that `create` has made for this key, if no stored batch has been removed since. A reader keeps in it
   * what it has calculated from batches. It may get a new object at any time.
   */
  cachedWithBatches<T>(key: string, create: () => T): T;
  /** Bytes on disk of the batches that start in the range. */
  bytesOf(range: EntryRange): number;
  /** A producer's latest batches on any replica, newest first. Records are read only for transaction end markers. */
  producerBatches(partition: PartitionKey, producerId: number, limit: number): readonly StoredBatch[];
  /** Whether a leader of the partition has refused a batch with this checksum. */
  wasRefused(partition: PartitionKey, checksum: number): boolean;
  /** A partition's transactional batches and end markers from any replica, sorted by offset, without their records. */
  transactionalBatches(partition: PartitionKey): readonly BatchHeader[];

  /** Cluster time (ms) at which the leader wrote a batch. It may differ from the timestamps that the producer set. */
  writeTimeMs(partition: PartitionKey, batch: BatchHeader): number;
  /** Ids of the idempotent producers that wrote to a partition, on any replica. */
  producerIds(partition: PartitionKey): readonly number[];
  /** A group's state in its coordinator's memory, if it has members. */
  groupMetadata(group: string): GroupMetadata | undefined;
  /** All groups that have a `groupMetadata`, sorted by id. */
  groupsInMemory(): readonly { readonly group: string; readonly metadata: GroupMetadata }[];
  transaction(transactionalId: string): TransactionMetadata | undefined;
  /** Sorted by transactional id. */
  transactions(): readonly TransactionMetadata[];
  /** Transactions that are open, or that still wait for end markers or for replicas. */
  unfinishedTransactions(): readonly TransactionMetadata[];
  /** Transactions whose state last changed at or before this time (ms), oldest first. */
  transactionsUntouchedSince(timeMs: number): readonly TransactionMetadata[];
  /** Each transaction has the time (ms) of its last change. Returns the earliest of these times after `timeMs`. */
  transactionUpdateAfter(timeMs: number): number | undefined;
  /**
   * The cluster time (ms) since which a fault has been active; undefined if it is not. `target` names what the fault
   * affects, such as a broker id (see StoredFault).
   */
  faultSinceMs(kind: FaultKind, target: string): number | undefined;
  faults(): readonly ActiveFault[];
  /** The time (ms) of `kafka-lab replication catch-up`. It is 0 in a new cluster. */
  catchUpTimeMs(): number;
  /** The rate (bytes/s) of `kafka-lab replication catch-up --rate`, which may be Infinity. Use `copyRateOf`. */
  chosenCopyRate(): number | undefined;
  /** The loads of `kafka-lab replication load`. Each `target` is a topic's name. */
  loads(): readonly ActiveFault[];
  /** The writes of `kafka-lab produce --no-wait` that have no answer yet. */
  openWrites(): readonly ActiveFault[];
  /** Partitions for which some replica has a stored log, sorted by topic key and partition. */
  partitionsHoldingRecords(): readonly Partition[];
  /** The first id of the next block of producer ids. */
  nextProducerId(): number;
  /** The last producer id that a broker has given out since it started. */
  lastProducerId(brokerId: number): number | undefined;
}
