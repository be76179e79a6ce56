import type { ErrorCode } from '../../../base/protocol/errors';
import type {
  MetadataRequest,
  MetadataResponse,
  MetadataResponseTopic,
} from '../../../base/protocol/messages/metadata';
import { createTopicOnDemand } from '../../coordinators/internalTopics';
import { noLeader, type Topic } from '../../model/cluster';
import { hasStaleMetadata, knowsTopic, partitionsInMetadataOf } from '../../model/linkedNodes';
import { isBroker, isConsideredAlive } from '../../model/liveness';
import { isInternalTopic, unknownTopicError } from '../../model/topicNames';
import type { ClusterView, Turn } from '../../model/turn';
import { metadataForListener } from '../advertisedBrokers';
import type { Handler } from '../handler';
import { type OfflineReplicas, offlineReplicas } from '../offlineReplicas';
import { topicsKnownToBrokers } from '../topicsKnownToBrokers';

/**
 * Metadata: live brokers, the controller's id, and the topics that brokers know. `metadataForListener` sets the
 * addresses that the brokers advertise for the connection's listener.
 */
export const metadataHandler: Handler<'Metadata'> = {
  answeredBy: 'receiving-node-read-only',
  answer: (view, request, { connection }) =>
    metadataForListener(view, connection, request, () =>
      respond(view, connection.nodeId, request, (name) => unknownTopicError(view.profile, name)),
    ),
};

/** Like `metadataHandler`, but it may create a missing topic. */
export const autoCreateMetadataHandler: Handler<'Metadata'> = {
  answeredBy: 'receiving-node',
  answer: (turn, request, { connection, connection: { nodeId } }) =>
    metadataForListener(turn, connection, request, () =>
      respond(turn, nodeId, request, (name) => createMissingTopic(turn, nodeId, name)),
    ),
};

function respond(
  view: ClusterView,
  nodeId: number,
  { topics }: MetadataRequest,
  missingTopicError: (name: string) => ErrorCode,
): MetadataResponse {
  const offlineAmong = offlineReplicas(view);
  return {
    clusterId: view.clusterId,
    controllerId: view.activeController().id,
    // A broker that gets no metadata updates does not know that it counts as dead. So it still lists itself.
    brokers: view
      .nodes()
      .filter(
        (node) => isBroker(node) && (isConsideredAlive(node) || (node.id === nodeId && hasStaleMetadata(view, nodeId))),
      )
      .map(({ id, host, port, rack }) => ({ nodeId: id, host, port, rack })),
    // In the request, null means all topics.
    topics:
      topics === null
        ? describeAllTopics(view, nodeId, offlineAmong)
        : [...new Set(topics.map(({ name }) => name))].map((name) => {
            const topic = view.topic(name ?? '');
            if (topic && !topic.deleting && knowsTopic(view, nodeId, topic))
              return describe(view, nodeId, topic, offlineAmong);
            return { errorCode: missingTopicError(name ?? ''), name, partitions: [] };
          }),
  };
}

function* describeAllTopics(
  view: ClusterView,
  nodeId: number,
  offlineAmong: OfflineReplicas,
): Iterable<MetadataResponseTopic> {
  // The brokers know a topic when the controller has sent them at least one of its partitions.
  // `knowsTopic` checks this node too, because its metadata may be stale.
  for (const topic of topicsKnownToBrokers(view))
    if (knowsTopic(view, nodeId, topic)) yield describe(view, nodeId, topic, offlineAmong);
}

/** `partitions` is a lazy getter, because most clients only need the names. */
function describe(
  view: ClusterView,
  nodeId: number,
  topic: Topic,
  offlineAmong: OfflineReplicas,
): MetadataResponseTopic {
  return {
    errorCode: 'NONE',
    name: topic.name,
    topicId: topic.topicId,
    isInternal: isInternalTopic(topic.name),
    get partitions() {
      return partitionsInMetadataOf(view, nodeId, topic).map(({ partition, leader, leaderEpoch, replicas, isr }) => ({
        errorCode: leader === noLeader ? ('LEADER_NOT_AVAILABLE' as const) : ('NONE' as const),
        partitionIndex: partition,
        leaderId: leader,
        leaderEpoch,
        replicaNodes: replicas,
        isrNodes: isr,
        offlineReplicas: offlineAmong(replicas),
      }));
    },
  };
}

function createMissingTopic(turn: Turn, nodeId: number, name: string): ErrorCode {
  const problem = unknownTopicError(turn.profile, name);
  return problem === 'INVALID_TOPIC_EXCEPTION' || turn.topic(name)
    ? problem
    : createTopicOnDemand(turn, name, nodeId).errorCode;
}
