import type { JavaException } from '../../../base/jvm/exception';
import type { FetchResponse, PartitionData } from '../../../base/protocol/messages/fetch';
import type { InFlight } from '../../../base/protocol/network';
import { groupBy, groupByTopic } from '../../../base/protocol/perTopic';
import { CorruptBatchError, decodeBatches, type RecordBatch } from '../../../base/protocol/recordBatch';
import { decodeRecords, type LogRecord } from '../../../base/protocol/records';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { unlessThrown } from '../../../base/unlessFailed';
import type { Waiting } from '../../../base/waiting';
import type { ClusterMetadata } from '../clusterMetadata';
import { kafkaException } from '../exceptions';
import { ConsumerFailure } from './consumerFailure';
import type { ConsumerSettings } from './consumerSettings';
import type { Position } from './position';

export interface ConsumedRecord extends LogRecord, TopicPartition {}

/** org.apache.kafka.clients.consumer.internals.Fetcher: fetches batches and returns records one by one. */
export class Fetcher {
  constructor(
    private readonly cluster: ClusterMetadata,
    private readonly settings: ConsumerSettings,
  ) {}

  /**
   * Fetches the partitions that have no buffered records. Waits at most `limitMs` for the first data. A response may
   * change a partition's preferred replica: a leader redirects to a closer replica, or the fetch from a follower fails.
   * Then a second fetch follows at once, unless a leader has reported an offset as out of range.
   * @param nodeOf the id of the broker from which to read a partition, if that broker answers
   * @returns positions whose offset is not in the leader's log
   */
  *fetch(
    positions: readonly Position[],
    nodeOf: (position: Position) => Waiting<number | undefined>,
    limitMs: number,
  ): Waiting<readonly Position[]> {
    const { clock } = this.cluster.clientContext.environment;
    const untilMs = clock.nowMs + limitMs;
    const { outOfRange, isRedirected } = yield* this.fetchOnce(positions, nodeOf, limitMs);
    if (!isRedirected || outOfRange.length > 0) return outOfRange;
    const hasRecords = positions.some(({ records }) => records !== undefined);
    return (yield* this.fetchOnce(positions, nodeOf, hasRecords ? 0 : Math.max(0, untilMs - clock.nowMs))).outOfRange;
  }

  private *fetchOnce(
    positions: readonly Position[],
    nodeOf: (position: Position) => Waiting<number | undefined>,
    limitMs: number,
  ): Waiting<{ readonly outOfRange: readonly Position[]; readonly isRedirected: boolean }> {
    const fetchable = positions.filter(
      ({ offset, needsValidation, records }) => offset !== undefined && !needsValidation && !records,
    );
    const nodes = new Map<Position, number | undefined>();
    for (const position of fetchable) nodes.set(position, yield* nodeOf(position));
    const byNode = groupBy(fetchable, (position) => nodes.get(position));
    const replicasBefore = fetchable.map(({ preferredReplica }) => preferredReplica);
    const sent = [];
    for (const [node, nodePositions] of byNode) {
      if (node !== undefined)
        sent.push(...(yield* this.send(node, nodePositions, Math.min(limitMs, this.settings.fetchMaxWaitMs))));
    }
    if (sent.length > 0 && sent.every(({ request }) => request.state === 'waiting'))
      yield* this.cluster.clientContext.environment.network.poll(
        sent.map(({ request }) => request),
        limitMs,
      );
    const outOfRange = sent.flatMap((each) => this.handleResponse(each.positions, each.request));
    return {
      outOfRange,
      isRedirected: fetchable.some((position, index) => position.preferredReplica !== replicasBefore[index]),
    };
  }

  /** The next fetched record, in the order of the positions. */
  next(positions: readonly Position[]): ConsumedRecord | undefined {
    for (const position of positions) {
      const next = position.records?.next();
      if (!next) continue;
      if (!next.done) return { ...next.value, topic: position.topic, partition: position.partition };
      position.records = undefined;
    }
    return undefined;
  }

  /**
   * Seeks back to the first fetched record that `next` has not returned. The leader epoch becomes unknown (-1).
   * If only control records remain, such as a transaction's end marker, there is no seek: they count as consumed.
   */
  seekToUnconsumed(positions: readonly Position[]): void {
    for (const position of positions) {
      const { offset, records } = position;
      position.records = undefined;
      // `skipRecord` advances the position, so the offset from before the call is written back.
      if (records && skipRecord(records)) Object.assign(position, { offset, leaderEpoch: -1 });
    }
  }

