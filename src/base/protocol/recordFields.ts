import { toBytes } from '../bytes';
import { batchOverheadBytes } from './recordBatch';

export interface Header {
  readonly key: string;
  readonly value: Uint8Array | null;
}

/** The maximum size of a record's length, attributes, timestamp and offset (DefaultRecord.MAX_RECORD_OVERHEAD). */
const maxRecordOverheadBytes = 21;

/** Shared by all records without headers. */
export const noHeaders: readonly Header[] = [];

/** Maximum size of a batch with only this record, bytes (AbstractRecords.estimateSizeInBytesUpperBound). */
export function serializedSize(
  key: Uint8Array | null,
  value: Uint8Array | null,
  headers: readonly Header[] = noHeaders,
): number {
  return batchOverheadBytes + maxRecordOverheadBytes + fieldSize(key) + fieldSize(value) + headersSize(headers);
}

const attributesBytes = 1;

/** The size of a record without its length field, bytes. */
export function bodySize(
  timestampDelta: number,
  offsetDelta: number,
  key: Uint8Array | null,
  value: Uint8Array | null,
  headers: readonly Header[],
): number {
  return (
    attributesBytes +
    varintSize(timestampDelta) +
    varintSize(offsetDelta) +
    fieldSize(key) +
    fieldSize(value) +
    headersSize(headers)
  );
}

function headersSize(headers: readonly Header[]): number {
  let size = varintSize(headers.length);
  for (const { key, value } of headers) size += fieldSize(toBytes(key)) + fieldSize(value);
  return size;
}

function fieldSize(value: Uint8Array | null): number {
  // Null is written as the length -1, which needs one byte.
  return value === null ? 1 : varintSize(value.length) + value.length;
}

/** The size of a signed number as a varint with zigzag encoding, bytes. */
export function varintSize(value: number): number {
  // Nearly all numbers of a record are this small.
  if (value >= 0 && value < 8192) return value < 64 ? 1 : 2;
  let rest = value < 0 ? -2 * value - 1 : 2 * value;
  let size = 1;
  for (; rest > 127; size++) rest = Math.floor(rest / 128);
  return size;
}
