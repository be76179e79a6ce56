import { BatchBuilder } from '../../../../base/protocol/records';
import { asTimestamp } from '../../../../base/protocol/timestamp';
import type { ProducedBatch } from '../../../../sim/log/append';

/** The batch for a test write. Every topic accepts it, unless its settings refuse all writes. */
export function smallestBatch(nowMs: number): ProducedBatch {
  const builder = new BatchBuilder(/* batchSize */ 0);
  // A compacted topic needs a key.
  builder.add(nowMs, /* key */ new Uint8Array(1), /* value */ null);
  return {
    recordCount: 1,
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
