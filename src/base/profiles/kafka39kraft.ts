import { brokerLoggers39kraft } from './brokerLoggers';
import { kafka39zk } from './kafka39zk';
import type { Profile } from './profile';

const {
  'broker.id': _brokerId,
  'zookeeper.connect': _connect,
  'zookeeper.connection.timeout.ms': _timeout,
  ...sharedWithZooKeeperMode
} = kafka39zk.serverProperties;

/** Apache Kafka 3.9.2 with a KRaft quorum. The interface `Profile` explains each field. */
export const kafka39kraft: Profile = {
  ...kafka39zk,
  requestRules: 'kraft', // Brokers validate requests as Kafka with KRaft does.
  id: '3.9-kraft',
  mode: 'kraft',
  offersConsumerProtocol: 'by-config', // Only if group.coordinator.rebalance.protocols includes it.
  brokerLoggers: () => brokerLoggers39kraft,
  extraBrokerLoggers: () => ({ configChange: '', quota: '' }), // Changes of configurations or quotas add no loggers.
  brokerLoggerOrder: 'name', // A broker's response lists the loggers sorted by name.
  metaPropertiesVersion: 1, // The format of the file meta.properties.
  // The schema version of each record type in __cluster_metadata. Other types have version 0.
  metadataRecordVersions: { RegisterBrokerRecord: 3, PartitionRecord: 1, PartitionChangeRecord: 1 },
  uncleanElection: 'on-interval', // The controller checks periodically whether an unclean election is needed.
  // The supported levels of each feature, and its level in a new cluster.
  features: { 'kraft.version': { min: 0, max: 1, initial: 0 }, 'metadata.version': { min: 1, max: 21, initial: 21 } },
  leaderRebalanceTimerStart: 'since-imbalance', // The timer starts when a leader is not the preferred replica.
  clusterId: 'MkU3OEVBNTcwNTJENDM2Qg',
  // `{id}`, `{port}` and `{voters}` stand for the node's id, its port and the quorum's voters.
  serverProperties: {
    ...sharedWithZooKeeperMode,
    'node.id': '{id}',
    'process.roles': 'broker',
    'advertised.listeners': 'PLAINTEXT://localhost:{port}',
    'controller.quorum.voters': '{voters}',
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
  },
  controllerProperties: {
    ...sharedWithZooKeeperMode,
    'node.id': '{id}',
    'process.roles': 'controller',
    listeners: 'CONTROLLER://localhost:{port}',
    'controller.quorum.voters': '{voters}',
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
  },
  messages: {
    ...kafka39zk.messages,
    duplicateBroker: (id) =>
      `Unable to register broker ${id} because the controller returned error DUPLICATE_BROKER_REGISTRATION: Another ` +
      'broker is registered with that broker id.',
    topicCollision: (name, existing) => `Topic '${name}' collides with existing topic: ${existing}`,
    tooFewBrokers: (replicationFactor, brokers) =>
      `The target replication factor of ${replicationFactor} cannot be reached because only ${brokers} broker(s) are ` +
      'registered.',
    allBrokersFenced: 'All brokers are currently fenced.',
    partitionsNotIncreased: (name, current, requested) =>
      `The topic ${name} currently has ${current} partition(s); ${requested} would not be an increase.`,
    partitionsUnchanged: (current) => `Topic already has ${current} partition(s).`,
    wrongAssignmentCount: (added, given) =>
      `Attempted to add ${added} additional partition(s), but only ${given} assignment(s) were specified.`,
    noSuchPartition: (topic, partition, topicExists) =>
      topicExists ? `No such partition as ${topic}-${partition}` : `No such topic as ${topic}`,
    noSuchPartitionToReassign: (topic, partition, topicExists) =>
      topicExists ? `Unable to find partition ${topic}:${partition}.` : `Unable to find a topic named ${topic}.`,
    preferredLeaderUnavailable: () => 'The preferred leader was not available.',
    eligibleLeadersUnavailable: () => 'Eligible topic partition leaders are not available.',
  },
};
