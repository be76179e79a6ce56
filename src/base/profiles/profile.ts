import type { ProfileId, Release } from './releases';

export type { ProfileId };

/** Which requests are refused as invalid (wire/requestChecks). 'zk-2' and 'zk-3' are 2.x and 3.x with ZooKeeper. */
export type RequestRules = 'zk-2' | 'zk-3' | 'kraft';

/**
 * One Kafka release in one mode: the features of its cluster, its rules and its messages. Code that depends on the
 * release reads a field here, whose comment explains the difference.
 */
export interface Profile {
  readonly id: ProfileId;
  /** The full number of the simulated release, such as "4.3.1". */
  readonly kafkaVersion: string;
  /** The commit from which the release was built, as its programs print it. */
  readonly commit: string;
  /** The release of the command-line tools. It selects options and messages in tools/. */
  readonly toolVersion: Release;
  /** The kind of controller: a broker elected through ZooKeeper, or the KRaft quorum. */
  readonly mode: 'zookeeper' | 'kraft';
  /** KIP-966: the cluster keeps eligible leader replicas while the ISR is below min.insync.replicas. */
  readonly hasElr: boolean;
  /**
   * KIP-966: the high watermark does not move while the ISR is below min.insync.replicas. This minimum is at most the
   * number of replicas.
   */
  readonly strictMinIsr: boolean;
  /**
   * When a leader removes a follower from the ISR, it raises the high watermark immediately. If false, the high
   * watermark moves with the next write (KAFKA-13091).
   */
  readonly raisesHighWatermarkOnShrink: boolean;
  /** Whether a throttle's rate applies if it is the default for all brokers, and not set for a broker's own id. */
  readonly appliesDefaultRate: boolean;
  /** ZooKeeper mode: a broker also pauses after its last failed attempt at a controlled shutdown. */
  readonly pausesAfterLastShutdownAttempt: boolean;
  /** A stopping broker asks ZooKeeper who the controller is, and waits for that without a limit. */
  readonly shutdownAsksZooKeeper: boolean;
  /**
   * A coordinator treats a partition without a leader as deleted and sends it no end marker, so the transaction hangs
   * there (KRaftMetadataCache.getPartitionLeaderEndpoint, 4.3).
   */
  readonly skipsMarkersOfLeaderlessPartitions: boolean;
  /** KAFKA-19354 (4.2): after a fetch has timed out, a broker asks its last leader and its bootstrap servers. */
  readonly keepsAskingLastLeader: boolean;
  /**
   * KIP-534: compaction stores in a batch the time at which its tombstones expire. It also keeps at least the header of
   * the last batch that it cleans. If false, the age of the segments decides when tombstones are removed.
   */
  readonly hasDeleteHorizon: boolean;
  /** The order of an ISR that a leader changes: Scala's Set (insertion order up to four ids) or java.util.HashSet. */
  readonly isrOrder: 'scala-set' | 'java-hash-set';
  /**
   * KRaft: when a reassignment is complete. 'all-in-sync': all target replicas must be in sync. 'additions-in-sync':
   * only the added replicas must be in sync. But if the reassignment removes more replicas than it adds, all target
   * replicas must be in sync too.
   */
  readonly reassignmentCompletion: 'all-in-sync' | 'additions-in-sync';
  /**
   * When an offline partition gets an out-of-sync leader after unclean elections were enabled: as soon as the
   * configuration changes, or at the controller's next periodic check.
   */
  readonly uncleanElection: 'on-config-change' | 'on-interval';
  /**
   * KRaft: after a clean stop, a broker's session still lasts until its timeout, and the controller refuses the
   * broker's next process until then. Earlier releases end the session when they fence the broker.
   */
  readonly keepsSessionAfterCleanStop: boolean;
  /** KIP-996: a voter checks whether it could win before it raises the epoch. */
  readonly hasPreVote: boolean;
  /**
   * Which of the up-to-date voters becomes the quorum's leader. In Kafka this is random. The value was chosen to match
   * the recordings of real clusters that the tests use.
   */
  readonly electionWinner: 'lowest-id' | 'highest-id';
  /** Features by name: the levels that the release supports, and the level that a new cluster finalizes. */
  readonly features: Readonly<Record<string, FeatureRange>>;
  /** The metadata.version that a feature's level requires, by "name=level". */
  readonly featureDependencies: Readonly<Record<string, number>>;
  /** UpdateFeatures applies either all changes or none, and returns the first error (since 4.0). */
  readonly updatesFeaturesAtomically: boolean;
  /** UpdateFeatures refuses to disable a feature that does not exist (since 4.0, Feature.featureFromName). */
  readonly refusesUnknownFeatures: boolean;
  /** Features that exist in the release's code, but that no node offers yet. */
  readonly unreleasedFeatures: readonly string[];
  /** The lowest metadata.version that can be set, even if `features` supports lower levels. */
  readonly minSettableMetadataVersion: number;
  /** The epoch of a ZooKeeper cluster's finalized features. Null if the cluster has no such epoch. */
  readonly zooKeeperFeatureEpoch: number | null;
  /** Raising kraft.version can make a static quorum dynamic (since 4.1). */
  readonly canMakeQuorumDynamic: boolean;
  /**
   * KRaft: when the timer for the election of preferred leaders starts. 'since-controller': when the controller is
   * elected. 'since-imbalance': as soon as a partition is not led by its preferred replica.
   */
  readonly leaderRebalanceTimerStart: 'since-controller' | 'since-imbalance';
  /** ZooKeeper: leaders do not move to preferred replicas while any partition is being reassigned. */
  readonly reassignmentStopsRebalance: boolean;
  /** Random ids may start with a dash. Later releases avoid that, because tools would read such an id as an option. */
  readonly idsMayStartWithDash: boolean;
  /** Version of meta.properties. Version 1 (KRaft) has the directory's id. */
  readonly metaPropertiesVersion: 0 | 1;
  /** The schema version of each record type in __cluster_metadata; default: 0. */
  readonly metadataRecordVersions: Readonly<Record<string, number>>;
  /** The cluster id for formatting the storage (KRaft). Null if the first broker creates a random one (ZooKeeper). */
  readonly clusterId: string | null;
  /** Configurations that a new cluster's controller copies from its own file to the brokers' dynamic defaults. */
  readonly initialDefaultBrokerConfigs: readonly string[];
  /** Defaults of configurations that affect the simulation. profiles/configs defines all configurations of Kafka. */
  readonly defaults: Readonly<Record<string, string>>;
  /**
   * The release's own server.properties. `{id}`, `{port}` and `{voters}` stand for the node's id, its port and the
   * quorum's voters.
   */
  readonly serverProperties: Readonly<Record<string, string>>;
  /** The broker's loggers for kafka-configs --broker-logger, from brokerLoggers.ts. A function delays its loading. */
  readonly brokerLoggers: () => string;
  /** Loggers that a broker has only after the first change of a configuration, or after the first quota was set. */
  readonly extraBrokerLoggers: () => { readonly configChange: string; readonly quota: string };
  /** The broker's error for an invalid log level. */
  readonly badLogLevel: {
    readonly errorCode: 'INVALID_REQUEST' | 'INVALID_CONFIG';
    readonly message: (brokerId: string, logger: string, level: string) => string;
  };
  /** The order of loggers in a broker's response: that of a mutable Scala map, or by name. */
  readonly brokerLoggerOrder: 'scala-map' | 'name';
  /** The release's own controller.properties (KRaft). */
  readonly controllerProperties: Readonly<Record<string, string>>;
  /** The first and last profile of a migration from ZooKeeper to KRaft; null if the release does not support it. */
  readonly migration: { readonly from: ProfileId; readonly to: ProfileId } | null;
  readonly znodes: {
    /** When a broker claims a block of producer ids: at its start, or for the first request. */
    readonly producerIdBlocks: 'at-start' | 'when-needed';
    /** This field and the next are the "version" in the JSON of the znodes /controller and /feature. */
    readonly controllerVersion: 1 | 2;
    readonly featureVersion: 1 | 2;
    /** Since inter.broker.protocol.version 3.2, a partition's znode shows that its leader came from outside the ISR. */
    readonly hasLeaderRecoveryState: boolean;
    /** Resource types with a znode of the authorizer, in the order of ResourceType. */
    readonly aclTypes: readonly string[];
    /**
     * The order of the fields in access control entries: the order in which Kafka adds them ('as-put'), or that of a
     * Java HashMap.
     */
    readonly aclFieldOrder: 'as-put' | 'hashed';
  };
  /** An empty group is deleted together with its last offsets, or at the first periodic check after that. */
  readonly emptyGroupDeletion: 'with-last-offsets' | 'at-periodic-check';
  /**
   * The format of the group coordinator's records. The new coordinator of KIP-848 ('later') also writes a record for
   * each new group, and it stores the topic id with each offset.
   */
  readonly groupRecordFormat: 'classic' | 'later';
  /** KIP-1263: a group of the consumer protocol starts with epoch 1, and its assignments have a timestamp. */
  readonly hasAssignmentTimestamps: boolean;
  /** A group member may commit offsets with an old member epoch if it already owned the partitions in that epoch. */
  readonly acceptsCommitsWithOldEpoch: boolean;
  /** A manual assignment or a reassignment must not name a broker whose directories are all cordoned (KAFKA-20832). */
  readonly refusesCordonedBrokers: boolean;
  /** The controller counts the new partitions of a CreatePartitions request before it creates any. */
  readonly countsAddedPartitionsFirst: boolean;
  /** Leaders only redirect consumers to followers in the ISR (ReplicaManager.findPreferredReadReplica). */
  readonly readReplicaMustBeInSync: boolean;
  /** The values in a Fetch response for a partition that does not exist (FetchResponse.partitionResponse). */
  readonly fetchOfUnknownPartition: {
    readonly abortedTransactions: readonly [] | null;
    readonly records: Uint8Array | null;
  };
  /**
   * Whether brokers offer the consumer protocol (KIP-848), which comes with another group coordinator. `by-config`:
   * only if group.coordinator.rebalance.protocols has it.
   */
  readonly offersConsumerProtocol: 'never' | 'by-config' | 'always';
  /**
   * The group coordinator checks a member's id, generation and group.instance.id together. It then refuses an unknown
   * group.instance.id in other requests too, not only in JoinGroup.
   */
  readonly validatesMemberInOneCheck: boolean;
  /** A member that rejoins may change its timeouts. */
  readonly rejoiningUpdatesTimeouts: boolean;
  readonly requestRules: RequestRules;
  readonly messages: ProfileMessages;
}

