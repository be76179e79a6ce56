import type { JavaException } from '../../../base/jvm/exception';
import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import type { CorruptBatchError } from '../../../base/protocol/recordBatch';
import { recordsRemainMessage, TruncatedRecordError } from '../../../base/protocol/records';
import type { CommittedOffset, GroupRecord } from '../../../sim/coordinators/groupRecords';
import { kafkaException } from '../../clients/exceptions';
import { defaultOptions, flag, integer, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { groupKey, groupValue, scalaDumpLogGroupText } from '../groupRecordTexts';
import { classNotFound, runtimeException } from '../javaExceptions';
import { isExistingClassOfWrongType } from '../namedClass';

/** The Java packages of the decoder classes: in 2.8, and since 3.9. */
const earlyPackage = 'kafka.serializer.';
const laterPackage = 'org.apache.kafka.tools.api.';

const commonOptions = [
  ...defaultOptions,
  flag('cluster-metadata-decoder', 'Read the log as metadata records.'),
  flag('deep-iteration', 'Also list the records in batches. --print-data-log implies this.'),
  text('files', 'file1, file2, ...', 'REQUIRED: log and index files to dump.'),
  flag('index-sanity-check', 'Check an index as a broker does at start-up, without printing it.'),
  integer('max-message-size', 'size', 'Bytes of the largest message.', { defaultValue: 5242880 }),
  flag('offsets-decoder', 'Read the log as __consumer_offsets.'),
  flag('print-data-log', 'Print keys and values. A decoder option implies this.'),
  flag('skip-record-metadata', 'Omit the metadata of records.'),
  flag('transaction-log-decoder', 'Read the log as __transaction_state.'),
  flag('verify-index-only', 'Check an index without printing it.'),
] as const;

/** `required: false` means that the option may be given without its argument. */
function decoderOptions(defaultValue: string) {
  const noPlaceholder = '';
  return [
    text('key-decoder-class', noPlaceholder, 'Class that decodes keys.', { required: false, defaultValue }),
    text('value-decoder-class', noPlaceholder, 'Class that decodes values.', { required: false, defaultValue }),
  ] as const;
}

const laterOptions = [
  ...commonOptions,
  ...decoderOptions(`${laterPackage}StringDecoder`),
  integer('max-bytes', 'size', 'Maximum bytes of batches to read.', { defaultValue: 2147483647 }),
  flag('remote-log-metadata-decoder', 'Read the log as metadata of remote log segments.'),
] as const;

export const dumpLogOptions = byRelease({
  '2.8': [...commonOptions, ...decoderOptions(`${earlyPackage}StringDecoder`)],
  '3.9': laterOptions,
  '4.1': [...laterOptions, flag('share-group-state-decoder', 'Read the log as __share_group_state.')],
});

export interface DumpRules {
  /** Metadata must have the frame version 0 of KRaft's preview, which no simulated node writes. */
  readonly readsPreviewFrames: boolean;
  /** The words before "offset:" in the line with a segment's first offset. */
  readonly startOffsetLabel: string;
  readonly deleteHorizonText: (deleteHorizonMs: number | null) => string;
  readonly codecName: (compression: number) => string;
  readonly optionalOffsetText: (offset: number | undefined) => string;
  /** Producer snapshots show when each producer last wrote. */
  readonly printsLastTimestamp: boolean;
  /** If the first record of a file does not have offset 0, the tool reports a gap ("Non-consecutive offsets"). */
  readonly firstOffsetIsGap: boolean;
  /** A file name without a suffix is reported as unknown. If false, such a name causes an exception. */
  readonly ignoresNamesWithoutSuffix: boolean;
  /** The package of the exceptions about indexes. */
  readonly storagePackage: 'kafka.log' | 'org.apache.kafka.storage.internals.log';
  /** The gaps between offsets are listed in reverse order. */
  readonly listsGapsInReverse: boolean;
  /** The heading for index entries whose offsets are not in the log. */
  readonly offsetsNotFoundText: (file: string) => string;
  /** Whether each record is printed with the fields of its batch (2.8), or only with its own fields. */
  readonly recordFields: 'with-batch' | 'record-only';
  /** A LeaderChange record is printed with its content. */
  readonly printsLeaderChanges: boolean;
  /** The message about damaged records. For a record that is cut off, 2.8 reports only that records remain. */
  readonly corruptionMessage: (error: CorruptBatchError) => string;
  /** The exception for a record without a key, which __consumer_offsets cannot have. */
  readonly missingKey: (offset: number) => JavaException;
  /** These two format the key and the value of a record of __consumer_offsets. */
  readonly groupKey: (record: GroupRecord) => string;
  readonly groupValue: (record: GroupRecord) => string;
  /** The format of a record of __transaction_state. 'strict-text' accepts only version 0 of keys and values. */
  readonly transactionFormat: 'strict-text' | 'text' | 'json';
  /** A line that has only a payload begins with "|", like all other lines of records. */
  readonly startsPayloadOnlyLineWithBar: boolean;
  /** The Java interface of a record. The error about a record without a value names it. */
  readonly recordClass: string;
}

/** The payload that is printed for a record without a value. */
export const tombstoneText = '<DELETE>';

/** Formats a key or a value as JSON. `versioned` is null for a tombstone. */
export function versionedJson(
  versioned: { readonly version: number; readonly data: object } | null,
  versionFieldName = 'version',
): string {
  return versioned
    ? JSON.stringify({ [versionFieldName]: String(versioned.version), data: versioned.data })
    : tombstoneText;
}

const offsetText = ({ offset, metadata }: CommittedOffset) =>
  `offset=${offset}${metadata === '' ? '' : `,metadata=${metadata}`}`;

const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;

const optionalLong = (value: number | null | undefined) =>
  typeof value === 'number' ? `OptionalLong[${value}]` : 'OptionalLong.empty';

const missingKey = (decoder: string) => (offset: number) =>
  runtimeException(`Failed to decode message at offset ${offset} using ${decoder} decoder (message had a missing key)`);

/** Each release sets only its differences from the previous one. */
export const dumpRules = factsByRelease<DumpRules>({
  '2.8': {
    readsPreviewFrames: true,
    startOffsetLabel: 'Starting',
    transactionFormat: 'strict-text',
    startsPayloadOnlyLineWithBar: false,
    recordClass: 'org.apache.kafka.common.record.Record',
    deleteHorizonText: () => '',
    codecName: (compression) => codecs[compression]!.toUpperCase(),
    optionalOffsetText: (offset) => (offset === undefined ? 'None' : `Some(${offset})`),
    printsLastTimestamp: false,
    firstOffsetIsGap: false,
    ignoresNamesWithoutSuffix: false,
    listsGapsInReverse: true,
    storagePackage: 'kafka.log',
    offsetsNotFoundText: () => 'The following indexed offsets are not found in the log.',
    recordFields: 'with-batch',
    printsLeaderChanges: false,
    corruptionMessage: (error) => (error instanceof TruncatedRecordError ? recordsRemainMessage : error.message),
    missingKey: () => kafkaException('Failed to decode message using offset topic decoder (message had a missing key)'),
    groupKey: (record) =>
      record.kind === 'offset'
        ? `offset_commit::group=${record.group},partition=${record.topic}-${record.partition}`
        : `group_metadata::group=${record.group}`,
    groupValue: (record) => {
      if (record.kind === 'group' && record.value) return scalaDumpLogGroupText(record.value);
      return record.kind === 'offset' && record.value ? offsetText(record.value) : tombstoneText;
    },
  },
  '3.9': {
    readsPreviewFrames: false,
    startOffsetLabel: 'Log starting',
    transactionFormat: 'text',
    deleteHorizonText: (deleteHorizonMs) => ` deleteHorizonMs: ${optionalLong(deleteHorizonMs)}`,
    codecName: (compression) => codecs[compression]!,
    optionalOffsetText: optionalLong,
    printsLastTimestamp: true,
    storagePackage: 'org.apache.kafka.storage.internals.log',
    recordFields: 'record-only',
    corruptionMessage: ({ message }) => message,
    missingKey: missingKey('offset topic'),
    groupKey: (record) => versionedJson(groupKey(record), 'type'),
    groupValue: (record) => versionedJson(groupValue(record, /* subscriptions and assignments */ 'decoded')),
  },
  '4.1': { printsLeaderChanges: true, missingKey: missingKey('the specified'), transactionFormat: 'json' },
  '4.3': {
    listsGapsInReverse: false,
    offsetsNotFoundText: (file) => `The following indexed offsets are not found in :${file}`,
    recordClass: 'org.apache.kafka.common.record.internal.Record',
    startsPayloadOnlyLineWithBar: true,
    firstOffsetIsGap: true,
    ignoresNamesWithoutSuffix: true,
  },
});

interface DecoderClasses {
  readonly package: string;
  /** The old package of these classes. It still works, with a warning. */
  readonly movedFrom?: string;
  readonly invalidClassException: (className: string) => JavaException;
}

/** The exception for a missing class, or for a class without the constructor that the decoders of 2.8 have. */
function oldDecoderError(className: string): JavaException {
  return isExistingClassOfWrongType(className)
    ? {
        exception: 'java.lang.NoSuchMethodException',
        message: `${className}.<init>(kafka.utils.VerifiableProperties)`,
      }
    : classNotFound(className);
}

const classCastError = (className: string) => ({
  exception: 'java.lang.ClassCastException',
  message: `class ${className}`,
});

/** The classes that --value-decoder-class and --key-decoder-class accept. */
export const decoderClasses = byRelease<DecoderClasses>({
  '2.8': { package: earlyPackage, invalidClassException: oldDecoderError },
  '3.9': { package: laterPackage, movedFrom: earlyPackage, invalidClassException: oldDecoderError },
  '4.1': {
    package: laterPackage,
    invalidClassException: (className) =>
      isExistingClassOfWrongType(className) ? classCastError(className) : oldDecoderError(className),
  },
  '4.3': {
    package: laterPackage,
    invalidClassException: (className) =>
      isExistingClassOfWrongType(className)
        ? classCastError(className)
        : { ...runtimeException('Failed to load decoder class'), cause: classNotFound(className) },
  },
});

export const syntax: ToolSyntax = {
  grammar: (release) => dumpLogOptions[release],
  effect: 'reads',
};