  private *send(nodeId: number, positions: readonly Position[], maxWaitMs: number) {
    const node = yield* this.cluster.connectTo(nodeId);
    if (!node) return [];
    const { isolation, fetchMinBytes, fetchMaxBytes, partitionMaxBytes, requestTimeoutMs, clientRack } = this.settings;
    const request = {
      maxWaitMs,
      minBytes: fetchMinBytes,
      maxBytes: fetchMaxBytes,
      isolationLevel: isolation,
      rackId: clientRack,
      topics: groupByTopic(positions, ({ partition, offset, currentLeader }) => ({
        partition,
        currentLeaderEpoch: currentLeader?.epoch ?? -1,
        fetchOffset: offset ?? 0,
        partitionMaxBytes,
      })).map(([topic, partitions]) => ({ topic, partitions })),
    };
    for (const position of positions) position.firstOffset ??= position.offset;
    const sent: InFlight<FetchResponse> = yield* this.cluster.send(
      node.connection,
      'Fetch',
      request,
      requestTimeoutMs,
      (response) => response,
    );
    if (sent.state === 'disconnected') this.cluster.disconnect(nodeId);
    return [{ positions, request: sent }];
  }

  /** Stores the fetched records in the positions. Returns the positions whose offset is not in the leader's log. */
  private handleResponse(
    positions: readonly Position[],
    { state, value }: InFlight<FetchResponse>,
  ): readonly Position[] {
    const outOfRange: Position[] = [];
    if (state === 'disconnected') for (const position of positions) position.preferredReplica = undefined;
    const positionsByName = new Map(positions.map((position) => [`${position.topic}-${position.partition}`, position]));
    for (const { topic, partitions } of value?.responses ?? []) {
      for (const data of partitions) {
        const position = positionsByName.get(`${topic}-${data.partitionIndex}`);
        if (!position) continue;
        const isFromFollower = position.preferredReplica !== undefined;
        if (data.errorCode !== 'NONE') position.preferredReplica = undefined;
        if (data.errorCode === 'OFFSET_OUT_OF_RANGE') {
          if (!isFromFollower) outOfRange.push(position);
        } else if (data.errorCode !== 'NONE') this.cluster.invalidationCount++;
        else if ((data.preferredReadReplica ?? -1) >= 0) this.setPreferredReplica(position, data.preferredReadReplica!);
        else if (data.records && data.records.length > 0) position.records = this.readableRecords(position, data);
      }
    }
    return outOfRange;
  }

  /** Remembers the preferred replica for metadata.max.age.ms. Then the consumer asks the leader again. */
  private setPreferredReplica(position: Position, nodeId: number): void {
    const { nowMs } = this.cluster.clientContext.environment.clock;
    position.preferredReplica = { nodeId, untilMs: nowMs + this.settings.metadataMaxAgeMs };
  }

  /**
   * Records from the position on, without control records and, with read_committed, without aborted ones.
   * @throws ConsumerFailure when the fetched data is damaged
   */
  private *readableRecords(position: Position, data: PartitionData): Generator<LogRecord, undefined> {
    try {
      yield* this.decodePartition(position, data);
    } catch (error) {
      if (error instanceof CorruptBatchError) throw new ConsumerFailure(corruptRecordError(position, error));
      throw error;
    }
    return undefined;
  }

  private *decodePartition(position: Position, { records, abortedTransactions }: PartitionData): Iterable<LogRecord> {
    const aborted = [...(abortedTransactions ?? [])].sort((a, b) => a.firstOffset - b.firstOffset);
    const abortedProducers = new Set<number>();
    for (const batch of decodeBatches(records!, this.settings.checksCrcs)) {
      while (aborted[0] && aborted[0].firstOffset <= batch.lastOffset)
        abortedProducers.add(aborted.shift()!.producerId);
      if (batch.isControl) abortedProducers.delete(batch.producerId);
      else if (!(batch.isTransactional && abortedProducers.has(batch.producerId))) yield* recordsFrom(position, batch);
      // Without checksums, a damaged batch may have an end before its start. The position must still advance.
      position.offset = Math.max(position.offset ?? 0, batch.baseOffset + 1, batch.lastOffset + 1);
      position.leaderEpoch = batch.leaderEpoch;
    }
  }
}

/**
 * Reads and discards the next record. Returns whether there was one. For damaged data it returns false, and the next
 * poll reports the error.
 */
function skipRecord(records: Iterator<LogRecord>): boolean {
  return unlessThrown(ConsumerFailure, () => !records.next().done) ?? false;
}

/** The exception for damaged data (CompletedFetch.fetchRecords). */
function corruptRecordError(
  { topic, partition }: TopicPartition,
  { exception, message }: CorruptBatchError,
): JavaException {
  const text =
    `Received exception when fetching the next record from ${topic}-${partition}. ` +
    'If needed, please seek past the record to continue consumption.';
  return kafkaException(text, { exception, message });
}

function* recordsFrom(position: Position, batch: RecordBatch): Iterable<LogRecord> {
  for (const record of decodeRecords(batch)) {
    if (record.offset < (position.offset ?? 0)) continue;
    position.offset = record.offset + 1;
    position.leaderEpoch = batch.leaderEpoch;
    yield batch.hasAppendTime ? { ...record, hasAppendTime: true } : record;
  }
}
