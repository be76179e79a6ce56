import type { ScenePartition } from '../scene';

/** The offsets that the logs of a partition show. All its replicas share it, so equal offsets are below each other. */
export interface Ruler {
  /** The offset at the left edge. */
  readonly first: number;
  /** The number of offsets between the edges. */
  readonly length: number;
  /** False if the partition has too many records to draw. Its logs are bars then. */
  readonly drawsRecords: boolean;
}

/**
 * A ruler with free room after the last record. If the records do not fit, it shows the last ones.
 * @param endOffset the highest offset that must have room
 * @param maxRecords the number of records whose text is readable in the width of a log
 */
export function rulerOf(
  { logs, records, lags }: ScenePartition,
  endOffset: number,
  maxRecords: number,
  hasNotes = false,
): Ruler {
  // A partition has no logs after the loss of its only copies. Its removed records begin at offset 0.
  const start = logs.length === 0 ? 0 : Math.min(endOffset, ...logs.map(({ startOffset }) => startOffset));
  const drawsRecords = records.length > 0 || endOffset === start;
  // The notes of a lane need room, such as that a follower is behind.
  const room = hasNotes || lags.length > 0 ? 1.4 : 1.04;
  const count = drawsRecords ? Math.min(endOffset - start, Math.round(maxRecords / room)) : endOffset - start;
  return { first: endOffset - count, length: Math.max(Math.ceil(maxRecords / 2), count * room), drawsRecords };
}

/** A ruler whose records are as wide as those of the other rulers. */
export function widened(ruler: Ruler, others: readonly Ruler[]): Ruler {
  if (!ruler.drawsRecords) return ruler;
  return { ...ruler, length: Math.max(...others.filter((each) => each.drawsRecords).map(({ length }) => length)) };
}

/** The distance of an offset from the left edge, in percent. An offset outside the ruler is at its edge. */
export function percentAt({ first, length }: Ruler, offset: number): number {
  return Math.min(1, Math.max(0, (offset - first) / length)) * 100;
}

/** The style of an element that covers these offsets. `to` is exclusive. */
export function span(ruler: Ruler, from: number, to = from + 1) {
  const left = percentAt(ruler, from);
  return { left: `${left}%`, width: `${Math.max(0, percentAt(ruler, to) - left)}%` };
}

/** The offsets that get a number: all of them, or a few round ones for bars. */
export function numberedOffsets({ first, length, drawsRecords }: Ruler): readonly number[] {
  const power = 10 ** Math.floor(Math.log10(length));
  const distance = drawsRecords ? 1 : Math.ceil(length / power > 3 ? power * 2 : power / 2);
  const offsets: number[] = [];
  const last = first + length * (drawsRecords ? 1 : 0.9) - 1;
  for (let offset = Math.ceil(first / distance) * distance; offset <= last; offset += distance) offsets.push(offset);
  return offsets;
}
