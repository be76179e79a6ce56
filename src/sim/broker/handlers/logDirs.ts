import type { ErrorCode } from '../../../base/protocol/errors';
import { groupByTopic, topicEntries } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { cordonedDirsOf } from '../../cluster/cordons';
import { cancelReplicaMoves, moveReplica } from '../../cluster/replicaDirs';
import { copyReplicas, futureReplicaStatus, futureReplicasOn, nextCopyMs } from '../../log/dirMoves';
import { bytesOfLog } from '../../log/segments';
import type { ClusterNode, Partition } from '../../model/cluster';
import { findPartition } from '../../model/findPartition';
import { logDirsOf, reportedDir } from '../../model/logDirs';
import type { FutureReplica } from '../../model/replicaDirs';
import type { ClusterView, Turn } from '../../model/turn';
import type { Handler } from '../handler';

/**
 * DescribeLogDirs (ReplicaManager.describeLogDirs). A replica's size is that of its segments. Deleted records count
 * until their segment is deleted.
 */
export const describeLogDirsHandler: Handler<'DescribeLogDirs'> = {
  answeredBy: 'receiving-node-read-only',
  answer: (view, { topics }, { connection }) => {
    const broker = view.node(connection.nodeId)!;
    // If `topics` is null, the request asks for all partitions.
    const requestedByTopic = topics && new Map(topics.map(({ topic, partitions }) => [topic, new Set(partitions)]));
    const isRequested = ({ topic, partition }: TopicPartition) =>
      !requestedByTopic || requestedByTopic.get(topic)?.has(partition) === true;
    // Live brokers delete a topic's replicas immediately, even if the deletion still waits for other brokers.
    const deleting = new Set(view.deletingTopics().map(({ name }) => name));
    const isNotDeleting = ({ topic }: TopicPartition) => !deleting.has(topic);
    const partitions = [...view.partitionsOnBroker(broker.id)].flat().filter(isRequested).filter(isNotDeleting);
    const futureReplicas = futureReplicasOn(view, broker.id).filter(isRequested);
    const dirs = logDirsOf(broker);
    const failedDirs = view.failedDirs(broker.id);
    const isIn = (dir: string) => (partition: Partition) =>
      dirs.length === 1 || view.replicaDir(partition, broker.id) === dir;
    return {
      errorCode: 'NONE',
      results: dirs.map((logDir) => {
        if (failedDirs.has(logDir))
          return { errorCode: 'KAFKA_STORAGE_ERROR', logDir: reportedDir(logDir), topics: [] };
        const replicas = [
          ...partitions.filter(isIn(logDir)).map((partition) => describeReplica(view, broker, partition)),
          ...futureReplicas.filter(({ dir }) => dir === logDir).map((copy) => describeFutureReplica(view, copy)),
        ];
        const isCordoned = cordonedDirsOf(view, broker).includes(logDir);
        return {
          errorCode: 'NONE',
          logDir: reportedDir(logDir),
          isCordoned,
          topics: topicEntries(replicas, ({ topic: _, ...fields }) => fields),
        };
      }),
    };
  },
};

function describeReplica(view: ClusterView, { id }: ClusterNode, { topic, topicKey, partition }: Partition) {
  const log = view.replicaLogs({ topicKey, partition }).get(id);
  return {
    topic,
    partitionIndex: partition,
    partitionSize: log ? bytesOfLog(view, { topicKey, partition }, log) : 0,
    offsetLag: log ? Math.max(0, log.highWatermark - log.endOffset) : 0,
    isFutureKey: false,
  };
}

function describeFutureReplica(view: ClusterView, copy: FutureReplica) {
  const { bytes, lag } = futureReplicaStatus(view, copy);
  const { topic, partition } = copy;
  return { topic, partitionIndex: partition, partitionSize: bytes, offsetLag: lag, isFutureKey: true };
}

/**
 * AlterReplicaLogDirs (ReplicaManager.alterReplicaLogDirs). The broker starts to copy the replica, and cancels an
 * earlier copy to another directory. If the broker has no such replica yet, it will create it in that directory.
 */
export const alterReplicaLogDirsHandler: Handler<'AlterReplicaLogDirs'> = {
  answeredBy: 'receiving-node',
  answer: (turn, { dirs }, { connection }) => {
    const moves = dirs.flatMap(({ path, topics }) =>
      topics.flatMap(({ name, partitions }) => partitions.map((partition) => ({ topic: name, partition, path }))),
    );
    const broker = turn.node(connection.nodeId)!;
    const results = groupByTopic(moves, (move) => ({
      partitionIndex: move.partition,
      errorCode: alterDir(turn, broker, findPartition(turn, move), move.path),
    }));
    // The broker copies at once, unless replica.alter.log.dirs.io.max.bytes.per.second makes it wait.
    if ((nextCopyMs(turn, broker) ?? Number.POSITIVE_INFINITY) <= turn.nowMs) copyReplicas(turn, broker);
    return { results: results.map(([topicName, partitions]) => ({ topicName, partitions })) };
  },
};

function alterDir(turn: Turn, broker: ClusterNode, partition: Partition | undefined, path: string): ErrorCode {
  const dirs = logDirsOf(broker);
  const failedDirs = turn.failedDirs(broker.id);
  const dir = dirs.find((each) => reportedDir(each) === path);
  if (dir === undefined) return 'LOG_DIR_NOT_FOUND';
  if (failedDirs.has(dir)) return 'KAFKA_STORAGE_ERROR';
  if (cordonedDirsOf(turn, broker).includes(dir)) return 'INVALID_REPLICA_ASSIGNMENT';
  if (!partition) return 'REPLICA_NOT_AVAILABLE';
  const hasReplica = partition.replicas.includes(broker.id);
  const currentDir = turn.replicaDir(partition, broker.id);
  const copy = futureReplicasOn(turn, broker.id).find(
    ({ topicId, partition: id }) => topicId === partition.topicId && id === partition.partition,
  );
  if (copy?.dir === dir) return 'NONE';
  if (copy) cancelReplicaMoves(turn, [copy]);
  // While one directory is offline, no replica moves, because the offline directory may have a copy of it.
  if (hasReplica && currentDir !== dir && failedDirs.size > 0) return 'KAFKA_STORAGE_ERROR';
  if (dirs.length > 1 && currentDir !== dir) moveReplica(turn, broker.id, partition, dir, copy);
  return hasReplica ? 'NONE' : 'REPLICA_NOT_AVAILABLE';
}
