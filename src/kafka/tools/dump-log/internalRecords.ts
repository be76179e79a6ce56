import { BinaryReader, BufferUnderflow } from '../../../base/protocol/binary';
import { fixedTypes } from '../../../base/protocol/fixedTypes';
import type { LogRecord } from '../../../base/protocol/records';
import { Thrown } from '../thrown';
import { frameError } from './frames';
import { type DumpRules, tombstoneText, versionedJson } from './versions';

/** The text of a record's key and payload, if they are shown. */
export interface Content {
  readonly key?: string | undefined;
  readonly payload?: string | undefined;
}

/** A type of record in a coordinator's log. Its readers throw BufferUnderflow or Thrown for bytes of another format. */
export interface RecordType {
  readonly highestVersion: number;
  readonly readKey: (reader: BinaryReader) => object;
  /** Missing if the simulation never writes such values. */
  readonly readValue?: (reader: BinaryReader, version: number) => object;
}

const shareState: RecordType = {
  highestVersion: 0,
  readKey: (reader) => ({
    groupId: readKeyText(reader, 'groupId'),
    topicId: fixedTypes.uuid.read(reader),
    partition: reader.int32(),
  }),
};

/** The types of __share_group_state by number. A snapshot and an update have the same key. */
export const shareTypes: readonly RecordType[] = [shareState, shareState];

/** Reads a string field of a key. @throws Thrown if the string's length is impossible */
export function readKeyText(reader: BinaryReader, field: string): string {
  const length = reader.int16();
  if (length >= 0 && length <= reader.remaining) return reader.rawText(length);
  const message =
    length < 0
      ? `non-nullable field ${field} was serialized as null`
      : `Error reading byte array of ${length} byte(s): only ${reader.remaining} byte(s) available`;
  throw new Thrown({ exception: 'java.lang.RuntimeException', message });
}

/**
 * A record of a coordinator's log as JSON, or the reason why it is skipped (CoordinatorRecordMessageParser). Undefined
 * if the record has a value, but its type has no `readValue`.
 * @throws Thrown if the record has no key
 */
export function coordinatorContent(
  { offset, key, value }: LogRecord,
  types: readonly RecordType[],
  rules: DumpRules,
): Content | undefined {
  if (!key) throw new Thrown(rules.missingKey(offset));
  const skipped = (reason: string) => ({ key: `Error at offset ${offset}, skipping. ${reason}` });
  // `part` and `version` are for error messages. `version` is the number in the first two bytes of that part. In a key
  // this number is the record type, but Kafka's messages call it the version too.
  let part = 'key';
  let version: number | undefined;
  try {
    const keyReader = new BinaryReader(key);
    const typeNumber = keyReader.int16();
    version = typeNumber;
    const type = types[typeNumber];
    if (!type) return { key: `Unknown record type ${typeNumber} at offset ${offset}, skipping.` };
    const keyText = versionedJson({ version, data: type.readKey(keyReader) }, /* field */ 'type');
    if (!value) return { key: keyText, payload: tombstoneText };
    [part, version] = ['value', undefined];
    const reader = new BinaryReader(value);
    version = reader.int16();
    if (version < 0 || version > type.highestVersion)
      return skipped(`Found an unknown record version ${version} for ${typeNumber} type`);
    return (
      type.readValue && { key: keyText, payload: versionedJson({ version, data: type.readValue(reader, version) }) }
    );
  } catch (error) {
    if (!(error instanceof BufferUnderflow || error instanceof Thrown)) throw error;
    if (version === undefined) return skipped(`Could not read version from ${part}'s buffer.`);
    const reason = error instanceof Thrown ? error.thrown.message : null;
    return skipped(`Could not read record with version ${version} from ${part}'s buffer due to: ${reason}.`);
  }
}

/**
 * The error to print for a record that is not metadata of a remote log segment (RemoteMetadataLogMessageParser).
 * Undefined if the record begins like such metadata. The rest is not read: the simulation has no remote storage.
 */
export function remoteLogContent({ offset, value }: LogRecord, rules: DumpRules): Content | undefined {
  const reason = frameError(value, rules);
  return reason === undefined ? undefined : { payload: `Error at offset ${offset}, skipping. ${reason}` };
}
