import { appendTo } from '../../../base/lists';
import type { DumpRules } from './versions';

type Pair = readonly [number, number];

/** Inconsistencies in the files. They are printed after all files (DumpLogSegments.main, TimeIndexDumpErrors). */
export class Findings {
  private readonly indexMismatches = new Map<string, Pair[]>();
  private readonly timeMismatches = new Map<string, Pair[]>();
  private readonly outOfOrder = new Map<string, Pair[]>();
  private readonly notFound = new Map<string, Pair[]>();
  private readonly gaps = new Map<string, Pair[]>();

  constructor(private readonly rules: DumpRules) {}

  /** An entry of an offset index points to a batch with a different last offset. */
  indexMismatch(file: string, indexOffset: number, logOffset: number): void {
    appendTo(this.indexMismatches, file, [indexOffset, logOffset]);
  }

  /** An entry of a time index has a different timestamp (ms) than its batch. */
  timeMismatch(file: string, indexTimestampMs: number, logTimestampMs: number): void {
    appendTo(this.timeMismatches, file, [indexTimestampMs, logTimestampMs]);
  }

  /** A timestamp (ms) in a time index is not higher than the one before it. */
  timeOutOfOrder(file: string, timestampMs: number, previousMs: number): void {
    appendTo(this.outOfOrder, file, [timestampMs, previousMs]);
  }

  /**
   * No batch ends at the offset of a time index entry.
   * @param logOffset the last offset of the first batch that ends after `indexOffset`; -1 if there is no such batch
   */
  offsetNotFound(file: string, indexOffset: number, logOffset: number): void {
    appendTo(this.notFound, file, [indexOffset, logOffset]);
  }

  /** The next record does not have the next offset. */
  gap(file: string, offset: number, nextOffset: number): void {
    appendTo(this.gaps, file, [offset, nextOffset]);
  }

  *lines(): Iterable<string> {
    const { listsGapsInReverse, offsetsNotFoundText } = this.rules;
    for (const [file, pairs] of this.indexMismatches) {
      yield `Mismatches in :${file}`;
      for (const [index, log] of pairs.toReversed()) yield `  Index offset: ${index}, log offset: ${log}`;
    }
    for (const [file, pairs] of this.timeMismatches) {
      yield `Found timestamp mismatch in :${file}`;
      for (const [index, log] of pairs) yield `  Index timestamp: ${index}, log timestamp: ${log}`;
    }
    for (const [file, pairs] of this.outOfOrder) {
      yield `Found out of order timestamp in :${file}`;
      for (const [index, previous] of pairs)
        yield `  Index timestamp: ${index}, Previously indexed timestamp: ${previous}`;
    }
    for (const [file, pairs] of this.notFound) {
      yield offsetsNotFoundText(file);
      for (const [index, log] of pairs) yield `Indexed offset: ${index}, found log offset: ${log}`;
    }
    for (const [file, pairs] of this.gaps) {
      yield `Non-consecutive offsets in ${file}`;
      for (const [offset, nextOffset] of listsGapsInReverse ? pairs.toReversed() : pairs)
        yield `  ${offset} is followed by ${nextOffset}`;
    }
  }
}
