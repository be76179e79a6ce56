import type { Acks, ConfigResourceType } from '../../base/protocol/fields';
import type { AclBinding, AclResource, ScramCredential, ScramMechanism } from '../../base/protocol/security';
import type { Timestamp } from '../../base/protocol/timestamp';
import type { ScheduledAction } from './actions';
import type { Cause } from './causes';
import type { ProcessState } from './cluster';
import { type FaultKind, type FaultOf, type StoredFault, toStoredFault } from './faults';
import type { ForwardedRequest } from './forwardedRequest';
import type { GroupMetadata } from './groups';
import type { Compaction, Deletion, ReplicaLog, Truncation } from './log';
import type { WithReasons } from './reasons';
import type { CopyProgress } from './replicaDirs';
import type { Bootstrap, FormattedDir, QuorumVoter } from './storage';
import type { TransactionMetadata } from './transactions';
import type { UnusedReason } from './unusedConfigs';
import type { ZnodeAcl, ZnodeSession } from './znode';

/**
 * Every change of a cluster, as data. Types have the names of KRaft's metadata records if such a record exists, even in
 * ZooKeeper clusters. A record has the decision itself (chosen replicas, ids, epochs), so replaying it needs no random
 * numbers.
 */
export type ClusterRecord =
  | RegisterNodeRecord
  | UnregisterNodeRecord
  | NodeConfigRecord
  | NodeProcessRecord
  | FormatDirectoryRecord
  | LogDirsLostRecord
  | AssignReplicasToDirsRecord
  | FaultRecord
  | ScheduledActionRecord
  | RegisterBrokerRecord
  | UnregisterBrokerRecord
  | BrokerRegistrationChangeRecord
  | BrokerCatchUpRecord
  | ThrottledFetchRecord
  | ForwardedRequestRecord
  | ControllerChangeRecord
  | ControllerFencedRecord
  | RegisterControllerRecord
  | VotersRecord
  | FeatureLevelRecord
  | MigrationRecord
  | ZnodeRecord
  | TopicRecord
  | TopicDeletionRecord
  | RemoveTopicRecord
  | PartitionRecord
  | PartitionChangeRecord
  | ClearElrRecord
  | LeaderImbalanceRecord
  | AppendRecord
  | AcknowledgeRecord
  | RefusedWriteRecord
  | ReplicaLogsRecord
  | ConsumerRedirectRecord
  | GroupMetadataRecord
  | GroupHeartbeatRecord
  | TransactionStateRecord
  | ProducerIdsRecord
  | ProducerIdRecord
  | ConfigRecord
  | ClientQuotaRecord
  | UserScramCredentialRecord
  | RemoveUserScramCredentialRecord
  | AccessControlEntryRecord
  | RemoveAccessControlEntryRecord;

// Nodes and their disks

/** Adds a node, or replaces one that never ran. */
export interface RegisterNodeRecord {
  readonly type: 'RegisterNodeRecord';
  readonly id: number;
  readonly role: 'broker' | 'controller' | 'combined';
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  /** Its server.properties. */
  readonly properties: Readonly<Record<string, string>>;
  readonly directoryId?: string;
}

/** Removes a node from the cluster. */
export interface UnregisterNodeRecord {
  readonly type: 'UnregisterNodeRecord';
  readonly id: number;
}

/** Replaces a node's server.properties. A missing field keeps its value. */
export interface NodeConfigRecord {
  readonly type: 'NodeConfigRecord';
  readonly id: number;
  readonly host?: string;
  readonly port?: number;
  readonly rack?: string | null;
  readonly properties: Readonly<Record<string, string>>;
  readonly directoryId?: string;
}

/** A node's process started, ended, froze or resumed at `sinceMs`. Kafka has no such record. */
export interface NodeProcessRecord {
  readonly type: 'NodeProcessRecord';
  readonly id: number;
  readonly process: ProcessState;
  readonly sinceMs: number;
  /** The process ended itself: 'killed' if its disks failed, and 'stopped' if it gave up its start. */
  readonly hasExitedWithError?: true;
  /** Set with 'killed': the node's machine lost power. */
  readonly hasLostPower?: true;
  /** The process stopped, but could not write the file that proves a clean shutdown into every log directory. */
  readonly lacksCleanMarker?: true;
  /** Cluster time (ms) of the last heartbeat, if a cut link ended the heartbeats before `sinceMs`. */
  readonly lastContactMs?: number;
}

