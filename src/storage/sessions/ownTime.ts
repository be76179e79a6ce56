import type { ClusterStore } from '../../sim/model/store';
import type { ClockMode } from './clock';

/** The row of `meta` with the sum of a live clock's jumps. Unlike the real time, it is the same in a link's replay. */
const skippedMetaName = 'skippedMs';
/** If the clock becomes manual while the command runs, a move counts up to this time. It is enough for a retry. */
const maxManualStepMs = 1000;

/** Calculates `ClientClock.ownMs` for one command. */
export class OwnTime {
  private hasBegunLive: boolean | undefined;
  private leftOutMs = 0;
  /** The clock at the end of the command's last transaction. */
  private last: { nowMs: number; skippedMs: number; readonly mode: ClockMode } | undefined;

  constructor(private readonly store: ClusterStore) {}

  get nowMs(): number {
    return this.store.view.nowMs - this.leftOutMs;
  }

  beginTransaction(mode: ClockMode): void {
    const { last } = this;
    const { view } = this.store;
    const skippedMs = mode === 'live' ? Number(view.meta(skippedMetaName) ?? 0) : 0;
    this.hasBegunLive ??= mode === 'live';
    this.last = { nowMs: view.nowMs, skippedMs, mode };
    if (!last || !this.hasBegunLive) return;
    const movedMs = view.nowMs - last.nowMs;
    const isLive = mode === 'live' && last.mode === 'live';
    const countedMs = isLive ? movedMs - (skippedMs - last.skippedMs) : Math.min(movedMs, maxManualStepMs);
    // `kafka-lab undo` moves the clock back.
    this.leftOutMs += movedMs - Math.max(0, countedMs);
  }

  /** Call it in the transaction that has moved the clock. */
  noteOwnJump(ms: number): void {
    const { last } = this;
    if (ms <= 0 || !last) return;
    last.nowMs += ms;
    last.skippedMs += ms;
    if (last.mode === 'live') this.store.setMeta(skippedMetaName, String(last.skippedMs));
  }
}
