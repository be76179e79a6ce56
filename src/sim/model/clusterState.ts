import type { Profile } from '../../base/profiles/profile';
import type { AclBinding, ScramCredential } from '../../base/protocol/security';
import type { ScheduledAction } from './actions';
import type { ActiveController, ClusterNode, Partition, PartitionKey, Topic } from './cluster';
import type { Cut, Delay } from './faults';
import type { ForwardedRequest } from './forwardedRequest';
import type { LogView } from './logView';
import type { LoggedRecord, MigrationPhase, NodeProcessRecord, RecordType } from './records';
import type { FutureReplica, ReplicaLocation } from './replicaDirs';
import type { FormattedDir, QuorumVoter } from './storage';
import type { StoredConfigType } from './unusedConfigs';
import type { ZnodeAcl } from './znode';

/** Partitions in pages, so that a big cluster is never in memory as a whole. The caller may write between pages. */
export type PartitionPages = Iterable<readonly Partition[]>;

/** Selects a broker's replicas by role, so that the others are not read. 'in-sync' is any ISR member, also a leader. */
export type ReplicaRole = 'leader' | 'in-sync' | 'out-of-sync';

/** A partition with its lists as text, "1,2,3", as they are printed. */
export interface PartitionTexts {
  readonly partition: number;
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly replicas: string;
  readonly isr: string;
  /** The eligible leader replicas (KIP-966). */
  readonly elr: string;
  readonly lastKnownElr: string;
  /** The replicas that a reassignment is adding. */
  readonly adding: string;
}

/** A topic had `count` partitions from this offset of the history on. */
export interface PartitionCount {
  readonly offset: number;
  readonly count: number;
}

/** Selects records of the history. */
export interface HistoryPart {
  /** Cluster time, ms. */
  readonly sinceMs?: number;
  /** Leaves out the records that have the id of another topic. */
  readonly topicId?: string | undefined;
}

/** A znode that a user made. Only an ephemeral znode has a `session`. It expires at `expiresMs` (cluster time). */
export interface UserZnode {
  readonly path: string;
  readonly data: string | null;
  readonly session: string | null;
  readonly expiresMs: number | null;
}

/** A znode's access control list. */
export interface StoredZnodeAcl {
  readonly acl: readonly ZnodeAcl[];
  /** How often the list was set since the znode was created. */
  readonly version: number;
  /** The id of the ZooKeeper transaction that created the znode. */
  readonly czxid: number;
}

/**
 * Read access to the cluster's state (implemented by store/stateView). Every answer includes the earlier records of the
 * same turn.
 */
