import { concatBytes } from '../../../base/bytes';
import { encodeMessage } from '../../../base/protocol/flexibleMessage';
import { encodeMetadataRecord, type MetadataRecord, snapshotHeader } from '../../../base/protocol/metadataRecords';
import { batchOverheadBytes, plainBatch, type RecordBatch } from '../../../base/protocol/recordBatch';
import { BatchBuilder } from '../../../base/protocol/records';
import { asTimestamp } from '../../../base/protocol/timestamp';
import { type ControlRecord, controlBatch } from './controlBatch';

/** RaftSnapshotWriter writes records in lists of this size, and never splits a list. */
const recordsPerList = 1024;
/** KafkaRaftClient.MAX_BATCH_SIZE_BYTES */
const maxBatchBytes = 8 * 1024 * 1024;

/** The data for a snapshot's header and footer. */
export interface SnapshotFrame {
  readonly epoch: number;
  /** Time of writing, ms. */
  readonly timeMs: number;
  /** Timestamp (ms) of the last record in the snapshot; 0 if it has none. */
  readonly lastContainedMs: number;
  /** The control records with kraft.version and the voters, if the quorum is dynamic. */
  readonly quorum?: readonly ControlRecord[];
}

/**
 * Creates the batches of a snapshot file, with header and footer (org.apache.kafka.snapshot.RecordsSnapshotWriter).
 * Kafka writes its buffer as soon as the buffer has a complete batch. The header is such a batch, so the first list of
 * records is written immediately, as a batch of its own. The same happens to the first list after a full batch.
 */
export function* snapshotBatches(frame: SnapshotFrame, records: Iterable<MetadataRecord>): Iterable<RecordBatch> {
  const { epoch, timeMs, lastContainedMs: lastContainedLogTimestamp, quorum = [] } = frame;
  const header = encodeMessage(snapshotHeader, { lastContainedLogTimestamp });
  yield controlBatch({ offset: 0, epoch, timeMs }, ['SNAPSHOT_HEADER', header], ...quorum);
  let offset = 1 + quorum.length;
  let lists: Uint8Array[] = [];
  let size = 0;
  let recordCount = 0;
  const flush = function* (): Iterable<RecordBatch> {
    if (recordCount === 0) return;
    const batch = { baseOffset: offset, leaderEpoch: epoch, isControl: false, recordCount };
    yield plainBatch({
      ...batch,
      baseTimestampMs: asTimestamp(timeMs),
      maxTimestampMs: asTimestamp(timeMs),
      records: concatBytes(lists),
    });
    offset += recordCount;
    [lists, size, recordCount] = [[], 0, 0];
  };
  let mustFlush = true; // True for the first list after the header, and for the first list after a full batch.
  for (const values of listsOf(records)) {
    let bytes = encodeList(values, timeMs, recordCount);
    if (recordCount > 0 && batchOverheadBytes + size + bytes.length > maxBatchBytes) {
      yield* flush();
      bytes = encodeList(values, timeMs, 0);
      mustFlush = true;
    }
    lists.push(bytes);
    size += bytes.length;
    recordCount += values.length;
    if (mustFlush) yield* flush();
    mustFlush = false;
  }
  yield* flush();
  // The footer is a message without fields.
  yield controlBatch({ offset, epoch, timeMs }, ['SNAPSHOT_FOOTER', encodeMessage({}, {})]);
}

/** The bytes of the records, grouped into the lists that are written together. */
function* listsOf(records: Iterable<MetadataRecord>): Iterable<readonly Uint8Array[]> {
  let list: Uint8Array[] = [];
  for (const record of records) {
    list.push(encodeMetadataRecord(record));
    if (list.length < recordsPerList) continue;
    yield list;
    list = [];
  }
  if (list.length > 0) yield list;
}

/** Encodes records. `firstOffsetDelta` is the number of earlier records in their batch. */
function encodeList(values: readonly Uint8Array[], timeMs: number, firstOffsetDelta: number): Uint8Array {
  const builder = new BatchBuilder(Number.MAX_SAFE_INTEGER);
  for (const [index, value] of values.entries())
    builder.add(timeMs, /* key */ null, value, /* headers */ undefined, firstOffsetDelta + index);
  return builder.records();
}
