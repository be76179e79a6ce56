import type { Profile } from '../../base/profiles/profile';
import { type ClusterNode, noLeader, type Partition, type ProcessState } from '../model/cluster';
import type { FaultOf } from '../model/faults';
import { type Listener, type Listeners, listenersIn } from '../model/listeners';
import { emptyLog, type ReplicaLog } from '../model/log';
import { logDirsOf, metadataDirOf, reportedDir } from '../model/logDirs';
import { withOldAddresses } from '../model/oldAddresses';
import { controllerPort } from '../model/ports';
import type { PartitionChangeRecord, RecordOf } from '../model/records';
import type { Passages } from './passages';
import type { Values } from './passageValues';
import type { ItemOf, PartitionValueName } from './values';

/** The values for the text of a request of the controller in ZooKeeper mode. */
export type RequestValues = Omit<Values<'request-disconnected'>, 'peer'>;

/** A node's state in the quorum. It is Unattached, unless it has a flag such as `isFollower`. */
export type RaftState = Partial<ItemOf<Passages['raft-transition']['to']>>;

/** A partition's leader and replicas after one decision. (`topicKey` is the topic's number in the cluster's file.) */
export type PartitionState = Omit<Partition, 'topicKey' | 'topicId' | 'topic' | 'partition'>;

/** The state of a partition after the history records that have been read so far. */
export interface LoggedPartition extends Pick<Partition, 'topicKey' | 'topicId' | 'topic' | 'partition'> {
  /** Such as "orders-0". */
  readonly name: string;
  /** TopicPartition.hashCode */
  readonly hash: number;
  state: PartitionState;
  /**
   * The replicas' logs by broker id. This field and the next two are created on first use, because there may be many
   * partitions.
   */
  logs?: Map<number, ReplicaLog>;
  /** Cluster time (ms) at which each follower last had the leader's whole log. */
  caughtUpMs?: Map<number, number>;
  /** The offsets at which an append began a new segment. */
  rollOffsets?: number[];
}

export interface LoggedTopic extends Pick<Partition, 'topicKey' | 'topicId' | 'topic'> {
  readonly partitions: LoggedPartition[];
  isDeleting: boolean;
  /** ZooKeeper mode: the ids of the brokers that were not alive when the topic's deletion began. */
  brokersDownAtDeletion?: ReadonlySet<number>;
}

export interface KnownController {
  readonly controller: LoggedNode;
  readonly epoch: number;
}

type ShrinkRequest = Pick<PartitionState, 'isr' | 'partitionEpoch'> & Pick<ReplicaLog, 'highWatermark'>;

/** What a node's process has in memory. */
export class NodeMemory {
  /** The broker has loaded its logs, and applies the controller's decisions. */
  hasLoadedLogs = false;
  /** The node has logged the last line of its startup. */
  hasStarted = false;
  /** The partition counts of the internal topics that existed when the process started, by topic id. */
  countsAtStart = new Map<string, number>();
  isShuttingDown = false;
  /** The shutdown began while the broker reached no controller. Its first lines are already logged. */
  hasPendingShutdown = false;
  /** ZooKeeper mode: numbers the requests that the controller sends to this broker. */
  correlationId = 0;
  /** ZooKeeper mode: the broker has received metadata with partitions since it started. */
  hasPartitionMetadata = false;
  /** ZooKeeper mode: the oldest request of the controller that this broker has not answered. */
  unansweredRequest: RequestValues | undefined;
  /**
   * ZooKeeper mode: the partitions that this broker led when it lost its session. The map is empty unless the broker
   * was the active controller at that time and its process was still running.
   */
  ledAtSessionEnd: ReadonlyMap<LoggedPartition, PartitionState> = new Map();
  /** KRaft controller: how many passages about the replay of the metadata log this process has logged. */
  replayedCount = 0;
  /** The controller that this node considers active, and that controller's epoch. */
  knownController: KnownController | undefined;
  firstController: LoggedNode | undefined;
  /** For each of the broker's channels to the controller, such as 'forwarding': the receiver of its last request. */
  readonly channels = new Map<string, LoggedNode>();
  /** KRaft: a quorum leader that lost its majority, if this node has uncommitted metadata records from it. */
  uncommittedMetadataFrom: LoggedNode | undefined;
  lastRaftState: RaftState | null = null;
  /** The replicas of each fetcher thread, by the id of the leader that the thread fetches from. */
  readonly fetchers = new Map<number, Set<Replica>>();
  /** KRaft: partitions whose last change the broker has not applied yet. */
  readonly unappliedPartitions = new Set<LoggedPartition>();
  /** The connections whose failure the node logs repeatedly. The key is the passage's name and the peer's id. */
  readonly failedConnections = new Map<string, object>();
  /** For each led replica, the last request for a smaller ISR that got no answer at once. */
  readonly shrinkRequests = new Map<Replica, ShrinkRequest>();
  isIsrCheckScheduled = false;
  /** Actions that wait while the node is frozen or cannot receive the controller's messages. */
  waitingActions: (() => void)[] = [];
}

