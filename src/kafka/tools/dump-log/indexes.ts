import { illegalArgument } from '../../../base/jvm/exception';
import { batchSize } from '../../../base/protocol/recordBatch';
import { asTimestamp, datedMs } from '../../../base/protocol/timestamp';
import type { FileBatch, FileIndexes } from '../../../sim/broker/disks';
import { Thrown } from '../thrown';
import type { ToolCluster, ToolOutput } from '../tool';
import type { Findings } from './findings';
import type { DumpLogOptions } from './options';
import type { DumpRules } from './versions';

/** An index file: its name on the command line, and the first offset of its segment. */
interface IndexFile {
  readonly file: string;
  readonly baseOffset: number;
}

/**
 * Prints an offset index (DumpLogSegments.dumpIndex). An active segment's index file has free space, which reads as
 * zeros. If the index is empty, the tool reads the first zeros as an entry.
 */
export function dumpIndex(
  context: ToolOutput,
  options: DumpLogOptions,
  { file, baseOffset }: IndexFile,
  { offsets, batches, isActive }: FileIndexes,
  findings: Findings,
): void {
  // After a log has rolled (base offset above 0), its new, empty segment has no index file yet, because a broker
  // creates that file at the first lookup. The real tool then fails with this message.
  if (isActive && batches.length === 0 && baseOffset > 0)
    throw new Thrown(illegalArgument('Invalid max index size: -1'));
  const entries = offsets.length === 0 && isActive ? [{ offset: baseOffset, position: 0 }] : offsets;
  if (entries.length === 0) return context.out(`${file} is empty.`);
  if (options.indexSanityCheck) return context.out(`${file} passed sanity check.`);
  for (const { offset, position } of entries) {
    const batch = batchesFrom(batches, position)[0];
    if (!batch) throw new Thrown({ exception: 'java.util.NoSuchElementException', message: null });
    if (batch.lastOffset !== offset) findings.indexMismatch(file, offset, batch.lastOffset);
    if (!options.verifyIndexOnly) context.out(`offset: ${offset} position: ${position}`);
  }
}

/** Prints a time index, and compares it with the log (DumpLogSegments.dumpTimeIndex). */
export function dumpTimeIndex(
  context: ToolOutput,
  rules: DumpRules,
  options: DumpLogOptions,
  { file, baseOffset }: IndexFile,
  { offsets, times, batches, isActive }: FileIndexes,
  findings: Findings,
): void {
  const [first] = times;
  if (options.indexSanityCheck && first && isActive)
    // An active index file ends with zeros. TimeIndex.sanityCheck reads them as the last entry.
    throw new Thrown({
      exception: `${rules.storagePackage}.CorruptIndexException`,
      message:
        `Corrupt time index found, time index file (${file}) has non-zero size but the last timestamp is 0 which is ` +
        `less than the first timestamp ${first.timestampMs}`,
    });
  if (options.indexSanityCheck) return context.out(`${file} passed sanity check.`);
  const entries = times.length === 0 && isActive ? [{ timestampMs: asTimestamp(0), offset: baseOffset }] : times;
  let previousMs = -1;
  for (const { timestampMs: timestamp, offset } of entries) {
    const timestampMs = datedMs(timestamp);
    const position = offsets.findLast((entry) => entry.offset <= offset)?.position ?? 0;
    const batch = batchesFrom(batches, position).find(({ lastOffset }) => lastOffset >= offset);
    if (batch?.lastOffset !== offset) findings.offsetNotFound(file, offset, batch?.lastOffset ?? -1);
    else {
      if (batch.maxTimestampMs !== timestamp) findings.timeMismatch(file, timestampMs, datedMs(batch.maxTimestampMs));
      if (previousMs >= timestampMs) findings.timeOutOfOrder(file, timestampMs, previousMs);
    }
    if (!options.verifyIndexOnly) context.out(`timestamp: ${timestampMs} offset: ${offset}`);
    previousMs = timestampMs;
  }
}

/** Prints a producer snapshot (DumpLogSegments.dumpProducerIdSnapshot). */
export function dumpProducers(
  context: ToolOutput,
  rules: DumpRules,
  producers: NonNullable<ReturnType<ToolCluster['disks']['producerSnapshot']>>,
): void {
  for (const { producerId, producerEpoch, coordinatorEpoch, transactionStartOffset, ...producer } of producers) {
    const { lastBatch: last, lastTimestampMs } = producer;
    const epochs = `producerEpoch: ${producerEpoch} coordinatorEpoch: ${coordinatorEpoch}`;
    const parts = [`currentTxnFirstOffset: ${rules.optionalOffsetText(transactionStartOffset)}`];
    if (rules.printsLastTimestamp) parts.push(`lastTimestamp: ${lastTimestampMs}`);
    if (last) {
      const delta = last.lastOffset - last.baseOffset;
      parts.push(
        `firstSequence: ${last.baseSequence} lastSequence: ${(last.baseSequence + delta) % 2 ** 31} lastOffset: ` +
          `${last.lastOffset} offsetDelta: ${delta} timestamp: ${last.maxTimestampMs}`,
      );
    }
    context.out(`producerId: ${producerId} ${epochs} ${parts.join(' ')}`);
  }
}

/** Prints the index of aborted transactions (DumpLogSegments.dumpTxnIndex). */
export function dumpTransactions(context: ToolOutput & ToolCluster, file: string): void {
  for (const { producerId, firstOffset, lastOffset, lastStableOffset } of context.disks.abortedTransactions(file))
    context.out(
      `version: 0 producerId: ${producerId} firstOffset: ${firstOffset} lastOffset: ${lastOffset} lastStableOffset: ` +
        `${lastStableOffset}`,
    );
}

/** The batches that start at or after a position (bytes). */
function batchesFrom(batches: readonly FileBatch[], position: number): readonly FileBatch[] {
  let at = 0;
  const first = batches.findIndex((batch) => {
    const isReached = at >= position;
    at += batchSize(batch);
    return isReached;
  });
  return first === -1 ? [] : batches.slice(first);
}
