import { concatBytes, dataView } from '../bytes';
import { crc32c } from './crc32c';
import { asTimestamp, datedMs, type Timestamp } from './timestamp';

/** Bytes of a batch before its records (DefaultRecordBatch.RECORD_BATCH_OVERHEAD). */
export const batchOverheadBytes = 61;

/** A batch of message format v2 (org.apache.kafka.common.record.DefaultRecordBatch), header and records. */
export interface RecordBatch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  /** -1 in a batch from a producer. The leader writes its own epoch. */
  readonly leaderEpoch: number;
  /** The codec: 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd. */
  readonly compression: number;
  readonly isTransactional: boolean;
  /** Whether the batch has control records, such as a transaction's end marker. */
  readonly isControl: boolean;
  readonly baseTimestampMs: Timestamp;
  readonly maxTimestampMs: Timestamp;
  /** The leader set `maxTimestampMs`, and it is the timestamp of every record (TimestampType.LOG_APPEND_TIME). */
  readonly hasAppendTime?: boolean;
  /** Without idempotence, this field and the next two are -1. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly recordCount: number;
  /** Compaction keeps the batch's tombstones until this time (KIP-534). The header stores it as the base timestamp. */
  readonly deleteHorizonMs?: number | null;
  /** The encoded records, after compression. */
  readonly records: Uint8Array;
  /** The CRC-32C that is stored in the header. It covers the bytes from the attributes to the end of the batch. */
  readonly checksum: number;
}

export type ChecksumFields = Omit<RecordBatch, 'leaderEpoch' | 'checksum'>;

const corruptRecordException = 'org.apache.kafka.common.errors.CorruptRecordException';

/** The bytes are not a whole batch, or do not match its checksum. The message is Kafka's. */
export class CorruptBatchError extends Error {
  constructor(
    message: string,
    /** The Java class of the exception. */
    readonly exception: string = corruptRecordException,
  ) {
    super(message);
  }
}

/** The version of the message format. Kafka calls it the magic byte. */
const magic = 2;
const compressionMask = 0x07;
/** The bit in a batch's attributes for timestamps that the leader set. */
export const appendTimeFlag = 0x08;
const transactionalFlag = 0x10;
const controlFlag = 0x20;
const deleteHorizonFlag = 0x40;

/**
 * The byte positions of a batch's fields. The checksum covers the bytes from `attributes` to the end of the batch. The
 * field `length` counts the bytes from `leaderEpoch` to the end. The base offset is at position 0.
 */
const fieldAt = {
  length: 8,
  leaderEpoch: 12,
  magic: 16,
  checksum: 17,
  attributes: 21,
  lastOffsetDelta: 23,
  baseTimestamp: 27,
  maxTimestamp: 35,
  producerId: 43,
  producerEpoch: 51,
  baseSequence: 53,
  recordCount: 57,
} as const;

/** Encodes a batch. Without `checksum`, it calculates the checksum from the batch. */
export function encodeBatch(batch: Omit<RecordBatch, 'checksum'>, checksum = batchChecksum(batch)): Uint8Array {
  return concatBytes([encodeBatchHeader(batch, checksum), batch.records]);
}

export function encodeBatchHeader(batch: Omit<RecordBatch, 'checksum'>, checksum: number): Uint8Array {
  const bytes = new Uint8Array(batchOverheadBytes);
  const fields = dataView(bytes);
  fields.setBigInt64(0, toBigIntOrZero(batch.baseOffset));
  fields.setInt32(fieldAt.length, batchSize(batch) - fieldAt.leaderEpoch);
  fields.setInt32(fieldAt.leaderEpoch, batch.leaderEpoch);
  fields.setInt8(fieldAt.magic, magic);
  fields.setUint32(fieldAt.checksum, checksum);
  bytes.set(checksummedHeader(batch), fieldAt.attributes);
  return bytes;
}

/** Returns 0 for a value from a damaged file that is not an integer. The checksum reveals the damage. */
function toBigIntOrZero(value: number): bigint {
  return Number.isSafeInteger(value) ? BigInt(value) : 0n;
}

/** Size of a batch on disk and on the wire, bytes. */
export function batchSize({ records }: Pick<RecordBatch, 'records'>): number {
  return batchOverheadBytes + records.length;
}

type PlainFields = Pick<
  RecordBatch,
  'baseOffset' | 'leaderEpoch' | 'isControl' | 'baseTimestampMs' | 'maxTimestampMs' | 'recordCount' | 'records'
>;

/** A batch without a producer id and without compression, such as one of the metadata log. */
export function plainBatch(batch: PlainFields): RecordBatch {
  const allFields = {
    ...batch,
    lastOffset: batch.baseOffset + batch.recordCount - 1,
    compression: 0, // none
    isTransactional: false,
    producerId: -1,
    producerEpoch: -1,
    baseSequence: -1,
  };
  return { ...allFields, checksum: batchChecksum(allFields) };
}

/** The CRC-32C of a batch, from its attributes to the end of its records. */
export function batchChecksum(batch: ChecksumFields): number {
  return crc32c([checksummedHeader(batch), batch.records]);
}