export interface ClusterState extends LogView {
  readonly profile: Profile;
  readonly clusterId: string;
  /** Cluster time, ms since the epoch. */
  readonly nowMs: number;
  node(id: number): ClusterNode | undefined;
  /** Sorted by id. */
  nodes(): readonly ClusterNode[];
  activeController(): ActiveController;
  /** Finalized feature levels (KRaft), by name. */
  features(): ReadonlyMap<string, number>;
  /** Counts the history's records of these types, up to and including the cluster time `untilMs`. */
  countRecords(types: ReadonlySet<string>, untilMs: number): number;
  topic(name: string): Topic | undefined;
  /** Sorted by name, including topics that wait for deletion. `prefix` selects the names that start with it. */
  topics(prefix?: string): readonly Topic[];
  partition(topic: Topic, partition: number): Partition | undefined;
  partitionById(topicId: string, partition: number): Partition | undefined;
  /**
   * A partition as this broker knows it: with cut links, it may have missed later changes. Undefined if the broker does
   * not know the partition.
   */
  partitionKnownTo(brokerId: number, partition: Partition): Partition | undefined;
  /** Like `partitionKnownTo`, as the broker tells it to clients. It has only what the controller has sent to it. */
  partitionInMetadataOf(brokerId: number, partition: Partition): Partition | undefined;
  /** A partition with the leader, ISR and epochs that it had when this broker froze. Undefined if it did not exist. */
  partitionAtFreezeOf(brokerId: number, partition: Partition): Partition | undefined;
  /** Links that are cut now. */
  cuts(): readonly Cut[];
  /** Links that are slow now. */
  delays(): readonly Delay[];
  /** The cluster time (ms) at which the leader of an epoch wrote the record at an offset. */
  appendTimeMs(partition: PartitionKey, leaderEpoch: number, offset: number): number | undefined;
  /** The broker that wrote the record at an offset, as the leader of an epoch. */
  appendingLeader(partition: PartitionKey, leaderEpoch: number, offset: number): number | undefined;
  /** Sorted by partition number. */
  partitions(topic: Topic): readonly Partition[];
  partitionCount(topic: Topic): number;
  /** The count after the topic's creation and after each growth, in earlier turns. A view of the past has none. */
  partitionCounts(topic: Pick<Topic, 'name' | 'topicId'>): readonly PartitionCount[];
  /** The history's offset at which a node's latest process started. It is -1 if it started with the cluster. */
  startOffset(nodeId: number): number;
  /** The last change of a node's process in an earlier turn, after the cluster's creation. */
  lastProcessRecord(nodeId: number): NodeProcessRecord | undefined;
  /** For commands that only print the partitions. */
  partitionTexts(topic: Topic): readonly PartitionTexts[];
  /** Partitions with a replica on this broker, sorted by `topicKey` (the topic's number in the file) and partition. */
  partitionsOnBroker(brokerId: number, role?: ReplicaRole): PartitionPages;
  partitionsWithoutLeader(): PartitionPages;
  /**
   * A directory that kafka-storage has formatted. Null for an empty disk that is not formatted yet. Undefined if
   * nothing is stored about the path.
   */
  formattedDir(path: string): FormattedDir | null | undefined;
  /** All directories that kafka-storage has formatted, sorted by path. */
  formattedDirs(): readonly FormattedDir[];
  /** The voting controllers, sorted by id. Null if all controllers vote, as in a static quorum. */
  quorumVoters(): readonly QuorumVoter[] | null;
  failedDirs(brokerId: number): ReadonlySet<string>;
  /** The replica is in a failed directory. Its broker may still run. */
  isOffline(partition: PartitionKey, brokerId: number): boolean;
  /** The directory of a replica on a broker with several directories. Undefined if the broker has not reported it. */
  replicaDir(partition: PartitionKey, brokerId: number): string | undefined;
  /** The number of replicas in each directory of a broker with several directories. */
  replicaCountByDir(brokerId: number): ReadonlyMap<string, number>;
  /**
   * All replicas of a broker with several directories, sorted by `topicKey` and partition. `topicId` selects one topic.
   */
  replicaLocations(brokerId: number, topicId?: string): readonly ReplicaLocation[];
  /** Replicas that brokers copy into another of their directories, sorted by broker, topic name and partition. */
  futureReplicas(): readonly FutureReplica[];
  /** Partitions whose leader is not their first replica, including partitions without a leader. */
  partitionsWithoutPreferredLeader(): PartitionPages;
  reassigningPartitions(): PartitionPages;
  hasPartitionWithoutPreferredLeader(): boolean;
  hasPartitionWithoutLeader(): boolean;
  /** Cluster time (ms) since which some partition has not been led by its preferred replica; null if all are. */
  imbalancedSinceMs(): number | null;
  deletingTopics(): readonly Topic[];
  /** The dynamic settings of a resource. For brokers, the name '' selects the defaults for all brokers. */
  configs(type: StoredConfigType, name: string): ReadonlyMap<string, string>;
  configuredResources(type: StoredConfigType): readonly string[];
  /** The requests that brokers still retry for the controller, oldest first. */
  forwardedRequests(): readonly ForwardedRequest[];
  /** The pending and the failed commands with `--after`, earliest first. */
  scheduledActions(): readonly ScheduledAction[];
  /** The scheduled actions that still wait for their time, earliest first. */
  pendingActions(): readonly ScheduledAction[];
  /** A named value that no record contains, such as the clock. */
  meta(name: string): string | undefined;
  /** The migration from ZooKeeper to KRaft: its phase, and the end of the metadata log when that phase began. */
  migration(): { readonly phase: MigrationPhase; readonly metadataOffset: number };
  /** Znodes that users made, sorted by path. */
  userCreatedZnodes(): readonly UserZnode[];
  /**
   * The access control list that a user set on this path. If its `czxid` differs from the znode's, it belongs to a
   * deleted znode with the same path.
   */
  znodeAcl(path: string): StoredZnodeAcl | undefined;
  /** The history's records of these types, oldest first. Do not write while reading them. */
  history(types: readonly RecordType[], part?: HistoryPart): Iterable<LoggedRecord>;
  /** Cluster time (ms) of the record at this offset. */
  recordTimeMs(offset: number): number | undefined;
  /** Sorted by user and mechanism. */
  scramCredentials(): readonly ScramCredential[];
  /** Sorted by id. */
  acls(): readonly (AclBinding & { readonly id: string })[];
  clientQuotas(): readonly {
    /** The name for each entity type, such as "user" or "client-id". Null selects the default of that type. */
    readonly entity: Readonly<Record<string, string | null>>;
    readonly values: Readonly<Record<string, number>>;
  }[];
}
