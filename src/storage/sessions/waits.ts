import { caughtSignal, DeadlineReached, type TimeLimit } from '../../base/deadline';
import { hasOldEffect } from '../../base/oldEffects';
import { awaited, optionalWait, type Waiting } from '../../base/waiting';
import type { Invocation, ScriptTurns, ScriptWaits } from '../../host/interfaces/processes';
import type { ClockWaits } from '../../sim/model/clockWaits';
import type { ClusterView } from '../../sim/model/turn';
import type { CommandRecorder } from './commandRecorder';
import { LiveJobs, type OtherJobs, ReplayedJobs, type SharedCluster, type Sleep } from './otherJobs';
import type { ReplayControl } from './replayControl';

// A wait ends at the earliest of: its own end, the answer that it waits for, the deadline of a `timeout`, and the next
// waking of another job of the script. After that job has run, the wait goes on. A wait moves the clock, except in a
// script on a live clock. There it takes real time.

/** What the waits of a command share. It may close its session, and wait again in another one. */
export interface WaitState {
  /** The command cleans up after a signal, so its waits must not end for that signal again. */
  isSignalled: boolean;
  /** Shows the output so far, and sleeps like the invocation's `sleep`. Waits on a live clock use it. */
  readonly pause?: (ms: number, isWoken: () => boolean) => Promise<number | undefined>;
}

/** What follows a command, for `kafka-lab share`, `kafka-lab open`, `timeout` and its script. */
export interface SessionHooks {
  /** Undefined for a file that no command uses yet, such as a copy. */
  readonly invocation?: Invocation;
  readonly waitState?: WaitState | undefined;
  readonly recorder?: CommandRecorder | undefined;
  readonly replay?: ReplayControl | undefined;
  readonly timeLimit?: TimeLimit | undefined;
  /** The script whose other jobs may work during a wait. Undefined if its `sleep` does not use this clock. */
  readonly script?: (() => ScriptWaits | undefined) | undefined;
  readonly flush?: () => void;
  /** Sleeps in real time. Undefined if the command must skip its waits, as in a test or a trial. */
  readonly pause?: WaitState['pause'] | undefined;
}

/** The part of `ClusterSession` that the waits use. Each move of the clock is one transaction. */
interface MovableClock extends SharedCluster {
  readonly nextDueMs: number | undefined;
  /** See `ClientClock.ownMs`. */
  readonly ownMs: number;
  read<T>(action: (view: ClusterView) => T): T;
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
  private readonly state: WaitState;
  private otherJobs: OtherJobs | undefined;
  /** Whether a wait on a live clock takes real time. Undefined until the first one has asked for the caller. */
  private prefersRealTime: boolean | undefined;

  constructor(
    private readonly clock: MovableClock,
    private readonly hooks: SessionHooks,
  ) {
    this.script = hooks.script?.();
    this.state = hooks.waitState ?? { isSignalled: false };
  }

  /** Defined while the commands of the script work one at a time. */
  get turns(): ScriptTurns | undefined {
    const turns = this.hooks.replay || this.hooks.invocation?.takesNoTurns ? undefined : this.script?.turns;
    return turns && !this.isLive ? turns : undefined;
  }

  /** Whether the next wait takes real time. Otherwise it moves the clock. */
  get takeRealTime(): boolean {
    const { pause, replay } = this.hooks;
    if (!pause || !this.isLive) return false;
    if (replay) return replay.hasMark('realTime');
    // Real time runs no stepwise fetch, so a write that waits for one would never get its answer.
    const isStepwise = () => this.clock.store.view.faults().some(({ kind }) => kind === 'stepwise');
    this.prefersRealTime ??= this.hooks.invocation?.caller?.() === 'script' && !isStepwise();
    return this.prefersRealTime;
  }

  /** Overrides the rule that only a script waits in real time on a live clock. */
  useRealTime(isOn: boolean): void {
    this.prefersRealTime = isOn;
  }

  /** Whether each running consumer gets a turn in the script, so that none needs real time to react. */
  get areClientsInScript(): boolean {
    const { turns } = this;
    const { otherProcesses, hasConnectedMembers } = this.clock.runningMembers;
    return !!turns && !hasConnectedMembers && otherProcesses.every((identity) => turns.includes?.(identity));
  }

  /** Returns a test of whether other commands have changed the cluster or its clock since now. */
  newsDetector(): () => boolean {
    const { view } = this.clock.store;
    const state = () => `${view.past.lastOffset()} ${view.meta('nowMs')} ${view.meta('clockMode')}`;
    const before = state();
    return () => state() !== before;
  }

