import { BatchBuilder } from '../../../../base/protocol/records';
import { asTimestamp } from '../../../../base/protocol/timestamp';
import type { ProducedBatch } from '../../../../sim/log/append';

/** The batch for a test write. Every topic accepts it, unless its settings refuse all writes. */
export function smallestBatch(nowMs: number): ProducedBatch {
  // A compacted topic needs a key.
  return batchOf(nowMs, [{ key: new Uint8Array(1), value: null }]);
}

/** A batch as a producer without idempotence sends it. */
export function batchOf(nowMs: number, records: readonly Record<'key' | 'value', Uint8Array | null>[]): ProducedBatch {
  const builder = new BatchBuilder(/* batchSize */ Number.MAX_SAFE_INTEGER);
  for (const { key, value } of records) builder.add(nowMs, key, value);
  return {
    recordCount: records.length,
    baseTimestampMs: asTimestamp(nowMs),
    maxTimestampMs: asTimestamp(nowMs),
    producerId: -1,
    producerEpoch: -1,
    baseSequence: -1,
    isTransactional: false,
    control: 'none',
    records: builder.records(),
  };
}
