import type { PastCluster, StoredCluster } from '../../../sim/model/storedCluster';

/** The moment of the past that the user looks at. */
export interface HistoryPosition {
  /** The last offset of the history that is included. */
  readonly offset: number;
  /** The number of this chapter, from 1. A chapter begins with a command, or with a timer that caused an event. */
  readonly chapter: number;
  /** The number of chapters in the whole history. */
  readonly chapters: number;
}

/**
 * Goes `count` chapters through the history; a negative number goes back. Returns undefined, which means the present,
 * if a move forward reaches the last chapter or if the history has no chapters.
 * @param from offset in the history; undefined for the present
 */
export function moveInHistory(
  view: StoredCluster,
  from: number | undefined,
  count: number,
): HistoryPosition | undefined {
  const chapters = view.past.chapters();
  const last = chapters.length - 1;
  const found = from === undefined ? -1 : chapters.findIndex(({ lastOffset }) => lastOffset >= from);
  const startIndex = found < 0 ? last : found;
  const targetIndex = Math.max(0, startIndex + count);
  if (last < 0 || (targetIndex >= last && count > 0)) return undefined;
  const offset = count === 0 && from !== undefined ? from : chapters[targetIndex]!.lastOffset;
  return { offset, chapter: targetIndex + 1, chapters: chapters.length };
}

/**
 * The cluster at earlier moments. To show a later moment, it continues the previous replay instead of starting again.
 */
export class HistoryReplay {
  private cluster: PastCluster | undefined;
  private replayedOffset = -1;

  /** The cluster after the record at `offset` and the remaining records of the same cause (command or timer). */
  at(source: StoredCluster, offset: number): StoredCluster {
    // A replay only moves forward. It must also start again if `source` has lost replayed records, as after an undo.
    if (!this.cluster?.isPastOf(source) || this.replayedOffset > offset) {
      this.close();
      this.cluster = source.emptyCopyForReplay();
    }
    if (this.replayedOffset < offset)
      for (const moment of this.cluster.moments(source, /* onRecord */ () => undefined)) {
        this.replayedOffset = moment.offset;
        if (moment.offset >= offset) break;
      }
    return this.cluster.view;
  }

  close(): void {
    this.cluster?.close();
    this.cluster = undefined;
    this.replayedOffset = -1;
  }
}
