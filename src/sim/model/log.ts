import type { Acks } from '../../base/protocol/fields';
import type { Timestamp } from '../../base/protocol/timestamp';

// The logs of replicas. An entry of a log is identified by its partition, leader epoch and offset. It is stored only
// once, even if several replicas have it.

/** From `startOffset` on, a log's entries have this leader epoch. Kafka stores this in leader-epoch-checkpoint. */
export interface EpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}

/**
 * One replica's log. Replicas share the stored entries. `lineage`, `startOffset` and `endOffset` define which entries
 * this replica has.
 */
export interface ReplicaLog {
  readonly broker: number;
  /** First offset that may be read (log start offset). */
  readonly startOffset: number;
  /** Offset of the next record (LEO). */
  readonly endOffset: number;
  /** The high watermark that this replica knows. A follower learns it one fetch after the leader. */
  readonly highWatermark: number;
  /**
   * This follower's LEO as the leader knows it from the last fetch. If a new leader has records above its high
   * watermark, the value is -1 (unknown) until the follower's first fetch from that leader.
   */
  readonly fetchedOffset: number;
  /** The start offset of each leader epoch in this log, in ascending order. Epochs without entries are left out. */
  readonly lineage: readonly EpochStart[];
  /** Base offset of its oldest segment. Older segment files are deleted. */
  readonly firstSegment: number;
  /** The result of the log's last cleaning; null before the first one. */
  readonly cleaned: CleanedLog | null;
  /**
   * The end offset and size of the real log, if `kafka-lab init --like` copied this log from a real cluster. The
   * records were not copied.
   */
  readonly original?: { readonly endOffset: number; readonly bytes: number };
}

/** The state of a log after a cleaning. A cleaning is one run of the log cleaner. It removes or shortens batches. */
export interface CleanedLog {
  /** Number of the last cleaning: the offset of its record in the history. */
  readonly cleaning: number;
  /** First dirty offset, as in cleaner-offset-checkpoint. */
  readonly endOffset: number;
  /** Base offsets of the cleaned segments, in order. A cleaning merges small segments into larger ones. */
  readonly segments: readonly number[];
}

/** Records that retention or a DeleteRecords request removed from a partition's log. */
export interface Deletion {
  /** Offset of the first removed record. */
  readonly fromOffset: number;
  /** Offset of the first remaining record. */
  readonly endOffset: number;
  /** The configuration that caused the deletion. Missing if a client asked for it. */
  readonly config?: { readonly name: string; readonly value: string };
}

/** The result of a cleaning: it removed this number of `records` below `endOffset` from a partition's log. */
export interface Compaction {
  readonly records: number;
  readonly endOffset: number;
}

/** Records that a follower removed from the end of its log, because its leader does not have them. */
export interface Truncation {
  readonly broker: number;
  /** Offset of the first removed record. */
  readonly fromOffset: number;
  /** The follower's log end offset before the truncation. */
  readonly endOffset: number;
}

/** The header of a produced batch: org.apache.kafka.common.record.DefaultRecordBatch. */
export interface BatchHeader {
  readonly leaderEpoch: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  /** Greatest timestamp of its records, ms. */
  readonly maxTimestampMs: Timestamp;
  readonly baseTimestampMs: Timestamp;
  /** -1 without idempotence. */
  readonly producerId: number;
  readonly producerEpoch: number;
  /** -1 without idempotence. */
  readonly baseSequence: number;
  readonly isTransactional: boolean;
  /** 'none' for a batch with data. Otherwise the batch is a transaction's end marker. */
  readonly control: 'none' | 'commit' | 'abort';
  /** The `acks` of the request that wrote the batch. Kafka's header does not have this field. */
  readonly acks: Acks;
}

/** A batch with its records, encoded as Kafka does (message format v2, without the batch's header). */
export interface StoredBatch extends BatchHeader {
  /** The encoded records, compressed if the batch is. */
  readonly records: Uint8Array;
  /** The number of the codec, 0 to 4: none, gzip, snappy, lz4, zstd. */
  readonly compression: number;
  /** If true, the leader set `maxTimestampMs`, and all records have it (message.timestamp.type=LogAppendTime). */
  readonly hasAppendTime: boolean;
  /** Smaller than the batch's range of offsets if a cleaning removed records. */
  readonly recordCount: number;
  /** Until this time (ms) a cleaned batch keeps its tombstones (KIP-534); null before a cleaning has found them. */
  readonly deleteHorizonMs: number | null;
  /** Base offset of the segment to which the leader appended the batch. */
  readonly segment: number;
  /** The number of bytes before the batch in that segment. */
  readonly position: number;
  /** CRC-32C of the header's fields and the records, computed when the batch was written. */
  readonly checksum: number;
}

/** A batch after a cleaning. A `recordCount` of -1 means that the cleaning removed the whole batch. */
export type CleanedBatch = Pick<
  StoredBatch,
  | 'leaderEpoch'
  | 'baseOffset'
  | 'recordCount'
  | 'baseTimestampMs'
  | 'maxTimestampMs'
  | 'deleteHorizonMs'
  | 'checksum'
  | 'records'
>;

export function emptyLog(broker: number): ReplicaLog {
  return {
    broker,
    startOffset: 0,
    endOffset: 0,
    highWatermark: 0,
    fetchedOffset: 0,
    lineage: [],
    firstSegment: 0,
    cleaned: null,
  };
}

/**
 * The size (bytes) that a copied log had in the real cluster (see `ReplicaLog.original`). It is 0 after all copied
 * offsets were deleted, and while the log ends before the end of the real log.
 */
export function originalBytes({ original, firstSegment, endOffset }: ReplicaLog): number {
  if (!original || endOffset < original.endOffset) return 0;
  // If the real offsets are unknown, a log has only one. A follower then has bytes while its log still ends at 0.
  return firstSegment < Math.max(original.endOffset, 1) ? original.bytes : 0;
}
