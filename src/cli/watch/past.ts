import type { PastCluster, StoredCluster } from '../../model/storedCluster';

/** The moment of the past that the user looks at. */
export interface PastPlace {
  /** The last offset of the history that is included. */
  readonly offset: number;
  /** The number of this step, from 1. */
  readonly step: number;
  readonly steps: number;
}

/**
 * Goes `by` steps through the history; a negative number goes back. Returns undefined if that leads to the present.
 * @param from offset in the history; undefined for the present
 */
export function placeFrom(view: StoredCluster, from: number | undefined, by: number): PastPlace | undefined {
  const steps = view.past.steps();
  const last = steps.length - 1;
  const found = from === undefined ? -1 : steps.findIndex(({ lastOffset }) => lastOffset >= from);
  const stood = found < 0 ? last : found;
  const at = Math.max(0, stood + by);
  if (last < 0 || (at >= last && by > 0)) return undefined;
  const offset = by === 0 && from !== undefined ? from : steps[at]!.lastOffset;
  return { offset, step: at + 1, steps: steps.length };
}

/** The cluster at earlier moments. It continues from the last one if it can. */
export class Past {
  private cluster: PastCluster | undefined;
  private reached = -1;

  /** The cluster after the record at an offset. */
  at(source: StoredCluster, offset: number): StoredCluster {
    if (!this.cluster?.isPastOf(source) || this.reached > offset) {
      this.close();
      this.cluster = source.replayFromStart();
    }
    if (this.reached < offset)
      for (const moment of this.cluster.moments(source, () => undefined)) {
        this.reached = moment.offset;
        if (moment.offset >= offset) break;
      }
    return this.cluster.view;
  }

  close(): void {
    this.cluster?.close();
    this.cluster = undefined;
    this.reached = -1;
  }
}
