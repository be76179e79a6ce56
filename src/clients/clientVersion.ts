import type { ErrorCode } from '../protocol/errors';
import type { AdminClientDefinitions } from './adminDefinitions';
import type { CallName } from './callNames';

/** Differences in behaviour and messages between the releases of Kafka's Java clients. */
export interface ClientVersion {
  readonly adminClient: AdminClientDefinitions;
  /** The admin client also logs an error when a broker refuses to delete records (DeleteRecordsHandler, 3.x). */
  readonly logsFailedDeletions: boolean;
  /** An admin client looks up a partition's leader again until its timeout (AdminApiDriver, 3.x). */
  readonly looksUpLeadersAgain: boolean;
  /** The name of the method that lists groups, also in timeout messages. */
  readonly groupListing: 'listConsumerGroups' | 'listGroups';
  /** If a broker leaves the metadata while a call waits for it, the client looks up another broker (4.3). */
  readonly looksUpLeftBrokers: boolean;
  /** Each record of a refused batch gets its own error, not the same one for all (3.x). */
  readonly tellsRecordErrors: boolean;
  /** Producers are idempotent by default (3.0). */
  readonly idempotentByDefault: boolean;
  /**
   * How an idempotent producer refuses more than five requests in flight: in its constructor, only if idempotence was
   * requested (otherwise it drops idempotence with a warning), or always.
   */
  readonly refusesInFlight: 'constructor' | 'asked' | 'always';
  /** If true, KafkaProducer's constructor reports an unknown compression.type. Otherwise ProducerConfig does. */
  readonly looksUpCompression: boolean;
  /** Sticky assignors: members keep partitions only from the latest generation, or from any (KAFKA-12984). */
  readonly stickyRules: 'latest-generation' | 'each-generation';
  /** Default of partition.assignment.strategy, by the assignors' names. */
  readonly defaultAssignors: readonly string[];
  /**
   * An assignor that is listed twice is used twice, refused, or used once. In the last case empty names are refused
   * (KIP-1161).
   */
  readonly repeatedAssignors: 'used' | 'refused' | 'left-out';
  /** Version of ConsumerProtocolSubscription that consumers write. */
  readonly subscriptionVersion: 1 | 3;
  /** The values of group.protocol. `preview`: settings that a protocol does not allow are not refused yet. */
  readonly groupProtocols: 'classic' | 'preview' | 'both';
  /** The log lines of a consumer protocol member that got a fatal error. */
  readonly heartbeats: {
    readonly request: string;
    /** The class that logs them. */
    readonly manager: string;
    readonly membership: string;
    readonly state: string;
    /** The message if the cluster has no such groups; undefined for the broker's own message. */
    readonly unsupported: string | undefined;
  };
  /** The class in org.apache.kafka.clients.consumer.internals that logs the errors of a classic group's member. */
  readonly memberLogger: 'AbstractCoordinator' | 'ConsumerCoordinator';
  /** Default of a consumer's session.timeout.ms. */
  readonly sessionTimeoutMs: number;
  /** The message if an address in bootstrap.controllers belongs to a broker. */
  readonly mismatchedEndpoint: string;
  /** The client logs this line before each error if it sent Metadata to a controller. Null if there is no such line. */
  readonly fatalMetadataUpdate: string | null;
  /** NetworkClient's word for a node to which it cannot connect. */
  readonly nodeNoun: 'Broker' | 'Node';
  /** NetworkClient's text before the errors of a metadata response. */
  readonly metadataIssue: string;
  /** The end of the reason in a producer's line about stale metadata. */
  readonly endsMetadataReason: string;
  /** The error if a transactional producer sends before initTransactions. */
  readonly untimelySend: (partition: string) => string;
  /** A record that is sent before initTransactions is still added to a batch, and expires there. */
  readonly keepsUntimelyRecords: boolean;
  /** Messages of errors that differ from those of 4.3. */
  readonly errorTexts: Partial<Record<ErrorCode, string>>;
  /** There is a limit for the pause between attempts (retry.backoff.max.ms, 3.7). */
  readonly limitsBackoff: boolean;
  /** ZooKeeper's client logs a warning for each refused connection (its release 3.6 and later). */
  readonly warnsOfRefusedZooKeeper: boolean;
  /** A tool that writes configurations to ZooKeeper warns that no controller checks them (3.4). */
  readonly warnsOfUncheckedConfigs: boolean;
  /** The class that warns of an empty group.id; undefined if it is refused. */
  readonly warnsOfEmptyGroup: string | undefined;
  /** The text after "... ms has passed since batch creation". */
  readonly endsExpiry: string;
  /** Parts of a split batch that are still too large are halved. */
  readonly halvesSplitBatches: boolean;
  /** If a produce request times out, its error is REQUEST_TIMED_OUT instead of NETWORK_EXCEPTION. */
  readonly tellsTimeouts: boolean;
  /** What an admin client says that it failed to alter. */
  readonly alteredOffsets: string;
  /** An admin client logs each offset that the coordinator's replicas did not fetch in time. */
  readonly logsCommitTimeouts: boolean;
  /** If broker and producer have the same timeout for the replicas, the producer gives up first. */
  readonly timesOutFirst: boolean;
  /** The timeout message of a transactional step. */
  readonly transactionTimeout: (ms: number, step: string) => string;
  /** auto.offset.reset may be a duration (KIP-1106, 4.0). */
  readonly resetsByDuration: boolean;
  /** The error for an invalid auto.offset.reset. {} is replaced by the value. */
  readonly offsetResets: string;
  /** After a truncation, the consumer's message has its positions with their epochs, not only the diverging offsets. */
  readonly listsTruncations: boolean;
  /** Node.toString shows whether a broker is fenced (since 4.0). */
  readonly nodesShowFencing: boolean;
  /** The logger that reports the end of kafka-broker-api-versions' client thread. 4.x logs nothing. */
  readonly legacyAdminLogger: string | undefined;
  /** The names of the admin client's requests in timeout messages. */
  readonly callName: CallName;
  /** The message if the admin client found no node for a call. */
  readonly noNodeTimeout: (callName: string, nowMs: number) => string;
  /** The message if the client knew the node but could not connect to it. */
  readonly noSendTimeout: (callName: string, nowMs: number) => string;
  /** The message if a broker got the request but did not answer in time. */
  readonly unansweredTimeout: (callName: string, nowMs: number) => string;
}
