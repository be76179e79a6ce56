/** The state of the simulated cluster, for the code that decides what happens. */

/** No leader: Kafka's LeaderAndIsr.NoLeader and MetadataResponse.NO_LEADER_ID. */
export const noLeader = -1;

/** A node's process from the operating system's view. */
export type ProcessState = 'running' | 'stopped' | 'killed' | 'paused';

/**
 * A broker, a controller, or both in one process. Some fields describe the process. The others describe what the
 * cluster knows about the node. An incarnation is one run of the process, from its start to its end.
 */
export interface ClusterNode {
  readonly id: number;
  readonly role: 'broker' | 'controller' | 'combined';
  /** The address for a bootstrap list on this computer. The node may advertise other addresses: see model/addresses. */
  readonly host: string;
  readonly port: number;
  /** The host name of the node's container. Missing if the node runs directly on this computer. */
  readonly container?: string;
  readonly rack: string | null;
  readonly process: ProcessState;
  /** Cluster time (ms) of the last change of `process`. */
  readonly processSinceMs: number;
  /**
   * Cluster time (ms) of the registered incarnation's last heartbeat. It is not updated while heartbeats arrive, so it
   * is valid only after they have stopped.
   */
  readonly lastContactMs: number;
  /** Known to the controller: an ephemeral znode (ZooKeeper), or a registration (KRaft). */
  readonly registered: boolean;
  /** KRaft: registered, but not allowed to lead or serve clients. ZooKeeper: a user has deleted the broker's znode. */
  readonly fenced: boolean;
  /** Grows with every registration: the znode's czxid, or the offset of the registration record. */
  readonly brokerEpoch: number;
  /** Since the node last registered, a log directory has been left without the file that proves a clean shutdown. */
  readonly uncleanShutdown: boolean;
  /** The process is the incarnation that registered last. False from its end until the next registration. */
  readonly incarnationRegistered: boolean;
  /** Base64 Uuid in meta.properties of its log directory. Empty if the release writes none. */
  readonly directoryId: string;
  /**
   * Cluster time (ms) since which this broker has followed partitions without being in their ISR. Null once it has
   * caught up with every leader that it can reach.
   */
  readonly catchUpSinceMs: number | null;
  /** Cluster time (ms) since which a throttle or the rate of copies has slowed this broker; null if none does. */
  readonly throttledSinceMs: number | null;
  /**
   * Cluster time (ms) since which cut links have separated this broker from the controller or ZooKeeper that keeps its
   * session. It is also set while ZooKeeper serves no broker.
   */
  readonly sessionCutSinceMs?: number;
  /** Cluster time (ms) since which cut links have blocked this broker's requests to the active controller. */
  readonly controllerCutSinceMs?: number;
  /** Cluster time (ms) since which cut links have blocked the metadata updates for this broker. */
  readonly metadataCutSinceMs?: number;
  /** Set if the broker has missed a part of what happened at `metadataCutSinceMs`: the history from this offset on. */
  readonly firstMissedOffset?: number;
  /** Its server.properties. */
  readonly properties: Readonly<Record<string, string>>;
}

export interface Topic {
  /** The number under which the topic's partitions are stored. */
  readonly key: number;
  readonly name: string;
  /** Base64 text of org.apache.kafka.common.Uuid. */
  readonly topicId: string;
  /** ZooKeeper: marked in /admin/delete_topics, waiting for its replicas' brokers. */
  readonly deleting: boolean;
  /** The znode in /admin/delete_topics exists. If a user removes it, this becomes false but `deleting` stays true. */
  readonly markedForDeletion: boolean;
}

/** A partition's state: a PartitionRegistration (KRaft), or its two znodes together (ZooKeeper). */
export interface Partition {
  readonly topicKey: number;
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** Broker id or noLeader. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  /** ZooKeeper: epoch of the controller that wrote the state last. */
  readonly controllerEpoch: number;
  /** Eligible leader replicas (KIP-966). */
  readonly elr: readonly number[];
  readonly lastKnownElr: readonly number[];
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
  /** KRaft: true between an unclean election and the new leader's first ISR change. */
  readonly recovering: boolean;
}

export function isBeingReassigned(partition: Pick<Partition, 'addingReplicas' | 'removingReplicas'>): boolean {
  return partition.addingReplicas.length > 0 || partition.removingReplicas.length > 0;
}

/** The replicas that a partition has after its reassignment. */
export function targetReplicas(partition: Pick<Partition, 'replicas' | 'removingReplicas'>): readonly number[] {
  return partition.replicas.filter((id) => !partition.removingReplicas.includes(id));
}

/** The fields that identify a partition in the storage. */
export type PartitionKey = Pick<Partition, 'topicKey' | 'partition'>;

/** The active controller. Its id is noLeader if there is none. */
export interface ActiveController {
  readonly id: number;
  /** ZooKeeper's controller epoch, or the KRaft leader epoch. */
  readonly epoch: number;
  /** Cluster time (ms) of the election. */
  readonly sinceMs: number;
  /** KRaft: cluster time (ms) at which the leader lost its majority or stopped; null while the quorum works. */
  readonly lostSinceMs: number | null;
  /**
   * KRaft: a real metadata log also has NoOpRecords, and a control record for each election. They use offsets of that
   * log, but the history does not store them. This is the number of such records at the time `sinceMs`.
   */
  readonly unlisted: number;
}
