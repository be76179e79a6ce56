import { coordinatorPartition } from '../../base/jvm/murmur2';
import type { NumberSetting, SettingName, SettingValue } from '../../base/profiles/settingValues';
import { type Failure, failure, isFailure } from '../../base/protocol/errors';
import type { Acks, ProducerIdentity } from '../../base/protocol/fields';
import { BatchBuilder } from '../../base/protocol/records';
import { isKeptForController, keepForController, keepForZooKeeper } from '../cluster/forwardedRequests';
import { createTopic, type NewTopic } from '../cluster/topics';
import { appendBatch, type ProducedBatch } from '../log/append';
import { storeAcknowledgement, type WritePosition, writeStatus } from '../log/confirmation';
import { effectiveMinIsr, hasActiveLeader } from '../log/replication';
import type { ClusterNode, Partition, Topic } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../model/topicNames';
import type { ClusterView, Turn } from '../model/turn';
import { withoutZooKeeperSinceMs } from '../model/zooKeeperState';

/**
 * Creates a missing topic that a client needs (AutoTopicCreationManager). The configuration of the broker that received
 * the request decides whether this is allowed, and how many partitions and replicas the topic gets.
 * @returns always an error, even if the topic was created. The client then repeats its request.
 */
export function createTopicOnDemand(turn: Turn, name: string, brokerId: number): Failure {
  const isInternal = isInternalTopic(name);
  const broker = turn.node(brokerId);
  const config = (key: NumberSetting) => brokerSetting(turn, broker, key);
  if (!isInternal && !brokerSetting(turn, broker, 'auto.create.topics.enable'))
    return failure('UNKNOWN_TOPIC_OR_PARTITION');
  const sizes = isInternal
    ? {
        partitions: config(`${configPrefixOf(name)}.num.partitions`),
        replicationFactor: config(`${configPrefixOf(name)}.replication.factor`),
      }
    : {
        partitions: config('num.partitions'),
        replicationFactor: config('default.replication.factor'),
      };
  const topic = { name, ...sizes, assignments: undefined, configs: internalConfigs(config, name) };
  // A KRaft broker asks the controller. In ZooKeeper mode, the broker writes the topic's znode itself.
  const isCutOff = broker?.sessionCutSinceMs !== undefined;
  if (isCutOff || !turn.controller.isAvailable(turn)) {
    if (broker) createWhenControllerReturns(turn, broker, topic);
    return failure('UNKNOWN_TOPIC_OR_PARTITION');
  }
  const skipConfigCheck = () => undefined;
  const outcome = createTopic(turn, topic, skipConfigCheck);
  const creationFailure = isFailure(outcome) ? outcome : undefined;
  // The error for the client depends on the mode (ZooKeeper or KRaft).
  return turn.controller.topics.autoCreationError(creationFailure);
}

/** A broker has at most one waiting request for each missing topic (AutoTopicCreationManager.inflightTopics). */
function createWhenControllerReturns(turn: Turn, broker: ClusterNode, topic: NewTopic): void {
  const { name, partitions: numPartitions = -1, replicationFactor = -1 } = topic;
  const configs = Object.entries(topic.configs).map(([key, value]) => ({ name: key, value }));
  const request = {
    topics: [{ name, numPartitions, replicationFactor, assignments: [], configs }],
    validateOnly: false,
  };
  if (isKeptForController(turn, broker, request)) return;
  const unanswered = { apiKey: 'CreateTopics', apiVersion: 0, request, receivedMs: turn.nowMs } as const;
  if (withoutZooKeeperSinceMs(turn) === undefined) keepForController(turn, broker, unanswered);
  else keepForZooKeeper(turn, broker, unanswered);
}

const configPrefixOf = (name: string) => (name === offsetsTopic ? 'offsets.topic' : 'transaction.state.log');

/**
 * The configurations of a new internal topic; none for other topics (GroupCoordinator.offsetsTopicConfigs,
 * TransactionStateManager.transactionTopicConfigs).
 */
function internalConfigs(config: (name: NumberSetting) => number, name: string): Readonly<Record<string, string>> {
  if (name === offsetsTopic)
    return {
      'compression.type': 'producer',
      'cleanup.policy': 'compact',
      'segment.bytes': String(config('offsets.topic.segment.bytes')),
    };
  if (name !== transactionsTopic) return {};
  return {
    'compression.type': 'uncompressed',
    'cleanup.policy': 'compact',
    'min.insync.replicas': String(config('transaction.state.log.min.isr')),
    'segment.bytes': String(config('transaction.state.log.segment.bytes')),
    'unclean.leader.election.enable': 'false',
  };
}

