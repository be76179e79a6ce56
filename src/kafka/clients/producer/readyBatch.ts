import type { JavaException } from '../../../base/jvm/exception';
import { decodeBatches } from '../../../base/protocol/recordBatch';
import { BatchBuilder, decodeRecords } from '../../../base/protocol/records';
import { datedMs } from '../../../base/protocol/timestamp';
import type { RecordErrorLookup } from './refusedBatch';

/**
 * The position of a written record; the offset is -1 if the producer does not know it
 * (org.apache.kafka.clients.producer.RecordMetadata).
 */
export interface RecordMetadata {
  readonly partition: number;
  readonly offset: number;
}

/** Called once for each record. `thrown` is undefined if the producer considers the record written. */
export type SendCallback = (thrown: JavaException | undefined, written?: RecordMetadata) => void;

/** A full or flushed batch. */
export interface ReadyBatch {
  readonly topic: string;
  readonly partition: number;
  readonly builder: BatchBuilder;
  /** When the batch was created (`ClientClock.ownMs`). */
  readonly createdMs: number;
  /** The cluster time (ms) at which the producer got the first record. */
  readonly firstRecordMs: number;
  readonly callbacks: readonly SendCallback[];
  /** The batch is a part of one that was too large. */
  readonly isPart?: true;
}

/** CompressionRatioEstimator.COMPRESSION_RATE_ESTIMATION_FACTOR, a float */
const estimationFactor = Math.fround(1.05);

/**
 * Starts a new batch. If it will be compressed, its capacity is 5 % smaller, because data that does not compress grows.
 * Kafka improves this estimate from earlier batches. That is not simulated, because it depends on thread timing.
 * @param compression the codec's number; 0 means no compression
 */
export function newBatch(batchSize: number, compression: number): BatchBuilder {
  // Without `fixedBaseMs`, the batch's base timestamp is that of its first record.
  return new BatchBuilder(batchSize, /* fixedBaseMs */ undefined, compression === 0 ? 1 : estimationFactor);
}

/** Calls the callback of each record: with its offset, or with the error. */
export function finishBatch(batch: ReadyBatch, errorOfRecord: RecordErrorLookup | undefined, baseOffset = -1): void {
  const { partition, callbacks } = batch;
  for (const [index, callback] of callbacks.entries())
    if (errorOfRecord) callback(errorOfRecord(index));
    else callback(undefined, { partition, offset: baseOffset < 0 ? -1 : baseOffset + index });
}

/**
 * ProducerBatch.split: distributes the records of a batch to new ones of at most `partBytes`, with at least one record
 * each.
 * @param bytes the batch as it was sent
 */
export function splitBatch(batch: ReadyBatch, bytes: Uint8Array, partBytes: number): readonly ReadyBatch[] {
  const parts: { readonly builder: BatchBuilder; readonly callbacks: SendCallback[] }[] = [];
  const sentBatches = Array.from(decodeBatches(bytes, /* checksCrcs */ false));
  const records = sentBatches.flatMap((each) => Array.from(decodeRecords(each)));
  for (const [index, { timestampMs, key, value, headers }] of records.entries()) {
    let part = parts.at(-1);
    if (!part?.builder.add(datedMs(timestampMs), key, value, headers)) {
      part = { builder: newBatch(partBytes, sentBatches[0]!.compression), callbacks: [] };
      part.builder.add(datedMs(timestampMs), key, value, headers);
      parts.push(part);
    }
    part.callbacks.push(batch.callbacks[index]!);
  }
  return parts.map((part) => ({ ...batch, ...part, isPart: true }));
}
