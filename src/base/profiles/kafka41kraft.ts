import { brokerLoggers41kraft } from './brokerLoggers';
import { kafka39kraft } from './kafka39kraft';
import type { Profile } from './profile';

/**
 * Apache Kafka 4.1.1: KRaft only. Eligible leader replicas (KIP-966) are enabled in a new cluster. The interface
 * `Profile` explains each field.
 */
export const kafka41kraft: Profile = {
  ...kafka39kraft,
  emptyGroupDeletion: 'at-periodic-check', // An empty group is not deleted together with its last offsets, but later.
  groupRecordFormat: 'later', // The format of the new group coordinator (KIP-848).
  offersConsumerProtocol: 'always', // No setting is needed to enable group.protocol=consumer.
  // The values in a Fetch response for a partition that does not exist.
  fetchOfUnknownPartition: { abortedTransactions: [], records: new Uint8Array() },
  id: '4.1-kraft',
  kafkaVersion: '4.1.1',
  commit: 'be816b82d25370ce',
  toolVersion: '4.1',
  brokerLoggers: () => brokerLoggers41kraft,
  hasElr: true,
  defaults: {
    ...kafka39kraft.defaults,
    'group.consumer.migration.policy': 'bidirectional',
    'log.message.timestamp.after.max.ms': '3600000',
  },
  migration: null, // This release cannot migrate from ZooKeeper.
  featureDependencies: { 'eligible.leader.replicas.version=1': 23 }, // ELR needs metadata.version 23 (4.0-IV1).
  updatesFeaturesAtomically: true,
  refusesUnknownFeatures: true,
  unreleasedFeatures: ['streams.version'],
  minSettableMetadataVersion: 7, // 3.3-IV3
  canMakeQuorumDynamic: true, // Raising kraft.version turns a static quorum into a dynamic one.
  keepsSessionAfterCleanStop: true, // After a clean stop, a broker's session still lasts until its timeout.
  hasPreVote: true,
  features: {
    'eligible.leader.replicas.version': { min: 0, max: 1, initial: 1 },
    'group.version': { min: 0, max: 1, initial: 1 },
    'kraft.version': { min: 0, max: 1, initial: 0 },
    'metadata.version': { min: 7, max: 27, initial: 27 },
    'share.version': { min: 0, max: 1, initial: 0 },
    'transaction.version': { min: 0, max: 2, initial: 2 },
  },
  // The schema versions of records in __cluster_metadata.
  metadataRecordVersions: { RegisterBrokerRecord: 3, PartitionRecord: 2, PartitionChangeRecord: 2 },
  leaderRebalanceTimerStart: 'since-controller', // The timer starts when a node becomes the active controller.
  initialDefaultBrokerConfigs: ['min.insync.replicas'], // A new cluster stores it as a dynamic default of all brokers.
  messages: {
    ...kafka39kraft.messages,
    voter: (id, directoryId) => `ReplicaKey(id=${id}, directoryId=${directoryId})`,
    duplicateBroker: (id) =>
      `Unable to register broker ${id} because the controller returned error DUPLICATE_BROKER_REGISTRATION: Another ` +
      'broker is registered with that broker id. If the broker was recently restarted this should self-resolve ' +
      `once the heartbeat manager expires the broker's session.`,
    brokerNotRegistered: (id) => `Broker ID ${id} is not currently registered`,
  },
};
