import { type Failure, failure } from '../../../base/protocol/errors';
import type { ElectionType } from '../../../base/protocol/fields';
import { groupByTopic } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { throwIfFailed } from '../callFailures';

/** The result of one partition's election. `errorCode` is 'NONE' if the election succeeded. */
export interface PartitionElection extends TopicPartition, Failure {}

/**
 * Admin.electLeaders.
 * @param partitions null means all partitions. Then the result leaves out the partitions that need no election
 * @param timeoutMs how long the tool waits, ms
 * @throws CallFailed
 */
export function* electLeaders(
  admin: AdminClient,
  electionType: ElectionType,
  partitions: readonly TopicPartition[] | null,
  timeoutMs: number,
): Waiting<readonly PartitionElection[]> {
  const topicPartitions =
    partitions &&
    groupByTopic(partitions, ({ partition }) => partition).map(([topic, indexes]) => ({ topic, partitions: indexes }));
  const request = { electionType, topicPartitions, timeoutMs };
  const response = yield* admin.call('electLeaders', 'ElectLeaders', request, { timeoutMs });
  throwIfFailed(failure(response.errorCode));
  return response.replicaElectionResults.flatMap(({ topic, partitionResult }) =>
    partitionResult.map(({ partitionId, errorCode, errorMessage }) => ({
      topic,
      partition: partitionId,
      errorCode,
      errorMessage,
    })),
  );
}
