import { epochAt, knownEpochs, startOfLeaderEpoch } from '../../log/lineage';
import { leaderLog, readableEnd, readRecords } from '../../log/read';
import type { Partition } from '../../model/cluster';
import { findPartition } from '../../model/findPartition';
import { emptyLog } from '../../model/log';
import type { ClusterView } from '../../model/turn';
import { type IsolationLevel, offsetTimestamps } from '../../protocol/fields';
import type { ListOffsetsPartition, ListOffsetsPartitionResponse } from '../../protocol/messages/records';
import { CorruptBatchError } from '../../protocol/recordBatch';
import type { Handler } from '../handler';
import { ledPartition } from '../ledPartition';

/** ListOffsetsRequest.DEBUGGING_REPLICA_ID. With this replica id a follower answers too, from its own log. */
const debuggingReplica = -2;

const nowhere = { offset: -1, timestamp: -1, leaderEpoch: -1 };

/** ListOffsets: the offset for a timestamp or position in each partition. */
export const listOffsetsHandler: Handler<'ListOffsets'> = {
  by: 'broker',
  answer: (view, { replicaId, topics, isolationLevel }, { connection, header }) => ({
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((asked) => {
        const found =
          (replicaId === debuggingReplica && placeInOwnLog(view, connection.nodeId, name, asked)) ||
          list(view, connection.nodeId, name, asked, isolationLevel);
        return found.errorCode === 'OFFSET_NOT_AVAILABLE' && header.apiVersion < firstWithOffsetNotAvailable
          ? { ...found, errorCode: 'LEADER_NOT_AVAILABLE' }
          : found;
      }),
    })),
  }),
};

/** From this version on, clients know the error OFFSET_NOT_AVAILABLE. */
const firstWithOffsetNotAvailable = 5;

function list(
  view: ClusterView,
  nodeId: number,
  name: string,
  { partitionIndex, timestamp, currentLeaderEpoch }: ListOffsetsPartition,
  isolation: IsolationLevel,
): ListOffsetsPartitionResponse {
  const partition = ledPartition(view, nodeId, { topic: name, partition: partitionIndex }, currentLeaderEpoch);
  if (typeof partition === 'string') return { partitionIndex, errorCode: partition };
  try {
    const found = find(view, partition, timestamp, isolation);
    return found
      ? { partitionIndex, errorCode: 'NONE', ...found }
      : { partitionIndex, errorCode: 'OFFSET_NOT_AVAILABLE' };
  } catch (error) {
    if (!(error instanceof CorruptBatchError)) throw error;
    // Errors.forException: InvalidRecordException has its own error code.
    const errorCode = error.exception.endsWith('.InvalidRecordException') ? 'INVALID_RECORD' : 'UNKNOWN_SERVER_ERROR';
    return { partitionIndex, errorCode };
  }
}

/** The start or end of a broker's own log. Undefined for other positions, or if the broker has no log. */
function placeInOwnLog(
  view: ClusterView,
  nodeId: number,
  topic: string,
  { partitionIndex, timestamp }: ListOffsetsPartition,
): ListOffsetsPartitionResponse | undefined {
  const partition = findPartition(view, { topic, partition: partitionIndex });
  if (!partition?.replicas.includes(nodeId)) return undefined;
  const { startOffset, endOffset } = view.replicaLogs(partition).get(nodeId) ?? emptyLog(nodeId);
  if (timestamp === offsetTimestamps.earliest) return { partitionIndex, errorCode: 'NONE', offset: startOffset };
  return timestamp === offsetTimestamps.latest ? { partitionIndex, errorCode: 'NONE', offset: endOffset } : undefined;
}

/**
 * Partition.fetchOffsetForTimestamp: finds only records that the consumer can read. Undefined if the offset is not
 * available yet: a new leader does not report the end of its log before its high watermark has reached the start of its
 * epoch.
 */
function find(view: ClusterView, partition: Partition, at: number, isolation: IsolationLevel) {
  const log = leaderLog(view, partition);
  const end = readableEnd(view, partition, isolation);
  const isLagging = startOfLeaderEpoch(log, partition.leaderEpoch) > log.highWatermark;
  switch (at) {
    case offsetTimestamps.earliest:
    case offsetTimestamps['earliest-local']:
      return { offset: log.startOffset, timestamp: -1, leaderEpoch: knownEpochs(log, partition.leaderEpoch)[0].epoch };
    case offsetTimestamps.latest:
      return isLagging ? undefined : { offset: end, timestamp: -1, leaderEpoch: partition.leaderEpoch };
    // Without tiered storage there is no remote log.
    case offsetTimestamps['latest-tiered']:
    case offsetTimestamps['earliest-pending-upload']:
      return nowhere;
  }
  let found: { readonly offset: number; readonly timestampMs: number } | undefined;
  for (const record of readRecords(view, partition, log.startOffset, isolation)) {
    if (at === offsetTimestamps['max-timestamp']) {
      if (!found || record.timestampMs > found.timestampMs) found = record;
    } else if (record.timestampMs >= at) {
      found = record;
      break;
    }
  }
  if (!found) return isLagging ? undefined : nowhere;
  return { offset: found.offset, timestamp: found.timestampMs, leaderEpoch: epochAt(log, found.offset) ?? -1 };
}
