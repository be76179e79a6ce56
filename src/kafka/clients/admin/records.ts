import { type Failure, failure } from '../../../base/protocol/errors';
import { consumerReplicaId, offsetTimestamps, type SpecialOffset } from '../../../base/protocol/fields';
import { topicEntries } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { logWithPrefix } from '../bootstrap';
import { RetryDeadline } from '../retryDeadline';
import { clientVersions } from '../versions';
import { askLeaders, askLeadersWithRetries, type LeaderAnswer, messageOf } from './leaders';

/**
 * A named offset such as 'earliest', or a timestamp (ms), which means the first record at or after that time
 * (org.apache.kafka.clients.admin.OffsetSpec).
 */
export type OffsetSpec = SpecialOffset | number;

/** The result for one `OffsetSpec`. `offset` is -1 after an error, or if all records are older than the timestamp. */
export interface ListedOffset extends TopicPartition, Failure {
  readonly offset: number;
}

/** The records to delete in a partition: all below an offset, or with -1 all below the high watermark. */
export interface RecordsToDelete extends TopicPartition {
  readonly beforeOffset: number;
}

/** The lowest remaining offset of a partition; -1 after an error. */
export interface DeletedRecords extends TopicPartition, Failure {
  readonly lowWatermark: number;
}

/** Error codes that the client does not log: success, and errors after which it tries the deletion again. */
const unloggedErrors: ReadonlySet<string> = new Set([
  'NONE',
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'LEADER_NOT_AVAILABLE',
]);

/** Like Kafka's handlePartitionError in the handler of the request `api`. */
function logPartitionError({ environment, identity }: AdminClient, api: string, name: string, errorCode: string): void {
  if (!clientVersions[environment.profile.toolVersion].logsPartitionErrors) return;
  const request = `${api} request for topic partition ${name}`;
  const logger = `org.apache.kafka.clients.admin.internals.${api}Handler`;
  logWithPrefix(identity, 'ERROR', `${request} failed due to an unexpected error ${errorCode}`, logger);
}

/** The time limit that a client since 3.x gives the broker for a deletion, ms. */
const brokerTimeoutMs = 30_000;

type OffsetQuery = TopicPartition & { readonly at: OffsetSpec };

/**
 * Admin.listOffsets, from the leaders. A partition whose leader does not answer gets its own error. Since 3.x the
 * client retries while a new leader's high watermark has not caught up (ListOffsetsHandler).
 * @throws CallFailed
 */
export function* listOffsets(admin: AdminClient, partitions: readonly OffsetQuery[]): Waiting<readonly ListedOffset[]> {
  const { clock, profile } = admin.environment;
  const { retriesLeaderLookup, noNodeTimeout: timeoutMessageOf, callName } = clientVersions[profile.toolVersion];
  const deadline = new RetryDeadline(clock, admin.timeoutMs);
  const isLeaderCatchingUp = ({ errorCode }: Failure) => errorCode === 'OFFSET_NOT_AVAILABLE';
  let listed = yield* listOnce(admin, partitions);
  while (retriesLeaderLookup && listed.some(isLeaderCatchingUp)) {
    const hasTimeLeft = yield* deadline.pauseUntilChange();
    if (!hasTimeLeft) {
      const timeoutMessage = timeoutMessageOf(callName('listOffsets', 'ListOffsets'), clock.nowMs);
      const failed = failure('REQUEST_TIMED_OUT', timeoutMessage);
      return listed.map((each) => (isLeaderCatchingUp(each) ? { ...each, ...failed } : each));
    }
    const lagging = partitions.filter((_, index) => isLeaderCatchingUp(listed[index]!));
    const again = yield* listOnce(admin, lagging);
    listed = listed.map((each) => (isLeaderCatchingUp(each) ? again.shift()! : each));
  }
  return listed;
}

function* listOnce(admin: AdminClient, partitions: readonly OffsetQuery[]): Waiting<ListedOffset[]> {
  const answers = yield* askLeaders(admin, 'listOffsets', partitions, function* (options, leaderPartitions) {
    const topics = topicEntries(leaderPartitions, ({ partition, at }) => ({
      partitionIndex: partition,
      timestamp: typeof at === 'number' ? at : offsetTimestamps[at],
    }));
    const request = { replicaId: consumerReplicaId, isolationLevel: 'read_uncommitted' as const, topics };
    const response = yield* admin.call('listOffsets', 'ListOffsets', request, options);
    const found = new Map(
      response.topics.flatMap(({ name, partitions: listed }) =>
        listed.map((each) => [`${name}-${each.partitionIndex}`, each] as const),
      ),
    );
    for (const [name, { errorCode }] of found)
      if (errorCode === 'UNSUPPORTED_VERSION') logPartitionError(admin, 'ListOffsets', name, errorCode);
    return leaderPartitions.map(({ topic, partition }) => found.get(`${topic}-${partition}`)!);
  });
  return answers.map((answer, index) => {
    const { topic, partition } = partitions[index]!;
    const { offset = -1 }: LeaderAnswer<{ offset: number }> = answer;
    return { topic, partition, ...failure(answer.errorCode, messageOf(answer)), offset };
  });
}

/** Admin.deleteRecords, on the leaders. @throws CallFailed */
export function* deleteRecords(
  admin: AdminClient,
  deletions: readonly RecordsToDelete[],
): Waiting<readonly DeletedRecords[]> {
  const answers = yield* askLeadersWithRetries(
    admin,
    'deleteRecords',
    deletions,
    function* (options, leaderPartitions) {
      const topics = topicEntries(leaderPartitions, ({ partition, beforeOffset }) => ({
        partitionIndex: partition,
        offset: beforeOffset,
      }));
      // A 2.8 client does not retry (`retriesLeaderLookup` is false). It gives the broker request.timeout.ms as the
      // limit. So the user sees the broker's REQUEST_TIMED_OUT, not the client's own timeout.
      const { retriesLeaderLookup } = clientVersions[admin.environment.profile.toolVersion];
      const timeoutMs = retriesLeaderLookup ? brokerTimeoutMs : admin.settings.requestTimeoutMs;
      const request = { topics, timeoutMs };
      const response = yield* admin.call('deleteRecords', 'DeleteRecords', request, options);
      const found = new Map(
        response.topics.flatMap(({ name, partitions }) =>
          partitions.map((each) => [`${name}-${each.partitionIndex}`, each] as const),
        ),
      );
      return leaderPartitions.map(({ topic, partition }) => {
        const result = found.get(`${topic}-${partition}`)!;
        if (!unloggedErrors.has(result.errorCode))
          logPartitionError(admin, 'DeleteRecords', `${topic}-${partition}`, result.errorCode);
        return result;
      });
    },
  );
  return answers.map((answer, index) => {
    const { topic, partition } = deletions[index]!;
    const { lowWatermark = -1 }: LeaderAnswer<{ lowWatermark: number }> = answer;
    return { topic, partition, ...failure(answer.errorCode, messageOf(answer)), lowWatermark };
  });
}
