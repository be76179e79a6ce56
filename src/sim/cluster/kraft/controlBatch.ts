import { BinaryWriter } from '../../../base/protocol/binary';
import { controlTypes } from '../../../base/protocol/controlTypes';
import { plainBatch, type RecordBatch } from '../../../base/protocol/recordBatch';
import { BatchBuilder } from '../../../base/protocol/records';
import { asTimestamp } from '../../../base/protocol/timestamp';

/** A control record: its type, and its encoded message without the version prefix. */
export type ControlRecord = readonly [type: (typeof controlTypes)[number], value: Uint8Array];

/**
 * A batch of control records.
 * @param header the batch's base offset, leader epoch and timestamp
 */
export function controlBatch(
  header: { readonly offset: number; readonly epoch: number; readonly timeMs: number },
  ...records: readonly ControlRecord[]
): RecordBatch {
  const builder = new BatchBuilder(/* no size limit */ Number.MAX_SAFE_INTEGER);
  for (const [type, value] of records) {
    // Both the key and the value start with their version, which is 0.
    const key = new BinaryWriter().int16(0).int16(controlTypes.indexOf(type)).toBuffer();
    builder.add(header.timeMs, key, new BinaryWriter().int16(0).raw(value).toBuffer());
  }
  return plainBatch({
    baseOffset: header.offset,
    leaderEpoch: header.epoch,
    isControl: true,
    baseTimestampMs: asTimestamp(header.timeMs),
    maxTimestampMs: asTimestamp(header.timeMs),
    recordCount: records.length,
    records: builder.records(),
  });
}
