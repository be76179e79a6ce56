import type { BatchPosition } from '../model/logView';

/** An entry of an offset index: the last offset of a batch, and the bytes before it in its segment. */
export interface OffsetEntry {
  readonly offset: number;
  readonly position: number;
}

/** An entry of a time index: the greatest timestamp so far (ms), and the last offset of the batch with it. */
export interface TimeEntry {
  readonly timestampMs: number;
  readonly offset: number;
}

/** The indexes of a segment (OffsetIndex, TimeIndex). */
export interface Indexes {
  readonly offsets: readonly OffsetEntry[];
  readonly times: readonly TimeEntry[];
}

/**
 * The entries that LogSegment.append writes to a segment's indexes: one for the first batch after each interval of
 * bytes. When the segment is closed, its greatest timestamp is added.
 * @param intervalBytes index.interval.bytes
 */
export function indexesOf(
  batches: Iterable<Pick<BatchPosition, 'lastOffset' | 'maxTimestampMs' | 'bytes'>>,
  intervalBytes: number,
  isClosed: boolean,
): Indexes {
  const offsets: OffsetEntry[] = [];
  const times: TimeEntry[] = [];
  let greatest: TimeEntry = { timestampMs: -1, offset: -1 };
  let position = 0;
  let bytesSinceEntry = 0;
  const addTimeEntry = () => {
    if (greatest.timestampMs > (times.at(-1)?.timestampMs ?? -1)) times.push(greatest);
  };
  for (const { lastOffset, maxTimestampMs, bytes } of batches) {
    if (maxTimestampMs > greatest.timestampMs) greatest = { timestampMs: maxTimestampMs, offset: lastOffset };
    if (bytesSinceEntry > intervalBytes) {
      offsets.push({ offset: lastOffset, position });
      addTimeEntry();
      bytesSinceEntry = 0;
    }
    position += bytes;
    bytesSinceEntry += bytes;
  }
  if (isClosed) addTimeEntry();
  return { offsets, times };
}
