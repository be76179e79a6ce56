import { type Failure, failure, noError } from '../../../base/protocol/errors';
import type { ElectionType } from '../../../base/protocol/fields';
import type { ElectLeadersRequest } from '../../../base/protocol/messages/replicas';
import { groupByTopic } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { controllerProfile } from '../../model/controllerProfile';
import { findUndeletedPartition } from '../../model/findPartition';
import type { Turn } from '../../model/turn';
import type { Handler } from '../handler';

type ElectionResult = Failure & TopicPartition;

/**
 * The controller answers ElectLeaders. `topicPartitions: null` means all partitions. The response then leaves out the
 * partitions that need no election.
 */
export const electLeadersHandler: Handler<'ElectLeaders'> = {
  answeredBy: 'controller',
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

/**
 * Runs the elections. In ZooKeeper mode, the controller's log file also shows failed elections and requests that elect
 * nobody. The history has no records for these, so they are stored as a failure. The KRaft controller logs neither.
 */
function runAndStoreFailures(turn: Turn, request: ElectLeadersRequest): readonly ElectionResult[] {
  const firstOffset = turn.nextOffset();
  const results = runElections(turn, request);
  const partitions = results
    .filter(({ errorCode }) => ['PREFERRED_LEADER_NOT_AVAILABLE', 'ELIGIBLE_LEADERS_NOT_AVAILABLE'].includes(errorCode))
    .map(({ topic, partition }) => ({ topicId: turn.topic(topic)!.topicId, partitionId: partition }));
  // True if at least one election succeeded, and so has added a record to the history.
  const isPartial = turn.nextOffset() > firstOffset;
  if (turn.controller.logsFailedElections && (partitions.length > 0 || !isPartial))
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
  const topicExists = () => turn.topic(name) !== undefined;
  const missingMessage = () => controllerProfile(turn).messages.noSuchPartition(name, partitionIndex, topicExists());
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
