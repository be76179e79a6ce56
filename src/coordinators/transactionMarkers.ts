import { appendBatch, type ProducedBatch } from '../log/append';
import { confirmationOf, type WritePosition } from '../log/confirmation';
import { rememberedProducer } from '../log/producerChecks';
import { hasActiveLeader } from '../log/replication';
import { noLeader, type Partition } from '../model/cluster';
import { brokerConfigMs } from '../model/effectiveConfig';
import { findPartition } from '../model/findPartition';
import { hasApiVersion } from '../model/hasApiVersion';
import type { SentMarker, TransactionMetadata } from '../model/transactions';
import type { ClusterView, Turn } from '../model/turn';
import { reachesBroker } from '../model/wrongAddresses';
import { encodeMarker } from '../protocol/endMarker';
import { type Failure, failure } from '../protocol/errors';
import type { ProducerIdentity } from '../protocol/fields';
import type { TopicPartition } from '../protocol/topicPartition';
import { coordinatorOf } from './internalTopics';
import { acceptsAcksAll, changeState, knownTransaction, memoryOf, storeTransaction } from './transactionStates';

/** Errors after which a coordinator sends a marker again (TransactionMarkerRequestCompletionHandler). */
const retriableErrors: ReadonlySet<string> = new Set([
  'UNKNOWN_TOPIC_OR_PARTITION',
  'NOT_LEADER_OR_FOLLOWER',
  'NOT_ENOUGH_REPLICAS',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  'REQUEST_TIMED_OUT',
  'KAFKA_STORAGE_ERROR',
]);

/**
 * Sends a transaction's end markers, and sends lost ones again (TransactionMarkerChannelManager). Once all partitions
 * have replicated theirs, it writes the end of the transaction. Does nothing if no marker is needed.
 */
export function sendMarkers(turn: Turn, transactionalId: string): void {
  const coordinator = coordinatorOf(turn, 'transaction', transactionalId);
  const stored = coordinator && knownTransaction(turn, coordinator, transactionalId);
  if (!coordinator || !stored?.state.startsWith('Prepare') || stored.memory?.pending) return;
  const { markers: sentMarkers = [], ...memory } = memoryOf(stored);
  const markers: SentMarker[] = [];
  const remaining = stored.partitions.filter((place) => {
    const sent = sentMarkers.find((each) => isSame(each, place));
    const marker = sent && markerState(turn, sent) !== 'lost' ? sent : send(turn, stored, coordinator, place);
    if (marker === 'refused') return true;
    if (marker === 'unwanted' || markerState(turn, marker) === 'confirmed') return false;
    markers.push(marker);
    return true;
  });
  const updated = {
    ...stored,
    partitions: remaining,
    memory: { ...memory, coordinatorEpoch: coordinator.leaderEpoch, ...(markers.length > 0 && { markers }) },
  };
  const ended = remaining.length === 0 ? complete(turn, coordinator, updated) : undefined;
  if ((!ended || 'errorCode' in ended) && JSON.stringify(updated) !== JSON.stringify(stored))
    storeTransaction(turn, updated);
}

/** Writes the final state of a transaction. If the producer's epochs are used up, it continues with a new id. */
function complete(turn: Turn, coordinator: Partition, stored: TransactionMetadata) {
  const { nextProducerId, version } = memoryOf(stored);
  const newIdentity = version >= 2 && nextProducerId >= 0 ? { producerId: nextProducerId, producerEpoch: 0 } : {};
  const state = stored.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort';
  return changeState(turn, coordinator, stored, { state, nextProducerId: -1, ...newIdentity }, () => ({}));
}