/** Checks that a batch matches its checksum (DefaultRecordBatch.ensureValid). @throws CorruptBatchError */
export function requireIntact(batch: RecordBatch): void {
  requireChecksum(batch.checksum, batchChecksum(batch));
}

function requireChecksum(stored: number, computed: number): void {
  if (computed !== stored)
    throw new CorruptBatchError(`Record is corrupt (stored crc = ${stored}, computed crc = ${computed})`);
}

/** Kafka's name for the type of a batch's or a record's timestamp (TimestampType). */
export function timestampType({ hasAppendTime }: { readonly hasAppendTime?: boolean }): string {
  return hasAppendTime ? 'LogAppendTime' : 'CreateTime';
}

/** Whether a batch matches its checksum. */
export function isIntact(batch: RecordBatch): boolean {
  return batchChecksum(batch) === batch.checksum;
}

function checksummedHeader(batch: ChecksumFields): Uint8Array {
  const bytes = new Uint8Array(batchOverheadBytes - fieldAt.attributes);
  const fields = dataView(bytes);
  const attributes =
    batch.compression |
    (batch.hasAppendTime ? appendTimeFlag : 0) |
    (batch.isTransactional ? transactionalFlag : 0) |
    (batch.isControl ? controlFlag : 0) |
    (typeof batch.deleteHorizonMs === 'number' ? deleteHorizonFlag : 0);
  const relative = (field: number) => field - fieldAt.attributes;
  fields.setInt16(0, attributes);
  fields.setInt32(relative(fieldAt.lastOffsetDelta), batch.lastOffset - batch.baseOffset);
  fields.setBigInt64(relative(fieldAt.baseTimestamp), toBigIntOrZero(datedMs(batch.baseTimestampMs)));
  fields.setBigInt64(relative(fieldAt.maxTimestamp), toBigIntOrZero(datedMs(batch.maxTimestampMs)));
  fields.setBigInt64(relative(fieldAt.producerId), toBigIntOrZero(batch.producerId));
  fields.setInt16(relative(fieldAt.producerEpoch), batch.producerEpoch);
  fields.setInt32(relative(fieldAt.baseSequence), batch.baseSequence);
  fields.setInt32(relative(fieldAt.recordCount), batch.recordCount);
  return bytes;
}

/**
 * Decodes consecutive batches. It ignores an incomplete last one, because fetches may end with a part of a batch.
 * @throws CorruptBatchError
 */
export function* decodeBatches(bytes: Uint8Array, checksCrcs = true): Iterable<RecordBatch> {
  const fields = dataView(bytes);
  for (let start = 0; start + batchOverheadBytes <= bytes.length; ) {
    const size = fieldAt.leaderEpoch + fields.getInt32(start + fieldAt.length);
    // The 14 in Kafka's message is the smallest size of a record in the oldest message format, v0.
    if (size < batchOverheadBytes)
      throw new CorruptBatchError(
        `Record size ${size - fieldAt.leaderEpoch} is less than the minimum record overhead (14)`,
      );
    if (start + size > bytes.length) return;
    yield decodeBatch(bytes.subarray(start, start + size), checksCrcs);
    start += size;
  }
}

function decodeBatch(bytes: Uint8Array, checksCrcs: boolean): RecordBatch {
  if (bytes[fieldAt.magic] !== magic)
    throw new CorruptBatchError(`Invalid magic found in record: ${bytes[fieldAt.magic]}`);
  const fields = dataView(bytes);
  const checksum = fields.getUint32(fieldAt.checksum);
  if (checksCrcs) requireChecksum(checksum, crc32c([bytes.subarray(fieldAt.attributes)]));
  const attributes = fields.getInt16(fieldAt.attributes);
  const baseOffset = Number(fields.getBigInt64(0));
  const baseTimestampMs = Number(fields.getBigInt64(fieldAt.baseTimestamp));
  return {
    baseOffset,
    lastOffset: baseOffset + fields.getInt32(fieldAt.lastOffsetDelta),
    leaderEpoch: fields.getInt32(fieldAt.leaderEpoch),
    compression: attributes & compressionMask,
    hasAppendTime: (attributes & appendTimeFlag) !== 0,
    isTransactional: (attributes & transactionalFlag) !== 0,
    isControl: (attributes & controlFlag) !== 0,
    baseTimestampMs: asTimestamp(baseTimestampMs),
    ...((attributes & deleteHorizonFlag) !== 0 && { deleteHorizonMs: baseTimestampMs }),
    maxTimestampMs: asTimestamp(Number(fields.getBigInt64(fieldAt.maxTimestamp))),
    producerId: Number(fields.getBigInt64(fieldAt.producerId)),
    producerEpoch: fields.getInt16(fieldAt.producerEpoch),
    baseSequence: fields.getInt32(fieldAt.baseSequence),
    recordCount: fields.getInt32(fieldAt.recordCount),
    records: bytes.subarray(batchOverheadBytes),
    checksum,
  };
}
