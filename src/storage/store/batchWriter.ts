import { appendTimeFlag } from '../../base/protocol/recordBatch';
import type { CleanedBatch, StoredBatch } from '../../sim/model/log';
import { storedFormOf } from './batchRecipe';
import type { Statements } from './connection';

interface PartitionKey {
  /** The number that identifies the topic in the tables of the cluster's file. */
  readonly topicKey: number;
  readonly partition: number;
}

/**
 * Stores the batch of an AppendRecord.
 * @param recordOffset the offset that this AppendRecord will get in the cluster's history
 */
export function insertBatch(
  file: Statements,
  { topicKey, partition }: PartitionKey,
  batch: StoredBatch,
  recordOffset: number,
): void {
  file
    .sql(`INSERT INTO batch (topic, partition, leader_epoch, base_offset, last_offset, record, base_timestamp_ms,
         max_timestamp_ms, producer_id, producer_epoch, base_sequence, transactional, control, acks, bytes, segment,
         position, compression, checksum, records)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`)
    .run(
      topicKey,
      partition,
      batch.leaderEpoch,
      batch.baseOffset,
      batch.lastOffset,
      recordOffset,
      batch.baseTimestampMs,
      batch.maxTimestampMs,
      batch.producerId,
      batch.producerEpoch,
      batch.baseSequence,
      Number(batch.isTransactional),
      batch.control,
      batch.acks,
      batch.records.length,
      batch.segment,
      batch.position,
      // As in Kafka's batch attributes, one bit beside the codec marks the timestamp type LogAppendTime.
      batch.compression | (batch.hasAppendTime ? appendTimeFlag : 0),
      batch.checksum,
      storedFormOf(batch),
    );
}

/**
 * Stores a batch as log compaction has left it.
 * @param recordOffset the offset that the record about this compaction will get in the cluster's history. It is stored
 * in the column `cleaning`
 */
export function insertCleanedBatch(
  file: Statements,
  { topicKey, partition }: PartitionKey,
  batch: CleanedBatch,
  recordOffset: number,
): void {
  file
    .sql(`INSERT INTO cleaned_batch (cleaning, topic, partition, leader_epoch, base_offset, record_count,
         base_timestamp_ms, max_timestamp_ms, delete_horizon_ms, bytes, checksum, records)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`)
    .run(
      recordOffset,
      topicKey,
      partition,
      batch.leaderEpoch,
      batch.baseOffset,
      batch.recordCount,
      batch.baseTimestampMs,
      batch.maxTimestampMs,
      batch.deleteHorizonMs,
      batch.records.length,
      batch.checksum,
      batch.records,
    );
}
