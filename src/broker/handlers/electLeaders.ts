import { controllerProfile } from '../../model/controllerProfile';
import { findUndeletedPartition } from '../../model/findPartition';
import type { Turn } from '../../model/turn';
import { type Failure, failure, noError } from '../../protocol/errors';
import type { ElectionType } from '../../protocol/fields';
import type { ElectLeadersRequest } from '../../protocol/messages/replicas';
import { groupByTopic } from '../../protocol/perTopic';
import type { TopicPartition } from '../../protocol/topicPartition';
import type { Handler } from '../handler';

type ElectionResult = Failure & TopicPartition;

/** ElectLeaders. A request for all partitions gets no results for those that need no election. */
export const electLeadersHandler: Handler<'ElectLeaders'> = {
  by: 'controller',
  changesMetadata: true,
  // The response if no controller answers. Undefined: the broker keeps waiting, so the client times out.
  errorResponse: (view, { topicPartitions }, failed) =>
    view.controller.brokersWaitForController
      ? undefined
      : {
          errorCode: failed.errorCode,
          replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
            topic,
            partitionResult: partitions.map((partitionId) => ({ partitionId, ...failed })),
          })),
        },
  answer: (turn, request) => ({
    errorCode: 'NONE',
    replicaElectionResults: groupByTopic(
      runAndStoreFailures(turn, request),
      ({ partition, errorCode, errorMessage }) => ({
        partitionId: partition,
        errorCode,
        errorMessage,
      }),
    ).map(([topic, partitionResult]) => ({ topic, partitionResult })),
  }),
};

/** The controller in ZooKeeper mode logs each request, even if it elects nobody. The KRaft controller does not. */
function runAndStoreFailures(turn: Turn, request: ElectLeadersRequest): readonly ElectionResult[] {
  const firstOffset = turn.nextOffset();
  const results = runElections(turn, request);
  const partitions = results
    .filter(({ errorCode }) => ['PREFERRED_LEADER_NOT_AVAILABLE', 'ELIGIBLE_LEADERS_NOT_AVAILABLE'].includes(errorCode))
    .map(({ topic, partition }) => ({ topicId: turn.topic(topic)!.topicId, partitionId: partition }));
  const isPartial = turn.nextOffset() > firstOffset;
  if (!turn.controller.quorum.holdsMetadata && (partitions.length > 0 || !isPartial))
    turn.storeFailure({ kind: 'election', electionType: request.electionType, partitions, isPartial }, firstOffset);
  return results;
}

function runElections(turn: Turn, { electionType, topicPartitions }: ElectLeadersRequest): readonly ElectionResult[] {
  if (topicPartitions === null) {
    return candidates(turn, electionType)
      .map(({ topic, partition }) => elect(turn, electionType, topic, partition))
      .filter(({ errorCode }) => errorCode !== 'ELECTION_NOT_NEEDED');
  }
  return topicPartitions.flatMap(({ topic, partitions }) =>
    partitions.map((partition) => elect(turn, electionType, topic, partition)),
  );
}

function elect(turn: Turn, type: ElectionType, name: string, partitionIndex: number): ElectionResult {
  const partition = findUndeletedPartition(turn, { topic: name, partition: partitionIndex });
  const missingMessage = () =>
    controllerProfile(turn).messages.noSuchPartition(
      name,
      partitionIndex,
      /* topicExists */ turn.topic(name) !== undefined,
    );
  const error = partition
    ? turn.controller.partitions.elect(turn, partition, type)
    : failure('UNKNOWN_TOPIC_OR_PARTITION', missingMessage());
  return { topic: name, partition: partitionIndex, ...(error ?? noError) };
}

function candidates(turn: Turn, type: ElectionType): readonly { readonly topic: string; readonly partition: number }[] {
  const partitionLists =
    type === 'preferred' ? turn.partitionsWithoutPreferredLeader() : turn.partitionsWithoutLeader();
  return [...partitionLists].flat();
}
