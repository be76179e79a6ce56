import type { ErrorCode } from '../../../../../base/protocol/errors';
import type { ApiName } from '../../../../../base/protocol/messages';
import { partitionText } from '../../../../../base/protocol/topicPartition';
import type { Exchange } from '../../../../../sim/broker/commandNetwork';
import { handlerOf } from '../../../../../sim/broker/handlers';
import { maxMessageBytes } from '../../../../../sim/log/append';
import type { Partition } from '../../../../../sim/model/cluster';
import { controllerSetting } from '../../../../../sim/model/effectiveConfig';
import { findPartition } from '../../../../../sim/model/findPartition';
import { roundTripMs } from '../../../../../sim/model/linkedNodes';
import { LogConfig } from '../../../../../sim/model/logConfig';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { offsetsTopic, transactionsTopic } from '../../../../../sim/model/topicNames';
import { suggested } from '../../../../common/command/hints/suggestedCommand';
import { existingTopic } from '../../cluster/topicOrigin';
import { ofConnection, ofMembership, slowLinks } from './blockers';
import {
  controllerReason,
  coordinatorReason,
  deletionReason,
  missingTopicReason,
  placementReason,
} from './clusterReasons';
import { type MessagePart, partsOf } from './messageParts';
import {
  commitReason,
  lateCommitReason,
  leaderReason,
  preferredElectionReason,
  uncleanElectionReason,
} from './partitionReasons';
import { blockedAt, explained, firstReason, inOneText, type Reason } from './reason';

/** A part of a request that was refused or never answered. */
interface Refusal extends MessagePart {
  readonly view: StoredCluster;
  readonly exchange: Exchange;
  /** The history's offset when the tool began. */
  readonly firstOffset: number;
}

type Search = (refusal: Refusal) => Reason | undefined;

/** Undefined if the request has succeeded, or if Kafka's own message has the whole reason. */
export function exchangeReason(view: StoredCluster, exchange: Exchange, firstOffset: number): Reason | undefined {
  const { nodeId, apiKey, request, response, timeoutMs } = exchange;
  const refusalOf = (part: MessagePart): Refusal => ({ ...part, view, exchange, firstOffset });
  if (response)
    return firstReason(partsOf(response), (part) => part.errorCode && searches[part.errorCode]?.(refusalOf(part)));
  const slow = roundTripMs(view, 'clients', nodeId) > timeoutMs ? slowLinks(view, 'clients', nodeId) : [];
  return (
    blockedAt(view, ['The request {0} got no answer', apiKey], [nodeId], (id) => [
      ...ofConnection(view, id),
      ...slow,
    ]) ?? firstReason(partsOf(request), (part) => onItsWay(refusalOf(part)))
  );
}

function inPartition(
  search: (view: StoredCluster, partition: Partition, refusal: Refusal) => Reason | undefined,
): Search {
  return (refusal) => {
    const { view, topic, partition } = refusal;
    const found =
      topic === undefined || partition === undefined ? undefined : findPartition(view, { topic, partition });
    return found && search(view, found, refusal);
  };
}

const writingApis: readonly ApiName[] = ['Produce', 'DeleteRecords'];
const readingApis: readonly ApiName[] = ['Fetch', 'ListOffsets', 'OffsetForLeaderEpoch', 'DescribeProducers'];

const inWrite = inPartition(
  (view, partition, { firstOffset }) =>
    leaderReason(view, partition) ??
    commitReason(view, partition) ??
    lostAnswerReason(view, partition, firstOffset) ??
    lateCommitReason(view, partition, firstOffset),
);

function lostAnswerReason(view: StoredCluster, partition: Partition, firstOffset: number): Reason | undefined {
  const name = partitionText(partition);
  const hasStruck = [...view.past.records({ type: 'FaultRecord', firstOffset })].some(
    ({ record }) => record.type === 'FaultRecord' && record.kind === 'lose-ack' && record.target === name,
  );
  if (!hasStruck) return undefined;
  return {
    text: ['The leader of {0} got the write, but the fault lose-ack dropped its answer.', name],
    command: suggested`kafka-lab ledger ${partition.topic}`,
  };
}

/** Looks at what the request needs after its first node: a leader, a coordinator or the controller. */
function onItsWay(refusal: Refusal): Reason | undefined {
  const { view, exchange } = refusal;
  const { apiKey, request, nodeId } = exchange;
  if (writingApis.includes(apiKey)) return inWrite(refusal);
  if (readingApis.includes(apiKey)) return inPartition(leaderReason)(refusal);
  const key = refusal.key ?? [...partsOf(request)].find((part) => part.key !== undefined)?.key;
  if (key !== undefined) {
    const isTransaction =
      apiKey === 'FindCoordinator' ? request.keyType === 'transaction' : 'transactionalId' in request;
    return coordinatorReason(view, { name: isTransaction ? transactionsTopic : offsetsTopic, key }, [nodeId]);
  }
  // A broker gets its producer ids from the controller, and waits without an answer if it needs ZooKeeper.
  const isLocal = handlerOf(apiKey, request).answeredBy.startsWith('receiving-node') && apiKey !== 'InitProducerId';
  if (isLocal && exchange.response) return undefined;
  return controllerReason(view, [nodeId]) ?? (topicApis.includes(apiKey) ? inChangedTopic(refusal) : undefined);
}

