import { endMarkerEpoch } from '../../base/protocol/endMarker';
import { batchChecksum, CorruptBatchError, type RecordBatch } from '../../base/protocol/recordBatch';
import { decodeRecords } from '../../base/protocol/records';
import type { StoredBatch } from '../model/log';

/** Converts a stored batch to a RecordBatch, the form that Kafka's log files and requests use. */
export function asRecordBatch<B extends Omit<StoredBatch, 'acks' | 'segment' | 'position'>>(batch: B): B & RecordBatch {
  return { ...batch, isControl: batch.control !== 'none' };
}

export function checksumOf(batch: Omit<StoredBatch, 'acks' | 'checksum' | 'segment' | 'position'>): number {
  return batchChecksum(asRecordBatch({ ...batch, checksum: 0 }));
}

/** The coordinator's epoch in a transaction's end marker; -1 if it cannot be read. */
export function markerEpoch(marker: StoredBatch): number {
  try {
    for (const { value } of decodeRecords(marker)) return endMarkerEpoch(value);
  } catch (error) {
    if (!(error instanceof CorruptBatchError)) throw error;
  }
  return -1;
}
