import { caughtSignal, DeadlineReached, type TimeLimit } from '../../base/deadline';
import { awaited, optionalWait, type Waiting } from '../../base/waiting';
import type { ScriptWaits } from '../../host/interfaces/processes';
import { currentCommand } from '../../host/process/commandState';
import type { ClockWaits } from '../../sim/model/clockWaits';
import type { ClusterStore } from '../../sim/model/store';
import type { ClusterView } from '../../sim/model/turn';
import type { CommandRecorder } from './commandRecorder';
import type { ReplayControl } from './replayControl';
import type { RunningMembers } from './runningMembers';
import { stretchesMetaName } from './stretches';

// A wait ends at the earliest of: its own end, the answer that it waits for, the deadline of a `timeout`, and the next
// waking of another job of the script. After that job has run, the wait goes on.

/** What follows a command, for `kafka-lab share`, `kafka-lab open`, `timeout` and its script. */
export interface SessionHooks {
  readonly recorder?: CommandRecorder | undefined;
  readonly replay?: ReplayControl | undefined;
  readonly timeLimit?: TimeLimit | undefined;
  /** The script whose other jobs may work during a wait. Undefined if its `sleep` does not use this clock. */
  readonly script?: (() => ScriptWaits | undefined) | undefined;
  readonly flush?: () => void;
}

/** The part of `ClusterSession` that the waits use. Each move of the clock is one transaction. */
interface MovableClock {
  readonly store: ClusterStore;
  readonly runningMembers: RunningMembers;
  readonly currentTimeMs: number;
  readonly nextDueMs: number | undefined;
  read<T>(action: (view: ClusterView) => T): T;
  finishSlice(): void;
  advanceUntil(done: (view: ClusterView) => boolean, limitMs: number): boolean;
  advanceUntilChange(limitMs: number): boolean;
  settle(limitMs?: number): boolean;
}

/** Moves the clock by at most `ms`. Returns whether the answer has come. */
type Move = (ms: number) => boolean;

const forever = Number.POSITIVE_INFINITY;

/** All waits of one command for the cluster's clock. */
export class Waits implements ClockWaits {
  private readonly script: ScriptWaits | undefined;
  private nextWakingAtMs = forever;

  constructor(
    private readonly clock: MovableClock,
    private readonly hooks: SessionHooks,
  ) {
    this.script = hooks.script?.();
  }

  *sleep(ms: number): Waiting<void> {
    yield* this.wait(ms, (stepMs) => this.clock.advanceUntil(() => false, stepMs), { needsAnswer: false });
  }

  until(done: (view: ClusterView) => boolean, limitMs: number): Waiting<boolean> {
    return this.wait(limitMs, (ms) => this.clock.advanceUntil(done, ms));
  }

  *untilChange(limitMs: number): Waiting<void> {
    const hasChanged = this.changeDetector();
    yield* this.wait(limitMs, (ms) => hasChanged() || this.clock.advanceUntilChange(ms));
  }

  /** Waits until only periodic events remain, and none of them would elect a leader. */
  *untilSettled(): Waiting<void> {
    yield* this.wait(forever, (ms) => this.clock.settle(ms === forever ? undefined : ms));
  }

  /** The time until the deadline of the command's `timeout`. */
  get leftMs(): number {
    const { timeLimit } = this.hooks;
    return timeLimit ? Math.max(0, timeLimit.deadline.atMs - this.clock.currentTimeMs) : forever;
  }

  /** Whether another job may act within this time. */
  *hasOtherJobs(withinMs: number): Waiting<boolean> {
    return (yield* this.giveWay()) < withinMs;
  }

  /** Whether the command may work in rounds with pauses between them. In a link it does so only if it did before. */
  beginPauses(): boolean {
    const mayPause = this.hooks.replay?.isPaced ?? true;
    if (mayPause) this.hooks.recorder?.notePacing();
    return mayPause;
  }

  /**
   * The pause between two rounds of a tool that works until a signal. Unlike other waits, it is a step of a link.
   * @param pause ends the stretch, and calls `sleep` unless it is undefined
   * @returns the exit code after a signal or at the deadline
   */
  *betweenRounds(
    ms: number,
    { endsAtChange }: { readonly endsAtChange: boolean },
    pause: (ms: number, isWoken?: () => boolean, sleep?: ScriptWaits['sleep']) => Promise<number | undefined>,
  ): Waiting<number | undefined> {
    const untilMs = this.clock.read((view) => view.nowMs + ms);
    const isWoken = endsAtChange ? this.changeDetector() : undefined;
    this.clock.runningMembers.storeOwnMembers();
    const signal = yield* awaited(pause(Math.max(1, Math.min(ms, this.leftMs)), isWoken, this.script?.sleep));
    // Only the cluster's state decides how far the clock moves, so a link repeats that.
    const restMs = this.clock.read((view) => (isWoken?.() ? 0 : Math.min(ms, untilMs - view.nowMs)));
    if (this.leftMs > 0 && (signal !== undefined || restMs <= 0)) return signal;
    this.clock.advanceUntil(() => false, Math.max(0, Math.min(restMs, this.leftMs)));
    return this.leftMs > 0 ? undefined : caughtSignal(this.reachDeadline());
  }

