import type { Address } from '../../base/protocol/network';
import type { PartitionTexts } from '../model/clusterState';
/*
 * Types of ZooKeeper as its clients see it: requests, answers, and the data that Kafka keeps there.
 * `zooKeeperServer.ts` implements them.
 */

import type { Failure } from '../../base/protocol/errors';
import type { AclFilter, ScramCredentialUpsertion } from '../../base/protocol/messages/security';
import type { AclBinding, ScramMechanism } from '../../base/protocol/security';
import type { Identity, ZnodeAcl, ZnodeError, ZnodeOutcome, ZnodeStat } from '../model/znode';

export interface ZnodeContent {
  readonly data: string | null;
  /** Sorted by name. */
  readonly children: readonly string[];
}

export interface NewZnode {
  readonly path: string;
  readonly data: string | null;
  readonly isSequential: boolean;
  /** The access control list. Null means the open ACL: every client may do everything. */
  readonly acl: readonly ZnodeAcl[] | null;
  /** The session that owns an ephemeral znode, or null for a persistent one. `id` is undefined for a new session. */
  readonly session: { readonly id: string | undefined; readonly timeoutMs: number } | null;
}

/** A topic with the content of its znodes. Lists of brokers are text ("1,2,3"). */
export interface TopicInZooKeeper {
  readonly name: string;
  readonly topicId: string;
  readonly markedForDeletion: boolean;
  readonly partitions: readonly PartitionInZooKeeper[];
  /** In the order of the znode's JSON. A tool that needs the order of java.util.Properties must reorder them. */
  readonly configs: ReadonlyMap<string, string>;
}

/** Eligible leader replicas (KIP-966) exist only with KRaft, so `elr` and `lastKnownElr` are empty. */
export type PartitionInZooKeeper = Omit<PartitionTexts, 'leaderEpoch' | 'adding'>;

/** Names by entity type, such as { user: 'alice', 'client-id': null }. Null means the default entity of that type. */
export type QuotaEntity = Readonly<Record<string, string | null>>;

export interface TypedQuota {
  readonly value: number;
  readonly typedText: string;
}

export type { Identity, ZnodeAcl, ZnodeError, ZnodeOutcome, ZnodeStat };

/** A ZooKeeper server. Paths must be absolute and valid. `identities` say who the client is, for access control. */
export interface ZooKeeper {
  answersAt(address: Address): boolean;
  /** Whether connections to this address open, but get no answer. Ask `answersAt` first. */
  isFrozenAt(address: Address): boolean;
  /** For a client that has just connected. The result tells whether the server still serves that client. */
  connectionCheck(addresses: readonly Address[]): () => boolean;
  read(path: string): ZnodeContent | undefined;
  /** Names of a znode's children, in the order of a real ZooKeeper's HashSet. Empty if the znode does not exist. */
  children(path: string): readonly string[];
  stat(path: string): ZnodeStat | undefined;
  /** Creates a znode. Returns its path and, if it is ephemeral, the id of the session that owns it. */
  create(
    znode: NewZnode,
    identities: readonly Identity[],
  ): ZnodeOutcome<{ readonly path: string; readonly session: string | null }>;
  /** @param version the expected version of the znode, or undefined for any */
  set(
    path: string,
    data: string,
    version: number | undefined,
    identities: readonly Identity[],
  ): ZnodeOutcome<undefined>;
  delete(path: string, version: number | undefined, identities: readonly Identity[]): ZnodeOutcome<undefined>;
  mayRead(path: string, identities: readonly Identity[]): boolean;
  /** The access control list of a znode. Clients that may not change the list do not see its password hashes. */
  acl(path: string, identities: readonly Identity[]): ZnodeOutcome<readonly ZnodeAcl[]>;
  /** @param version the expected version of the list, or undefined for any */
  setAcl(
    path: string,
    acl: readonly ZnodeAcl[],
    version: number | undefined,
    identities: readonly Identity[],
  ): ZnodeOutcome<undefined>;
  ephemerals(session: string): readonly string[];
  /** Keeps a session alive. Without another ping, it expires after at least half of `timeoutMs`, at most all of it. */
  ping(session: string, timeoutMs: number): void;
  /** Ends a session and deletes its ephemeral znodes. */
  endSession(session: string): void;

  /*
   * The methods below read and write Kafka's data as objects. They skip the znodes' JSON, which would be slow for
   * 100,000 partitions.
   */

  /** This server for a tool with a chroot. If the brokers use another one, the methods below find nothing. */
  forChroot(chroot: string): ZooKeeper;
  /** Names of the znodes below /brokers/topics, sorted. */
  topics(): readonly string[];
  topic(name: string): TopicInZooKeeper | undefined;
  /** The brokers that have a ZooKeeper session, sorted by id. */
  liveBrokers(): readonly { readonly id: number; readonly rack: string | null }[];
  /**
   * Writes the znodes of a new topic. The controller then creates the topic.
   * @param assignments for each partition, the broker ids of its replicas
   */
  writeTopic(name: string, assignments: readonly (readonly number[])[], configs: ReadonlyMap<string, string>): void;
  /** Adds partitions to a topic's znode. Their numbers start after the last existing one. */
  writePartitions(name: string, added: readonly (readonly number[])[]): void;
  configs(type: 'topic' | 'broker', name: string): ReadonlyMap<string, string>;
  /** Replaces all configurations of an entity, like a tool that writes the znode and notifies the brokers. */
  writeConfigs(type: 'topic' | 'broker', name: string, configs: ReadonlyMap<string, string>): void;
  /** An entity's quotas, in the format of their znode. */
  quotas(entity: QuotaEntity): ReadonlyMap<string, string>;
  /** Sets new values. Null removes a value. */
  writeQuotas(entity: QuotaEntity, changes: ReadonlyMap<string, TypedQuota | null>): void;
  /** A user's credentials by mechanism, in the format of their znode. */
  credentials(user: string): ReadonlyMap<string, string>;
  writeCredentials(
    user: string,
    deleted: readonly ScramMechanism[],
    upserted: readonly ScramCredentialUpsertion[],
  ): void;
  /** Creates the znodes that an authorizer needs, if they do not exist. */
  createAclPaths(): void;
  /** Kafka's ACLs (not ZooKeeper's) that match a filter. kafka-acls reads them without asking a broker. */
  kafkaAcls(filter: AclFilter): readonly AclBinding[];
  /** Returns a result for each ACL. Its error code is 'NONE' if the ACL was accepted. */
  addKafkaAcls(acls: readonly AclBinding[]): readonly Failure[];
  removeKafkaAcls(filters: readonly AclFilter[]): void;
}
