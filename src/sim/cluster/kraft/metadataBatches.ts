import { encodeMetadataRecord } from '../../../base/protocol/metadataRecords';
import { plainBatch, type RecordBatch } from '../../../base/protocol/recordBatch';
import { BatchBuilder } from '../../../base/protocol/records';
import type { ClusterView } from '../../model/turn';
import { controlBatch } from './controlBatch';
import { controlRecordOf, isControlEntry } from './controlEntries';
import { metadataEndOffset, noOpIntervalMs } from './metadataLog';
import { type MetadataEntry, readMetadataLog } from './readMetadataLog';
import { toMetadataRecord } from './toMetadataRecord';

/** An idle quorum writes two NoOpRecords a second. At most this many consecutive ones are returned. */
const maxNoOps = 1000;

type FieldValue = MetadataEntry['fields'][string];

export interface MetadataBatch extends RecordBatch {
  /** Some NoOpRecords before this batch were left out because of `maxNoOps`. The log itself has no gap there. */
  readonly hasOmittedNoOpsBefore?: boolean;
}

/** Records that always start a new operation of the controller, even if the previous record has the same time. */
const operationStartTypes: ReadonlySet<string> = new Set([
  'LeaderChangeMessage',
  'RegisterControllerRecord',
  'RegisterBrokerRecord',
  'BrokerRegistrationChangeRecord',
  'UnregisterBrokerRecord',
  'TopicRecord',
  'RemoveTopicRecord',
  'ProducerIdsRecord',
]);

/** The batches of the metadata log up to a time (ms). One operation of the controller is one batch. */
export function* metadataBatches(view: ClusterView, untilMs = view.nowMs): Iterable<MetadataBatch> {
  const entries = readMetadataLog(view);
  const epochByBrokerId = new Map<FieldValue, FieldValue>();
  let nextOffset = 0;
  let epoch = 0;
  let lastMs = 0;
  let operation: MetadataEntry[] = [];
  const flush = function* () {
    if (operation.length > 0) yield batchOf(view, operation);
    operation = [];
  };
  for (const entry of entries) {
    if (entry.timeMs > untilMs) break;
    const [first] = operation;
    const continuesBatch =
      first &&
      isControlEntry(view, first) === isControlEntry(view, entry) &&
      first.timeMs === entry.timeMs &&
      entry.offset === nextOffset;
    // Voters change one at a time, so each change is an operation.
    const isNextVoterChange = entry.type === 'VotersRecord' && operation.at(-1)?.type === entry.type;
    if (!continuesBatch || isNextVoterChange || operationStartTypes.has(entry.type)) yield* flush();
    // The NoOpRecords before this entry still have the epoch of the previous entry.
    yield* noOps(view, { ...entry, epoch }, nextOffset);
    nextOffset = entry.offset + 1;
    epoch = entry.epoch;
    lastMs = entry.timeMs;
    // In Kafka every record about a broker has the broker's epoch. The history stores it only with the registration.
    const { brokerId = null } = entry.fields;
    const { brokerEpoch = epochByBrokerId.get(brokerId) } = entry.fields;
    if (brokerId !== null) epochByBrokerId.set(brokerId, brokerEpoch ?? -1);
    operation.push(brokerEpoch === undefined ? entry : { ...entry, fields: { ...entry.fields, brokerEpoch } });
  }
  yield* flush();
  const isUpToNow = untilMs >= view.nowMs;
  const offset = isUpToNow ? metadataEndOffset(view) : nextOffset + Math.floor((untilMs - lastMs) / noOpIntervalMs);
  yield* noOps(view, { offset, timeMs: untilMs, epoch }, nextOffset);
}

/** Creates the NoOpRecords from `fromOffset` to `offset` (exclusive). The cluster's history does not store them. */
function* noOps(
  view: ClusterView,
  { offset, timeMs, epoch }: Pick<MetadataEntry, 'offset' | 'timeMs' | 'epoch'>,
  fromOffset: number,
): Iterable<MetadataBatch> {
  const first = Math.max(fromOffset, offset - maxNoOps);
  for (let noOpOffset = first; noOpOffset < offset; noOpOffset++) {
    const writtenMs = timeMs - (offset - noOpOffset) * noOpIntervalMs;
    const batch = batchOf(view, [{ offset: noOpOffset, epoch, timeMs: writtenMs, type: 'NoOpRecord', fields: {} }]);
    yield noOpOffset === first && first > fromOffset ? { ...batch, hasOmittedNoOpsBefore: true } : batch;
  }
}

function batchOf(view: ClusterView, entries: readonly MetadataEntry[]): RecordBatch {
  const first = entries[0]!;
  if (isControlEntry(view, first)) return controlBatch(first, ...entries.map((entry) => controlRecordOf(view, entry)));
  const builder = new BatchBuilder(/* batchSize */ Number.MAX_SAFE_INTEGER);
  for (const entry of entries)
    builder.add(entry.timeMs, /* key */ null, encodeMetadataRecord(toMetadataRecord(view, entry)));
  return plainBatch({
    baseOffset: first.offset,
    leaderEpoch: first.epoch,
    isControl: false,
    baseTimestampMs: builder.baseTimestampMs,
    maxTimestampMs: builder.maxTimestampMs,
    recordCount: entries.length,
    records: builder.records(),
  });
}
