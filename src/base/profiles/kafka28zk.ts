import { brokerLoggers28zk, loggersOfConfigChanges, loggersOfQuotas28zk } from './brokerLoggers';
import type { Profile } from './profile';

// In the properties, `{id}` and `{port}` stand for the node's id and port.
const commonProperties = {
  'log.dirs': '/var/kafka/data-{id}',
  'num.network.threads': '3',
  'num.io.threads': '8',
  'socket.send.buffer.bytes': '102400',
  'socket.receive.buffer.bytes': '102400',
  'socket.request.max.bytes': '104857600',
  'num.partitions': '1',
  'num.recovery.threads.per.data.dir': '1',
  'log.retention.hours': '168',
  'log.segment.bytes': '1073741824',
  'log.retention.check.interval.ms': '300000',
  'group.initial.rebalance.delay.ms': '0',
};

/**
 * Apache Kafka 2.8.2 with ZooKeeper. The interface `Profile` explains each field. All later profiles inherit from this
 * one, so it also has values that only KRaft uses.
 */
export const kafka28zk: Profile = {
  id: '2.8-zk',
  kafkaVersion: '2.8.2',
  commit: '3146c6ff4a24cc24', // The Git commit of Kafka from which the release was built.
  toolVersion: '2.8',
  mode: 'zookeeper',
  emptyGroupDeletion: 'with-last-offsets', // An empty group is deleted together with its last offsets.
  hasAssignmentTimestamps: false, // The assignments of consumer groups have no timestamps (before KIP-1263).
  acceptsCommitsWithOldEpoch: false, // An offset commit needs the group member's current epoch.
  countsAddedPartitionsFirst: false,
  refusesCordonedBrokers: false, // Directories can be cordoned since 4.3, where only the automatic placement cares.
  groupRecordFormat: 'classic', // The format of the group coordinator's records before KIP-848.
  requestRules: 'zk-2', // Brokers validate requests as Kafka 2.x with ZooKeeper does.
  readReplicaMustBeInSync: false, // A leader may redirect a consumer to a follower outside the ISR.
  // The values in a Fetch response for a partition that does not exist.
  fetchOfUnknownPartition: { abortedTransactions: null, records: new Uint8Array() },
  offersConsumerProtocol: 'never',
  validatesMemberInOneCheck: false, // A group member's id, generation and group.instance.id are checked one by one.
  rejoiningUpdatesTimeouts: false, // A group member that rejoins keeps its old timeouts.
  brokerLoggers: () => brokerLoggers28zk,
  // Loggers that a broker has only after the first change of a configuration, or after the first quota was set.
  extraBrokerLoggers: () => ({ configChange: loggersOfConfigChanges, quota: loggersOfQuotas28zk }),
  brokerLoggerOrder: 'scala-map',
  hasElr: false, // KIP-966: eligible leader replicas.
  strictMinIsr: false, // The high watermark moves even while the ISR is below min.insync.replicas.
  appliesDefaultRate: false,
  shutdownAsksZooKeeper: true,
  pausesAfterLastShutdownAttempt: true,
  raisesHighWatermarkOnShrink: false, // After the ISR shrinks, the high watermark moves only with the next write.
  skipsMarkersOfLeaderlessPartitions: false, // A partition without a leader gets a transaction's end marker later.
  keepsAskingLastLeader: false, // A broker that has lost the quorum's leader asks only its bootstrap servers.
  hasDeleteHorizon: false, // The age of the segments decides when tombstones are removed (before KIP-534).
  isrOrder: 'scala-set', // An ISR that a leader changes has the iteration order of a Scala Set.
  metaPropertiesVersion: 0,
  metadataRecordVersions: {},
  reassignmentCompletion: 'all-in-sync', // A reassignment is complete when all target replicas are in sync.
  uncleanElection: 'on-config-change', // An offline partition gets a leader as soon as unclean elections are enabled.
  keepsSessionAfterCleanStop: false, // In KRaft, a clean stop fences the broker and ends its session at once.
  hasPreVote: false,
  electionWinner: 'highest-id', // The KRaft controller with the highest id becomes the quorum's leader.
  features: {},
  featureDependencies: {},
  zooKeeperFeatureEpoch: 0, // The epoch of the finalized features.
  canMakeQuorumDynamic: false,
  updatesFeaturesAtomically: false,
  refusesUnknownFeatures: false,
  unreleasedFeatures: [],
  minSettableMetadataVersion: 4, // 3.3-IV0
  leaderRebalanceTimerStart: 'since-controller', // The timer starts when a node becomes the controller.
  reassignmentStopsRebalance: true, // During a reassignment, no leader moves back to its preferred replica.
  idsMayStartWithDash: true, // This applies to random ids, such as topic ids.
  clusterId: null, // The first broker creates a random id.
  initialDefaultBrokerConfigs: [],
  defaults: {
    'num.partitions': '1',
    'message.max.bytes': '1048588',
    'default.replication.factor': '1',
    'min.insync.replicas': '1',
    'unclean.leader.election.enable': 'false',
    'auto.create.topics.enable': 'true',
    'delete.topic.enable': 'true',
    'auto.leader.rebalance.enable': 'true',
    'controlled.shutdown.enable': 'true',
    'controlled.shutdown.max.retries': '3',
    'controlled.shutdown.retry.backoff.ms': '5000',
    'controller.socket.timeout.ms': '30000',
    'initial.broker.registration.timeout.ms': '60000',
    'log.retention.check.interval.ms': '300000',
    'log.cleaner.backoff.ms': '15000',
    'log.cleaner.enable': 'true',
    'leader.imbalance.check.interval.seconds': '300',
    'leader.imbalance.per.broker.percentage': '10',
    'replica.lag.time.max.ms': '30000',
    'replica.fetch.wait.max.ms': '500',
    'replica.fetch.max.bytes': '1048576',
    'max.incremental.fetch.session.cache.slots': '1000',
    'zookeeper.session.timeout.ms': '18000',
    'broker.session.timeout.ms': '9000',
    'unclean.leader.election.interval.ms': '300000',
    'controller.quorum.fetch.timeout.ms': '2000',
    'metadata.log.max.snapshot.interval.ms': '3600000',
    'metadata.max.retention.ms': '604800000',
    'offsets.topic.num.partitions': '50',
    'offsets.topic.replication.factor': '3',
    'offsets.topic.segment.bytes': '104857600',
    'transaction.state.log.num.partitions': '50',
    'transaction.state.log.replication.factor': '3',
    'transaction.state.log.min.isr': '2',
    'transaction.state.log.segment.bytes': '104857600',
    'transaction.max.timeout.ms': '900000',
    'transaction.abort.timed.out.transaction.cleanup.interval.ms': '10000',
    'transaction.remove.expired.transaction.cleanup.interval.ms': '3600000',
    'transactional.id.expiration.ms': '604800000',
    'request.timeout.ms': '30000',
    'offsets.commit.required.acks': '-1',
    'offsets.commit.timeout.ms': '5000',
    'offset.metadata.max.bytes': '4096',
    'offsets.retention.minutes': '10080',
    'offsets.retention.check.interval.ms': '600000',
    'group.initial.rebalance.delay.ms': '3000',
    'group.min.session.timeout.ms': '6000',
    'group.max.session.timeout.ms': '1800000',
    'group.max.size': '2147483647',
    'group.coordinator.rebalance.protocols': 'classic',
    'group.consumer.session.timeout.ms': '45000',
    'group.consumer.heartbeat.interval.ms': '5000',
    'group.consumer.assignors': 'uniform,range',
    'fetch.max.bytes': '57671680',
    'producer.id.expiration.check.interval.ms': '600000',
    'group.consumer.max.size': '2147483647',
    'group.consumer.migration.policy': 'disabled',
  },
  serverProperties: {
    ...commonProperties,
    'broker.id': '{id}',
    listeners: 'PLAINTEXT://localhost:{port}',
    'zookeeper.connect': 'localhost:2181',
    'zookeeper.connection.timeout.ms': '18000',
  },
  controllerProperties: {},
  migration: null, // This release cannot migrate to KRaft.
  znodes: {
    producerIdBlocks: 'at-start', // A broker claims its block when it starts.
    controllerVersion: 1, // The "version" in the JSON of /controller.
    featureVersion: 1, // The "version" in the JSON of /feature.
    hasLeaderRecoveryState: false,
    aclTypes: ['TOPIC', 'GROUP', 'CLUSTER', 'TRANSACTIONAL_ID', 'DELEGATION_TOKEN'],
    aclFieldOrder: 'as-put', // The JSON fields keep the order in which Kafka adds them.
  },
  badLogLevel: {
    errorCode: 'INVALID_REQUEST',
    message: (brokerId, logger, level) =>
      `Invalid config value for resource ConfigResource(type=BROKER_LOGGER, name='${brokerId}'): Cannot set the log ` +
      `level of ${logger} to ${level} as it is not a supported log level. Valid log levels are TRACE, ERROR, INFO, ` +
      'FATAL, DEBUG, WARN',
  },
  messages: {
    noAuthorizer: 'No Authorizer is configured on the broker.',
    topicNameInvalid: 'quoted', // The wording 'Topic name "a b" is illegal, ...'.
    keylessRecord: (topicPartition) =>
      `Compacted topic cannot accept message without key in topic partition ${topicPartition}.`,
    rejectedRecords: () => 'One or more records have been rejected',
    topicCollision: (name, existing) => `Topic '${name}' collides with existing topics: ${existing}`,
    topicAlreadyExists: (name) => `Topic '${name}' already exists.`,
    topicMarkedForDeletion: (name) => `Topic '${name}' already exists.`,
    tooFewBrokers: (replicationFactor, brokers) =>
      `Replication factor: ${replicationFactor} larger than available brokers: ${brokers}.`,
    allBrokersFenced: '', // Only KRaft fences brokers.
    partitionsNotIncreased: (_name, current, requested) =>
      `Topic currently has ${current} partitions, which is higher than the requested ${requested}.`,
    partitionsUnchanged: (current) => `Topic already has ${current} partitions.`,
    wrongAssignmentCount: (added, given) =>
      `Increasing the number of partitions by ${added} but ${given} assignments provided.`,
    noSuchPartition: () => 'The partition does not exist.',
    noSuchPartitionToReassign: () => 'The partition does not exist.',
    preferredLeaderUnavailable: (topic, partition) =>
      `Failed to elect leader for partition ${topic}-${partition} under strategy ` +
      'PreferredReplicaPartitionLeaderElectionStrategy',
    eligibleLeadersUnavailable: (topic, partition) =>
      `Failed to elect leader for partition ${topic}-${partition} under strategy ` +
      'OfflinePartitionLeaderElectionStrategy(true)',
    voter: (id, directoryId) => `ReplicaKey(id=${id}, directoryId=Optional[${directoryId}])`,
    duplicateBroker: (id) =>
      `Error while creating ephemeral at /brokers/ids/${id}, node already exists: ` +
      'org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists',
    brokerNotRegistered: () => 'The given broker ID was not registered.',
    unregisterNotSupported: 'The broker does not support UNREGISTER_BROKER',
    metadataDowngrade: (_current, level, reason) => `Invalid metadata.version ${level}. ${reason}`,
  },
};