/** The state of a node after the history records that have been read so far. */
export class LoggedNode {
  process: ProcessState = 'stopped';
  /** Cluster time (ms) of the last change of `process`. */
  sinceMs = 0;
  processMemory = new NodeMemory();
  /** The disk is new. This stays true until the first process that used the disk ends. */
  hasNewDisk = true;
  /** The directories whose logs the last process did not close, because it was killed or because they had failed. */
  unclosedDirs: ReadonlySet<string> = new Set();
  /** The broker has a session and is not fenced. */
  hasSession = false;
  brokerEpoch = -1;
  /** KRaft: the incarnation id of the broker's last registration. Empty if the broker is not registered. */
  incarnation = '';
  /** The id of the broker's last ZooKeeper session, in hexadecimal. */
  zooKeeperSessionId = '';
  /** The end offset of the node's metadata log when its process last ended. */
  lastMetadataOffset = 0;
  /** Cluster time (ms) at which the fault slow-follower began. Null without that fault. */
  slowSinceMs: number | null = null;
  readonly failedDirs = new Set<string>();
  readonly fullDirs = new Set<string>();
  /** Single directories that were replaced with empty ones since the broker last loaded its logs. */
  readonly replacedDirs = new Set<string>();
  /** The directories of replicas by "topic id-partition", if the broker has several log directories. */
  readonly replicaDirs = new Map<string, string>();
  /** The replicas on the node's disks. Empty if `isLogWanted` is false. */
  readonly localReplicas = new Map<LoggedPartition, Replica>();
  properties: ClusterNode['properties'] = {};
  directoryId = '';
  dirs: readonly string[] = [];
  metadataDir: string | undefined;
  listeners: Listeners = { bound: [], advertised: [], interBroker: '' };
  /** The kinds of peers that cannot reach this node because it advertises a wrong address. */
  readonly wrongAddressFor = new Set<FaultOf<'wrong-address'>['affectedPeer']>();

  constructor(
    readonly id: number,
    public role: ClusterNode['role'],
    public host: string,
    public port: number,
    public rack: string | null,
    readonly isLogWanted: boolean,
    /** The node whose log gets the lines. A process with a wrong file writes to the log of its machine. */
    readonly logOwnerId: number = id,
  ) {}

  configure(
    { properties, directoryId, host, port, rack = this.rack }: Omit<RecordOf<'NodeConfigRecord'>, 'type'>,
    profile: Profile,
  ): void {
    this.properties = properties;
    this.directoryId = directoryId ?? this.directoryId;
    this.host = host ?? this.host;
    this.port = port ?? this.port;
    this.rack = rack;
    if (this.isBroker) this.listeners = listenersIn(withOldAddresses(profile, properties), this.container);
    this.dirs = logDirsOf(this).map(reportedDir);
    const metadataDir = metadataDirOf(this);
    this.metadataDir = metadataDir && reportedDir(metadataDir);
  }

  dirOf({ topicId, partition }: LoggedPartition): string {
    return (this.dirs.length > 1 && this.replicaDirs.get(`${topicId}-${partition}`)) || this.dirs[0]!;
  }