/**
 * The partition count with which a broker maps ids to the partitions of an internal topic. The broker reads it only at
 * its start (GroupCoordinator.startup, TransactionStateManager.startup).
 */
export function partitionCountAtStart(view: ClusterView, broker: ClusterNode, topic: Topic): number {
  const counts = view.partitionCounts(topic);
  const atStart = counts.length > 1 && counts.findLast(({ offset }) => offset < view.startOffset(broker.id));
  return (atStart || counts[0])?.count ?? view.partitionCount(topic);
}

/** The partition of an internal topic in which a broker expects a group or a transactional id. */
export function expectedPartition(view: ClusterView, broker: ClusterNode, topic: Topic, key: string): number {
  return coordinatorPartition(key, partitionCountAtStart(view, broker, topic));
}

/**
 * The partition whose leader coordinates a group or a transactional id. Undefined if it does not exist or has no live
 * leader. If the topic has grown, the leader must also expect the id there. If two leaders do, the older count wins.
 */
export function coordinatorPartitionOf(
  view: ClusterView,
  keyType: 'group' | 'transaction',
  key: string,
): Partition | undefined {
  const topic = view.topic(keyType === 'group' ? offsetsTopic : transactionsTopic);
  if (!topic) return undefined;
  const counts = view.partitionCounts(topic);
  for (const { count } of counts.length > 0 ? counts : [{ count: view.partitionCount(topic) }]) {
    const partition = view.partition(topic, coordinatorPartition(key, count));
    if (!partition || !hasActiveLeader(view, partition)) continue;
    if (counts.length <= 1) return partition;
    if (expectedPartition(view, view.node(partition.leader)!, topic, key) === partition.partition) return partition;
  }
  return undefined;
}

/** A configuration of the broker that coordinates a group. Without a coordinator, it is the default for all brokers. */
export function coordinatorSetting<Name extends SettingName>(
  view: ClusterView,
  group: string,
  name: Name,
): SettingValue<Name> {
  const partition = coordinatorPartitionOf(view, 'group', group);
  return brokerSetting(view, partition && view.node(partition.leader), name);
}

/** A batch of records that a coordinator writes. */
export interface CoordinatorRecords {
  readonly records: readonly { readonly key: Uint8Array; readonly value: Uint8Array | null }[];
  /** Set if the records are part of this producer's transaction. */
  readonly producer?: ProducerIdentity | undefined;
  /** Only for the batch header: Kafka's coordinators write 0 in some batches and -1 (the default) in others. */
  readonly baseSequence?: number;
  /** If true, even a write with acks=1 counts as acknowledged only after it is replicated. */
  readonly isConfirmedLater?: boolean;
}

/**
 * A coordinator appends one or more records to its partition. The in-sync replicas may still have to fetch them.
 * @returns the position of the records, or the log's error
 */
export function appendToCoordinator(
  turn: Turn,
  partition: Partition,
  acks: Acks,
  { records, producer, baseSequence = -1, isConfirmedLater = false }: CoordinatorRecords,
): WritePosition | Failure {
  const builder = new BatchBuilder(/* batchSize */ Number.MAX_SAFE_INTEGER);
  for (const record of records) builder.add(turn.nowMs, record.key, record.value);
  const { recordCount, baseTimestampMs, maxTimestampMs } = builder;
  const batch: ProducedBatch = {
    recordCount,
    baseTimestampMs,
    maxTimestampMs,
    producerId: producer?.producerId ?? -1,
    producerEpoch: producer?.producerEpoch ?? -1,
    baseSequence,
    isTransactional: producer !== undefined,
    control: 'none',
    records: builder.records(),
  };
  const outcome = appendBatch(turn, partition, acks, batch, isConfirmedLater);
  if (isFailure(outcome) && outcome.errorCode === 'NOT_ENOUGH_REPLICAS') {
    const partitions = [{ topicId: partition.topicId, partitionId: partition.partition }];
    turn.storeFailure({
      kind: 'append',
      partitions,
      inSync: partition.isr.length,
      needed: effectiveMinIsr(turn, partition),
    });
  }
  if (isFailure(outcome)) return failure(outcome.errorCode);
  // If the batch is replicated already, record its acknowledgement in the history now.
  if (isConfirmedLater && writeStatus(turn, outcome.position) === 'confirmed')
    storeAcknowledgement(turn, outcome.position);
  return outcome.position;
}
