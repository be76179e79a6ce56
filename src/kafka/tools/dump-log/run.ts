import { fileReadError } from '../../../base/jvm/exception';
import { batchSize, CorruptBatchError, isIntact, timestampType } from '../../../base/protocol/recordBatch';
import { decodeRecords, type LogRecord } from '../../../base/protocol/records';
import type { FileBatch } from '../../../sim/broker/disks';
import { decodeGroupRecord } from '../../../sim/coordinators/groupRecords';
import { failAsJvmDoes } from '../failures';
import { runCommand } from '../runCommand';
import { Thrown } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolOutput } from '../tool';
import { type Decoder, decoderNamed } from './decoders';
import { Findings } from './findings';
import { dumpIndex, dumpProducers, dumpTimeIndex, dumpTransactions } from './indexes';
import { type Content, coordinatorContent, remoteLogContent, shareTypes } from './internalRecords';
import { controlText, metadataText } from './metadataTexts';
import { type DumpLogOptions, parseDumpLogOptions } from './options';
import { scalaTransactionContent, transactionType } from './transactionTexts';
import { type DumpRules, dumpRules } from './versions';

/** kafka-dump-log (kafka.tools.DumpLogSegments, org.apache.kafka.tools.DumpLogSegments in 4.3). */
export const dumpLog: Tool<BasicContext> = (context) => {
  const parsed = parseDumpLogOptions(context.argv, context.profile);
  const dumpAll = (options: DumpLogOptions): undefined => {
    // Collects inconsistencies, such as gaps between offsets. They are printed after all files.
    const findings = new Findings(dumpRules[context.profile.toolVersion]);
    for (const file of options.files.flatMap((pattern) => context.disks.expand(pattern)))
      dumpFile(context, options, file, findings);
    for (const line of findings.lines()) context.err(line);
  };
  return runCommand(context, parsed, dumpAll, failAsJvmDoes);
};

function ignoreFile(context: BasicContext, file: string): void {
  const message = `Ignoring unknown file ${file}`;
  context.reportProblem?.({ kind: 'FileIgnored', message });
  context.err(message);
}

function dumpFile(context: BasicContext, options: DumpLogOptions, file: string, findings: Findings): void {
  const rules = dumpRules[context.profile.toolVersion];
  context.out(`Dumping ${file}`);
  const name = file.slice(file.lastIndexOf('/') + 1);
  const dot = name.lastIndexOf('.');
  if (dot === -1) {
    if (rules.ignoresNamesWithoutSuffix) return ignoreFile(context, file);
    throw javaError('java.lang.StringIndexOutOfBoundsException', `begin -1, end ${name.length}, length ${name.length}`);
  }
  const suffix = name.slice(dot);
  const baseOffset = () => parseNumber(name.slice(0, name.indexOf('.')));
  const required = <T>(found: T | undefined): T => {
    if (found === undefined) throw new Thrown(fileReadError(file));
    return found;
  };
  const { disks } = context;
  const printLogFile = (firstLine: () => string) => {
    const decode = messageParser(context, options, rules);
    context.out(firstLine());
    printBatches(context, rules, { ...options, decode }, file, required(disks.batches(file)), findings);
  };
  const indexFile = () => ({ file, baseOffset: baseOffset() });
  switch (suffix) {
    case '.log':
      return printLogFile(() => `${rules.startOffsetLabel} offset: ${baseOffset()}`);
    case '.index':
      return dumpIndex(context, options, indexFile(), required(disks.indexes(file)), findings);
    case '.timeindex':
      return dumpTimeIndex(context, rules, options, indexFile(), required(disks.indexes(file)), findings);
    case '.snapshot':
      return dumpProducers(context, rules, required(disks.producerSnapshot(file)));
    case '.txnindex':
      return dumpTransactions(context, file);
    case '.checkpoint':
      return printLogFile(() => (name === 'bootstrap.checkpoint' ? 'KRaft bootstrap snapshot' : snapshotLine(name)));
    default:
      return ignoreFile(context, file);
  }
}

/** Reads a snapshot's name, which has the offset in 20 digits and the epoch in 10 (Snapshots.parse). */
function snapshotLine(name: string): string {
  const part = (from: number, to: number) => {
    if (to > name.length)
      throw javaError('java.lang.StringIndexOutOfBoundsException', `begin ${from}, end ${to}, length ${name.length}`);
    return parseNumber(name.slice(from, to));
  };
  return `Snapshot end offset: ${part(0, 20)}, epoch: ${part(21, 31)}`;
}

function parseNumber(digits: string): number {
  if (!/^[-+]?\d+$/.test(digits)) throw javaError('java.lang.NumberFormatException', `For input string: "${digits}"`);
  return Number(digits);
}

function javaError(exception: string, message: string): Thrown {
  return new Thrown({ exception, message });
}

function printBatches(
  context: ToolOutput,
  rules: DumpRules,
  options: DumpLogOptions & { readonly decode: Decode },
  file: string,
  batches: readonly FileBatch[],
  findings: Findings,
): void {
  let position = 0;
  // With -1, a gap is reported if the file's first record does not have offset 0.
  let previousOffset = rules.firstOffsetIsGap ? -1 : undefined;
  for (const batch of batches) {
    const size = batchSize(batch);
    if (options.maxBytes !== undefined && position + size > options.maxBytes) return;
    // The simulated metadata log omits long sequences of NoOpRecords. Do not report their offsets as a gap.
    if (batch.hasOmittedNoOpsBefore) previousOffset = batch.baseOffset - 1;
    context.out(batchLine(batch, position, rules));
    if (options.deepIteration)
      for (const record of recordsOf(batch, rules)) {
        if (previousOffset !== undefined && record.offset !== previousOffset + 1)
          findings.gap(file, previousOffset, record.offset);
        previousOffset = record.offset;
        // Print the metadata first, because the decoder may fail within the line.
        const metadata = options.skipRecordMetadata ? '' : recordMetadataText(batch, record, position, rules);
        context.write(metadata);
        context.out(
          batch.isControl || !options.printDataLog ? '' : contentText(options.decode(record), metadata === '', rules),
        );
      }
    position += size;
  }
}