/** With ZooKeeper, these requests wait until each partition has a leader, or until the topic is deleted. */
const topicApis: readonly ApiName[] = ['CreateTopics', 'CreatePartitions', 'DeleteTopics'];

function inChangedTopic({ view, topic: name = '' }: Refusal): Reason | undefined {
  const topic = view.topic(name);
  const partitions = topic ? view.partitions(topic) : [];
  return deletionReason(view, name) ?? firstReason(partitions, (each) => leaderReason(view, each));
}

function inNewTopic({ view, topic, exchange: { apiKey, request } }: Refusal): Reason | undefined {
  const asked = apiKey === 'CreateTopics' ? request.topics.find(({ name }) => name === topic) : undefined;
  const existing = findPartition(view, { topic: topic ?? '', partition: 0 });
  const replicas = asked?.replicationFactor ?? existing?.replicas.length ?? 0;
  return placementReason(view, replicas === -1 ? controllerSetting(view, 'default.replication.factor') : replicas);
}

/** Kafka refuses a partition with an unknown broker, and one without any that is alive. */
function inAssignment({ view, exchange: { apiKey, request } }: Refusal): Reason | undefined {
  if (apiKey !== 'CreateTopics' && apiKey !== 'CreatePartitions') return undefined;
  const lists = request.topics.flatMap(({ assignments }) => (assignments ?? []).map(({ brokerIds }) => brokerIds));
  const refusedIds = lists.flatMap((ids) => {
    const isAllAbsent = ids.every((id) => ofMembership(view, id).length > 0);
    return ids.filter((id) => isAllAbsent || !view.node(id)?.registered);
  });
  return blockedAt(view, ['The assignment cannot be used'], refusedIds, (id) => ofMembership(view, id));
}

const searches: Partial<Record<ErrorCode, Search>> = {
  REQUEST_TIMED_OUT: onItsWay,
  LEADER_NOT_AVAILABLE: onItsWay,
  NOT_LEADER_OR_FOLLOWER: onItsWay,
  KAFKA_STORAGE_ERROR: onItsWay,
  NOT_ENOUGH_REPLICAS: onItsWay,
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: onItsWay,
  NOT_CONTROLLER: onItsWay,
  NOT_COORDINATOR: onItsWay,
  COORDINATOR_NOT_AVAILABLE: onItsWay,
  COORDINATOR_LOAD_IN_PROGRESS: onItsWay,
  PREFERRED_LEADER_NOT_AVAILABLE: inPartition(preferredElectionReason),
  ELIGIBLE_LEADERS_NOT_AVAILABLE: inPartition(uncleanElectionReason),
  INVALID_REPLICATION_FACTOR: inNewTopic,
  INVALID_REPLICA_ASSIGNMENT: inAssignment,
  UNKNOWN_TOPIC_OR_PARTITION: ({ view, topic }) => (topic ? missingTopicReason(view, topic, []) : undefined),
  INVALID_TOPIC_EXCEPTION: ({ view, topic = '' }) => deletionReason(view, topic),
  TOPIC_ALREADY_EXISTS: ({ view, topic = '' }) => {
    const existing = existingTopic(view, topic);
    return (
      deletionReason(view, topic) ?? (existing && { text: inOneText(existing.sentences), command: existing.command })
    );
  },
  MESSAGE_TOO_LARGE: inPartition((view, partition) => {
    const limit = `max.message.bytes=${maxMessageBytes(view, partition)}`;
    return explained(['The batch is larger than {0} of the topic {1}.', limit, partition.topic], 'max.message.bytes');
  }),
  POLICY_VIOLATION: inPartition((view, { topic, leader }, { exchange }) => {
    if (exchange.apiKey !== 'DeleteRecords') return undefined;
    const policy = `cleanup.policy=${new LogConfig(view, topic, leader).isCompacted ? 'compact' : ''}`;
    const text = inOneText([
      ['{0} has {1}, and Kafka deletes records by offset only if that policy includes delete.', topic, policy],
      ['With delete, retention also removes old records, even the last one of a key.'],
    ]);
    return explained(text, 'compaction');
  }),
  INVALID_RECORD: inPartition((view, { topic, leader }) =>
    new LogConfig(view, topic, leader).isCompacted
      ? explained(['{0} is compacted, so each record needs a key.', topic], 'cleanup.policy')
      : undefined,
  ),
};
