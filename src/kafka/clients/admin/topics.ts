import { type Failure, failure } from '../../../base/protocol/errors';
import { type BrokerIds, type Uuid, zeroUuid } from '../../../base/protocol/fields';
import type {
  DescribeTopicPartitionsResponseTopic,
  MetadataResponseBroker,
} from '../../../base/protocol/messages/metadata';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';

/** org.apache.kafka.clients.admin.TopicListing */
export interface TopicListing {
  readonly name: string;
  readonly topicId: Uuid;
  readonly isInternal: boolean;
}

/** A topic with its partitions, or the error if it does not exist (org.apache.kafka.clients.admin.TopicDescription). */
export interface TopicDescription extends TopicListing, Failure {
  readonly partitions: readonly PartitionDescription[];
}

/**
 * A partition (org.apache.kafka.common.TopicPartitionInfo). Lists of brokers are text ("1,2,3"), because most are only
 * printed.
 */
export interface PartitionDescription {
  readonly partition: number;
  /** The leader's broker id, or -1 if there is no leader. */
  readonly leader: number;
  readonly replicas: BrokerIds;
  readonly isr: BrokerIds;
  /** Eligible leader replicas, and the last known ones; null if the cluster has no such lists. */
  readonly elr: BrokerIds | null;
  readonly lastKnownElr: BrokerIds | null;
}

/** A topic to create (org.apache.kafka.clients.admin.NewTopic). Undefined fields get the cluster's defaults. */
export interface NewTopic {
  readonly name: string;
  readonly partitions: number | undefined;
  readonly replicationFactor: number | undefined;
  /** Manually assigned replicas of partitions 0, 1, ..., instead of `partitions` and `replicationFactor`. */
  readonly assignments: readonly (readonly number[])[] | undefined;
  readonly configs: ReadonlyMap<string, string>;
}

/** The new number of a topic's partitions, and optionally the replicas of the new partitions. */
export interface NewPartitions {
  readonly name: string;
  readonly count: number;
  readonly assignments: readonly (readonly number[])[] | undefined;
}

/** The time limit that the client gives the controller for a change of topics, ms. */
const requestTimeoutMs = 30_000;

/** The client itself refuses an empty name. */
export const emptyTopicName: Failure = failure(
  'INVALID_TOPIC_EXCEPTION',
  "The given topic name '' cannot be represented in a request.",
);

/** Admin.listTopics: all topics, including internal ones, sorted by name. @throws CallFailed */
export function listTopics(admin: AdminClient): Waiting<readonly TopicListing[]> {
  // In a Metadata request, `topics: null` asks for all topics.
  return admin.call('listTopics', 'Metadata', { topics: null }, /* options */ {}, ({ topics }) =>
    Array.from(topics, ({ name, topicId = zeroUuid, isInternal = false }) => ({
      name: name ?? '',
      topicId,
      isInternal,
    })),
  );
}

/**
 * Admin.describeCluster().nodes(): the live brokers, sorted by id. `method` names the call in timeout messages.
 * @throws CallFailed
 */
export function* describeNodes(admin: AdminClient, method = 'listNodes'): Waiting<readonly MetadataResponseBroker[]> {
  return (yield* admin.call(method, 'Metadata', { topics: [] })).brokers;
}

/**
 * Admin.describeTopics. `visit` gets an iterator over the topics, in the order of `names`. So the results are never all
 * in memory.
 * @throws CallFailed
 */
export function* describeTopics<T>(
  admin: AdminClient,
  names: readonly string[],
  visit: (topics: Iterable<TopicDescription>) => T,
): Waiting<T> {
  const request = { topics: names.map((name) => ({ name })) };
  return yield* admin.call('describeTopics', 'DescribeTopicPartitions', request, /* options */ {}, ({ topics }) =>
    visit(toDescriptions(topics)),
  );
}

function* toDescriptions(topics: Iterable<DescribeTopicPartitionsResponseTopic>): Iterable<TopicDescription> {
  for (const { errorCode, name, topicId = zeroUuid, isInternal = false, partitions } of topics) {
    yield {
      ...(name === '' ? emptyTopicName : failure(errorCode)),
      name: name ?? '',
      topicId,
      isInternal,
      partitions: partitions.map((each) => ({
        partition: each.partitionIndex,
        leader: each.leaderId,
        replicas: each.replicaNodes,
        isr: each.isrNodes,
        elr: each.eligibleLeaderReplicas ?? null,
        lastKnownElr: each.lastKnownElr ?? null,
      })),
    };
  }
}

/** Admin.createTopics of one topic. @throws CallFailed */
export function* createTopic(admin: AdminClient, topic: NewTopic): Waiting<Failure> {
  // In the request, -1 means "not specified".
  const { name, partitions = -1, replicationFactor = -1, assignments = [], configs } = topic;
  if (name === '') return emptyTopicName;
  const requestTopic = {
    name,
    numPartitions: partitions,
    replicationFactor,
    assignments: assignments.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds })),
    configs: Array.from(configs, ([config, value]) => ({ name: config, value })),
  };
  const { topics } = yield* admin.call('createTopics', 'CreateTopics', {
    topics: [requestTopic],
    timeoutMs: requestTimeoutMs,
  });
  return topics[0] ?? failure('UNKNOWN_SERVER_ERROR');
}

/** Admin.createPartitions, with a result for each topic. @throws CallFailed */
export function* createPartitions(admin: AdminClient, topics: readonly NewPartitions[]): Waiting<readonly Failure[]> {
  return (yield* admin.call('createPartitions', 'CreatePartitions', {
    topics: topics.map(({ name, count, assignments }) => ({
      name,
      count,
      assignments: assignments?.map((brokerIds) => ({ brokerIds })) ?? null,
    })),
    timeoutMs: requestTimeoutMs,
    validateOnly: false,
  })).results;
}

/** Admin.deleteTopics, with a result for each topic. @throws CallFailed */
export function* deleteTopics(admin: AdminClient, names: readonly string[]): Waiting<readonly Failure[]> {
  return (yield* admin.call('deleteTopics', 'DeleteTopics', {
    topics: names.map((name) => ({ name, topicId: zeroUuid })),
    timeoutMs: requestTimeoutMs,
  })).responses;
}
