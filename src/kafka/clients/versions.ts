import { factsByRelease } from '../../base/profiles/releases';
import { driverCallName, legacyCallName } from './callNames';
import type { AdminClientDefinitions, ClientVersion } from './clientVersion';

/**
 * The sentence that a 4.3 producer adds to its timeout message, by the request that timed out. "EndTxn(true)" is a
 * commit, and "EndTxn(false)" is an abort.
 */
const transactionTimeoutReasons: Readonly<Record<string, string>> = {
  InitProducerId:
    'InitTransactions timed out - did not complete coordinator discovery or receive the InitProducerId response ' +
    'within max.block.ms.',
  'EndTxn(true)':
    'CommitTransaction timed out - did not complete EndTxn with the transaction coordinator within max.block.ms',
  'EndTxn(false)':
    'AbortTransaction timed out - did not complete EndTxn(abort) with the transaction coordinator within max.block.ms',
};

export type { ClientVersion };

/** Why an admin call was not sent in time. In 2.8, this is the message of the timeout's cause. */
export const notSentMessages = {
  noNodeTimeout: (callName: string) => `Timed out waiting for a node assignment. Call: ${callName}`,
  noSendTimeout: (callName: string) => `Timed out waiting to send the call. Call: ${callName}`,
};

const timedOutCall: ClientVersion['noNodeTimeout'] = (callName, nowMs) =>
  `Call(callName=${callName}, deadlineMs=${nowMs - 1}, tries=1, nextAllowedTryMs=${nowMs + 100}) timed out at ` +
  `${nowMs} after 1 attempt(s)`;

const adminClient39: AdminClientDefinitions = {
  warnsOfUnknownConfigs: false,
  checksProtocolAndRecoveryStrategy: true,
  hasBootstrapControllers: true,
  hasJmxReporterSetting: true,
  dnsLookupValues: ['use_all_dns_ips', 'resolve_canonical_bootstrap_servers_only'],
};

const transactionTimeout39: ClientVersion['transactionTimeout'] = (ms, request) =>
  `Timeout expired after ${ms}ms while awaiting ${request}`;

/**
 * The behaviour of Kafka's Java clients in each release. A release lists only the fields that differ from the release
 * before it. clientVersion.ts explains each field.
 */
