import type { ErrorCode } from '../../base/protocol/errors';
import type { CallName } from './callNames';

/** Differences between releases in org.apache.kafka.clients.admin.AdminClientConfig. */
export interface AdminClientDefinitions {
  /** Whether a new client logs a warning for each property that it does not use (only in 2.8). */
  readonly warnsOfUnknownConfigs: boolean;
  /** Whether the values of security.protocol and metadata.recovery.strategy are validated (not in 2.8). */
  readonly checksProtocolAndRecoveryStrategy: boolean;
  /** Whether the release has bootstrap.controllers. It then also has retry.backoff.max.ms and enable.metrics.push. */
  readonly hasBootstrapControllers: boolean;
  /** Whether the release has auto.include.jmx.reporter (3.4 to 3.9). */
  readonly hasJmxReporterSetting: boolean;
  readonly dnsLookupValues: readonly string[];
}

/** Differences in behaviour and messages between the releases of Kafka's Java clients. */
export interface ClientVersion {
  readonly adminClient: AdminClientDefinitions;
  /** A bootstrap list must have no empty entry, and a repeated entry causes a warning (KIP-1161). */
  readonly validatesBootstrapList: boolean;
  /**
   * The random broker that the admin client asks for a topic's settings is the controller, as in the release's
   * recording.
   */
  readonly asksControllerForConfigs: boolean;
  /** The admin client also logs an unexpected error for a partition (AdminApiHandler, since 3.x). */
  readonly logsPartitionErrors: boolean;
  /** An admin client looks up a partition's leader again until its timeout (AdminApiDriver, since 3.x). */
  readonly retriesLeaderLookup: boolean;
  /** The name of the method that lists groups, also in timeout messages. */
  readonly listGroupsMethod: 'listConsumerGroups' | 'listGroups';
  /** If a broker leaves the metadata while a call waits for it, the client looks up another broker (since 4.3). */
  readonly retriesIfBrokerLeft: boolean;
  /** Each record of a refused batch gets its own error (since 3.x). In 2.8 all get the batch's error. */
  readonly reportsRecordErrors: boolean;
  /** Producers are idempotent by default (since 3.0). */
  readonly idempotentByDefault: boolean;
  /**
   * How an idempotent producer refuses more than five requests in flight. `constructor`: KafkaProducer fails. `always`:
   * ProducerConfig fails. `asked`: ProducerConfig fails if enable.idempotence is set, or else disables idempotence.
   */
  readonly maxInFlightCheck: 'constructor' | 'asked' | 'always';
  /** If true, KafkaProducer's constructor reports an unknown compression.type. Otherwise ProducerConfig does. */
  readonly checksCompressionInConstructor: boolean;
  /**
   * Which members may keep their partitions with a sticky assignor (KAFKA-12984). `latest-generation`: only members
   * that report the highest generation. `each-generation`: also members that report an older generation.
   */
  readonly stickyAlgorithm: 'latest-generation' | 'each-generation';
  /** Default of partition.assignment.strategy, by the assignors' names. */
  readonly defaultAssignors: readonly string[];
  /**
   * What happens if partition.assignment.strategy lists an assignor twice. `used`: it is used twice. `refused`: the
   * constructor fails. `left-out`: the duplicate is ignored, and empty names are refused (KIP-1161).
   */
  readonly duplicateAssignors: 'used' | 'refused' | 'left-out';
  readonly fetchLogger: 'Fetcher' | 'FetchCollector';
  /** Before a classic member rejoins, it retries its automatic commit for up to max.poll.interval.ms. */
  readonly retriesCommitBeforeJoin: boolean;
  /** Version of ConsumerProtocolSubscription that consumers write. */
  readonly subscriptionVersion: 1 | 3;
  /**
   * The group protocols that the release has: only `classic`, or `both`. `preview` is like `both`, but
   * group.protocol=consumer does not yet refuse the settings of the classic protocol.
   */
  readonly groupProtocols: 'classic' | 'preview' | 'both';
  /** Parts of the log lines that a member of the consumer protocol (KIP-848) prints after a fatal heartbeat error. */
  readonly heartbeats: {
    readonly requestName: string;
    readonly requestLogger: string;
    /** The class that logs the member's new state. */
    readonly stateLogger: string;
    /** The name of the member's new state, such as "fatal state". */
    readonly stateName: string;
    /** The message if the cluster does not support the protocol. If undefined, the broker's message is used. */
    readonly unsupportedMessage: string | undefined;
  };
  /** The class in org.apache.kafka.clients.consumer.internals that logs the errors of a classic group's member. */
  readonly classicMemberLogger: 'AbstractCoordinator' | 'ConsumerCoordinator';
  /** Default of a consumer's session.timeout.ms. */
  readonly sessionTimeoutMs: number;
  /** The message if an address in bootstrap.controllers belongs to a broker. */
  readonly mismatchedEndpointMessage: string;
  /** An extra log line before each warning that a controller does not support Metadata. Null for none. */
  readonly fatalMetadataMessage: string | null;
  /** NetworkClient's word for a node to which it cannot connect. */
  readonly nodeNoun: 'Broker' | 'Node';
  /** NetworkClient's text before the errors of a metadata response. */
  readonly metadataErrorPrefix: string;
  /** The text after the exception's message in a producer's warning about stale metadata: "." or nothing. */
  readonly metadataErrorSuffix: string;
  /** The error if a transactional producer sends before initTransactions. */
  readonly sendBeforeInitMessage: (partition: string) => string;
  /** A record that is sent before initTransactions is still added to a batch, and expires there. */
  readonly keepsRecordsSentBeforeInit: boolean;
  /** The default message of each error code. It lists only the messages that differ from those of release 4.3. */
  readonly errorTexts: Partial<Record<ErrorCode, string>>;
  /** There is a limit for the pause between attempts (retry.backoff.max.ms, since 3.7). */
  readonly hasMaxBackoff: boolean;
  /** ZooKeeper's client logs a warning for each refused connection (since ZooKeeper 3.6). */
  readonly warnsOfRefusedZooKeeper: boolean;
  /** A tool that writes configurations to ZooKeeper warns that no controller checks them (since 3.4). */
  readonly warnsOfUncheckedConfigs: boolean;
  /** The class that warns of an empty group.id; undefined if the release refuses an empty group.id. */
  readonly emptyGroupLogger: string | undefined;
  /** The text after "... ms has passed since batch creation". */
  readonly expiryMessageSuffix: string;
  /** If a part of a split batch is still too large, the producer splits it into parts of half its size. */
  readonly halvesSplitBatches: boolean;
  /** If a produce request times out, its error is REQUEST_TIMED_OUT instead of NETWORK_EXCEPTION. */
  readonly reportsRequestTimeouts: boolean;
  /** If a producer waits in vain for a topic, the broker's last error is the cause of the timeout. */
  readonly metadataTimeoutHasCause: boolean;
  /** An error in the security settings is wrapped in "Failed to create new NetworkClient". */
  readonly wrapsNetworkClientErrors: boolean;
  /** The X in the admin client's error "Failed altering X for the following partitions". */
  readonly alteredOffsetsNoun: string;
  /** An admin client logs an error for each partition whose offset commit timed out. */
  readonly logsCommitTimeouts: boolean;
  /** With acks=all, the producer and the broker both wait request.timeout.ms. If true, the producer times out first. */
  readonly producerTimesOutFirst: boolean;
  /** The message if a transaction request times out. `step` names the request, such as "EndTxn(true)". */
  readonly transactionTimeout: (ms: number, step: string) => string;
  /** auto.offset.reset may be a duration (KIP-1106, since 4.0). */
  readonly resetsByDuration: boolean;
  /** The error for an invalid auto.offset.reset. {} is replaced by the value. */
  readonly invalidOffsetResetMessage: string;
  /** LogTruncationException lists the consumer's positions and epochs. If false: only the diverging offsets. */
  readonly listsTruncations: boolean;
  /** Node.toString shows whether a broker is fenced (since 4.0). */
  readonly nodesShowFencing: boolean;
  /** The logger that reports the end of kafka-broker-api-versions' client thread. Undefined in 4.x: it logs nothing. */
  readonly legacyAdminLogger: string | undefined;
  /** A function that returns the name of an admin client's request, as timeout messages print it. */
  readonly callName: CallName;
  /** The message if the admin client found no node for a call. */
  readonly noNodeTimeout: (callName: string, nowMs: number) => string;
  /** The message if the client knew the node but could not connect to it. */
  readonly noSendTimeout: (callName: string, nowMs: number) => string;
  /** The message if a broker got the request but did not answer in time. */
  readonly unansweredTimeout: (callName: string, nowMs: number) => string;
}
