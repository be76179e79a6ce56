import { endOfEpoch } from '../../log/lineage';
import { abortedTransactions, batchesOf, readableEnd } from '../../log/read';
import { asRecordBatch } from '../../log/storedBatch';
import type { Partition } from '../../model/cluster';
import { brokerConfig } from '../../model/effectiveConfig';
import { emptyLog, type ReplicaLog } from '../../model/log';
import type { ClusterView, Turn } from '../../model/turn';
import type { ErrorCode } from '../../protocol/errors';
import type { FetchPartition, FetchRequest, FetchResponse, PartitionData } from '../../protocol/messages/fetch';
import { batchSize, encodeBatchHeader } from '../../protocol/recordBatch';
import { closestReplica } from '../closestReplica';
import { type Call, type Handler, Held } from '../handler';
import { heldPartition, ledPartition } from '../ledPartition';

/** From this version on a consumer sends its rack, and followers answer consumers (KIP-392). */
const firstWithRack = 11;

/** The broker that reads, and the fields of the request that are not about one partition. */
interface Reader {
  readonly nodeId: number;
  readonly clientId: string;
  readonly request: FetchRequest;
  readonly mayReadFromFollower: boolean;
}

/** The log for a consumer's offset, or the follower from which the consumer should read instead. */
interface Found {
  readonly partition: Partition;
  readonly log: ReplicaLog;
  readonly preferred: number | undefined;
}

/**
 * A consumer's Fetch (KafkaApis.handleFetchRequest, DelayedFetch): the batches that its isolation level may read. The
 * broker waits for minBytes, at most maxWaitMs (ms). It reports errors of partitions at once.
 */
export const fetchHandler: Handler<'Fetch'> = {
  by: 'broker',
  answer: (view, request, call) => {
    const reader = readerOf(request, call);
    const needed = Math.min(request.minBytes, request.maxBytes ?? request.minBytes);
    const isEnough = (later: ClusterView) => isAvailable(later, reader, needed);
    const finish = (turn: Turn) => {
      const response = read(turn, reader);
      tellRedirects(turn, reader, response);
      return response;
    };
    const mayWait = request.maxWaitMs > 0 && request.topics.some(({ partitions }) => partitions.length > 0);
    if (mayWait && !isEnough(view)) return new Held(isEnough, view.nowMs + request.maxWaitMs, finish);
    const response = read(view, reader);
    // Only a turn can write the redirect to the history.
    return redirectsOf(response).length > 0 ? new Held(() => true, view.nowMs, finish) : response;
  },
};

function readerOf(request: FetchRequest, { connection, header }: Call<'Fetch'>): Reader {
  const isReplica = Math.max(request.replicaId ?? -1, request.replicaState?.replicaId ?? -1) >= 0;
  const mayReadFromFollower = !isReplica && header.apiVersion >= firstWithRack;
  return { nodeId: connection.nodeId, clientId: header.clientId ?? '', request, mayReadFromFollower };
}

/** Whether this many bytes can be read now, or a partition has an error (DelayedFetch.tryComplete). */
function isAvailable(view: ClusterView, reader: Reader, neededBytes: number): boolean {
  const { topics, isolationLevel = 'read_uncommitted' } = reader.request;
  let bytes = 0;
  for (const { topic = '', partitions } of topics) {
    for (const asked of partitions) {
      const found = find(view, reader, topic, asked);
      if (typeof found === 'string') return true;
      const { partition, log, preferred } = found;
      if (preferred !== undefined || divergence(log, partition, asked)) return true;
      const end = readableEnd(view, partition, isolationLevel, log);
      let ofPartition = 0;
      for (const batch of batchesOf(view, partition, log, asked.fetchOffset, end)) {
        ofPartition = Math.min(ofPartition + batchSize(batch), asked.partitionMaxBytes);
        if (bytes + ofPartition >= neededBytes) return true;
        if (ofPartition === asked.partitionMaxBytes) break;
      }
      bytes += ofPartition;
    }
  }
  return bytes >= neededBytes;
}

function read(view: ClusterView, reader: Reader): FetchResponse {
  const mostBytes = Number(brokerConfig(view, view.node(reader.nodeId), 'fetch.max.bytes'));
  let leftBytes = Math.min(reader.request.maxBytes ?? mostBytes, mostBytes);
  // The first batch of a response may exceed the limit, so that a consumer can continue after a large batch (KIP-74).
  let mayExceed = true;
  return {
    errorCode: 'NONE',
    responses: reader.request.topics.map(({ topic = '', partitions }) => ({
      topic,
      partitions: partitions.map((asked) => {
        const data = readPartition(view, reader, topic, asked, { leftBytes, mayExceed });
        const bytes = data.records?.length ?? 0;
        leftBytes -= bytes;
        mayExceed &&= bytes === 0;
        return data;
      }),
    })),
  };
}

