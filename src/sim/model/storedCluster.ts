import type { Events } from './event';
import type { History, HistoryEntry, PastMoment } from './history';
import type { Ledger } from './ledger';
import type { ClusterView } from './turn';

/**
 * Read access to a cluster's state and to its past. kafka-lab's own commands use it. The simulated brokers and
 * controllers get only a ClusterView, which is the state.
 */
export interface StoredCluster extends ClusterView {
  readonly past: History;
  readonly events: Events;
  /** What happened to the records that producers sent: whether they were acknowledged, refused or lost. */
  readonly ledger: Ledger;
  readonly audit: Audit;
  emptyCopyForReplay(): PastCluster;
  /** The leaders, replicas and ISRs of all partitions, in a form that is quick to read and to compare. */
  topicOutlines(): readonly TopicOutline[];
  /** For the first partitions that have records, by name: a text that changes with each log of the partition. */
  logOutlines(maxPartitions: number): ReadonlyMap<string, string>;
}

export interface TopicOutline {
  readonly name: string;
  /** The numbers of its partitions, such as "0,1". */
  readonly numbers: string;
  /** The leader, the replicas, the ISR and the replicas being added of each, such as "1 1,2 1,2 ;2 2,1 2 1". */
  readonly states: string;
}

/**
 * A copy in memory that replays the history, so that code can read a past state like the present one. `source` is the
 * cluster whose history is replayed. It is passed with each call, because its file may be reopened between calls.
 */
export interface PastCluster {
  /** The cluster at the current moment of the replay. Its method `partitionsOnBroker` always finds nothing. */
  readonly view: StoredCluster;
  /** Whether the source still has the records that were replayed so far. After an undo it does not. */
  isPastOf(source: StoredCluster): boolean;
  /**
   * Replays the next records, and yields after the last record of each command or timer. `view` shows that moment
   * until the iteration continues.
   * @param onRecord receives each record
   * @param shouldPause is called between two records of one command or timer. If it returns true, the iteration ends,
   * and the next one continues there
   */
  moments(
    source: StoredCluster,
    onRecord: (entry: HistoryEntry) => void,
    shouldPause?: () => boolean,
  ): Iterable<PastMoment>;
  /** Like `moments` for the whole history, but much faster, because every log stays empty. */
  metadataMoments(source: StoredCluster, onRecord: (entry: HistoryEntry) => void): Iterable<PastMoment>;
  close(): void;
}

/** A batch that differs from what was written, or records that are missing although a replica should have them. */
export interface BatchDamage {
  /** Such as "orders-0 at offset 5". */
  readonly where: string;
  /** What is wrong there. */
  readonly found: string;
}

/** Checks of the stored data. */
export interface Audit {
  fileProblems(): readonly string[];
  batchDamage(): Iterable<BatchDamage>;
  /**
   * Replays all records and passes each one to `onRecord`. Returns the names of the stored tables that differ from the
   * result of the replay.
   */
  tablesThatDifferFromReplay(onRecord?: (entry: HistoryEntry) => void): readonly string[];
  /** Whether the storage has a problem, or a replay fails or gives another state. */
  isDamaged(): boolean;
  /** The size of the records in all batches that were ever written. */
  writtenBytes(): number;
  historyDigest(): string;
  /** A hash of the nodes, topics, settings and faults, and of the records of users' topics. It ignores all times. */
  stateDigest(): string;
}
