import { toText } from '../../../base/bytes';
import { javaDoubleText } from '../../../base/jvm/numbers';
import { BufferUnderflow } from '../../../base/protocol/binary';
import { controlTypeOf, controlTypes } from '../../../base/protocol/controlTypes';
import type { Fields } from '../../../base/protocol/definition';
import { endMarkerEpoch } from '../../../base/protocol/endMarker';
import { decodeMessage, fieldsOf, type MessageFields, type MessageValue } from '../../../base/protocol/flexibleMessage';
import {
  decodeMetadataRecord,
  kraftVersion,
  kraftVoters,
  leaderChange,
  snapshotHeader,
} from '../../../base/protocol/metadataRecords';
import type { LogRecord } from '../../../base/protocol/records';
import type { Field } from '../../../base/protocol/schema';
import { unlessThrown } from '../../../base/unlessFailed';
import { metadataError } from './frames';
import type { DumpRules } from './versions';

export function controlText(record: LogRecord, { printsLeaderChanges }: DumpRules): string {
  const { value } = record;
  const type = controlTypeOf(record);
  const name = controlTypes[type] ?? 'UNKNOWN';
  if (name === 'SNAPSHOT_HEADER') return `SnapshotHeader ${controlJson(snapshotHeader, value)}`;
  if (name === 'SNAPSHOT_FOOTER') return `SnapshotFooter ${controlJson({}, value)}`;
  if (name === 'KRAFT_VERSION') return `KRaftVersion ${controlJson(kraftVersion, value)}`;
  if (name === 'KRAFT_VOTERS') return `KRaftVoters ${controlJson(kraftVoters, value)}`;
  if (name !== 'LEADER_CHANGE') return `endTxnMarker: ${name} coordinatorEpoch: ${endMarkerEpoch(value)}`;
  return printsLeaderChanges ? `LeaderChange: ${controlJson(leaderChange, value)}` : `controlType: ${name}(${type})`;
}

/** Formats a control record's value as JSON. It skips the version (the first 2 bytes) and always prints version 0. */
function controlJson(definition: Fields, value: Uint8Array | null): string {
  const fields = decodeMessage(definition, (value ?? new Uint8Array(2)).subarray(2));
  return jsonText(fieldsOf({ version: 'int16', ...definition }), { version: 0, ...fields });
}

/** Formats a record of __cluster_metadata like MetadataJsonConverters, or returns the error. */
export function metadataText(value: Uint8Array | null, offset: number, rules: DumpRules): string {
  const record = value && unlessThrown(BufferUnderflow, () => decodeMetadataRecord(value));
  if (!record) return `Error at ${offset}, skipping. ${metadataError(value, rules)}`;
  // For example, TopicRecord becomes TOPIC_RECORD.
  const type = record.type.replace(/\B[A-Z]/g, '_$&').toUpperCase();
  const data = jsonText(fieldsOf(record.definition), record.fields);
  return `{"type":"${type}","version":${record.version},"data":${data}}`;
}

/** The fields in the order of their definition. Tagged fields appear only if they were written. */
function jsonText(fields: readonly Field[], values: MessageFields): string {
  const written = fields.filter(({ name, tag }) => tag === undefined || values[name] !== undefined);
  return `{${written.map((field) => `"${field.name}":${valueText(field, values[field.name] ?? null)}`).join()}}`;
}

function valueText({ type, isArray, fields }: Field, value: MessageValue): string {
  const isListOfStructures = isArray && type === undefined;
  if (isListOfStructures) {
    return `[${((value ?? []) as readonly MessageFields[]).map((each) => jsonText(fields, each)).join()}]`;
  }
  if (type === 'float64') return javaDoubleText(value as number);
  return JSON.stringify(type === 'bytes' ? toText(value as Uint8Array, 'base64') : value);
}
