import { type Failure, failure } from '../../../base/protocol/errors';
import type { DescribeLogDirsRequest } from '../../../base/protocol/messages/replicas';
import { groupByTopic, topicEntries } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import type { CallOptions } from '../adminSettings';
import { exceptionOf } from '../exceptions';

/** A replica in one of a broker's directories (org.apache.kafka.clients.admin.ReplicaInfo). */
export interface ReplicaInfo extends TopicPartition {
  /** The replica is being moved here from another directory. */
  readonly isFuture: boolean;
  /** In bytes. */
  readonly size: number;
  /** How many offsets the log end is behind the high watermark. For a future replica: behind the current replica. */
  readonly offsetLag: number;
}

/** One of a broker's directories (org.apache.kafka.clients.admin.LogDirDescription). */
export interface LogDirDescription {
  readonly dir: string;
  /** The name of the Java exception class if the directory has failed; null if it works. */
  readonly error: string | null;
  readonly replicas: readonly ReplicaInfo[];
}

export interface ReplicaMove extends TopicPartition {
  readonly logDir: string;
}

/** Admin.describeLogDirs of one broker, for all its directories. @throws CallFailed */
export function describeLogDirs(admin: AdminClient, nodeId: number): Waiting<readonly LogDirDescription[]> {
  return requestLogDirs(admin, 'describeLogDirs', nodeId, /* all topics */ null);
}

/** Admin.describeReplicaLogDirs: the directories in which one broker stores these partitions. @throws CallFailed */
export function* describeReplicaLogDirs(
  admin: AdminClient,
  nodeId: number,
  partitions: readonly TopicPartition[],
): Waiting<readonly LogDirDescription[]> {
  const topics = groupByTopic(partitions, ({ partition }) => partition);
  return yield* requestLogDirs(
    admin,
    'describeReplicaLogDirs',
    nodeId,
    topics.map(([topic, indexes]) => ({ topic, partitions: indexes })),
  );
}

function* requestLogDirs(
  admin: AdminClient,
  callName: string,
  nodeId: number,
  topics: DescribeLogDirsRequest['topics'],
): Waiting<readonly LogDirDescription[]> {
  return (yield* admin.call(callName, 'DescribeLogDirs', { topics }, { nodeId })).results.map((result) => ({
    dir: result.logDir,
    error: result.errorCode === 'NONE' ? null : exceptionOf(failure(result.errorCode)).exception,
    replicas: result.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, partitionSize, offsetLag, isFutureKey }) => ({
        topic: name,
        partition: partitionIndex,
        isFuture: isFutureKey,
        size: partitionSize,
        offsetLag,
      })),
    ),
  }));
}

/**
 * Admin.alterReplicaLogDirs on the broker `options.nodeId`.
 * @returns one result for each move, in the order of `moves`. Its error code is NONE if the broker accepted the move
 * @throws CallFailed
 */
export function* alterReplicaLogDirs(
  admin: AdminClient,
  moves: readonly ReplicaMove[],
  options: CallOptions,
): Waiting<readonly Failure[]> {
  const paths = [...new Set(moves.map(({ logDir }) => logDir))];
  const dirs = paths.map((path) => ({
    path,
    topics: topicEntries(
      moves.filter(({ logDir }) => logDir === path),
      ({ partition }) => partition,
    ),
  }));
  const { results } = yield* admin.call('alterReplicaLogDirs', 'AlterReplicaLogDirs', { dirs }, options);
  const answers = new Map(
    results.flatMap(({ topicName, partitions }) =>
      partitions.map(({ partitionIndex, errorCode }) => [`${topicName}-${partitionIndex}`, errorCode] as const),
    ),
  );
  return moves.map(({ topic, partition }) =>
    failure(answers.get(`${topic}-${partition}`) ?? 'UNKNOWN_TOPIC_OR_PARTITION'),
  );
}