  /** The time until the cluster's next timer, which may bring an answer. */
  get untilTimerMs(): number {
    return Math.max(1, (this.clock.nextDueMs ?? forever) - this.clock.currentTimeMs);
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

  /**
   * Whether a wait of this length would only leave a live clock ahead of the real time, because nothing can happen
   * during or after it.
   */
  *isWaitPointless(ms: number): Waiting<boolean> {
    const { view } = this.clock.store;
    if (!this.isLive || this.takeRealTime || hasOldEffect(view, 'idleConsumerMovesLiveClock')) return false;
    if (this.leftMs <= ms || view.loads().length > 0) return false;
    return !(yield* this.hasOtherJobs(ms)) && this.clock.settle(0);
  }

  /** Whether the command may work in rounds with pauses between them. In a link it does so only if it did before. */
  beginPauses(): boolean {
    const mayPause = this.hooks.replay?.hasMark('paced') ?? true;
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
    { endsAtChange, hasInput }: { readonly endsAtChange: boolean; readonly hasInput?: () => boolean },
    pause: (ms: number, isWoken?: () => boolean, sleep?: ScriptWaits['sleep']) => Promise<number | undefined>,
  ): Waiting<number | undefined> {
    const untilMs = this.clock.read((view) => view.nowMs + ms);
    const hasChanged = endsAtChange ? this.changeDetector() : undefined;
    const isWoken = hasInput ? () => hasInput() || !!hasChanged?.() : hasChanged;
    this.clock.runningMembers.storeOwnMembers();
    const signal = yield* awaited(pause(Math.max(1, Math.min(ms, this.leftMs)), isWoken, this.script?.sleep));
    // Only the cluster's state and the input decide how far the clock moves, so a link repeats that.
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
    return this.takeRealTime ? yield* this.waitInRealTime(ms, move) : yield* this.skip(ms, move, needsAnswer);
  }

  /** Between two looks at the cluster, the command sleeps without a transaction. Each look is a stretch of a link. */
  private *waitInRealTime(ms: number, move: Move): Waiting<boolean> {
    const { clock } = this;
    const { pause, recorder } = this.hooks;
    if (move(0)) return true;
    const endMs = clock.ownMs + ms;
    for (let restMs = ms; restMs > 0; restMs = endMs - clock.ownMs) {
      // Another terminal may stop the clock.
      if (!this.isLive) return yield* this.skip(restMs, move, /* needsAnswer */ true);
      const hasChanged = this.changeDetector();
      const isWoken = () => hasChanged() || !this.isLive || clock.currentTimeMs >= (clock.nextDueMs ?? forever);
      clock.runningMembers.storeOwnMembers();
      recorder?.noteRealTime(clock.store);
      const paused = yield* optionalWait(async () => ({ signal: await pause!(Math.ceil(restMs), isWoken) }));
      if (!paused) return yield* this.skip(restMs, move, /* needsAnswer */ true);
      if (paused.signal !== undefined) throw this.endBySignal(paused.signal);
      if (move(0)) return true;
    }
    return false;
  }

  private *skip(ms: number, move: Move, needsAnswer: boolean): Waiting<boolean> {
    let restMs = Math.min(ms, this.leftMs);
    for (let sleep: Sleep | undefined; ; ) {
      const sinceMs = this.storedTimeMs;
      const wakingMs = yield* this.giveWay(sleep);
      restMs = Math.max(0, restMs - Math.max(0, this.storedTimeMs - sinceMs));
      if (move(Math.min(restMs, wakingMs))) return true;
      if (this.leftMs === 0) throw this.reachDeadline();
      // A job that wakes at the wait's end comes first, as a command with --after does.
      if (wakingMs > restMs || wakingMs === forever || restMs === 0) return false;
      restMs -= wakingMs;
      // Another job must not move the clock past a timer that may bring the answer.
      sleep = needsAnswer
        ? { ms: Math.min(restMs, this.untilTimerMs), isWoken: this.changeDetector() }
        : { ms: restMs };
    }
  }

  /** See `OtherJobs`. Returns the time until the first one wakes. */
  private *giveWay(sleep?: Sleep): Waiting<number> {
    if (!sleep) this.hooks.recorder?.countClockWait();
    this.otherJobs ??= this.findOtherJobs();
    if (!this.otherJobs) return forever;
    const result = yield* this.otherJobs.giveWay(sleep);
    if ('wakingMs' in result) return result.wakingMs;
    const { signal } = result;
    this.state.isSignalled = true;
    this.hooks.recorder?.noteSignal(signal);
    throw this.endBySignal(signal);
  }

  private findOtherJobs(): OtherJobs | undefined {
    const { clock, script } = this;
    const { replay, recorder, flush } = this.hooks;
    if (replay) return replay.otherJobs && new ReplayedJobs(clock, replay.otherJobs, recorder);
    return script && !this.hooks.invocation?.isSleepOfScript
      ? new LiveJobs(clock, script, this.state, recorder, flush)
      : undefined;
  }

  private reachDeadline(): DeadlineReached {
    const limit = this.hooks.timeLimit!;
    limit.isReached = true;
    return this.endBySignal(limit.deadline.signal);
  }

  private endBySignal(signal: number): DeadlineReached {
    // The process may live on, but its consumers must not.
    this.clock.runningMembers.forgetOwnMembers();
    return new DeadlineReached(signal);
  }

  private get isLive(): boolean {
    return this.clock.store.view.meta('clockMode') === 'live';
  }

  /** Unlike the present time of a live clock, it changes only if a command writes. */
  private get storedTimeMs(): number {
    this.clock.finishSlice();
    return Number(this.clock.store.view.meta('nowMs'));
  }

  private changeDetector(): () => boolean {
    const { past } = this.clock.store.view;
    const offset = past.lastOffset();
    return () => past.lastOffset() !== offset;
  }
}