  /**
   * The simulation stores only one directory id for each node. The node's other directories get ids that differ in the
   * first character.
   */
  idOfDir(dir: string): string {
    const index = this.dirs.indexOf(dir);
    return index < 1 ? this.directoryId : (index % 36).toString(36) + this.directoryId.slice(1);
  }

  /** The name of the node's container. Undefined if the node runs directly on this computer. */
  get container(): string | undefined {
    return this.host === 'localhost' ? undefined : this.host;
  }
  /** The address at which other brokers connect to this node. */
  get address(): Listener {
    const { advertised, interBroker } = this.listeners;
    return (
      advertised.find(({ name }) => name === interBroker) ?? { name: interBroker, host: this.host, port: this.port }
    );
  }
  get quorumPort(): number {
    return controllerPort(this);
  }
  get isKraft(): boolean {
    return this.metadataDir !== undefined;
  }
  get isBroker(): boolean {
    return this.role !== 'controller';
  }
  /** The node has the KRaft role `controller`. It need not be the active controller. */
  get isController(): boolean {
    return this.role !== 'broker';
  }
  get isRunning(): boolean {
    return this.process === 'running';
  }
  get isDown(): boolean {
    return this.process === 'stopped' || this.process === 'killed';
  }
}

/** A partition's replica on one broker (kafka.cluster.Partition). */
export class Replica {
  /** The last partition state that the broker's process has applied. The controller may have a newer one. */
  appliedState: PartitionState | undefined;
  /** The id of the leader that this replica fetches from, or `noLeader`. */
  fetchesFrom = noLeader;
  /**
   * The last epoch in which this replica was the leader, or -1 after a restart or truncation. Kafka's epoch cache has
   * this epoch even if no record was written in it.
   */
  lastEpochAsLeader = -1;
  /** The replica leads a partition of an internal topic, so its broker coordinates groups or transactions. */
  isCoordinator = false;

  constructor(
    readonly node: LoggedNode,
    readonly topicPartition: LoggedPartition,
  ) {}

  get log(): ReplicaLog {
    return replicaLogOf(this.topicPartition, this.node.id);
  }
  get name(): string {
    return this.topicPartition.name;
  }
  get dir(): string {
    return this.node.dirOf(this.topicPartition);
  }
  get isOffline(): boolean {
    return this.node.failedDirs.size > 0 && this.node.failedDirs.has(this.dir);
  }
  /** The last leader epoch of the replica's log, or -1 if there is none. */
  get lastEpoch(): number {
    return Math.max(this.lastEpochAsLeader, this.log.lineage.at(-1)?.epoch ?? -1);
  }
}

const noLog = emptyLog(noLeader);

export function replicaLogOf({ logs }: LoggedPartition, brokerId: number): ReplicaLog {
  return logs?.get(brokerId) ?? noLog;
}

/** Most partitions have one of a few lists of brokers. Sharing these lists saves memory. */
const brokerLists = new Map<string, readonly number[]>();

function shared(ids: readonly number[] | undefined): readonly number[] | undefined {
  if (!ids) return undefined;
  const key = ids.join();
  return brokerLists.get(key) ?? brokerLists.set(key, ids).get(key);
}

export function stateAfterChange(before: PartitionState, change: Omit<PartitionChangeRecord, 'type'>): PartitionState {
  return {
    leader: change.leader ?? before.leader,
    replicas: shared(change.replicas) ?? before.replicas,
    isr: shared(change.isr) ?? before.isr,
    elr: change.elr ?? before.elr,
    lastKnownElr: change.lastKnownElr ?? before.lastKnownElr,
    addingReplicas: change.addingReplicas ?? before.addingReplicas,
    removingReplicas: change.removingReplicas ?? before.removingReplicas,
    recovering: change.recovering ?? before.recovering, // True after an unclean election, until the ISR changes.
    leaderEpoch: change.leaderEpoch,
    partitionEpoch: change.partitionEpoch,
    controllerEpoch: change.controllerEpoch,
  };
}

type PartitionValues = Pick<LoggedPartition, PartitionValueName> & PartitionState;

export function partitionValues(logged: LoggedPartition, state = logged.state): PartitionValues {
  const { name, topic, topicId, partition } = logged;
  return { name, topic, topicId, partition, ...state };
}
