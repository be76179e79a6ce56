import { toBytes, toText } from '../bytes';
import { decompress } from './compression';
import { batchOverheadBytes, CorruptBatchError, type RecordBatch } from './recordBatch';
import { bodySize, type Header, noHeaders, serializedSize, varintSize } from './recordFields';
import { asTimestamp, datedMs, type Timestamp } from './timestamp';

/** A record of a log, as a consumer gets it. */
export interface LogRecord {
  readonly offset: number;
  readonly timestampMs: Timestamp;
  /** True if the leader set the timestamp (TimestampType.LOG_APPEND_TIME). */
  readonly hasAppendTime?: boolean;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly Header[];
}

/** Builds the records of one batch, encoded as in org.apache.kafka.common.record.DefaultRecord. */
export class BatchBuilder {
  private buffer: Uint8Array;
  private length = 0;
  recordCount = 0;
  baseTimestampMs = asTimestamp(0);
  maxTimestampMs = asTimestamp(0);

  /**
   * @param batchSize maximum size with the header (batch.size). `add` raises this limit if the first record is larger
   * @param fixedBaseMs base of the timestamps. Default: the first record's timestamp
   * @param compressionRatio expected size of a byte after compression, to estimate whether the batch is full
   */
  constructor(
    private batchSize: number,
    private readonly fixedBaseMs?: number,
    private readonly compressionRatio = 1,
  ) {
    this.buffer = new Uint8Array(Math.max(64, Math.min(batchSize, 1 << 14)));
  }

  /** Adds a record. Returns false if the batch is full. By default offsets are consecutive. */
  add(
    timestampMs: number,
    key: Uint8Array | null,
    value: Uint8Array | null,
    headers: readonly Header[] = noHeaders,
    offsetDelta = this.recordCount,
  ): boolean {
    if (this.recordCount === 0) {
      this.baseTimestampMs = asTimestamp(this.fixedBaseMs ?? timestampMs);
      this.maxTimestampMs = asTimestamp(timestampMs);
      // The limit grows to the estimated size of a large first record. If the estimate is too high, more records fit.
      this.batchSize = Math.max(this.batchSize, serializedSize(key, value, headers));
    }
    const delta = timestampMs - datedMs(this.baseTimestampMs);
    const bodyBytes = bodySize(delta, offsetDelta, key, value, headers);
    const size = varintSize(bodyBytes) + bodyBytes;
    const written = batchOverheadBytes + Math.floor(Math.fround(this.length * this.compressionRatio));
    if (this.recordCount > 0 && written + size > this.batchSize) return false;
    this.reserve(size);
    this.varint(bodyBytes);
    this.buffer[this.length++] = 0; // The record's attributes, which Kafka does not use.
    this.varint(delta);
    this.varint(offsetDelta);
    this.bytes(key);
    this.bytes(value);
    this.varint(headers.length);
    for (const header of headers) {
      this.bytes(toBytes(header.key));
      this.bytes(header.value);
    }
    this.recordCount++;
    if (timestampMs > datedMs(this.maxTimestampMs)) this.maxTimestampMs = asTimestamp(timestampMs);
    return true;
  }

  records(): Uint8Array {
    return this.buffer.subarray(0, this.length);
  }

  private reserve(size: number): void {
    if (this.length + size <= this.buffer.length) return;
    const larger = new Uint8Array(Math.max(this.buffer.length * 2, this.length + size));
    larger.set(this.records());
    this.buffer = larger;
  }

  private bytes(value: Uint8Array | null): void {
    if (value === null) {
      this.varint(-1);
      return;
    }
    this.varint(value.length);
    this.buffer.set(value, this.length);
    this.length += value.length;
  }

  /** ByteUtils.writeVarint and writeVarlong: zigzag encoding with seven bits per byte. */
  private varint(value: number): void {
    let rest = value < 0 ? -2 * value - 1 : 2 * value;
    while (rest > 127) {
      this.buffer[this.length++] = (rest & 127) | 128;
      rest = Math.floor(rest / 128);
    }
    this.buffer[this.length++] = rest;
  }
}

/**
 * Decodes the records of a batch, as many as it declares. Damaged records cause an error, never an endless loop.
 * @throws CorruptBatchError with the messages of org.apache.kafka.common.record.DefaultRecord and DefaultRecordBatch
 */
