import type { Failure } from '../../../base/protocol/errors';
import { brokerIdList } from '../../../base/protocol/fields';
import { topicEntries } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { throwIfFailed } from '../callFailures';

/** A current reassignment (org.apache.kafka.clients.admin.PartitionReassignment). */
export interface OngoingReassignment extends TopicPartition {
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

/** A partition's target replicas. Null cancels its reassignment. */
export interface NewReassignment extends TopicPartition {
  readonly replicas: readonly number[] | null;
}

/** Admin.listPartitionReassignments: all current reassignments. @throws CallFailed */
export function* listReassignments(admin: AdminClient): Waiting<readonly OngoingReassignment[]> {
  const response = yield* admin.call('listPartitionReassignments', 'ListPartitionReassignments', { topics: null });
  throwIfFailed(response);
  return response.topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, replicas, addingReplicas, removingReplicas }) => ({
      topic: name,
      partition: partitionIndex,
      replicas: brokerIdList(replicas),
      adding: brokerIdList(addingReplicas),
      removing: brokerIdList(removingReplicas),
    })),
  );
}

/** Admin.alterPartitionReassignments, with a result for each partition. @throws CallFailed */
export function* alterReassignments(
  admin: AdminClient,
  reassignments: readonly NewReassignment[],
  allowReplicationFactorChange: boolean,
): Waiting<readonly (TopicPartition & Failure)[]> {
  const topics = topicEntries(reassignments, ({ partition, replicas }) => ({ partitionIndex: partition, replicas }));
  const request = { topics, allowReplicationFactorChange };
  const response = yield* admin.call('alterPartitionReassignments', 'AlterPartitionReassignments', request);
  throwIfFailed(response);
  return response.responses.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, errorCode, errorMessage }) => ({
      topic: name,
      partition: partitionIndex,
      errorCode,
      errorMessage,
    })),
  );
}
