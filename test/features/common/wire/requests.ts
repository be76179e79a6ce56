import { encodeBatch, type RecordBatch } from '../../../../src/base/protocol/recordBatch';
import { BatchBuilder } from '../../../../src/base/protocol/records';

/** The header fields of a producer without idempotence. */
const noProducerId = { producerId: -1, producerEpoch: -1, baseSequence: -1 };

/** Creates a batch of records with these values, like a producer. */
export function batchOf(values: readonly string[], timeMs = Date.now(), header: Partial<RecordBatch> = {}): Uint8Array {
  const builder = new BatchBuilder(1024);
  for (const value of values) builder.add(timeMs, null, Buffer.from(value));
  const { baseTimestampMs, maxTimestampMs } = builder;
  return encodeBatch({
    baseOffset: 0,
    lastOffset: values.length - 1,
    leaderEpoch: -1,
    compression: 0,
    isTransactional: false,
    isControl: false,
    baseTimestampMs,
    maxTimestampMs,
    ...noProducerId,
    recordCount: values.length,
    records: builder.records(),
    ...header,
  });
}

/** A Produce request for partition 0 of topic t. */
export function produceTo(records: Uint8Array, acks: -1 | 0 | 1, timeoutMs = 10_000) {
  return { acks, timeoutMs, topicData: [{ name: 't', partitionData: [{ index: 0, records }] }] };
}