function readPartition(
  view: ClusterView,
  reader: Reader,
  topic: string,
  asked: FetchPartition,
  { leftBytes, mayExceed }: { readonly leftBytes: number; readonly mayExceed: boolean },
): PartitionData {
  const nothing = {
    partitionIndex: asked.partition,
    highWatermark: -1,
    abortedTransactions: null,
    records: new Uint8Array(),
  };
  const found = find(view, reader, topic, asked);
  if (found === 'UNKNOWN_TOPIC_OR_PARTITION')
    return { ...nothing, errorCode: found, ...view.profile.fetchOfUnknownPartition };
  if (typeof found === 'string') return { ...nothing, errorCode: found };
  const { partition, log, preferred } = found;
  const bounds = {
    highWatermark: log.highWatermark,
    lastStableOffset: readableEnd(view, partition, 'read_committed', log),
    logStartOffset: log.startOffset,
  };
  if (preferred !== undefined) return { ...nothing, ...bounds, errorCode: 'NONE', preferredReadReplica: preferred };
  const divergingEpoch = divergence(log, partition, asked);
  if (divergingEpoch) return { ...nothing, ...bounds, errorCode: 'NONE', divergingEpoch };
  const isolation = reader.request.isolationLevel ?? 'read_uncommitted';
  const end = readableEnd(view, partition, isolation, log);
  const limit = Math.min(leftBytes, asked.partitionMaxBytes);
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for (const batch of batchesOf(view, partition, log, asked.fetchOffset, end)) {
    if (bytes + batchSize(batch) > limit && !(mayExceed && bytes === 0)) break;
    parts.push(encodeBatchHeader(asRecordBatch(batch), batch.checksum), batch.records);
    bytes += batchSize(batch);
    if (bytes >= limit) break;
  }
  return {
    partitionIndex: asked.partition,
    errorCode: 'NONE',
    ...bounds,
    abortedTransactions:
      isolation === 'read_committed' ? abortedTransactions(view, partition, log, asked.fetchOffset, end) : null,
    records: Buffer.concat(parts),
  };
}

/** If the reader's last record differs from the leader's: the end of the common records of its epoch (KIP-595). */
function divergence(
  log: ReplicaLog,
  { leaderEpoch }: Partition,
  { lastFetchedEpoch = -1, fetchOffset }: FetchPartition,
) {
  if (lastFetchedEpoch < 0) return undefined;
  const end = endOfEpoch(log, leaderEpoch, lastFetchedEpoch);
  return end && (end.endOffset < fetchOffset || end.epoch < lastFetchedEpoch) ? end : undefined;
}

/**
 * Finds the log that the broker reads, or the error. Between the high watermark and the end of the log there is nothing
 * to read yet, which is not an error (LocalLog.read).
 */
function find(
  view: ClusterView,
  { nodeId, request, mayReadFromFollower }: Reader,
  topic: string,
  { partition: number, fetchOffset, currentLeaderEpoch, lastFetchedEpoch = -1 }: FetchPartition,
): Found | ErrorCode {
  const findHere = mayReadFromFollower ? heldPartition : ledPartition;
  const partition = findHere(view, nodeId, { topic, partition: number }, currentLeaderEpoch);
  if (typeof partition === 'string') return partition;
  const log = view.replicaLogs(partition).get(nodeId) ?? emptyLog(nodeId);
  const isLeader = partition.leader === nodeId;
  const preferred =
    isLeader && mayReadFromFollower ? closestReplica(view, partition, request.rackId ?? '', fetchOffset) : undefined;
  if (preferred !== undefined) return { partition, log, preferred };
  if (fetchOffset < log.startOffset) return 'OFFSET_OUT_OF_RANGE';
  const isInLog =
    lastFetchedEpoch < 0
      ? fetchOffset <= log.endOffset
      : endOfEpoch(log, partition.leaderEpoch, lastFetchedEpoch) !== undefined;
  return isInLog ? { partition, log, preferred } : 'OFFSET_OUT_OF_RANGE';
}

/** Partitions of a response that redirect the consumer to a follower. */
function redirectsOf({ responses }: FetchResponse) {
  return responses.flatMap(({ topic = '', partitions }) =>
    partitions.flatMap(({ partitionIndex, preferredReadReplica }) =>
      preferredReadReplica === undefined ? [] : [{ topic, partition: partitionIndex, replica: preferredReadReplica }],
    ),
  );
}

/** Writes the redirects to the history. Otherwise a learner could not see from which replica a consumer reads. */
function tellRedirects(turn: Turn, { nodeId, clientId, request }: Reader, response: FetchResponse): void {
  for (const { replica, ...name } of redirectsOf(response)) {
    const partition = ledPartition(turn, nodeId, name);
    if (typeof partition === 'string') continue;
    turn.emit({
      type: 'ConsumerRedirectRecord',
      topicId: partition.topicId,
      partitionId: partition.partition,
      leader: nodeId,
      replica,
      clientId,
      rack: request.rackId ?? '',
    });
  }
}