/** `kafka-storage format` wrote meta.properties into a directory that had none. */
export interface FormatDirectoryRecord extends FormattedDir {
  readonly type: 'FormatDirectoryRecord';
  /** Set for a metadata directory. It has an effect only while the cluster has never had a leader. */
  readonly bootstrap?: Bootstrap;
}

/** Empty disks replaced a broker's log directory `dir`, or all its directories if `dir` is missing. */
export interface LogDirsLostRecord {
  readonly type: 'LogDirsLostRecord';
  readonly brokerId: number;
  readonly dir?: string;
  /** The new disks are not formatted. A KRaft node does not start until they are. */
  readonly unformatted?: true;
  /** Set with `dir`: the broker's last shutdown no longer counts as clean. Without `dir`, this is always so. */
  readonly lacksCleanMarker?: true;
}

/**
 * A broker with several log directories has created a topic's replicas in `dir` (KIP-113, KIP-858). With the optional
 * fields, the record describes a move between directories instead. Brokers with one directory need no such record.
 */
export interface AssignReplicasToDirsRecord {
  readonly type: 'AssignReplicasToDirsRecord';
  readonly brokerId: number;
  readonly topicId: string;
  readonly dir: string;
  readonly partitions: readonly number[];
  /** The replicas have moved to `dir` from another directory. */
  readonly moved?: true;
  /** Set while the broker copies the replicas to `dir`. They stay in the old directory until the copy is complete. */
  readonly future?: CopyProgress;
  /** The copying starts with this record. */
  readonly begins?: true;
  /** The move to another directory was cancelled, so the replicas stay in `dir`. */
  readonly kept?: true;
}

/** A fault begins or ends. */
export interface FaultRecord extends StoredFault {
  readonly type: 'FaultRecord';
  /** Cluster time (ms) at which the fault began; null if this record ends the fault. */
  readonly sinceMs: number | null;
  /** A one-time fault has ended because its event happened: `lose-ack` was triggered, or a directory was reported. */
  readonly struck?: true;
  /** The next record continues the fault in another form, as when a frozen ZooKeeper is killed. */
  readonly isReplaced?: true;
  /** A directory fails, and the controller does not learn of it now. */
  readonly isUnreported?: true;
}

/** The record that begins a fault (cluster time in ms), or ends it (null). */
export function faultRecord<Kind extends FaultKind>(fault: FaultOf<Kind>, sinceMs: number | null): FaultRecord {
  return { type: 'FaultRecord', ...toStoredFault(fault), sinceMs };
}

// Brokers

/** A running broker registers with ZooKeeper or the KRaft controller. */
export interface RegisterBrokerRecord {
  readonly type: 'RegisterBrokerRecord';
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly fenced: boolean;
}

/** A broker's znode or KRaft registration is removed. */
export interface UnregisterBrokerRecord {
  readonly type: 'UnregisterBrokerRecord';
  readonly brokerId: number;
  /** A user deleted the broker's znode. The broker itself still runs and keeps its session. */
  readonly byHand?: true;
}

/** KRaft: a broker is fenced or unfenced, or begins a controlled shutdown. */
export interface BrokerRegistrationChangeRecord {
  readonly type: 'BrokerRegistrationChangeRecord';
  readonly brokerId: number;
  readonly fenced: boolean;
  readonly inControlledShutdown?: true;
}

/** Since `sinceMs`, a broker has been catching up with its leaders. Null means that the catch-up has ended. */
export interface BrokerCatchUpRecord {
  readonly type: 'BrokerCatchUpRecord';
  readonly brokerId: number;
  readonly sinceMs: number | null;
}

/** Since `sinceMs`, a replication throttle has slowed a broker's fetches. Null means that this has ended. */
export interface ThrottledFetchRecord {
  readonly type: 'ThrottledFetchRecord';
  readonly brokerId: number;
  readonly sinceMs: number | null;
}

/** A request enters a broker's queue, or leaves it for the controller (null). */
export interface ForwardedRequestRecord {
  readonly type: 'ForwardedRequestRecord';
  readonly id: number;
  readonly request: ForwardedRequest | null;
}

/** A command with `--after` reaches a new state. The cluster keeps the pending and the failed ones. */
export interface ScheduledActionRecord {
  readonly type: 'ScheduledActionRecord';
  readonly state: 'pending' | 'failed' | 'cancelled' | 'ended';
  readonly scheduled: ScheduledAction;
}

// Controllers and ZooKeeper