  /** Other jobs may move the clock while the command waits in real time, or after its end. */
  release(): void {
    this.script?.end?.();
  }

  /** @throws DeadlineReached at the deadline, or after a signal */
  private *wait(ms: number, move: Move, { needsAnswer = true } = {}): Waiting<boolean> {
    if (!(ms > 0)) return move(ms);
    const { clock } = this;
    let restMs = Math.min(ms, this.leftMs);
    for (let sleep: Parameters<Waits['giveWay']>[0]; ; ) {
      const sinceMs = this.storedTimeMs;
      const wakingMs = yield* this.giveWay(sleep);
      restMs = Math.max(0, restMs - Math.max(0, this.storedTimeMs - sinceMs));
      if (move(Math.min(restMs, wakingMs))) return true;
      if (this.leftMs === 0) throw this.reachDeadline();
      // A job that wakes at the wait's end comes first, as a command with --after does.
      if (wakingMs > restMs || wakingMs === forever || restMs === 0) return false;
      restMs -= wakingMs;
      // Another job must not move the clock past a timer that may bring the answer.
      const timerMs = Math.max(1, (clock.nextDueMs ?? forever) - clock.currentTimeMs);
      sleep = needsAnswer ? { ms: Math.min(restMs, timerMs), isWoken: this.changeDetector() } : { ms: restMs };
    }
  }

  /**
   * Lets the other jobs work until all of them wait. Returns the time until the first one wakes.
   * @param sleep before that, they may also move the clock by this time
   */
  private *giveWay(sleep?: { readonly ms: number; readonly isWoken?: () => boolean }): Waiting<number> {
    const { clock, script, hooks } = this;
    if (!sleep) for (const counter of [hooks.recorder, hooks.replay?.otherJobs]) counter?.countClockWait();
    if (hooks.replay) return yield* this.giveWayAsRecorded(hooks.replay);
    if (!script || script.isAlone?.()) return forever;
    clock.finishSlice();
    // Other commands may move the clock. They must know that this command's consumers are alive.
    clock.runningMembers.storeOwnMembers();
    if (sleep) hooks.flush?.();
    const [atMs, before] = [clock.currentTimeMs, this.workOfCommands];
    const { isSignalled = false } = currentCommand();
    const signal = sleep && (yield* optionalWait(() => script.sleep(sleep.ms, sleep.isWoken, isSignalled)));
    const wakingMs = signal ? 0 : yield* optionalWait(() => script.msUntilOthersWake(isSignalled));
    // A job that has changed nothing may still have read the time, and act on that later.
    const nextWakingAtMs = atMs + (wakingMs ?? forever);
    const haveOthersRun = !!sleep || nextWakingAtMs !== this.nextWakingAtMs || this.workOfCommands !== before;
    this.nextWakingAtMs = nextWakingAtMs;
    if (haveOthersRun) hooks.recorder?.noteGivingWay(clock.store, atMs);
    this.throwIfSignalled(signal);
    return Math.max(0, wakingMs ?? forever);
  }

  private *giveWayAsRecorded({ otherJobs }: ReplayControl): Waiting<number> {
    const { clock } = this;
    while (otherJobs && otherJobs.wakingMs <= clock.currentTimeMs) {
      clock.runningMembers.storeOwnMembers();
      this.hooks.recorder?.noteGivingWay(clock.store, clock.currentTimeMs);
      this.throwIfSignalled(yield* awaited(otherJobs.letWork()));
    }
    return (otherJobs?.wakingMs ?? forever) - clock.currentTimeMs;
  }

  private throwIfSignalled(signal: number | undefined): void {
    if (signal === undefined) return;
    currentCommand().isSignalled = true;
    this.hooks.recorder?.noteSignal(signal);
    this.clock.runningMembers.forgetOwnMembers();
    throw new DeadlineReached(signal);
  }

  private reachDeadline(): DeadlineReached {
    const limit = this.hooks.timeLimit!;
    limit.isReached = true;
    // The process may live on, but its consumers must not.
    this.clock.runningMembers.forgetOwnMembers();
    return new DeadlineReached(limit.deadline.signal);
  }

  /** Unlike the present time of a live clock, it changes only if a command writes. */
  private get storedTimeMs(): number {
    this.clock.finishSlice();
    return Number(this.clock.store.view.meta('nowMs'));
  }

  /** It differs after any command that a link must repeat. */
  private get workOfCommands(): string {
    return `${this.clock.store.view.meta(stretchesMetaName)} ${this.storedTimeMs}`;
  }

  private changeDetector(): () => boolean {
    const { past } = this.clock.store.view;
    const offset = past.lastOffset();
    return () => past.lastOffset() !== offset;
  }
}
