import { concatBytes, toBytes } from '../../../base/bytes';
import { parseSetting } from '../../../base/profiles/settingValues';
import { timestampType } from '../../../base/protocol/recordBatch';
import { decodeGroupRecord, type GroupRecord } from '../../../sim/coordinators/groupRecords';
import type { ConsumedRecord } from '../../clients/consumer/fetcher';
import type { Properties } from '../../parsing/keyValues';
import type { ToolVersion } from '../../parsing/toolVersion';
import { groupKey, groupValue, scalaFormatterGroupText } from '../groupRecordTexts';
import { deserializerNamed, UnprintableRecord } from './deserializers';
import { versions } from './versions';

/** Returns the bytes that the formatter prints for a record. */
export type Formatter = (record: ConsumedRecord) => Uint8Array;

type OffsetRecord = GroupRecord & { readonly kind: 'offset' };

/** Kafka 2.8 prints each offset as a line of text. */
function offsetsText({ group, topic, partition, value }: OffsetRecord): string {
  const valueText =
    value &&
    `OffsetAndMetadata(offset=${value.offset}, ` +
      `leaderEpoch=${value.leaderEpoch < 0 ? 'Optional.empty' : `Optional[${value.leaderEpoch}]`}, ` +
      `metadata=${value.metadata}, commitTimestamp=${value.commitTimestampMs}, expireTimestamp=None)`;
  return `[${group},${topic},${partition}]::${valueText ?? 'NULL'}\n`;
}

/** The simulated releases after 2.8 print each record as a JSON object, without a line end. */
function recordJson(record: GroupRecord, keyField: 'version' | 'type'): string {
  const { version, data } = groupKey(record);
  return JSON.stringify({ key: { [keyField]: version, data }, value: groupValue(record, 'base64') });
}

/** A formatter for one kind of records in __consumer_offsets. It prints nothing for other kinds. */
function groupFormatter(kind: GroupRecord['kind'], version: ToolVersion): Formatter {
  // The name of the JSON field that has the key's version. Undefined if the release prints text instead of JSON.
  const { offsetKeyField } = versions[version];
  const textOf = (record: GroupRecord) => {
    if (offsetKeyField !== undefined) return recordJson(record, offsetKeyField);
    if (record.kind === 'offset') return offsetsText(record);
    return record.kind === 'group' ? `${scalaFormatterGroupText(record.group, record.value)}\n` : '';
  };
  return ({ key, value }) => {
    const record = key && decodeGroupRecord(key, value);
    return toBytes(record?.kind === kind ? textOf(record) : '');
  };
}

/** Reports a deserializer class that does not exist. */
type ReportMissingClass = (className: string) => void;

/**
 * The formatter with this class name: DefaultMessageFormatter, NoOpMessageFormatter, ChecksumMessageFormatter (2.8),
 * OffsetsMessageFormatter or GroupMetadataMessageFormatter. Other classes print like DefaultMessageFormatter. The
 * formatter may throw UnprintableRecord.
 */
export function formatterNamed(
  className: string,
  properties: Properties,
  version: ToolVersion,
  reportMissingClass: ReportMissingClass,
): Formatter {
  if (className.endsWith('NoOpMessageFormatter')) return () => new Uint8Array();
  if (className.endsWith('ChecksumMessageFormatter')) return checksumFormatter(properties);
  if (className.endsWith('OffsetsMessageFormatter')) return groupFormatter('offset', version);
  if (className.endsWith('GroupMetadataMessageFormatter')) return groupFormatter('group', version);
  return defaultFormatter(properties, version, reportMissingClass);
}

/** ChecksumMessageFormatter. The tool always passes 0 as the checksum. */
function checksumFormatter(properties: Properties): Formatter {
  const topic = properties.get('topic');
  return () => toBytes(`${topic === undefined ? '' : `${topic}:`}checksum:0\n`);
}