/** A controller is elected, or the active one is lost. */
export interface ControllerChangeRecord extends WithReasons {
  readonly type: 'ControllerChangeRecord';
  readonly controllerId: number;
  readonly epoch: number;
  readonly sinceMs: number;
  /** KRaft: when the leader lost its majority or stopped. */
  readonly lostSinceMs?: number;
  /** KRaft: the number of records in the metadata log that the history does not store, such as NoOpRecords. */
  readonly unlisted?: number;
}

/** A replaced controller (`brokerId`) runs again. Brokers refuse any request from it, because its `epoch` is old. */
export interface ControllerFencedRecord {
  readonly type: 'ControllerFencedRecord';
  readonly brokerId: number;
  readonly epoch: number;
  readonly currentEpoch: number;
}

/** KRaft: a controller's process registers with the leader. */
export interface RegisterControllerRecord {
  readonly type: 'RegisterControllerRecord';
  readonly controllerId: number;
}

/** KIP-853: the controllers that vote from now on, sorted by id. All others are observers. */
export interface VotersRecord {
  readonly type: 'VotersRecord';
  readonly voters: readonly QuorumVoter[];
}

/** KRaft: sets the level of a feature, such as metadata.version. */
export interface FeatureLevelRecord {
  readonly type: 'FeatureLevelRecord';
  readonly name: string;
  readonly featureLevel: number;
}

/** A phase of the migration from ZooKeeper to KRaft begins. */
export interface MigrationRecord {
  readonly type: 'MigrationRecord';
  readonly phase: MigrationPhase;
  /** The end offset of the metadata log when the phase begins; -1 before 'dual-write'. */
  readonly metadataOffset: number;
}

/** The phase of a migration from ZooKeeper to KRaft (KIP-866). In the last one, ZooKeeper is no longer used. */
export type MigrationPhase =
  | 'not-started'
  | 'controllers-provisioned'
  | 'brokers-in-migration-mode'
  | 'dual-write'
  | 'brokers-in-kraft'
  | 'finalised';

/**
 * A change of a znode that a user created, or of any znode's access control list. Kafka's own znodes need no such
 * records for their data, because it is computed from the cluster's state.
 */
export type ZnodeRecord =
  | {
      readonly type: 'ZnodeRecord';
      readonly change: 'create';
      readonly path: string;
      readonly data: string | null;
      /** Null for a persistent znode. */
      readonly session: ZnodeSession | null;
    }
  | { readonly type: 'ZnodeRecord'; readonly change: 'set'; readonly path: string; readonly data: string | null }
  /** The session of an ephemeral znode was extended until `expiresMs` (cluster time). */
  | { readonly type: 'ZnodeRecord'; readonly change: 'renew'; readonly path: string; readonly expiresMs: number }
  | {
      readonly type: 'ZnodeRecord';
      readonly change: 'setAcl';
      readonly path: string;
      readonly acl: readonly ZnodeAcl[];
      /** How often the list was set since the znode was created. */
      readonly version: number;
      /** The id of the ZooKeeper transaction that created the znode. The list applies only to a znode with this id. */
      readonly czxid: number;
    }
  | { readonly type: 'ZnodeRecord'; readonly change: 'delete'; readonly path: string };

// Topics and partitions

/** A new topic. The records of its partitions follow. */
export interface TopicRecord {
  readonly type: 'TopicRecord';
  readonly topicId: string;
  readonly name: string;
}

/**
 * Without `mark`, the record marks a topic for deletion with a znode under /admin/delete_topics.
 * 'removed': a user removed that znode. The active controller does not notice this.
 * 'missed': the next controller did not find the znode, so the topic is not deleted.
 */
export interface TopicDeletionRecord {
  readonly type: 'TopicDeletionRecord';
  readonly topicId: string;
  readonly mark?: 'removed' | 'missed';
}

/** A topic and its partitions are deleted. */
export interface RemoveTopicRecord {
  readonly type: 'RemoveTopicRecord';
  readonly topicId: string;
  readonly name: string;
}

/** A new partition. */
export interface PartitionRecord {
  readonly type: 'PartitionRecord';
  readonly topicId: string;
  readonly partitionId: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly controllerEpoch: number;
}

