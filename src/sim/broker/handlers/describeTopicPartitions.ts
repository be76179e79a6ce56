import { zeroUuid } from '../../../base/protocol/fields';
import type {
  Cursor,
  DescribeTopicPartitionsResponse,
  DescribeTopicPartitionsResponseTopic,
} from '../../../base/protocol/messages/metadata';
import { noLeader } from '../../model/cluster';
import { partitionsInMetadataOf } from '../../model/linkedNodes';
import { isInternalTopic, unknownTopicError } from '../../model/topicNames';
import type { ClusterView } from '../../model/turn';
import { brokersWithoutListener } from '../advertisedBrokers';
import type { BrokerConnection, Handler } from '../handler';
import { offlineReplicas } from '../offlineReplicas';
import { topicsKnownToBrokers } from '../topicsKnownToBrokers';

/** The maximum number of partitions in one page: the default of max.request.partition.size.limit. */
const maxPageSize = 2000;

/**
 * DescribeTopicPartitions. The broker that receives the request answers it. Real clients send a limit and get pages.
 * The simulated tools send no limit and get a lazy iterator over all requested topics.
 */
export const describeTopicPartitionsHandler: Handler<'DescribeTopicPartitions'> = {
  answeredBy: 'receiving-node-read-only',
  answer: (view, { topics, responsePartitionLimit, cursor }, { connection }) => {
    const names = topics.map(({ name }) => name);
    if (responsePartitionLimit === undefined) return { topics: describe(view, connection, names) };
    return page(
      view,
      connection,
      names,
      Math.max(1, Math.min(responsePartitionLimit, maxPageSize)),
      cursor ?? undefined,
    );
  },
};

/**
 * Returns the page that starts at the cursor, and the next cursor. An empty list of names means all topics
 * (KRaftMetadataCache.describeTopicResponse).
 */
function page(
  view: ClusterView,
  connection: BrokerConnection,
  requestedNames: readonly string[],
  limit: number,
  cursor: Cursor | undefined,
): DescribeTopicPartitionsResponse {
  const names = requestedNames.length > 0 ? requestedNames : topicsKnownToBrokers(view).map(({ name }) => name);
  const uniqueNames = new Set(cursor ? [...names, cursor.topicName] : names);
  const topics: DescribeTopicPartitionsResponseTopic[] = [];
  let remaining = limit;
  const sortedNames = [...uniqueNames].filter((name) => !cursor || name >= cursor.topicName).sort();
  for (const topic of describe(view, connection, sortedNames)) {
    const topicName = topic.name!;
    if (remaining === 0) return { topics, nextCursor: { topicName, partitionIndex: 0 } };
    if (topic.errorCode !== 'NONE' && requestedNames.length === 0) continue;
    const start = topicName === cursor?.topicName ? cursor.partitionIndex : 0;
    const partitions = topic.partitions.slice(start, start + remaining);
    topics.push({ ...topic, partitions });
    remaining -= partitions.length;
    const partitionIndex = start + partitions.length;
    if (partitionIndex < topic.partitions.length) return { topics, nextCursor: { topicName, partitionIndex } };
  }
  return { topics, nextCursor: null };
}

function* describe(
  view: ClusterView,
  connection: BrokerConnection,
  names: readonly string[],
): Iterable<DescribeTopicPartitionsResponseTopic> {
  const offlineAmong = offlineReplicas(view);
  // A leader without an address for the client's listener is reported as "no leader".
  const idsWithoutListener = brokersWithoutListener(view, connection);
  const notYetSentToBrokers = view.controller.topics.unannouncedPartitions(view);
  // The requests of a controller do not contain the eligible leader replicas (ELR).
  const knowsElr = !view.controller.sendsRequests;
  for (const name of names) {
    const topic = view.topic(name);
    const hiddenPartitions = topic && notYetSentToBrokers.get(topic.topicId);
    const partitions = !topic || topic.deleting ? [] : partitionsInMetadataOf(view, connection.nodeId, topic);
    const knownPartitions = hiddenPartitions
      ? partitions.filter(({ partition }) => !hiddenPartitions.has(partition))
      : partitions;
    if (!topic || knownPartitions.length === 0)
      yield { errorCode: unknownTopicError(view.profile, name), name, topicId: zeroUuid, partitions: [] };
    else {
      yield {
        errorCode: 'NONE',
        name,
        topicId: topic.topicId,
        isInternal: isInternalTopic(name),
        partitions: knownPartitions.map(({ partition, leader, leaderEpoch, replicas, isr, elr, lastKnownElr }) => ({
          errorCode: 'NONE',
          partitionIndex: partition,
          leaderId: idsWithoutListener.includes(leader) ? noLeader : leader,
          leaderEpoch,
          replicaNodes: replicas,
          isrNodes: isr,
          eligibleLeaderReplicas: knowsElr ? elr : null,
          lastKnownElr: knowsElr ? lastKnownElr : null,
          offlineReplicas: offlineAmong(replicas),
        })),
      };
    }
  }
}
