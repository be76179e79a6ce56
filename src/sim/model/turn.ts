import type { NumberSetting } from '../../base/profiles/settingValues';
import type { Failure } from '../../base/protocol/errors';
import type { ElectionType, UpgradeType } from '../../base/protocol/fields';
import type { TopicPartition } from '../../base/protocol/topicPartition';
import type { Message } from '../../base/text/phrase';
import type { Cause, DueCause } from './causes';
import type { ActiveController, ClusterNode, Partition, Topic } from './cluster';
import type { ClusterPlan } from './clusterPlan';
import type { ClusterState } from './clusterState';
import type { ElectionTimes } from './elections';
import type { FailureStorage } from './failedActions';
import type { BatchStorage } from './logView';
import type { RandomGenerator } from './randomGenerator';
import type { Reason } from './reasons';
import type { PartitionChangeRecord, PlainRecord } from './records';
import type { UserControl } from './users';

/** Read access for decisions: the state, and the controller of the cluster's mode. */
export interface ClusterView extends ClusterState, ElectionTimes {
  readonly controller: Controller;
}

/**
 * The write transaction of one request or due event. Code reads the view and emits records. Later reads of the same
 * turn see these records immediately. All records of a turn are committed together, or none.
 */
export interface Turn extends ClusterView, BatchStorage, FailureStorage {
  readonly cause: Cause;
  readonly random: RandomGenerator;
  /** Live followers outside the ISR of a partition with a leader. They start to catch up when the turn ends. */
  readonly brokersToCatchUp: Set<number>;
  /** Offset of the next record. It serves as broker epoch in KRaft and as zxid in ZooKeeper. */
  nextOffset(): number;
  /** Adds a record to the history. A PartitionChangeRecord also needs the partition's state before the change. */
  emit(record: PlainRecord): void;
  emit(record: PartitionChangeRecord, before: Partition): void;
  /** Changes a value of `meta`, for which the history has no record. Undefined deletes it. */
  setMeta(name: string, value: string | undefined): void;
  /** Runs `action`, returns its result, and rolls back everything that it changed, random numbers included. */
  dryRun<T>(action: () => T): T;
}

/** A timer: something that happens at `atMs` without a command. Due events are computed from the state, not stored. */
export interface DueEvent {
  readonly atMs: number;
  readonly cause: DueCause;
  /**
   * Set if the event repeats for ever. 'elects' marks a periodic leader election. `kafka-lab settle` waits for a
   * periodic event only if it is such an election and would change a leader.
   */
  readonly periodic?: true | 'elects';
  /**
   * Set if the event is a client's timeout. A client is alive while its process runs, and then it
   * must not time out. For such a client, `recordHeartbeat` is called instead of `run`.
   */
  readonly client?: { readonly id: string; recordHeartbeat(turn: Turn): void };
  /**
   * Set if the event removes the members that have not joined a rebalance. A real client learns of a rebalance only in
   * real time. Until it has, `postpone` is called instead of `run`.
   */
  readonly rebalance?: { readonly missingIds: readonly string[]; postpone(turn: Turn): void };
  run(turn: Turn): void;
}

/**
 * The active controller in one of the two modes: a broker elected through ZooKeeper, or the KRaft quorum's leader. The
 * decisions that differ between the modes are here. Operations emit records and never wait.
 */
export interface Controller {
  /** Whether a controller is active and can write. Otherwise requests to it time out. */
  isAvailable(view: ClusterView): boolean;
  /** Whether the controller answers read requests. In KRaft the last leader does so even without a majority. */
  answersReads(view: ClusterView): boolean;
  /**
   * Whether the controller sends requests to brokers (LeaderAndIsr, UpdateMetadata, StopReplica). KRaft's brokers read
   * the metadata log instead.
   */
  readonly sendsRequests: boolean;
  /**
   * What brokers do with a request to change metadata while there is no controller. True: they wait until the client
   * times out. False: they answer with a timeout error.
   */
  readonly brokersWaitForController: boolean;
  /** Whether brokers forward requests to the controller. Otherwise clients contact the controller themselves. */
  readonly brokersForwardRequests: boolean;
  readonly logsFailedElections: boolean;
  readonly newTopicAnswer: {
    readonly hasTopicIdInDryRun: boolean;
    readonly sortsConfigs: boolean;
    /** Whether a value counts as set in server.properties if the file sets it in hours (log.retention.hours). */
    readonly countsHoursAsStatic: boolean;
  };
  readonly partitions: PartitionControl;
  readonly topics: TopicControl;
  readonly sessions: SessionControl;
  readonly quorum: QuorumControl;
  readonly features: FeatureControl;
  readonly znodes: ZnodeControl;
  readonly users: UserControl;
  /** The first records of a new cluster: its nodes, which run and are registered, and its formatted storage. */
  initialRecords(turn: Turn, plan: ClusterPlan): Iterable<PlainRecord>;
}