export function* decodeRecords(
  batch: Pick<RecordBatch, 'records' | 'baseOffset' | 'lastOffset' | 'baseTimestampMs'> &
    Partial<Pick<RecordBatch, 'recordCount' | 'compression' | 'hasAppendTime' | 'maxTimestampMs'>>,
): Iterable<LogRecord> {
  const bytes = decompress(batch.compression ?? 0, batch.records);
  let position = 0;
  const varint = (): number => {
    let value = 0;
    for (let factor = 1; factor <= maxFactor; factor *= 128) {
      if (position >= bytes.length) throw invalidRecordError('Found invalid record structure');
      const byte = bytes[position++]!;
      value += (byte & 127) * factor;
      if (byte < 128) return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
    }
    throw invalidRecordError('Found invalid record structure');
  };
  const readBytes = (): Uint8Array | null => {
    const length = varint();
    if (length < 0) return null;
    if (position + length > bytes.length) throw invalidRecordError('Found invalid record structure');
    position += length;
    return bytes.subarray(position - length, position);
  };
  const count = batch.recordCount ?? batch.lastOffset - batch.baseOffset + 1;
  if (count < 0) throw invalidRecordError(`Found invalid record count ${count} in magic v2 batch`);
  for (let read = 1; read <= count; read++) {
    requireSize(bytes, position);
    const size = varint();
    if (size > bytes.length - position) throw new TruncatedRecordError(size, bytes.length - position);
    const bodyStart = position++; // Skips the attributes.
    const createTimeMs = asTimestamp(datedMs(batch.baseTimestampMs) + varint());
    const timestampMs = batch.hasAppendTime ? batch.maxTimestampMs! : createTimeMs;
    const offset = batch.baseOffset + varint();
    const key = readBytes();
    const value = readBytes();
    const headerCount = varint();
    if (headerCount < 0) throw invalidRecordError(`Found invalid number of record headers ${headerCount}`);
    if (headerCount > bytes.length - position)
      throw invalidRecordError(
        `Found invalid number of record headers. ${headerCount} is larger than the remaining size of the buffer`,
      );
    const headers =
      headerCount === 0
        ? noHeaders
        : Array.from({ length: headerCount }, () => ({
            key: toText(readBytes() ?? new Uint8Array()),
            value: readBytes(),
          }));
    const readSize = position - bodyStart;
    if (readSize !== size)
      throw invalidRecordError(
        `Invalid record size: expected to read ${size} bytes in record payload, but instead read ${readSize}`,
      );
    if (read === count && position < bytes.length) throw invalidRecordError(recordsRemainMessage);
    yield { offset, timestampMs, key, value, headers };
  }
}

/** The error if bytes remain after the last record. Kafka 2.8 also prints it for a record that is cut off. */
export const recordsRemainMessage = 'Incorrect declared batch size, records still remaining in file';

const maxVarintBytes = 5;
/**
 * The factor of a varlong's eighth byte, the last one that we read. Kafka allows ten bytes. Eight are enough here,
 * because our numbers are below 2^53.
 */
const maxFactor = 128 ** 7;

/** Checks that bytes remain at `start`, and that the varint with the record's size is not too long. */
function requireSize(bytes: Uint8Array, start: number): void {
  if (start >= bytes.length) throw invalidRecordError('Incorrect declared batch size, premature EOF reached');
  let bits = 0;
  for (let index = 0; index < maxVarintBytes; index++) {
    const byte = bytes[start + index];
    if (byte === undefined || byte < 128) return;
    bits |= (byte & 127) << (7 * index);
  }
  throw new CorruptBatchError(
    `Varint is too long, the most significant bit in the 5th byte is set, converted value: ` +
      `${(bits >>> 0).toString(16)}`,
    'java.lang.IllegalArgumentException',
  );
}

/** A record declares more bytes than its batch has left. */
export class TruncatedRecordError extends CorruptBatchError {
  constructor(size: number, left: number) {
    super(
      `Invalid record size: expected ${size} bytes in record payload, but instead the buffer has only ${left} ` +
        `remaining bytes.`,
      invalidRecordException,
    );
  }
}

const invalidRecordException = 'org.apache.kafka.common.InvalidRecordException';

function invalidRecordError(message: string): CorruptBatchError {
  return new CorruptBatchError(message, invalidRecordException);
}

/** Returns a batch's records. It stops without an error before the first damaged record. */
export function* recordsBeforeDamage(batch: Parameters<typeof decodeRecords>[0]): Iterable<LogRecord> {
  try {
    yield* decodeRecords(batch);
  } catch (error) {
    if (!(error instanceof CorruptBatchError)) throw error;
  }
}
