import { SmallCache } from '../smallCache';

/*
 * Types of the fields of requests and responses. In memory, the value of an enumeration is the name that Kafka's tools
 * use. Constants such as `resourceTypes` map these names to the numbers on the wire.
 */

/** An id of a topic, directory or cluster: the base64 text of org.apache.kafka.common.Uuid. */
export type Uuid = string;

/** `new Uuid(0, 0).toString()`, Kafka's "no id". */
export const zeroUuid: Uuid = 'AAAAAAAAAAAAAAAAAAAAAA';

/**
 * A list of broker ids as tools print it: "1,2,3". The cluster's file stores the same text, so describing 100,000
 * partitions needs no formatting.
 */
export type BrokerIds = string;

/** Even a big cluster usually has few different lists, so equal texts share one array. */
const parsedIdLists = new SmallCache<BrokerIds, readonly number[]>(10_000);

export function brokerIdList(text: BrokerIds): readonly number[] {
  let ids = parsedIdLists.get(text);
  if (ids === undefined) {
    ids = text === '' ? [] : text.split(',').map(Number);
    parsedIdLists.set(text, ids);
  }
  return ids;
}

/** The replicas that must have a record before the leader answers: the whole ISR (-1), none (0), or the leader (1). */
export type Acks = -1 | 0 | 1;

/** org.apache.kafka.common.config.ConfigResource.Type */
export const resourceTypes = { topic: 2, broker: 4, 'broker-logger': 8, 'client-metrics': 16, group: 32 } as const;
export type ConfigResourceType = keyof typeof resourceTypes;

/** org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource */
export const configSources = {
  DYNAMIC_TOPIC_CONFIG: 1,
  DYNAMIC_BROKER_CONFIG: 2,
  DYNAMIC_DEFAULT_BROKER_CONFIG: 3,
  STATIC_BROKER_CONFIG: 4,
  DEFAULT_CONFIG: 5,
  DYNAMIC_BROKER_LOGGER_CONFIG: 6,
  DYNAMIC_CLIENT_METRICS_CONFIG: 7,
  DYNAMIC_GROUP_CONFIG: 8,
} as const;
export type ConfigSource = keyof typeof configSources;

/** org.apache.kafka.clients.admin.AlterConfigOp.OpType */
export const configOperations = { set: 0, delete: 1, append: 2, subtract: 3 } as const;

/** DescribeClientQuotasRequest: how a filter selects entities: by name, only the default entity, or all of the type. */
export const quotaMatches = { exact: 0, default: 1, any: 2 } as const;

/** org.apache.kafka.common.ElectionType */
export const electionTypes = { preferred: 0, unclean: 1 } as const;
export type ElectionType = keyof typeof electionTypes;

/** org.apache.kafka.common.IsolationLevel */
export const isolationLevels = { read_uncommitted: 0, read_committed: 1 } as const;
export type IsolationLevel = keyof typeof isolationLevels;

/** org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType */
export const coordinatorTypes = { group: 0, transaction: 1 } as const;
export type CoordinatorType = keyof typeof coordinatorTypes;

/** org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType */
export const upgradeTypes = { upgrade: 1, 'safe-downgrade': 2, 'unsafe-downgrade': 3 } as const;
export type UpgradeType = keyof typeof upgradeTypes;

/** Whether a client connects to brokers or to controllers (KIP-919). */
export const endpointTypes = { broker: 1, controller: 2 } as const;
export type EndpointType = keyof typeof endpointTypes;

/** ListOffsetsRequest: negative timestamps that ask for a special offset, such as the end of the log. */
export const offsetTimestamps = {
  latest: -1,
  earliest: -2,
  'max-timestamp': -3,
  'earliest-local': -4,
  'latest-tiered': -5,
  'earliest-pending-upload': -6,
} as const;
export type SpecialOffset = keyof typeof offsetTimestamps;

/** The id and the epoch of an idempotent producer (InitProducerId). */
export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** The replica id in a request that comes from a client, not from a follower (CONSUMER_REPLICA_ID). */
export const consumerReplicaId = -1;