function* recordsOf(batch: FileBatch, rules: DumpRules): Iterable<LogRecord> {
  try {
    yield* decodeRecords(batch);
  } catch (error) {
    if (error instanceof CorruptBatchError) throw javaError(error.exception, rules.corruptionMessage(error));
    throw error;
  }
}

/** The first and the last sequence number of a batch, or -1 if it has none. Sequence numbers wrap around at 2^31. */
function sequenceRange(batch: FileBatch): readonly [first: number, last: number] {
  return [
    batch.baseSequence,
    batch.baseSequence === -1 ? -1 : (batch.baseSequence + batch.lastOffset - batch.baseOffset) % 2 ** 31,
  ];
}

function batchLine(batch: FileBatch, position: number, rules: DumpRules): string {
  const [firstSequence, lastSequence] = sequenceRange(batch);
  return (
    `baseOffset: ${batch.baseOffset} lastOffset: ${batch.lastOffset} count: ` +
    `${batch.recordCount} baseSequence: ${firstSequence} lastSequence: ${lastSequence}` +
    ` producerId: ${batch.producerId} producerEpoch: ${batch.producerEpoch} partitionLeaderEpoch: ` +
    `${batch.leaderEpoch} isTransactional: ${batch.isTransactional} isControl: ${batch.isControl}` +
    `${rules.deleteHorizonText(batch.deleteHorizonMs ?? null)} position: ${position}` +
    ` ${timestampType(batch)}: ${batch.maxTimestampMs} size: ${batchSize(batch)} magic: 2` +
    ` compresscodec: ${rules.codecName(batch.compression)} crc: ${batch.checksum} isvalid: ${isIntact(batch)}`
  );
}

function recordMetadataText(batch: FileBatch, record: LogRecord, position: number, rules: DumpRules): string {
  const [firstSequence, lastSequence] = sequenceRange(batch);
  const sizes = `keySize: ${record.key?.length ?? -1} valueSize: ${record.value?.length ?? -1}`;
  const sequence = firstSequence === -1 ? -1 : (firstSequence + record.offset - batch.baseOffset) % 2 ** 31;
  const type = timestampType(batch);
  const recordText =
    rules.recordFields === 'with-batch'
      ? `offset: ${record.offset} isValid: true crc: null ${sizes} ${type}: ${record.timestampMs} baseOffset: ` +
        `${batch.baseOffset} lastOffset: ${batch.lastOffset} baseSequence: ${firstSequence} lastSequence: ` +
        `${lastSequence} producerEpoch: ${batch.producerEpoch} partitionLeaderEpoch: ${batch.leaderEpoch} ` +
        `batchSize: ${batchSize(batch)} magic: 2 compressType: ${rules.codecName(batch.compression)} ` +
        `position: ${position}`
      : `offset: ${record.offset} ${type}: ${record.timestampMs} ${sizes}`;
  const headers = record.headers.map(({ key }) => key).join();
  const control = batch.isControl ? ` ${controlText(record, rules)}` : '';
  return `| ${recordText} sequence: ${sequence} headerKeys: [${headers}]${control}`;
}

type Decode = (record: LogRecord) => Content;

/** Formats the key and the payload. `startsLine` is true if no metadata is printed before them. */
function contentText({ key, payload }: Content, startsLine: boolean, rules: DumpRules): string {
  const startsWithBar =
    startsLine && (key !== undefined || (payload !== undefined && rules.startsPayloadOnlyLineWithBar));
  return (
    (startsWithBar ? '|' : '') +
    (key === undefined ? '' : ` key: ${key}`) +
    (payload === undefined ? '' : ` payload: ${payload}`)
  );
}

/** The function that formats the key and the value of a record (DumpLogSegmentsOptions.messageParser). */
function messageParser(context: ToolCall & ToolOutput, options: DumpLogOptions, rules: DumpRules): Decode {
  if (options.decoder === 'offsets')
    return ({ offset, key, value }) => {
      if (!key) throw new Thrown(rules.missingKey(offset));
      const record = decodeGroupRecord(key, value);
      return record ? { key: rules.groupKey(record), payload: rules.groupValue(record) } : {};
    };
  if (options.decoder === 'cluster-metadata')
    return ({ offset, value }) => ({ payload: metadataText(value, offset, rules) });
  const asStrings: Decode = ({ key, value }) => ({ key: text(key, String), payload: text(value, String) });
  if (options.decoder === 'transaction-log')
    return rules.transactionFormat === 'json'
      ? (record) => coordinatorContent(record, [transactionType], rules)!
      : (record) => scalaTransactionContent(record, rules);
  if (options.decoder === 'share-group-state')
    return (record) => coordinatorContent(record, shareTypes, rules) ?? asStrings(record);
  if (options.decoder === 'remote-log-metadata')
    return (record) => remoteLogContent(record, rules) ?? asStrings(record);
  const printWarning = (line: string) => context.out(line);
  const decoder = (className: string) => decoderNamed(className, context.profile.toolVersion, printWarning);
  const valueDecoder = decoder(options.valueDecoder);
  const keyDecoder = decoder(options.keyDecoder);
  return ({ key, value }) => ({ key: text(key, keyDecoder), payload: text(value, valueDecoder) });
}

function text(bytes: Uint8Array | null, decode: Decoder): string | undefined {
  return bytes ? decode(bytes) : undefined;
}
