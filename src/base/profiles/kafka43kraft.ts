import { brokerLoggers43kraft } from './brokerLoggers';
import { kafka41kraft } from './kafka41kraft';
import type { Profile } from './profile';

const { 'transaction.version': transactionVersion, ...features } = kafka41kraft.features;

/** Apache Kafka 4.3.1. The interface `Profile` explains each field. */
export const kafka43kraft: Profile = {
  ...kafka41kraft,
  id: '4.3-kraft',
  kafkaVersion: '4.3.1',
  commit: '26b251a451ce941d',
  toolVersion: '4.3',
  brokerLoggers: () => brokerLoggers43kraft,
  hasAssignmentTimestamps: true, // KIP-1263: the assignments of a consumer group have a timestamp.
  // A group member may commit offsets with an earlier epoch if it already had the partitions in that epoch.
  acceptsCommitsWithOldEpoch: true,
  // A transaction coordinator sends no end marker to a partition without a leader, so the transaction hangs there.
  skipsMarkersOfLeaderlessPartitions: true,
  keepsAskingLastLeader: true, // A broker finds the quorum again when its last leader returns.
  electionWinner: 'lowest-id', // The controller with the lowest id becomes the quorum's leader.
  isrOrder: 'java-hash-set', // When a leader changes an ISR, the ids get the order of a java.util.HashSet.
  // Only the added replicas must be in sync, unless the reassignment lowers the replication factor.
  reassignmentCompletion: 'additions-in-sync',
  unreleasedFeatures: [], // Nodes now offer streams.version, which 4.1 had only in its code.
  // Features must be sorted by name. So transaction.version is removed above, and added again at the end.
  features: {
    ...features,
    'metadata.version': { min: 7, max: 30, initial: 30 },
    'share.version': { min: 0, max: 1, initial: 1 },
    'streams.version': { min: 0, max: 1, initial: 1 },
    'transaction.version': transactionVersion!,
  },
  metadataRecordVersions: { ...kafka41kraft.metadataRecordVersions, RegisterBrokerRecord: 4 },
  messages: {
    ...kafka41kraft.messages,
    tooFewBrokers: (replicationFactor, brokers) =>
      `The target replication factor of ${replicationFactor} cannot be reached because only ${brokers} broker(s) are ` +
      'registered or some brokers have all their log directories cordoned.',
    allBrokersFenced: 'All brokers are currently fenced, or have all their log directories cordoned.',
    metadataDowngrade: (current, level, reason) =>
      `Unsupported metadata.version downgrade from ${current} to ${level}. ${reason}`,
  },
};
