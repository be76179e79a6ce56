import { fixedCommand } from '../../base/text/phrase';
import { TranslatedCommandError } from '../../base/text/translatedCommandError';
import type { ClusterStore } from '../../sim/model/store';
import { lastInstantMs, maxDurationMs } from '../../sim/model/time';
import { type ClockMode, type ClockState, clusterTimeMs, readClock } from './clock';
import { EndlessEventsError } from './endlessEvents';
import type { ReplayControl } from './replayControl';
import type { TransactionWriter } from './writer';

/**
 * The cluster's time in one process. It follows the clock in the cluster's file. If a bug of kafka-lab makes due events
 * (expired timers) repeat without end, the time stops just before them, so that commands still work.
 */
export class SessionTime {
  /** The time (ms) at which the clock has stopped in this process, just before endless due events. */
  private stoppedAtMs: number | undefined;

  constructor(
    private readonly store: ClusterStore,
    private readonly wallClock: () => number,
    private readonly warn: (line: string) => void,
    private readonly replay?: ReplayControl,
  ) {}

  get isStopped(): boolean {
    return this.stoppedAtMs !== undefined;
  }

  /** @throws ClusterFileError when the file has no valid clock */
  clock(): ClockState {
    const clock = readClock((name) => this.store.view.meta(name));
    if (!clock) throw this.store.damagedError();
    return clock;
  }

  /**
   * Runs the due events up to the present. If they do not end, the clock stops before them, and the result is false:
   * the caller must start the transaction again.
   * @param wallMs the real time that the transaction stores. A second reading would put a live clock a little ahead
   * @throws EndlessEventsError if the events do not end although the clock has stopped already
   */
  advanceToNow(writer: TransactionWriter, clock: ClockState, wallMs: number): boolean {
    // If the clock has stopped at the time in the file, the endless events may be due already. So run no events.
    if (this.stoppedAtMs === clock.nowMs) return true;
    try {
      if (clock.mode === 'live') writer.followRealTime(this.currentMs(clock, wallMs));
      else writer.advanceTo(this.currentMs(clock));
      return true;
    } catch (error) {
      if (!(error instanceof EndlessEventsError) || this.stoppedAtMs !== undefined) throw error;
      this.stoppedAtMs = Math.max(clock.nowMs, error.atMs - 1);
      this.warn(`kafka-lab: time stands still, a bug in kafka-lab itself: ${error.message}`);
      return false;
    }
  }

  /** Cluster time, ms. If the clock has stopped, the time at which it did. */
  currentMs(clock = this.clock(), wallMs = this.wallClock()): number {
    return this.stoppedAtMs ?? this.replay?.presentMs(clock) ?? clusterTimeMs(clock, wallMs);
  }

  /** The time `ms` from now, but at most 100 years from now. @throws TranslatedCommandError after the year 9999 */
  timeAfter(ms: number): number {
    const laterMs = this.store.view.nowMs + Math.min(ms, maxDurationMs);
    if (laterMs > lastInstantMs)
      throw new TranslatedCommandError([
        "the cluster's clock cannot move past {0}. Create a new cluster with: {1}",
        new Date(lastInstantMs).toISOString(),
        fixedCommand`kafka-lab init --force`,
      ]);
    return laterMs;
  }
}

/** The row of `meta` with the sum of a live clock's jumps. Unlike the real time, it is the same in a link's replay. */
const skippedMetaName = 'skippedMs';
/** If the clock becomes manual while the command runs, a move counts up to this time. It is enough for a retry. */
const maxManualStepMs = 1000;

/** Calculates `ClientClock.ownMs` for one command. */
export class OwnTime {
  jumpedMs = 0;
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
    this.jumpedMs += ms;
    last.nowMs += ms;
    last.skippedMs += ms;
    if (last.mode === 'live') this.store.setMeta(skippedMetaName, String(last.skippedMs));
  }
}