/** Levels of a feature. metadataVersions.ts has the names of the levels of metadata.version. */
export interface FeatureRange {
  readonly min: number;
  readonly max: number;
  readonly initial: number;
}

/** Messages of controllers and brokers that differ between releases. */
export interface ProfileMessages {
  /** The error for changing access control lists without an authorizer. */
  readonly noAuthorizer: string;
  /**
   * Selects the wording of the error for an invalid topic name. 'quoted' is the wording of 2.8: 'Topic name "a b" is
   * illegal, ...'. 'reasoned' is the later one: "Topic name is invalid: <reason>".
   */
  readonly topicNameInvalid: 'quoted' | 'reasoned';
  /** The error for a record without a key in a compacted topic. */
  readonly keylessRecord: (topicPartition: string) => string;
  /** The error for a batch with invalid records. It lists the first errors. */
  readonly rejectedRecords: (count: number, errors: readonly string[]) => string;
  readonly topicCollision: (name: string, existing: string) => string;
  readonly topicAlreadyExists: (name: string) => string;
  readonly topicMarkedForDeletion: (name: string) => string;
  readonly tooFewBrokers: (replicationFactor: number, brokers: number) => string;
  readonly allBrokersFenced: string;
  readonly partitionsNotIncreased: (name: string, current: number, requested: number) => string;
  readonly partitionsUnchanged: (current: number) => string;
  /** The error if the number of added partitions differs from the number of their assignments. */
  readonly wrongAssignmentCount: (added: number, given: number) => string;
  readonly noSuchPartition: (topic: string, partition: number, topicExists: boolean) => string;
  /** The message of UNKNOWN_TOPIC_OR_PARTITION if the partition of a reassignment does not exist. */
  readonly noSuchPartitionToReassign: (topic: string, partition: number, topicExists: boolean) => string;
  readonly preferredLeaderUnavailable: (topic: string, partition: number) => string;
  readonly eligibleLeadersUnavailable: (topic: string, partition: number) => string;
  /** The error for a second broker with the id of a live one. */
  readonly duplicateBroker: (id: number) => string;
  /** How error messages print a voter of the quorum. */
  readonly voter: (id: number, directoryId: string) => string;
  /** The error of UnregisterBroker for an unknown id. */
  readonly brokerNotRegistered: (id: number) => string;
  /** The error of UnregisterBroker in ZooKeeper mode. */
  readonly unregisterNotSupported: string;
  /** The error for a downgrade of metadata.version that would lose metadata. */
  readonly metadataDowngrade: (current: number, level: number, reason: string) => string;
}
