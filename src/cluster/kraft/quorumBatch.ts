import { BinaryWriter } from '../../protocol/binary';
import { controlTypes } from '../../protocol/controlTypes';
import { batchChecksum, type RecordBatch } from '../../protocol/recordBatch';
import { BatchBuilder } from '../../protocol/records';

/** The fields that differ between batches of the quorum's files. They have no producer and no compression. */
type QuorumBatch = Pick<
  RecordBatch,
  'baseOffset' | 'leaderEpoch' | 'isControl' | 'baseTimestampMs' | 'maxTimestampMs' | 'recordCount' | 'records'
>;

/** A batch of __cluster_metadata or of one of its snapshots. */
export function quorumBatch(batch: QuorumBatch): RecordBatch {
  const allFields = {
    ...batch,
    lastOffset: batch.baseOffset + batch.recordCount - 1,
    compression: 0,
    isTransactional: false,
    producerId: -1,
    producerEpoch: -1,
    baseSequence: -1,
  };
  return { ...allFields, checksum: batchChecksum(allFields) };
}

/** A control record: the bytes of its message, without the version. */
export type ControlRecord = readonly [type: (typeof controlTypes)[number], value: Uint8Array];

/**
 * A batch of control records.
 * @param at its position, and the time of writing (ms)
 */
export function controlBatch(
  at: { readonly offset: number; readonly epoch: number; readonly timeMs: number },
  ...records: readonly ControlRecord[]
): RecordBatch {
  const builder = new BatchBuilder(Number.MAX_SAFE_INTEGER);
  for (const [type, value] of records) {
    const key = new BinaryWriter().int16(0).int16(controlTypes.indexOf(type)).done();
    builder.add(at.timeMs, key, new BinaryWriter().int16(0).raw(value).done());
  }
  return quorumBatch({
    baseOffset: at.offset,
    leaderEpoch: at.epoch,
    isControl: true,
    baseTimestampMs: at.timeMs,
    maxTimestampMs: at.timeMs,
    recordCount: records.length,
    records: builder.records(),
  });
}