/** The changed fields of one partition. A missing field keeps its value. The epochs are always present. */
export interface PartitionChangeRecord extends WithReasons {
  readonly type: 'PartitionChangeRecord';
  readonly topicId: string;
  readonly partitionId: number;
  readonly isr?: readonly number[];
  readonly leader?: number;
  readonly replicas?: readonly number[];
  readonly addingReplicas?: readonly number[];
  readonly removingReplicas?: readonly number[];
  readonly elr?: readonly number[];
  readonly lastKnownElr?: readonly number[];
  /** KRaft: true between an unclean election and the new leader's first ISR change. */
  readonly recovering?: boolean;
  /** The new leader was not in sync. */
  readonly unclean?: boolean;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly controllerEpoch: number;
}

/** Removes the eligible leader replicas of a topic. The name '' means all topics. */
export interface ClearElrRecord {
  readonly type: 'ClearElrRecord';
  readonly topicName: string;
}

/** Since `sinceMs`, some partition is not led by its preferred replica. Null means that the imbalance has ended. */
export interface LeaderImbalanceRecord {
  readonly type: 'LeaderImbalanceRecord';
  readonly sinceMs: number | null;
}

// Logs

/**
 * A leader appended one batch. To keep the history small, the batch's records are in table `batch`, under this record's
 * offset. They are written in the same transaction and never change.
 */
export interface AppendRecord extends AppendNotes {
  readonly type: 'AppendRecord';
  readonly topicId: string;
  readonly partitionId: number;
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly acks: Acks;
  /** The producer got its acknowledgement immediately (acks=1). With acks=all an AcknowledgeRecord follows. */
  readonly acknowledged: boolean;
  /** Only for idempotent producers. */
  readonly producerId?: number;
}

/**
 * What a producer's retry did to the log.
 * - `doubled`: the log had the batch already.
 * - `reordered`: the log had a later batch of the same producer already.
 */
export type RetryEffect = 'doubled' | 'reordered';

/** What the ledger must know about the earlier attempts to write a batch. */
export interface AppendNotes {
  readonly retryEffect?: RetryEffect;
  /** The batch has arrived after all. A RefusedWriteRecord with this checksum says that it was dropped. */
  readonly droppedChecksum?: number;
}

/** Why a broker does not read a request: its process is frozen or dead, or the client's link is cut or too slow. */
export type UnreadReason = 'frozen' | 'dead' | 'cut' | 'slow';

/** Why the broker that a batch with acks=0 was sent to did not write it. */
export interface Drop {
  readonly broker: number;
  readonly reason: UnreadReason | 'not-leader' | 'refused';
}

/** The producer of a batch got a successful response. */
export interface AcknowledgeRecord {
  readonly type: 'AcknowledgeRecord';
  readonly topicId: string;
  readonly partitionId: number;
  readonly leaderEpoch: number;
  readonly baseOffset: number;
}

/** A batch was refused or dropped. The history has one such record for a batch, even if the producer retries it. */
export interface RefusedWriteRecord {
  readonly type: 'RefusedWriteRecord';
  readonly topicId: string;
  readonly partitionId: number;
  readonly acks: Acks;
  readonly error: string;
  /** The number of in-sync replicas when the leader refused the batch. */
  readonly inSync: number;
  /** The number of in-sync replicas that acks=all needs. */
  readonly needed: number;
  readonly recordCount: number;
  readonly baseTimestampMs: Timestamp;
  /** Checksum of the batch, by which a retry is recognized. */
  readonly checksum: number;
  /** Only for acks=0. Older files lack it. */
  readonly drop?: Drop;
  /** The batch's records, as in StoredBatch, in base64. */
  readonly records: string;
}

/** The changed logs of a partition's replicas, and the records that were removed from them. */
export interface ReplicaLogsRecord extends WithReasons {
  readonly type: 'ReplicaLogsRecord';
  readonly topicId: string;
  readonly partitionId: number;
  readonly logs: readonly ReplicaLog[];
  readonly truncations?: readonly Truncation[];
  /** The records that were only in the page caches of brokers that lost power. */
  readonly lostWithPower?: readonly Truncation[];
  readonly deletion?: Deletion;
  readonly compaction?: Compaction;
}

/** The leader of a partition told a consumer to read from a follower in the consumer's own rack (KIP-392). */
export interface ConsumerRedirectRecord {
  readonly type: 'ConsumerRedirectRecord';
  readonly topicId: string;
  readonly partitionId: number;
  readonly leader: number;
  /** The broker id of the follower. */
  readonly replica: number;
  readonly clientId: string;
  /** client.rack of the consumer. */
  readonly rack: string;
}

// Groups and transactions

/** The state of a group in its coordinator's memory. Null removes that state. */
export interface GroupMetadataRecord {
  readonly type: 'GroupMetadataRecord';
  readonly group: string;
  readonly metadata: GroupMetadata | null;
}

