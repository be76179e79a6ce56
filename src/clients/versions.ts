import { factsByRelease } from '../profiles/releases';
import type { AdminClientDefinitions } from './adminDefinitions';
import { driverCallName, legacyCallName } from './callNames';
import type { ClientVersion } from './clientVersion';
import { transactionTimeoutReasons } from './transactionTimeouts';

export type { ClientVersion };

const timedOutCall: ClientVersion['noNodeTimeout'] = (callName, nowMs) =>
  `Call(callName=${callName}, deadlineMs=${nowMs - 1}, tries=1, nextAllowedTryMs=${nowMs + 100}) timed out at ` +
  `${nowMs} after 1 attempt(s)`;

const adminClient39: AdminClientDefinitions = {
  warnsOfUnknownConfigs: false,
  checksProtocols: true,
  knowsControllers: true,
  knowsJmxReporter: true,
  dnsLookups: ['use_all_dns_ips', 'resolve_canonical_bootstrap_servers_only'],
};

const transactionTimeout39: ClientVersion['transactionTimeout'] = (ms, step) =>
  `Timeout expired after ${ms}ms while awaiting ${step}`;

/** The releases of Kafka's Java clients. */
export const clientVersions = factsByRelease<ClientVersion>({
  '2.8': {
    adminClient: {
      warnsOfUnknownConfigs: true,
      checksProtocols: false,
      knowsControllers: false,
      knowsJmxReporter: false,
      dnsLookups: ['default', 'use_all_dns_ips', 'resolve_canonical_bootstrap_servers_only'],
    },
    logsFailedDeletions: false,
    looksUpLeadersAgain: false,
    looksUpLeftBrokers: false,
    groupListing: 'listConsumerGroups',
    tellsRecordErrors: false,
    idempotentByDefault: false,
    refusesInFlight: 'constructor',
    memberLogger: 'AbstractCoordinator',
    looksUpCompression: true,
    stickyRules: 'latest-generation',
    defaultAssignors: ['range'],
    repeatedAssignors: 'used',
    subscriptionVersion: 1,
    groupProtocols: 'classic',
    heartbeats: {
      request: 'GroupHeartbeatRequest',
      manager: 'HeartbeatRequestManager',
      membership: 'MembershipManagerImpl',
      state: 'FATAL state',
      unsupported: undefined,
    },
    sessionTimeoutMs: 10_000,
    mismatchedEndpoint: 'Metadata update failed due to mismatched endpoint type error',
    fatalMetadataUpdate: null,
    nodeNoun: 'Broker',
    metadataIssue: 'Error while fetching metadata',
    endsMetadataReason: '.',
    endsExpiry: '',
    halvesSplitBatches: false,
    untimelySend: () =>
      "Cannot perform a 'send' before completing a call to initTransactions when transactions are enabled.",
    keepsUntimelyRecords: false,
    errorTexts: { INVALID_GROUP_ID: 'The configured groupId is invalid.' },
    limitsBackoff: false,
    warnsOfRefusedZooKeeper: false,
    warnsOfUncheckedConfigs: false,
    warnsOfEmptyGroup: 'org.apache.kafka.clients.consumer.KafkaConsumer',
    tellsTimeouts: false,
    alteredOffsets: 'consumer group offsets',
    logsCommitTimeouts: false,
    timesOutFirst: false,
    transactionTimeout: (ms, step) => `Timeout expired after ${ms} milliseconds while awaiting ${step}`,
    resetsByDuration: false,
    offsetResets: 'String must be one of: latest, earliest, none',
    listsTruncations: true,
    nodesShowFencing: false,
    legacyAdminLogger: 'kafka.admin.BrokerApiVersionsCommand$AdminClient',
    callName: legacyCallName,
    noNodeTimeout: timedOutCall,
    noSendTimeout: timedOutCall,
    unansweredTimeout: timedOutCall,
  },
  '3.0': { idempotentByDefault: true },
  '3.4': { warnsOfUncheckedConfigs: true },
  '3.9': {
    adminClient: adminClient39,
    logsFailedDeletions: true,
    looksUpLeadersAgain: true,
    tellsRecordErrors: true,
    refusesInFlight: 'asked',
    memberLogger: 'ConsumerCoordinator',
    looksUpCompression: false,
    stickyRules: 'each-generation',
    defaultAssignors: ['range', 'cooperative-sticky'],
    repeatedAssignors: 'refused',
    subscriptionVersion: 3,
    groupProtocols: 'preview',
    sessionTimeoutMs: 45_000,
    nodeNoun: 'Node',
    metadataIssue: 'The metadata response from the cluster reported a recoverable issue',
    endsMetadataReason: '',
    untimelySend: (partition) =>
      `Cannot add partition ${partition} to transaction before completing a call to initTransactions`,
    keepsUntimelyRecords: true,
    limitsBackoff: true,
    warnsOfRefusedZooKeeper: true,
    warnsOfEmptyGroup: 'org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer',
    tellsTimeouts: true,
    logsCommitTimeouts: true,
    transactionTimeout: transactionTimeout39,
    listsTruncations: false,
    callName: driverCallName,
    noNodeTimeout: (callName) => `Timed out waiting for a node assignment. Call: ${callName}`,
    noSendTimeout: (callName) => `Timed out waiting to send the call. Call: ${callName}`,
  },
  '4.0': {
    resetsByDuration: true,
    offsetResets:
      "Invalid value `{}` for configuration auto.offset.reset. The value must be either 'earliest', 'latest', 'none' " +
      "or of the format 'by_duration:<PnDTnHnMn.nS.>'.",
    nodesShowFencing: true,
    legacyAdminLogger: undefined,
  },
  '4.1': {
    alteredOffsets: 'group offsets',
    adminClient: { ...adminClient39, knowsJmxReporter: false },
    timesOutFirst: true,
    groupListing: 'listGroups',
    refusesInFlight: 'always',
    groupProtocols: 'both',
    heartbeats: {
      request: 'ConsumerGroupHeartbeatRequest',
      manager: 'ConsumerHeartbeatRequestManager',
      membership: 'ConsumerMembershipManager',
      state: 'fatal state',
      unsupported:
        'The cluster does not support the new CONSUMER group protocol. Set group.protocol=classic on the consumer ' +
        'configs to revert to the CLASSIC protocol until the cluster is upgraded.',
    },
    mismatchedEndpoint: 'Fatal error during metadata update',
    fatalMetadataUpdate: 'Fatal error during metadata update',
    errorTexts: {},
    warnsOfEmptyGroup: undefined,
  },
  '4.3': {
    looksUpLeftBrokers: true,
    repeatedAssignors: 'left-out',
    endsExpiry: '. The request has not been sent, or no server response has been received yet.',
    halvesSplitBatches: true,
    transactionTimeout: (ms, step) => `${transactionTimeout39(ms, step)}. ${transactionTimeoutReasons[step] ?? ''}`,
  },
});