/** DefaultMessageFormatter: prints the selected fields with separators, and a line end after the last one. */
function defaultFormatter(
  properties: Properties,
  version: ToolVersion,
  reportMissingClass: ReportMissingClass,
): Formatter {
  const isTrue = (name: string, fallback = false) =>
    properties.has(name) ? parseSetting.boolean(properties.get(name)!) : fallback;
  const text = (name: string, fallback: string) => toBytes(properties.get(name) ?? fallback);
  const keySeparator = text('key.separator', '\t');
  const lineSeparator = text('line.separator', '\n');
  const headersSeparator = text('headers.separator', ',');
  const nullLiteral = text('null.literal', 'null');
  /** Returns a function that gives a field's printed bytes. For a null field it deserializes null.literal instead. */
  const fieldPrinter = (name: string) => {
    const className = properties.get(name);
    const deserialize = className === undefined ? undefined : deserializerNamed(className);
    if (className !== undefined && !deserialize) reportMissingClass(className);
    return (bytes: Uint8Array | null) => (deserialize ?? identity)(bytes ?? nullLiteral);
  };
  const key = fieldPrinter('key.deserializer');
  const value = fieldPrinter('value.deserializer');
  const header = fieldPrinter('headers.deserializer');
  if (isTrue('print.value', true) && !optionalFieldProperties.some((name) => isTrue(name)))
    return (record) => concatBytes([value(record.value), lineSeparator]);
  const { canPrintEpochs } = versions[version];
  const allFields: readonly (readonly [isShown: boolean, field: (record: ConsumedRecord) => Uint8Array])[] = [
    [isTrue('print.timestamp'), (record) => toBytes(`${timestampType(record)}:${record.timestampMs}`)],
    [isTrue('print.partition'), ({ partition }) => toBytes(`Partition:${partition}`)],
    [isTrue('print.offset'), ({ offset }) => toBytes(`Offset:${offset}`)],
    // The real tool gives its formatter neither the delivery count nor the leader epoch.
    [canPrintEpochs && isTrue('print.delivery'), () => toBytes('Delivery:NOT_PRESENT')],
    [canPrintEpochs && isTrue('print.epoch'), () => toBytes('Epoch:NOT_PRESENT')],
    [isTrue('print.headers'), (record) => headersText(record, headersSeparator, header)],
    [isTrue('print.key'), (record) => key(record.key)],
    [isTrue('print.value', true), (record) => value(record.value)],
  ];
  const fields = allFields.flatMap(([isShown, field]) => (isShown ? [field] : []));
  return (record) => {
    const parts: Uint8Array[] = [];
    try {
      for (const [index, field] of fields.entries())
        parts.push(field(record), index === fields.length - 1 ? lineSeparator : keySeparator);
    } catch (error) {
      // The fields before the failing one are already printed.
      if (error instanceof UnprintableRecord) throw new UnprintableRecord(error.thrown, concatBytes(parts));
      throw error;
    }
    return concatBytes(parts);
  };
}

/** The properties that turn on the fields which are not printed by default. */
const optionalFieldProperties = ['timestamp', 'partition', 'offset', 'delivery', 'epoch', 'headers', 'key'].map(
  (name) => `print.${name}`,
);

/** The properties that the default formatter reads. */
export const formatterPropertyNames: readonly string[] = [
  ...optionalFieldProperties,
  'print.value',
  'null.literal',
  ...['key', 'line', 'headers'].map((part) => `${part}.separator`),
  ...['key', 'value', 'headers'].map((part) => `${part}.deserializer`),
];

const identity = (bytes: Uint8Array) => bytes;

function headersText(
  { headers }: ConsumedRecord,
  separator: Uint8Array,
  formatValue: (value: Uint8Array | null) => Uint8Array,
): Uint8Array {
  if (headers.length === 0) return toBytes('NO_HEADERS');
  return concatBytes(
    headers.flatMap(({ key, value }, index) => [
      toBytes(`${key}:`),
      formatValue(value),
      ...(index < headers.length - 1 ? [separator] : []),
    ]),
  );
}
