import { jacksonText } from '../../../base/jvm/jacksonText';
import { failure } from '../../../base/protocol/errors';
import { partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { exceptionOf } from '../../clients/exceptions';
import { executionFailed } from './failure';
import { describeReplicaDirs } from './logDirMoves';
import { partitionSetOrder, replicaText, sortedPartitions } from './partitions';
import { anyLogDir, type PartitionAssignment } from './plan';
import type { AdminSession, Session } from './session';

/** Current replicas of whole topics (getReplicaAssignmentForTopics). Fails if a topic does not exist. */
export function* topicAssignments(
  session: Session,
  topics: readonly string[],
): Waiting<readonly PartitionAssignment[]> {
  const found = yield* session.replicasOf(topics);
  return [...found].flatMap(([topic, partitions]) => {
    if (!partitions)
      throw notFoundError(session.version.checksPartitionsExist ? `Topic ${topic} not found.` : undefined);
    return partitions.map((replicas, partition) => ({ topic, partition, replicas }));
  });
}

/** Current replicas of the partitions in a plan (getReplicaAssignmentForPartitions). 2.8 ignores missing partitions. */
export function* partitionAssignments(
  session: Session,
  partitions: readonly TopicPartition[],
): Waiting<readonly PartitionAssignment[]> {
  const planNames = new Set(partitions.map(partitionText));
  const topics = yield* topicAssignments(
    session,
    partitions.map(({ topic }) => topic),
  );
  const found = topics.filter((each) => planNames.has(partitionText(each)));
  const names = new Set(found.map(partitionText));
  const notFound = partitions.filter((each) => !names.has(partitionText(each)));
  if (notFound.length > 0 && session.version.checksPartitionsExist)
    throw notFoundError(
      `Unable to find partition: ${partitionSetOrder(session.version, notFound).map(partitionText).join(', ')}`,
    );
  return found;
}

/**
 * Formats assignments as a reassignment file (formatAsReassignmentJson).
 * @param logDirs directories by "topic-partition-broker" (`replicaText`); a replica without an entry gets "any"
 */
export function assignmentJson(
  assignments: readonly PartitionAssignment[],
  logDirs: ReadonlyMap<string, string>,
): string {
  const partitions = sortedPartitions(assignments).map(({ topic, partition, replicas }) => ({
    topic,
    partition,
    replicas,
    log_dirs: replicas.map((broker) => logDirs.get(replicaText({ topic, partition, broker })) ?? anyLogDir),
  }));
  return jacksonText({ version: 1, partitions });
}

/** The directories of the replicas on running brokers (getReplicaToLogDir). Empty if the release does not show them. */
export function* currentLogDirs(
  session: AdminSession,
  assignments: readonly PartitionAssignment[],
): Waiting<ReadonlyMap<string, string>> {
  if (!session.version.showsLogDirs) return new Map();
  const liveIds = new Set((yield* session.brokers()).map(({ id }) => id));
  const replicas = assignments.flatMap(({ topic, partition, replicas: ids }) =>
    ids.filter((broker) => liveIds.has(broker)).map((broker) => ({ topic, partition, broker })),
  );
  const replicaDirs = yield* describeReplicaDirs(session, replicas);
  return new Map(
    [...replicaDirs].flatMap(([name, { current }]) => (current === undefined ? [] : [[name, current] as const])),
  );
}

/** The exception for a missing topic or partition. Without `message` it has Kafka's default text. */
function notFoundError(message: string | undefined) {
  return executionFailed(exceptionOf(failure('UNKNOWN_TOPIC_OR_PARTITION', message ?? null)));
}
