import { controllerProfile } from '../../model/controllerProfile';
import { findUndeletedPartition } from '../../model/findPartition';
import type { Turn } from '../../model/turn';
import { type Failure, failure, noError } from '../../protocol/errors';
import type { Handler } from '../handler';

/** AlterPartitionReassignments: starts and cancels reassignments. */
export const alterPartitionReassignmentsHandler: Handler<'AlterPartitionReassignments'> = {
  by: 'controller',
  changesMetadata: true,
  // The client gets this response if no controller answers in time.
  errorResponse: (_view, _request, failed) => ({ ...failed, responses: [] }),
  answer: (turn, { topics, allowReplicationFactorChange = true }) => ({
    errorCode: 'NONE',
    errorMessage: null,
    responses: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, replicas = null }) => ({
        partitionIndex,
        ...reassign(turn, name, partitionIndex, replicas, allowReplicationFactorChange),
      })),
    })),
  }),
};

/** @param replicas the target replicas; null cancels the partition's reassignment */
function reassign(
  turn: Turn,
  name: string,
  partitionIndex: number,
  replicas: readonly number[] | null,
  allowsReplicationFactorChange: boolean,
): Failure {
  const partition = findUndeletedPartition(turn, { topic: name, partition: partitionIndex });
  const problem = partition
    ? turn.controller.partitions.reassign(turn, partition, replicas, allowsReplicationFactorChange)
    : failure(
        'UNKNOWN_TOPIC_OR_PARTITION',
        controllerProfile(turn).messages.noSuchPartitionToReassign(
          name,
          partitionIndex,
          /* topicExists */ turn.topic(name) !== undefined,
        ),
      );
  return problem ?? noError;
}
