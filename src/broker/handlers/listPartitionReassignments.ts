import { topicEntries } from '../../protocol/perTopic';
import type { Handler } from '../handler';

/** ListPartitionReassignments: all current reassignments, or those of the requested partitions. */
export const listPartitionReassignmentsHandler: Handler<'ListPartitionReassignments'> = {
  by: 'last-controller-read-only',
  changesMetadata: false,
  errorResponse: (_view, _request, failed) => ({ ...failed, topics: [] }),
  answer: (view, { topics = null }) => {
    const requestedKeys =
      topics &&
      new Set(topics.flatMap(({ name, partitionIndexes }) => partitionIndexes.map((index) => `${name}-${index}`)));
    const reassignments = [...view.reassigningPartitions()]
      .flat()
      .filter(({ topic, partition }) => !requestedKeys || requestedKeys.has(`${topic}-${partition}`));
    return {
      errorCode: 'NONE',
      errorMessage: null,
      topics: topicEntries(reassignments, ({ partition, replicas, addingReplicas, removingReplicas }) => ({
        partitionIndex: partition,
        replicas: replicas.join(),
        addingReplicas: addingReplicas.join(),
        removingReplicas: removingReplicas.join(),
      })),
    };
  },
};
