import type { ClusterStore } from '../model/store';

/** Tolerance for the time between reading the two clocks, ms. */
const jitterMs = 50;

/** Detects changes of the cluster's file, by this process or others. */
export class FileChanges {
  private changes = 0;
  private heard = -1;
  private acted = -1;
  private actedLast = -1;
  private actedAheadMs = 0;

  constructor(private readonly store: ClusterStore) {}

  /** A number that grows with every change. Reading it is fast. */
  get count(): number {
    const others = this.store.othersVersion;
    if (others !== this.heard) this.changes++;
    this.heard = others;
    return this.changes;
  }

  /** Whether another process has written records or moved the cluster's clock since the last call. */
  othersActed(): boolean {
    const { othersVersion: others, view } = this.store;
    if (others === this.acted) return false;
    this.acted = others;
    const last = view.past.lastOffset();
    const isLive = view.meta('clockMode') !== 'manual';
    // A live clock moves together with real time. A command that moves it changes their difference.
    const aheadMs = Number(view.meta('nowMs')) - (isLive ? Number(view.meta('wallMs')) : 0);
    const haveActed = last !== this.actedLast || Math.abs(aheadMs - this.actedAheadMs) > (isLive ? jitterMs : 0);
    [this.actedLast, this.actedAheadMs] = [last, aheadMs];
    return haveActed;
  }

  /** Notes a change by this process. */
  note(): void {
    this.changes++;
  }
}
