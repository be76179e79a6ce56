import { factsByProfile } from '../releases';

/** How a client gets the error for an invalid configuration. */
export interface ConfigErrorFormat {
  readonly error: 'INVALID_REQUEST' | 'INVALID_CONFIG';
  /** The message starts with "Invalid config value for resource ...: ". */
  readonly namesResource: boolean;
}

/**
 * The checks that a running broker makes before it accepts a new configuration. Each is named after the part of the
 * broker that would apply the change.
 */
export type ReconfigurationCheck =
  | 'metric-reporters'
  | 'listener-quotas'
  | 'network-threads'
  | 'thread-pools'
  | 'log-cleaner'
  | 'local-retention'
  | 'listeners'
  | 'remote-thread-pools';

/** How releases and modes differ in the way they validate and describe configurations. */
export interface ConfigRules {
  /**
   * The error for an invalid change of a topic's configuration. With ZooKeeper, it is also the error for a broker's
   * password that cannot be stored. The node that stores the change reports these errors. For a new topic the error is
   * always INVALID_CONFIG.
   */
  readonly storingNodeErrorFormat: ConfigErrorFormat;
  /** The error for an invalid dynamic configuration of one broker, or an invalid default for all brokers. */
  readonly brokerError: ConfigErrorFormat;
  /**
   * What the client gets for an unexpected exception in a broker, such as a division by zero: the exception's message
   * ('own-words'), or UNKNOWN_SERVER_ERROR.
   */
  readonly unexpectedExceptionError: 'own-words' | 'unknown-server-error';
  /** If a request both sets and removes a key, the error message includes the key (before 3.0). */
  readonly errorIncludesDuplicateKeys: boolean;
  /** Whether a missing topic is reported before its configurations are checked (ZooKeeper) or after (KRaft). */
  readonly checksTopicExistsFirst: boolean;
  /**
   * A topic's overrides are checked together with the broker's values for the other settings. Before 3.6 they were
   * checked alone.
   */
  readonly checksOverridesWithBroker: boolean;
  /**
   * Tiered storage (KIP-405); undefined if the release lacks it. `cleanupPolicies`: the cleanup.policy that a tiered
   * topic needs ("none" is an empty list). `canBeDisabled`: a topic can turn tiered storage off again (KIP-950, KRaft).
   */
  readonly remoteStorage:
    | { readonly cleanupPolicies: 'not-compact' | 'only-delete' | 'delete-or-none'; readonly canBeDisabled: boolean }
    | undefined;
  /** The longest value that the controller stores, in characters. Undefined for no limit. */
  readonly maxValueLength: number | undefined;
  /** ELR (KIP-966) needs a cluster-wide min.insync.replicas, which cannot be removed or overridden for a broker. */
  readonly requiresClusterWideMinIsr: boolean;
  /** Dynamic passwords are encrypted with password.encoder.secret (ZooKeeper). */
  readonly encryptsPasswords: boolean;
  readonly reconfigurationChecks: readonly ReconfigurationCheck[];
  /** The configurations that the checks 'thread-pools' and 'remote-thread-pools' examine. */
  readonly threadPools: readonly string[];
  readonly remoteThreadPools: readonly string[];
  /** The only listener configurations that may be cluster-wide. */
  readonly clusterLevelListenerConfigs: readonly string[];
  /** Advertised listeners cannot change while the broker runs (KRaft). */
  readonly hasStaticAdvertisedListeners: boolean;
  /** The form of a set of names in messages: "Set(a)" or "[a]". */
  readonly setFormat: 'scala' | 'java';
  /** If only one of broker.id and node.id is set, the other gets its value. */
  readonly copiesNodeIdAndBrokerId: boolean;
  /** DescribeConfigs also lists Kafka's hidden (internal) configurations once the broker has had a dynamic one. */
  readonly showsInternalsOnceReconfigured: boolean;
  /** The order of a resource's configurations in a broker's response. */
  readonly responseOrder: 'scala-map' | 'java-map';
  /** A group's configuration has the broker's default for it as a synonym. */
  readonly groupsShowBrokerSynonyms: boolean;
  /** The error for a group's configuration outside its bounds has their values. If false, it has a bound's name. */
  readonly groupErrorsShowBounds: boolean;
  /** A dynamic broker configuration must not repeat an item of its list. If false, the duplicate is ignored. */
  readonly refusesDynamicDuplicates: boolean;
  /** A topic's default of message.format.version, if the release ignores the broker's log.message.format.version. */
  readonly fixedMessageFormat: string | undefined;
  /**
   * If log.message.timestamp.{before,after}.max.ms have their default, log.message.timestamp.difference.max.ms applies
   * instead.
   */
  readonly fallsBackToTimestampDifference: boolean;
  /**
   * 'whole' (ZooKeeper): a quota of type INT or LONG must be an integer. 'positive' (KRaft): in addition, every quota
   * must be above 0.
   */
  readonly quotaValues: 'whole' | 'positive';
  /** Entities of quotas are checked as names of znodes, so IPv6 addresses are invalid. */
  readonly validatesQuotaNamesAsZnodes: boolean;
  /** A request must not change a quota twice. Otherwise the last change counts. */
  readonly refusesRepeatedQuotas: boolean;
  /** The values of a client metrics subscription are parsed (since 4.1). If false, they are only split at commas. */
  readonly parsesClientMetrics: boolean;
  /**
   * How a starting broker checks the bounds of its group configurations. `orEqualWording` is a part of the
   * error message. `comparesHeartbeats`: it also compares heartbeat intervals with session timeouts.
   */
  readonly groupBounds: { readonly orEqualWording: string; readonly comparesHeartbeats: boolean };
}

