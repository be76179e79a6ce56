import { brokerLoggers39zk, loggersOfConfigChanges } from './brokerLoggers';
import { kafka28zk } from './kafka28zk';
import type { Profile } from './profile';

/** Apache Kafka 3.9.2 with ZooKeeper, in the last release line that supports it. `Profile` explains each field. */
export const kafka39zk: Profile = {
  ...kafka28zk,
  id: '3.9-zk',
  kafkaVersion: '3.9.2',
  commit: '5e9866f43ab8e7e4',
  toolVersion: '3.9',
  brokerLoggers: () => brokerLoggers39zk,
  // The loggers that appear after the first change of a configuration, and after the first quota (here: none).
  extraBrokerLoggers: () => ({ configChange: loggersOfConfigChanges, quota: '' }),
  brokerLoggerOrder: 'name',
  defaults: {
    ...kafka28zk.defaults,
    'transaction.partition.verification.enable': 'true',
    'producer.id.expiration.ms': '86400000',
    'log.dir.failure.timeout.ms': '30000',
  },
  reassignmentStopsRebalance: false, // Leaders move to preferred replicas even while a reassignment runs.
  readReplicaMustBeInSync: true, // A leader redirects consumers only to followers in the ISR.
  // The values in a Fetch response for a partition that does not exist.
  fetchOfUnknownPartition: { abortedTransactions: [], records: new Uint8Array() },
  requestRules: 'zk-3', // Brokers validate requests as Kafka 3.x with ZooKeeper does.
  strictMinIsr: true, // The high watermark does not move while the ISR is below min.insync.replicas.
  appliesDefaultRate: true,
  shutdownAsksZooKeeper: false,
  pausesAfterLastShutdownAttempt: false,
  raisesHighWatermarkOnShrink: true, // When the ISR shrinks, the high watermark moves without a further write.
  validatesMemberInOneCheck: true, // A group member's id, generation and group.instance.id are checked together.
  rejoiningUpdatesTimeouts: true, // A group member that rejoins may change its timeouts.
  hasDeleteHorizon: true, // KIP-534: a compacted batch stores how long its tombstones are kept.
  idsMayStartWithDash: false, // Tools would read a random id that starts with a dash as an option.
  migration: { from: '3.9-zk', to: '3.9-kraft' }, // The profiles before and after a migration to KRaft.
  znodes: {
    producerIdBlocks: 'when-needed', // A broker claims a block of ids for the first request, not at its start.
    // The next two fields are the "version" in the JSON of the znodes /controller and /feature.
    controllerVersion: 2,
    featureVersion: 2,
    hasLeaderRecoveryState: true,
    aclTypes: [...kafka28zk.znodes.aclTypes, 'USER'],
    aclFieldOrder: 'hashed', // The JSON fields have the order of a Java HashMap.
  },
  badLogLevel: {
    errorCode: 'INVALID_CONFIG',
    message: (_, logger, level) =>
      `Cannot set the log level of ${logger} to ${level} as it is not a supported log level. Valid log levels are ` +
      'DEBUG, ERROR, FATAL, INFO, TRACE, WARN',
  },
  messages: {
    ...kafka28zk.messages,
    noAuthorizer: 'No Authorizer is configured.',
    topicNameInvalid: 'reasoned', // The wording "Topic name is invalid: <reason>".
    keylessRecord: (topicPartition) =>
      `Compacted topic cannot accept message without key in topic partition ${topicPartition}`,
    rejectedRecords: (count, errors) =>
      `One or more records have been rejected due to ${count} record errors in total, and only showing the first ` +
      `three errors at most: [${errors.join(', ')}]`,
    topicMarkedForDeletion: (name) => `Topic '${name}' is marked for deletion.`,
  },
};
