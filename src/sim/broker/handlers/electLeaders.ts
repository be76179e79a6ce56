import { hasOldEffect } from '../../../base/oldEffects';
import { type Failure, failure, noError } from '../../../base/protocol/errors';
import type { ElectionType } from '../../../base/protocol/fields';
import type { Response } from '../../../base/protocol/messages';
import type { ElectLeadersRequest } from '../../../base/protocol/messages/replicas';
import { groupByTopic } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { controllerProfile } from '../../model/controllerProfile';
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
  errorResponse: (view, request, failed) =>
    view.controller.brokersWaitForController ? undefined : refusal(request, failed),
  answer(turn, request) {
    const partitions = requestedPartitions(turn, request);
    if (electsTooMany(turn, request.electionType, partitions))
      return refusal(request, failure('POLICY_VIOLATION', 'Unable to perform excessively large batch operation.'));
    const results = runAndStoreFailures(turn, request.electionType, partitions).filter(
      ({ errorCode }) => request.topicPartitions !== null || errorCode !== 'ELECTION_NOT_NEEDED',
    );
    return {
      errorCode: 'NONE',
      replicaElectionResults: groupByTopic(results, ({ partition, errorCode, errorMessage }) => ({
        partitionId: partition,
        errorCode,
        errorMessage,
      })).map(([topic, partitionResult]) => ({ topic, partitionResult })),
    };
  },
};

function refusal({ topicPartitions }: ElectLeadersRequest, failed: Failure): Response<'ElectLeaders'> {
  return {
    errorCode: failed.errorCode,
    replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions.map((partitionId) => ({ partitionId, ...failed })),
    })),
  };
}

/** KRaft limits the metadata records of one request. Only an election that succeeds needs a record. */
function electsTooMany(turn: Turn, type: ElectionType, partitions: readonly TopicPartition[]): boolean {
  const limit = turn.controller.topics.maxRecordsPerRequest;
  if (partitions.length <= limit || hasOldEffect(turn, 'electionsAreNotCounted')) return false;
  let elected = 0;
  return turn.dryRun(() => partitions.some((name) => !elect(turn, type, name) && ++elected > limit));
}

/**
 * Runs the elections. In ZooKeeper mode, the controller's log file also shows failed elections and requests that elect
 * nobody. The history has no records for these, so they are stored as a failure. The KRaft controller logs neither.
 */
function runAndStoreFailures(
  turn: Turn,
  electionType: ElectionType,
  requested: readonly TopicPartition[],
): readonly ElectionResult[] {
  const firstOffset = turn.nextOffset();
  const results = requested.map((name) => ({ ...name, ...(elect(turn, electionType, name) ?? noError) }));
  const partitions = results
    .filter(({ errorCode }) => ['PREFERRED_LEADER_NOT_AVAILABLE', 'ELIGIBLE_LEADERS_NOT_AVAILABLE'].includes(errorCode))
    .map(({ topic, partition }) => ({ topicId: turn.topic(topic)!.topicId, partitionId: partition }));
  // True if at least one election succeeded, and so has added a record to the history.
  const isPartial = turn.nextOffset() > firstOffset;
  if (turn.controller.logsFailedElections && (partitions.length > 0 || !isPartial))
    turn.storeFailure({ kind: 'election', electionType, partitions, isPartial }, firstOffset);
  return results;
}

/** Returns the error if the election fails. */
function elect(turn: Turn, type: ElectionType, name: TopicPartition): Failure | undefined {
  const topic = turn.topic(name.topic);
  const partition = topic && turn.partition(topic, name.partition);
  if (!partition) {
    const message = controllerProfile(turn).messages.noSuchPartition(name.topic, name.partition, topic !== undefined);
    return failure('UNKNOWN_TOPIC_OR_PARTITION', message);
  }
  // A deletion waits only with ZooKeeper (KafkaController.processReplicaLeaderElection).
  if (topic.deleting) return failure('INVALID_TOPIC_EXCEPTION', 'The topic is being deleted');
  return turn.controller.partitions.elect(turn, partition, type);
}

/** The partitions that the request names, or else all that may need this election. */
function requestedPartitions(
  turn: Turn,
  { electionType, topicPartitions }: ElectLeadersRequest,
): readonly TopicPartition[] {
  if (topicPartitions !== null)
    return topicPartitions.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
  const pages = electionType === 'preferred' ? turn.partitionsWithoutPreferredLeader() : turn.partitionsWithoutLeader();
  return [...pages].flat().map(({ topic, partition }) => ({ topic, partition }));
}
