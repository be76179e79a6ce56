import type { ClusterStore } from '../../sim/model/store';

/** A command reads cluster time and real time at slightly different moments. This is the tolerance for that, ms. */
const jitterMs = 50;

/** Detects changes of the cluster's file, by this process or others. */
export class FileChanges {
  private changes = 0;
  /** SQLite's data_version at the last read of `count`. That number changes when another connection commits. */
  private countedVersion = -1;
  // What `haveOthersChanged` found at its last call.
  private checkedVersion = -1;
  private checkedOffset = -1;
  private checkedAheadMs = 0;

  constructor(private readonly store: ClusterStore) {}

  /** A number that has grown if the file has changed since the last read of this number. Reading it is fast. */
  get count(): number {
    const version = this.store.dataVersion;
    if (version !== this.countedVersion) this.changes++;
    this.countedVersion = version;
    return this.changes;
  }

  /**
   * Whether another process has written records or moved the cluster's clock since the last call. The first call
   * returns true.
   */
  haveOthersChanged(): boolean {
    const { dataVersion: version, view } = this.store;
    if (version === this.checkedVersion) return false;
    this.checkedVersion = version;
    const lastOffset = view.past.lastOffset();
    const isLive = view.meta('clockMode') === 'live';
    // 'wallMs' is the real time at which the cluster time was 'nowMs'. So for a live clock, `aheadMs` is how far the
    // clock is ahead of real time. For a simulated clock, `aheadMs` is the cluster time itself. In both cases it
    // changes only if a command moves the clock.
    const aheadMs = Number(view.meta('nowMs')) - (isLive ? Number(view.meta('wallMs')) : 0);
    const hasChanged =
      lastOffset !== this.checkedOffset || Math.abs(aheadMs - this.checkedAheadMs) > (isLive ? jitterMs : 0);
    [this.checkedOffset, this.checkedAheadMs] = [lastOffset, aheadMs];
    return hasChanged;
  }

  countOwnChange(): void {
    this.changes++;
  }
}