/** The rules of each profile. A profile lists only its differences from the previous one. */
export const configRules = factsByProfile<ConfigRules>({
  '2.8-zk': {
    storingNodeErrorFormat: { error: 'INVALID_REQUEST', namesResource: true },
    brokerError: { error: 'INVALID_REQUEST', namesResource: true },
    unexpectedExceptionError: 'unknown-server-error',
    errorIncludesDuplicateKeys: true,
    checksTopicExistsFirst: true,
    checksOverridesWithBroker: false,
    remoteStorage: undefined,
    maxValueLength: undefined,
    requiresClusterWideMinIsr: false,
    encryptsPasswords: true,
    reconfigurationChecks: ['metric-reporters', 'listener-quotas', 'thread-pools', 'log-cleaner', 'listeners'],
    threadPools: [
      'num.io.threads',
      'num.network.threads',
      'num.replica.fetchers',
      'num.recovery.threads.per.data.dir',
      'background.threads',
    ],
    remoteThreadPools: [],
    clusterLevelListenerConfigs: ['max.connections', 'max.connection.creation.rate'],
    hasStaticAdvertisedListeners: false,
    setFormat: 'scala',
    copiesNodeIdAndBrokerId: false,
    showsInternalsOnceReconfigured: true,
    responseOrder: 'scala-map',
    groupsShowBrokerSynonyms: false,
    groupErrorsShowBounds: false,
    refusesDynamicDuplicates: false,
    fixedMessageFormat: undefined,
    fallsBackToTimestampDifference: false,
    quotaValues: 'whole',
    validatesQuotaNamesAsZnodes: true,
    refusesRepeatedQuotas: false,
    parsesClientMetrics: false,
    groupBounds: { orEqualWording: 'or equals to', comparesHeartbeats: false },
  },
  '3.9-zk': {
    storingNodeErrorFormat: { error: 'INVALID_CONFIG', namesResource: true },
    brokerError: { error: 'INVALID_REQUEST', namesResource: false },
    unexpectedExceptionError: 'own-words',
    errorIncludesDuplicateKeys: false,
    checksOverridesWithBroker: true,
    remoteStorage: { cleanupPolicies: 'not-compact', canBeDisabled: false },
    reconfigurationChecks: [
      'metric-reporters',
      'listener-quotas',
      'network-threads',
      'thread-pools',
      'local-retention',
      'listeners',
      'log-cleaner',
    ],
    threadPools: ['num.io.threads', 'num.replica.fetchers', 'num.recovery.threads.per.data.dir', 'background.threads'],
    clusterLevelListenerConfigs: ['max.connections', 'max.connection.creation.rate', 'num.network.threads'],
    copiesNodeIdAndBrokerId: true,
    showsInternalsOnceReconfigured: false,
    fixedMessageFormat: '3.0-IV1',
    fallsBackToTimestampDifference: true,
  },
  '3.9-kraft': {
    storingNodeErrorFormat: { error: 'INVALID_CONFIG', namesResource: false },
    checksTopicExistsFirst: false,
    remoteStorage: { cleanupPolicies: 'not-compact', canBeDisabled: true },
    encryptsPasswords: false,
    hasStaticAdvertisedListeners: true,
    quotaValues: 'positive',
    validatesQuotaNamesAsZnodes: false,
    refusesRepeatedQuotas: true,
  },
  '4.1-kraft': {
    maxValueLength: 32767,
    requiresClusterWideMinIsr: true,
    reconfigurationChecks: [
      'metric-reporters',
      'listener-quotas',
      'network-threads',
      'thread-pools',
      'local-retention',
      'listeners',
      'remote-thread-pools',
      'log-cleaner',
    ],
    remoteThreadPools: [
      'remote.log.reader.threads',
      'remote.log.manager.copier.thread.pool.size',
      'remote.log.manager.expiration.thread.pool.size',
      'remote.log.manager.follower.thread.pool.size',
    ],
    fixedMessageFormat: undefined,
    fallsBackToTimestampDifference: false,
    parsesClientMetrics: true,
    groupBounds: { orEqualWording: 'or equal to', comparesHeartbeats: true },
    remoteStorage: { cleanupPolicies: 'only-delete', canBeDisabled: true },
  },
  '4.3-kraft': {
    remoteStorage: { cleanupPolicies: 'delete-or-none', canBeDisabled: true },
    setFormat: 'java',
    responseOrder: 'java-map',
    groupsShowBrokerSynonyms: true,
  },
  '4.4-kraft': { groupErrorsShowBounds: true, refusesDynamicDuplicates: true },
});