/** Leaders, ISRs and replicas of partitions. */
export interface PartitionControl {
  /** Whether a partition without any replica is accepted (`--replica-assignment :`). */
  readonly allowsPartitionWithoutReplicas: boolean;
  /** Whether a replica moves to another directory only after the controller knows about it (KIP-858). */
  readonly tracksReplicaDirs: boolean;
  /** Whether a new controller checks the balance of leaders soon, and not only after the interval. */
  readonly checksBalanceAfterElection: boolean;
  /** Creates partitions from their replicas, by partition number. A partition without a live replica has no leader. */
  createPartitions(
    turn: Turn,
    topic: Pick<Topic, 'topicId' | 'name'>,
    assignments: ReadonlyMap<number, readonly number[]>,
  ): void;
  /** Runs an election that a command asked for. Returns the error if it fails. */
  elect(turn: Turn, partition: Partition, type: ElectionType): Failure | undefined;
  /** Gives leadership back to preferred replicas, as the periodic check does. */
  balanceLeaders(turn: Turn): void;
  /** The brokers to which that check would give their partitions now, if they are in sync. */
  brokersToBalance(view: ClusterView): ReadonlySet<number>;
  /** When (ms) the controller checks the balance of leaders for the first time. It repeats that every interval (ms). */
  firstBalanceMs(view: ClusterView, intervalMs: number): number;
  /** Elects out-of-sync replicas if the configuration allows it, for one topic or for all. */
  electUnclean(turn: Turn, topic?: string): void;
  /** Starts a reassignment to these replicas. Null cancels the current one. Returns the error if it is refused. */
  reassign(
    turn: Turn,
    partition: Partition,
    replicas: readonly number[] | null,
    allowsReplicationFactorChange: boolean,
  ): Failure | undefined;
  /** The order in which a broker creates replicas that it learned of in one request. */
  replicaCreationOrder<T extends TopicPartition>(replicas: readonly T[]): readonly T[];
  /** Takes the selected replicas of a live broker offline, because their directory has failed. */
  takeReplicasOffline(turn: Turn, brokerId: number, isLost: (partition: Partition) => boolean): void;
  /** Returns the function with which leaders change their ISRs in this turn (AlterPartition, or the znode). */
  isrWriter(turn: Turn): (partition: Partition, isr: readonly number[], reasons: readonly Reason[]) => void;
}

/** The replicas of new partitions, in the order of the partitions' numbers. */
export type Assignments = readonly (readonly number[])[];

/** The checks of a new topic. 'count' is of partitions. 'replicas' checks each partition, 'assignment' all together. */
export type CreationCheck = 'count' | 'name' | 'existing' | 'configs' | 'replicas' | 'assignment';

/** Creation, replica placement and deletion of topics. */
export interface TopicControl {
  /** The order of the checks of a new topic. The first failure is reported. */
  readonly creationCheckOrder: readonly CreationCheck[];
  /** The error if a topic cannot have this number of partitions. It applies to every way of creating a topic. */
  partitionCountProblem(partitions: number): Failure | undefined;
  /** What is wrong with the replicas of a new topic. Its configurations count towards `maxRecordsPerRequest`. */
  assignmentProblem(assignments: Assignments, configCount: number): Failure | undefined;
  /**
   * The maximum number of records that one request may create. If added partitions exceed it, those that fit are
   * created, although the request fails.
   */
  readonly maxRecordsPerRequest: number;
  /**
   * Whether placing this many partitions in one request exhausts the controller's memory. If so, the whole request
   * fails, and the controller resigns.
   */
  isOverloaded(turn: Turn, partitions: number): boolean;
  /** If false, a CreatePartitions request fails as a whole, before any of its topics is checked. */
  canAddPartitions(view: ClusterView): boolean;
  /**
   * Whether the response to a request that creates partitions waits until each of them has a leader
   * (DelayedCreatePartitions in ZooKeeper mode).
   */
  readonly creationWaitsForLeaders: boolean;
  /**
   * The replicas of a new topic. Validates `manualAssignment` if it is set, otherwise assigns
   * replicas automatically.
   */
  newReplicas(
    turn: Turn,
    manualAssignment: Assignments | undefined,
    partitions: number,
    replicationFactor: number,
  ): Assignments | Failure;
  /** Why the topic cannot get more partitions now, whatever the request says. */
  addPartitionsProblem(topic: Topic, existing: readonly Partition[]): Failure | undefined;
  /** Like `newReplicas`, for `added` new partitions of an existing topic. */
  addedReplicas(
    turn: Turn,
    manualAssignment: Assignments | undefined,
    existing: readonly Partition[],
    added: number,
  ): Assignments | Failure;
  /**
   * Deletes what can be deleted now. With ZooKeeper, the deletion ends only when the brokers of all replicas are back.
   */
  delete(turn: Turn, topic: Topic): void;
  /** The numbers of the partitions that the controller has not sent to the brokers yet, by topic id. */
  unannouncedPartitions(view: ClusterView): ReadonlyMap<string, ReadonlySet<number>>;
  /**
   * The error for a client whose request triggered auto-creation of a topic. `refusal` is the controller's error if the
   * creation failed.
   */
  autoCreationError(refusal: Failure | undefined): Failure;
}