/** `unwanted`: the topic was deleted, or the leader refused the marker permanently. The marker is not sent again. */
function send(
  turn: Turn,
  transaction: TransactionMetadata,
  coordinator: Partition,
  place: TopicPartition,
): SentMarker | 'refused' | 'unwanted' {
  const partition = findPartition(turn, place);
  if (!partition || skipsMarker(turn, partition)) return 'unwanted';
  if (!hasActiveLeader(turn, partition) || !reachesBroker(turn, coordinator.leader, partition.leader)) return 'refused';
  const control = transaction.state === 'PrepareCommit' ? 'commit' : 'abort';
  const version = hasApiVersion(turn, 'WriteTxnMarkers', 2) ? memoryOf(transaction).version : 0;
  const appended = writeMarker(turn, partition, transaction, control, coordinator.leaderEpoch, version);
  if ('errorCode' in appended) return retriableErrors.has(appended.errorCode) ? 'refused' : 'unwanted';
  const timeoutMs = brokerConfigMs(turn, turn.node(partition.leader), 'request.timeout.ms');
  return { ...place, place: appended, untilMs: turn.nowMs + timeoutMs };
}

/** The state of a written marker. `lost`: the leader has changed or did not answer in time. */
function markerState(view: ClusterView, { place, untilMs }: SentMarker): 'confirmed' | 'waiting' | 'lost' {
  const outcome = confirmationOf(view, place);
  if (outcome === 'waiting') return view.nowMs < untilMs ? 'waiting' : 'lost';
  return outcome === 'confirmed' ? 'confirmed' : 'lost';
}

/** The next time (ms) at which `sendMarkers` has work for an ending transaction; undefined if there is none. */
export function nextMarkerMs(
  view: ClusterView,
  { partitions, memory }: TransactionMetadata,
  coordinator: Partition,
): number | undefined {
  if (partitions.length === 0) return acceptsAcksAll(view, coordinator) ? view.nowMs : undefined;
  const times = partitions.flatMap((place) => {
    const partition = findPartition(view, place);
    const sent = memory?.markers?.find((each) => isSame(each, place));
    const state = sent ? markerState(view, sent) : 'lost';
    if (!partition || state === 'confirmed' || skipsMarker(view, partition)) return [view.nowMs];
    if (!acceptsAcksAll(view, partition) || !reachesBroker(view, coordinator.leader, partition.leader)) return [];
    return [state === 'lost' ? view.nowMs : sent!.untilMs];
  });
  return times.length === 0 ? undefined : Math.min(...times);
}

/**
 * Writes an end marker as the partition's leader (WriteTxnMarkers). Returns its position or the error.
 * @param version from transaction version 2 on, the marker of an open transaction must have a higher epoch
 */
export function writeMarker(
  turn: Turn,
  partition: Partition,
  producer: ProducerIdentity,
  control: 'commit' | 'abort',
  coordinatorEpoch: number,
  version: number,
): WritePosition | Failure {
  const stored = version >= 2 ? rememberedProducer(turn, partition, producer.producerId) : undefined;
  // This is a late marker of the previous transaction (ProducerAppendInfo.checkProducerEpoch).
  if (stored?.isInTransaction && stored.producerEpoch === producer.producerEpoch && stored.producerEpoch < 32767)
    return failure('INVALID_PRODUCER_EPOCH');
  const outcome = appendBatch(turn, partition, -1, marker(turn, producer, control, coordinatorEpoch));
  return 'errorCode' in outcome ? outcome : outcome.place;
}

const skipsMarker = (view: ClusterView, { leader }: Partition) =>
  leader === noLeader && view.profile.forgetsLeaderlessMarkers;

const isSame = (a: TopicPartition, b: TopicPartition) => a.topic === b.topic && a.partition === b.partition;

function marker(
  turn: Turn,
  { producerId, producerEpoch }: ProducerIdentity,
  control: 'commit' | 'abort',
  coordinatorEpoch: number,
): ProducedBatch {
  return {
    ...{ recordCount: 1, baseTimestampMs: turn.nowMs, maxTimestampMs: turn.nowMs },
    ...{ producerId, producerEpoch, baseSequence: -1, isTransactional: true, control },
    records: encodeMarker(control, turn.nowMs, coordinatorEpoch),
  };
}
