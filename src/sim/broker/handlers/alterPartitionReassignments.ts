import { type Failure, failure, noError } from '../../../base/protocol/errors';
import { controllerProfile } from '../../model/controllerProfile';
import { brokerSetting } from '../../model/effectiveConfig';
import { findUndeletedPartition } from '../../model/findPartition';
import { isConsideredAlive, isHeartbeating } from '../../model/liveness';
import type { Turn } from '../../model/turn';
import type { Handler } from '../handler';

/** AlterPartitionReassignments: starts and cancels reassignments. */
export const alterPartitionReassignmentsHandler: Handler<'AlterPartitionReassignments'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  // The client gets this response if no controller answers in time.
  errorResponse: (_view, _request, failed) => ({ ...failed, responses: [] }),
  answer(turn, { topics, allowReplicationFactorChange = true }, { connection }) {
    const responses = topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, replicas = null }) => {
        const result = reassign(turn, name, partitionIndex, replicas, allowReplicationFactorChange);
        if (connection.isSocket && result.errorCode === 'NONE') delayFirstFetches(turn, name, partitionIndex);
        return { partitionIndex, ...result };
      }),
    }));
    return { errorCode: 'NONE', errorMessage: null, responses };
  },
};

/**
 * A new replica joins the ISR only after its first fetch, even if the partition is empty. Its broker first finishes the
 * fetch that is waiting at the leader. Tools need no such delay, because the next real tool takes longer to start.
 */
function delayFirstFetches(turn: Turn, topic: string, partition: number): void {
  for (const brokerId of findUndeletedPartition(turn, { topic, partition })?.addingReplicas ?? []) {
    const broker = turn.node(brokerId);
    if (!broker || !isConsideredAlive(broker) || !isHeartbeating(broker) || broker.catchUpSinceMs !== null) continue;
    const sinceMs = turn.nowMs + brokerSetting(turn, broker, 'replica.fetch.wait.max.ms');
    turn.emit({ type: 'BrokerCatchUpRecord', brokerId, sinceMs });
  }
}

/** @param replicas the target replicas; null cancels the partition's reassignment */
function reassign(
  turn: Turn,
  name: string,
  partitionIndex: number,
  replicas: readonly number[] | null,
  allowsReplicationFactorChange: boolean,
): Failure {
  const partition = findUndeletedPartition(turn, { topic: name, partition: partitionIndex });
  if (partition)
    return turn.controller.partitions.reassign(turn, partition, replicas, allowsReplicationFactorChange) ?? noError;
  const topicExists = turn.topic(name) !== undefined;
  const message = controllerProfile(turn).messages.noSuchPartitionToReassign(name, partitionIndex, topicExists);
  return failure('UNKNOWN_TOPIC_OR_PARTITION', message);
}