export const clientVersions = factsByRelease<ClientVersion>({
  '2.8': {
    adminClient: {
      warnsOfUnknownConfigs: true,
      checksProtocolAndRecoveryStrategy: false,
      hasBootstrapControllers: false,
      hasJmxReporterSetting: false,
      dnsLookupValues: ['default', 'use_all_dns_ips', 'resolve_canonical_bootstrap_servers_only'],
    },
    validatesBootstrapList: false,
    asksControllerForConfigs: false,
    logsPartitionErrors: false,
    retriesLeaderLookup: false,
    retriesIfBrokerLeft: false,
    listGroupsMethod: 'listConsumerGroups',
    reportsRecordErrors: false,
    idempotentByDefault: false,
    // KafkaProducer's constructor refuses more than five requests in flight for an idempotent producer.
    maxInFlightCheck: 'constructor',
    classicMemberLogger: 'AbstractCoordinator',
    fetchLogger: 'Fetcher',
    retriesCommitBeforeJoin: false,
    checksCompressionInConstructor: true,
    stickyAlgorithm: 'latest-generation', // Members keep only partitions that they had in the latest generation.
    defaultAssignors: ['range'],
    duplicateAssignors: 'used', // An assignor that is listed twice is used twice.
    subscriptionVersion: 1,
    groupProtocols: 'classic',
    // Parts of the log lines after a fatal heartbeat error in the consumer protocol (KIP-848).
    heartbeats: {
      requestName: 'GroupHeartbeatRequest',
      requestLogger: 'HeartbeatRequestManager',
      stateLogger: 'MembershipManagerImpl',
      stateName: 'FATAL state',
      unsupportedMessage: undefined, // If the cluster lacks the protocol, the client prints the broker's message.
    },
    sessionTimeoutMs: 10_000,
    mismatchedEndpointMessage: 'Metadata update failed due to mismatched endpoint type error',
    fatalMetadataMessage: null, // The client logs no extra line.
    nodeNoun: 'Broker',
    metadataErrorPrefix: 'Error while fetching metadata',
    metadataErrorSuffix: '.',
    expiryMessageSuffix: '',
    halvesSplitBatches: false,
    sendBeforeInitMessage: () =>
      "Cannot perform a 'send' before completing a call to initTransactions when transactions are enabled.",
    keepsRecordsSentBeforeInit: false,
    // The default messages of error codes that differ from those of 4.3.
    errorTexts: { INVALID_GROUP_ID: 'The configured groupId is invalid.' },
    hasMaxBackoff: false,
    warnsOfRefusedZooKeeper: false,
    warnsOfUncheckedConfigs: false,
    emptyGroupLogger: 'org.apache.kafka.clients.consumer.KafkaConsumer',
    reportsRequestTimeouts: false,
    metadataTimeoutHasCause: false,
    wrapsNetworkClientErrors: false,
    alteredOffsetsNoun: 'consumer group offsets',
    logsCommitTimeouts: false,
    producerTimesOutFirst: false,
    transactionTimeout: (ms, request) => `Timeout expired after ${ms} milliseconds while awaiting ${request}`,
    resetsByDuration: false,
    invalidOffsetResetMessage: 'String must be one of: latest, earliest, none',
    listsTruncations: true,
    nodesShowFencing: false,
    legacyAdminLogger: 'kafka.admin.BrokerApiVersionsCommand$AdminClient',
    // Only a call that times out needs its name, so a function delays the loading of the names.
    callName: (...call) => legacyCallName(...call),
    // The messages for an admin call that found no node, was not sent, or got no answer.
    noNodeTimeout: timedOutCall,
    noSendTimeout: timedOutCall,
    unansweredTimeout: timedOutCall,
  },
  '3.0': { idempotentByDefault: true },
  '3.4': { warnsOfUncheckedConfigs: true },
  '3.9': {
    adminClient: adminClient39,
    asksControllerForConfigs: true,
    logsPartitionErrors: true,
    retriesLeaderLookup: true,
    reportsRecordErrors: true,
    // ProducerConfig refuses more than five requests in flight only if the user has set enable.idempotence.
    maxInFlightCheck: 'asked',
    classicMemberLogger: 'ConsumerCoordinator',
    fetchLogger: 'FetchCollector',
    retriesCommitBeforeJoin: true,
    checksCompressionInConstructor: false,
    stickyAlgorithm: 'each-generation', // Members keep partitions from any generation.
    defaultAssignors: ['range', 'cooperative-sticky'],
    duplicateAssignors: 'refused',
    subscriptionVersion: 3,
    // Both protocols exist, but group.protocol=consumer does not yet refuse the settings of the classic protocol.
    groupProtocols: 'preview',
    sessionTimeoutMs: 45_000,
    nodeNoun: 'Node',
    metadataErrorPrefix: 'The metadata response from the cluster reported a recoverable issue',
    metadataErrorSuffix: '',
    sendBeforeInitMessage: (partition) =>
      `Cannot add partition ${partition} to transaction before completing a call to initTransactions`,
    keepsRecordsSentBeforeInit: true,
    hasMaxBackoff: true,
    warnsOfRefusedZooKeeper: true,
    emptyGroupLogger: 'org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer',
    reportsRequestTimeouts: true,
    metadataTimeoutHasCause: true,
    wrapsNetworkClientErrors: true,
    logsCommitTimeouts: true,
    transactionTimeout: transactionTimeout39,
    listsTruncations: false,
    callName: (...call) => driverCallName(...call),
    noNodeTimeout: notSentMessages.noNodeTimeout,
    noSendTimeout: notSentMessages.noSendTimeout,
  },
  '4.0': {
    resetsByDuration: true,
    // {} is replaced by the invalid value.
    invalidOffsetResetMessage:
      "Invalid value `{}` for configuration auto.offset.reset. The value must be either 'earliest', 'latest', 'none' " +
      "or of the format 'by_duration:<PnDTnHnMn.nS.>'.",
    nodesShowFencing: true,
    legacyAdminLogger: undefined, // kafka-broker-api-versions logs nothing when its client thread ends.
  },
  '4.1': {
    alteredOffsetsNoun: 'group offsets',
    adminClient: { ...adminClient39, hasJmxReporterSetting: false },
    producerTimesOutFirst: true,
    listGroupsMethod: 'listGroups',
    maxInFlightCheck: 'always', // ProducerConfig also refuses if idempotence is only the default.
    groupProtocols: 'both',
    heartbeats: {
      requestName: 'ConsumerGroupHeartbeatRequest',
      requestLogger: 'ConsumerHeartbeatRequestManager',
      stateLogger: 'ConsumerMembershipManager',
      stateName: 'fatal state',
      unsupportedMessage:
        'The cluster does not support the new CONSUMER group protocol. Set group.protocol=classic on the consumer ' +
        'configs to revert to the CLASSIC protocol until the cluster is upgraded.',
    },
    mismatchedEndpointMessage: 'Fatal error during metadata update',
    fatalMetadataMessage: 'Fatal error during metadata update',
    errorTexts: {},
    emptyGroupLogger: undefined, // An empty group.id is refused, so there is no warning about it.
  },
  '4.3': {
    validatesBootstrapList: true,
    retriesIfBrokerLeft: true,
    duplicateAssignors: 'left-out', // The second entry of an assignor is ignored.
    expiryMessageSuffix: '. The request has not been sent, or no server response has been received yet.',
    halvesSplitBatches: true,
    transactionTimeout: (ms, request) =>
      `${transactionTimeout39(ms, request)}. ${transactionTimeoutReasons[request] ?? ''}`,
  },
});