/** Brokers' sessions: ephemeral znodes, or registrations and heartbeats. */
export interface SessionControl {
  /** The name of the configuration that sets the session timeout. */
  readonly timeoutConfig: NumberSetting;
  /** The node whose value of `timeoutConfig` applies to this broker's session. */
  timeoutOwner(view: ClusterView, broker: ClusterNode): ClusterNode | undefined;
  /** The name of the configuration after which a starting broker exits without a session. Undefined if it waits on. */
  startTimeoutConfig(view: ClusterView, broker: ClusterNode): NumberSetting | undefined;
  /** Whether a controller or ZooKeeper is available to open and end broker sessions. */
  canOpenAndEndSessions(view: ClusterView): boolean;
  /** Cluster time (ms) at which a broker's session ends if the broker is silent from now on. */
  endMs(view: ClusterView, broker: ClusterNode): number;
  /** Time (ms) at which a running broker without a session gets one. Null if it must restart first. */
  openMs(view: ClusterView, broker: ClusterNode): number | null;
  /** kafka-lab's own error message if a broker cannot start now. */
  startProblem(view: ClusterView, broker: ClusterNode): Message | undefined;
  /** Opens a running broker's session. Partitions without a leader may get one. */
  open(turn: Turn, broker: ClusterNode): void;
  /** Ends a silent broker's session. Its partitions get other leaders, and it leaves every ISR that it can leave. */
  end(turn: Turn, broker: ClusterNode): void;
  /**
   * How long (ms) a broker tries to get its controlled shutdown approved. 0 if the controller answers now. It can be
   * infinite.
   */
  shutdownWaitMs(view: ClusterView, broker: ClusterNode): number;
  /** SIGTERM: a broker moves its leaders to others if it can, and a voter resigns. Then the process stops. */
  shutDown(turn: Turn, node: ClusterNode): void;
  /**
   * Time (ms) at which a shutdown that starts now and moves leaders is complete. KRaft's controller waits until each
   * live broker has read who the new leaders are.
   */
  shutdownEndMs(view: ClusterView): number;
  /** SIGCONT: a frozen node's process continues. */
  resume(turn: Turn, node: ClusterNode): void;
  /** Removes a stopped broker permanently. Returns kafka-lab's own error message if that fails. */
  removeBroker(turn: Turn, broker: ClusterNode): Message | undefined;
  unregister(turn: Turn, brokerId: number): Failure | undefined;
}

/** The KRaft quorum. A ZooKeeper cluster has one only during its migration. */
export interface QuorumControl {
  /** Whether brokers get the metadata from the quorum's log. False with ZooKeeper, even during a migration. */
  readonly brokersUseKraft: boolean;
  readonly defaultControllerCount: number;
  /** The quorum's leader. During a migration it exists before it becomes the active controller. */
  leader(view: ClusterView): ActiveController;
  /** Whether enough controllers run to elect one. Always true in ZooKeeper mode. */
  hasMajority(view: ClusterView): boolean;
  nextElection(view: ClusterView): DueEvent | undefined;
  /** Called after a node's process or its links have changed: the quorum may have lost its leader. */
  onNodeChange(turn: Turn, node: ClusterNode): void;
  /** Called when a node reaches the controllers again. It was cut off since `cutMs` (cluster time). */
  onLinkRestored(turn: Turn, node: ClusterNode, cutMs: number): void;
  /** Called after a leader without a majority has refused a request. Brokers stop asking it and look for a new one. */
  forgetLastLeader(turn: Turn): void;
}

/** Finalized features (KIP-584). */
export interface FeatureControl {
  /** Epoch of the finalized features; null if there is none. */
  epoch(view: ClusterView): number | null;
  /** UpdateFeatures. Returns the error of each refused feature. */
  update(turn: Turn, updates: readonly FeatureUpdate[], validateOnly: boolean): ReadonlyMap<string, Failure>;
}

/** The znodes that Kafka uses. */
export interface ZnodeControl {
  /** Whether ZooKeeper answers. It does not while it is stopped or frozen, and after a finalized migration to KRaft. */
  isUp(view: ClusterView): boolean;
  readonly hasEphemeralBrokerZnodes: boolean;
  /** Whether the controller reacts when an ephemeral znode disappears, and processes the requests under /admin. */
  readonly areWatchedByController: boolean;
}

/** A feature and the new level that an UpdateFeatures request asks for. */
export interface FeatureUpdate {
  readonly name: string;
  readonly level: number;
  readonly type: UpgradeType;
}