/** A coordinator got a member's heartbeat at the cluster time `heardMs`. */
export interface GroupHeartbeatRecord {
  readonly type: 'GroupHeartbeatRecord';
  readonly group: string;
  readonly memberId: string;
  readonly heardMs: number;
}

/** The state of a transaction in its coordinator's memory. */
export interface TransactionStateRecord extends TransactionMetadata {
  readonly type: 'TransactionStateRecord';
}

/** A broker takes a block of producer ids. */
export interface ProducerIdsRecord {
  readonly type: 'ProducerIdsRecord';
  /**
   * The broker that takes the block. This field and `brokerEpoch` are missing in cluster files from older versions of
   * kafka-lab, where each record takes a single id.
   */
  readonly brokerId?: number;
  readonly brokerEpoch?: number;
  /** The first id after the block. */
  readonly nextProducerId: number;
}

/** A broker gives one id of its block to a producer. */
export interface ProducerIdRecord {
  readonly type: 'ProducerIdRecord';
  readonly brokerId: number;
  readonly producerId: number;
}

// Configurations and security

/** Sets one dynamic configuration. The value null deletes it. */
export interface ConfigRecord {
  readonly type: 'ConfigRecord';
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
  readonly name: string;
  readonly value: string | null;
  readonly unused?: UnusedReason;
}

/** Sets one quota. The value null deletes it. */
export interface ClientQuotaRecord {
  readonly type: 'ClientQuotaRecord';
  /** Names by entity type. Null is the default entity. */
  readonly entity: Readonly<Record<string, string | null>>;
  readonly key: string;
  readonly value: number | null;
  /** The value as the user typed it, if a tool wrote it directly to ZooKeeper. */
  readonly typedText?: string;
}

/** Sets a user's credential for one mechanism. */
export interface UserScramCredentialRecord extends ScramCredential {
  readonly type: 'UserScramCredentialRecord';
}

/** Deletes a user's credential for one mechanism. */
export interface RemoveUserScramCredentialRecord {
  readonly type: 'RemoveUserScramCredentialRecord';
  readonly name: string;
  readonly mechanism: ScramMechanism;
}

export interface AccessControlEntryRecord extends AclBinding {
  readonly type: 'AccessControlEntryRecord';
  readonly id: string;
}

export interface RemoveAccessControlEntryRecord extends AclResource {
  readonly type: 'RemoveAccessControlEntryRecord';
  readonly id: string;
}

// Reading records

export type RecordType = ClusterRecord['type'];

export type RecordOf<Type extends RecordType> = Extract<ClusterRecord, { readonly type: Type }>;

/**
 * A table with one function for each type of record. The entry 'nothing' ignores a type. If a table has no entry for a
 * type, the code does not compile.
 */
export type RecordReaders<Rest extends readonly unknown[], Result> = {
  readonly [Type in RecordType]: ((record: RecordOf<Type>, ...rest: Rest) => Result) | 'nothing';
};

/** The part of `RecordReaders` for quotas, SCRAM credentials and ACLs. */
export type SecurityRecordReaders<Result> = Pick<
  RecordReaders<[], Result>,
  'ClientQuotaRecord' | `${'' | 'Remove'}${'UserScramCredential' | 'AccessControlEntry'}Record`
>;

/** Calls the table's function for this record. Returns undefined if the table ignores the type. */
export function readRecord<Rest extends readonly unknown[], Result>(
  readers: RecordReaders<Rest, Result>,
  record: ClusterRecord,
  ...rest: Rest
): Result | undefined {
  const read = readers[record.type] as ((record: ClusterRecord, ...rest: Rest) => Result) | 'nothing';
  return read === 'nothing' ? undefined : read(record, ...rest);
}

/** The types that the table does not ignore. */
export function handledTypes(readers: RecordReaders<never, unknown>): readonly RecordType[] {
  return (Object.keys(readers) as RecordType[]).filter((type) => readers[type] !== 'nothing');
}

/** Any record except PartitionChangeRecord, which has only the changed fields and so needs the earlier state too. */
export type PlainRecord = Exclude<ClusterRecord, PartitionChangeRecord>;

export type RecordCause = Cause & { readonly id: number };

export interface LoggedRecord {
  readonly offset: number;
  /** Cluster time, ms. */
  readonly timeMs: number;
  readonly record: ClusterRecord;
  /** The id of the RecordCause. */
  readonly cause: number;
}
