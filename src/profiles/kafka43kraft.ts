import { brokerLoggers43kraft } from './brokerLoggers';
import { kafka39kraft } from './kafka39kraft';
import type { Profile } from './profile';

/** Apache Kafka 4.3.1: KRaft only, with eligible leader replicas (KIP-966) from the start. */
export const kafka43kraft: Profile = {
  ...kafka39kraft,
  emptyGroups: 'stay',
  timesAssignments: true,
  acceptsLateCommits: true,
  groupRecords: 'later',
  offersConsumerProtocol: 'always',
  fetchOfUnknownPartition: { abortedTransactions: [], records: new Uint8Array() },
  id: '4.3-kraft',
  kafkaVersion: '4.3.1',
  commit: '26b251a451ce941d',
  toolVersion: '4.3',
  brokerLoggers: brokerLoggers43kraft,
  laterBrokerLoggers: { configChange: '', quota: '' },
  brokerLoggerOrder: 'name',
  hasElr: true,
  forgetsLeaderlessMarkers: true,
  defaults: {
    ...kafka39kraft.defaults,
    'group.consumer.migration.policy': 'bidirectional',
    'log.message.timestamp.after.max.ms': '3600000',
  },
  migration: null,
  isrOrder: 'java-hash-set',
  reassignmentCompletion: 'additions-in-sync',
  featureDependencies: { 'eligible.leader.replicas.version=1': 23 },
  updatesFeaturesTogether: true,
  oldestSettableMetadataVersion: 7,
  canMakeQuorumDynamic: true,
  sessionsOutliveFencing: true,
  hasPreVote: true,
  electionWinner: 'lowest-id',
  features: {
    'eligible.leader.replicas.version': { min: 0, max: 1, initial: 1 },
    'group.version': { min: 0, max: 1, initial: 1 },
    'kraft.version': { min: 0, max: 1, initial: 0 },
    'metadata.version': { min: 7, max: 30, initial: 30 },
    'share.version': { min: 0, max: 1, initial: 1 },
    'streams.version': { min: 0, max: 1, initial: 1 },
    'transaction.version': { min: 0, max: 2, initial: 2 },
  },
  metadataRecordVersions: { RegisterBrokerRecord: 4, PartitionRecord: 2, PartitionChangeRecord: 2 },
  leaderRebalanceClock: 'since-controller',
  initialDefaultBrokerConfigs: ['min.insync.replicas'],
  words: {
    ...kafka39kraft.words,
    tooFewBrokers: (replicationFactor, brokers) =>
      `The target replication factor of ${replicationFactor} cannot be reached because only ${brokers} broker(s) are ` +
      'registered or some brokers have all their log directories cordoned.',
    allBrokersFenced: 'All brokers are currently fenced, or have all their log directories cordoned.',
    metadataDowngrade: (current, level, reason) =>
      `Unsupported metadata.version downgrade from ${current} to ${level}. ${reason}`,
    voter: (id, directoryId) => `ReplicaKey(id=${id}, directoryId=${directoryId})`,
    duplicateBroker: (id) =>
      `Unable to register broker ${id} because the controller returned error DUPLICATE_BROKER_REGISTRATION: Another ` +
      'broker is registered with that broker id. If the broker was recently restarted this should self-resolve ' +
      `once the heartbeat manager expires the broker's session.`,
    brokerNotRegistered: (id) => `Broker ID ${id} is not currently registered`,
  },
};
