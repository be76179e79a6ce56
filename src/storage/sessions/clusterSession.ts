import type { ProfileId } from '../../base/profiles/profile';
import type { Waiting } from '../../base/waiting';
import { currentHost } from '../../host/host';
import { pollUntil } from '../../host/process/pollUntil';
import type { ClusterHost } from '../../sim/broker/host';
import type { Cause } from '../../sim/model/causes';
import { preparedMeta, preparedRanges } from '../../sim/model/preparedRecords';
import type { ClusterStore, UndoRedoResult } from '../../sim/model/store';
import type { StoredCluster } from '../../sim/model/storedCluster';
import type { ClusterView, Turn } from '../../sim/model/turn';
import { dueEvents } from '../../sim/timers/dueEvents';
import type { ClockMode, ClockState } from './clock';
import { EndlessEventsGuard } from './endlessEvents';
import { FileChanges } from './fileChanges';
import { RunningMembers } from './runningMembers';
import { OwnTime, SessionTime } from './sessionTime';
import { WaitingWriters } from './waitingWriters';
import { type SessionHooks, Waits } from './waits';
import { type ChangeCounts, TransactionWriter } from './writer';

/** A write transaction that has run its due events. */
interface OpenWrite {
  readonly writer: TransactionWriter;
  readonly clock: ClockState;
  /** The real time of its beginning, ms. */
  readonly wallMs: number;
  readonly commit: () => void;
}

/** A slice ends with its first change after this real time, ms. Other writers wait meanwhile. */
const sliceMs = 40;
/** SQLite has no queue for its write lock. A waiting writer only polls, so the lock must stay free for a while, ms. */
const sliceGapMs = { alone: 2, afterOtherWriters: 15 } as const;

/**
 * One process's access to a cluster's file. Each request is one transaction. Before a request, the due events (expired
 * timers) run in the order of their times. Several processes may use a file at the same time.
 */
export class ClusterSession implements ClusterHost {
  readonly view: ClusterStore['view'];
  /** Counts committed write requests, and records written to users' topics. A later error does not undo them. */
  committed: ChangeCounts = { requests: 0, records: 0 };
  /** No event is due before this time, ms; undefined if it must be computed, because the cluster has changed. */
  nextDueMs: number | undefined;
  readonly changes: FileChanges; // Detects changes of the file, by this process or by others.
  private readonly time: SessionTime;
  private readonly loopGuard = new EndlessEventsGuard();
  readonly runningMembers: RunningMembers; // The consumer group members whose processes are running.
  readonly waitingWriters: WaitingWriters;
  /** True while the command waits in real time. If false, waiting moves the cluster's clock forward. */
  waitsInRealTime = false;
  isPaced = false;
  private readonly ownTime: OwnTime;
  /** The writer of the open transaction, while `inOneTransaction` runs. */
  private sharedWriter: TransactionWriter | undefined;
  /** This transaction has changed a value of `view.meta`, such as the clock's mode. */
  private hasSetMeta = false;
  /** The reads of one wait count as no transactions, because their number depends on the real time. */
  private isPolling = false;
  private ownWaits: Waits | undefined;
  private isRoutine = false;
  private usesSlices = false;
  private versionBeforeSlices = 0;
  /** The transaction that is open between two changes. */
  private slice: OpenWrite | undefined;

  constructor(
    readonly store: ClusterStore,
    private readonly wallClock: () => number,
    /** Prints a line if an internal error stops the cluster's clock. */
    warn: (line: string) => void = () => undefined,
    /** The command as typed; undefined if `kafka-lab undo` should ignore it. */
    private readonly commandWords?: readonly string[],
    private readonly hooks: SessionHooks = {},
  ) {
    this.view = store.view;
    this.runningMembers = new RunningMembers(store);
    this.waitingWriters = new WaitingWriters(store, (name) => this.changeMeta(name, () => undefined));
    this.ownTime = new OwnTime(store);
    this.changes = new FileChanges(store);
    this.time = new SessionTime(store, wallClock, warn, hooks.replay);
    try {
      hooks.replay?.beginTransaction();
      const clock = this.time.clock();
      this.view.nowMs = this.time.currentMs(clock);
      this.noteTransaction(clock, undefined);
    } catch (error) {
      store.close();
      throw error;
    }
  }

  /** Reads the current state, in the open transaction or a new one. If events are due, it runs them first. */
  read<T>(action: (view: StoredCluster) => T): T {
    this.finishSlice();
    if (this.store.inTransaction) return action(this.view);
    const earlierMs = this.view.nowMs;
    this.hooks.replay?.beginTransaction();
    return this.store.withReadableErrors(() => {
      this.begin('read');
      if (this.isEventDue()) {
        this.store.commit();
        this.change({ kind: 'due', rule: 'time-passed' }, () => undefined); // An empty change runs the due events.
        this.begin('read');
      }
      try {
        const clock = this.time.clock();
        this.view.nowMs = this.time.currentMs(clock);
        this.noteTransaction(clock, earlierMs);
        return action(this.view);
      } finally {
        this.store.commit();
      }
    });
  }

  /** Runs a change in one transaction, which is rolled back after an exception. */
  change<T>(cause: Cause, action: (turn: Turn) => T): T {
    const runTurn = (writer: TransactionWriter) => {
      const result = writer.turn(cause, action);
      if (writer.hasChanged) this.loopGuard.reset();
      return result;
    };
    if (this.sharedWriter) return runTurn(this.sharedWriter);
    const isCommand = cause.kind === 'command';
    return isCommand && this.usesSlices ? this.writeInSlice(runTurn) : this.write(runTurn, isCommand);
  }

  /**
   * A transaction costs as much as a request. So the changes of a load tool share one in each *slice* of real time.
   * A read or a wait ends the slice. Meanwhile, the command must not let other commands of its process run.
   */
  useSlices(isOn: boolean): void {
    this.usesSlices = isOn && !this.store.isHeld && !this.hooks.replay;
    if (this.usesSlices) this.versionBeforeSlices = this.store.dataVersion;
    this.finishSlice();
  }

  /** Stores all changes so far. Call it before the command reports a result. */
  finishSlice(): void {
    const { slice } = this;
    this.slice = undefined;
    if (slice) this.rollingBackOnError(slice.commit);
  }

  /** Runs all changes of an action in one transaction, which is faster. If one fails, all are rolled back. */
  inOneTransaction<T>(action: () => T): T {
    return this.write((writer) => {
      this.sharedWriter = writer;
      try {
        return action();
      } finally {
        this.sharedWriter = undefined;
      }
    });
  }

  *asRoutine<T>(action: () => Waiting<T>): Waiting<T> {
    const wasRoutine = this.isRoutine;
    this.isRoutine = true;
    try {
      return yield* action();
    } finally {
      this.isRoutine = wasRoutine;
    }
  }

  /** Most commands never wait, and start faster without this code. */
  get waits(): Waits {
    this.ownWaits ??= new Waits(this, this.hooks);
    return this.ownWaits;
  }

  /**
   * Moves the clock by `ms`, at most 100 years, and runs the due events. It knows no deadline and no other job, so a
   * command uses `waits` for the user's cluster. @throws like `SessionTime.timeAfter`
   */
  advance(ms: number): void {
    this.advanceUntil(() => false, ms);
  }

  /** Like `advance`, but stops as soon as `done` is true. Returns whether it became true. */
  advanceUntil(done: (view: ClusterView) => boolean, limitMs: number): boolean {
    return this.write((writer) => writer.advanceUntil(done, this.time.timeAfter(limitMs)));
  }

  advanceUntilChange(limitMs: number): boolean {
    return this.write((writer) => writer.advanceUntil(() => writer.hasChanged, this.time.timeAfter(limitMs)));
  }

  /** Waits for other processes until `done` is true, at most `wallMs` of real time. Returns whether it became true. */
  waitForOtherProcesses(done: (view: ClusterView) => boolean, wallMs: number): boolean {
    if (this.read(done)) return true;
    if (this.hooks.replay || this.store.isHeld || this.waits.areClientsInScript) return false;
    this.isPolling = true;
    try {
      return pollUntil(() => this.read(done), wallMs, this.wallClock);
    } finally {
      this.isPolling = false;
    }
  }

  /** Moves the clock until only periodic events remain, and none of them would elect a leader. False at the limit. */
  settle(limitMs?: number): boolean {
    return this.write((writer) => writer.settle(limitMs === undefined ? undefined : this.view.nowMs + limitMs));
  }

  /** Runs a change that gives the cluster another profile. This session keeps the old profile: open a new session. */
  switchProfile(id: ProfileId, cause: Cause, action: (turn: Turn) => void): void {
    this.write((writer) => {
      writer.turn(cause, action);
      this.store.setMeta('profile', id);
      this.hasSetMeta = true;
    });
  }

  setClockMode(mode: ClockMode): void {
    this.changeMeta('clockMode', () => mode);
  }

  /** Changes a value of `view.meta`. `valueOf` runs in the transaction. Undefined deletes the value. */
  changeMeta(name: string, valueOf: (view: ClusterView) => string | undefined): void {
    this.write(() => {
      this.store.setMeta(name, valueOf(this.view));
      this.hasSetMeta = true;
    });
  }

  /** Gives the random generator a state, after the due events. Undo does not see this. */
  setRandomState(state: string): void {
    this.advance(0);
    this.store.setMeta('chance', state);
  }

  /** Marks the history from an offset on as the work of a lab, which the learner cannot undo. */
  markPrepared(firstOffset: number): void {
    const ranges = this.read((view) => [...preparedRanges(view), [firstOffset, view.past.nextOffset()]]);
    this.store.withReadableErrors(() => this.store.setMeta(preparedMeta, JSON.stringify(ranges)));
  }

  /** Undoes the latest commands that changed something, with everything since then, including the time that passed. */
  undo(count: number): UndoRedoResult {
    return this.undoOrRedo(() => this.store.undo(count));
  }

  /** Whether `undo(1)` would take back this session's command, and no other. */
  isNextToUndo(): boolean {
    return this.store.isNextToUndo();
  }

  /** Redoes undone commands, as long as nothing else has changed. */
  redo(count: number): UndoRedoResult {
    return this.undoOrRedo(() => this.store.redo(count));
  }

  /** @throws ClusterFileError when the file has no valid clock */
  clock(): ClockState {
    return this.time.clock();
  }

  /** The cluster's time. Reading it runs no due events. */
  get currentTimeMs(): number {
    return this.time.currentMs();
  }

  get ownMs(): number {
    return this.ownTime.nowMs;
  }

  /** How far this command has moved the clock. */
  get jumpedMs(): number {
    return this.ownTime.jumpedMs;
  }

  close(): void {
    this.ownWaits?.release();
    this.store.close();
  }

  /** Begins a transaction. If another process has changed the file, the cached time of the next event is dropped. */
  private begin(access: 'read' | 'write'): void {
    if (this.store.begin(access)) this.nextDueMs = undefined;
  }

  /** @param earlierMs the cluster time at the end of this session's last transaction */
  private noteTransaction({ mode }: ClockState, earlierMs: number | undefined): void {
    this.ownTime.beginTransaction(mode);
    if (this.isPolling) return;
    const { nowMs } = this.view;
    this.hooks.recorder?.noteTransaction(this.store, mode === 'live' && nowMs !== earlierMs ? nowMs : undefined);
  }

  private isEventDue(): boolean {
    const clock = this.time.clock();
    if (this.time.isStopped) return false; // The clock has stopped before due events that would never end.
    const presentMs = this.time.currentMs(clock);
    if (this.nextDueMs === undefined || this.nextDueMs <= presentMs) {
      this.view.nowMs = clock.nowMs;
      this.nextDueMs = dueEvents(this.view, presentMs)[0]?.atMs ?? Number.POSITIVE_INFINITY;
    }
    return this.nextDueMs <= presentMs;
  }

  /**
   * Runs an action in one transaction, after all due events.
   * @param isCommand whether a command caused the action, and not a due event
   */
  private write<T>(action: (writer: TransactionWriter) => T, isCommand = true): T {
    this.finishSlice();
    if (isCommand) this.hooks.replay?.beginTransaction();
    return this.rollingBackOnError(() => {
      const { writer, commit } = this.beginWrite(isCommand);
      const result = action(writer);
      commit();
      return result;
    });
  }

  /** A live clock stands still in a slice. Apart from that, each action is like a transaction of its own. */
  private writeInSlice<T>(action: (writer: TransactionWriter) => T): T {
    const earlier = this.slice;
    this.slice = undefined;
    return this.rollingBackOnError(() => {
      const slice = earlier ?? this.beginWrite(/* isCommand */ true);
      if (earlier) {
        slice.writer.advanceTo(this.view.nowMs);
        this.noteTransaction(slice.clock, this.view.nowMs);
      }
      const result = action(slice.writer);
      if (Math.abs(this.wallClock() - slice.wallMs) < sliceMs) this.slice = slice;
      else this.commitAndLetOthersWrite(slice);
      return result;
    });
  }

  private commitAndLetOthersWrite(slice: OpenWrite): void {
    const { databases, processes } = currentHost();
    slice.commit();
    const isAlone = this.store.dataVersion === this.versionBeforeSlices;
    if (!databases.isWaitingUseless) processes.sleepSync(isAlone ? sliceGapMs.alone : sliceGapMs.afterOtherWriters);
  }

  private beginWrite(isCommand: boolean, earlierMs = this.view.nowMs): OpenWrite {
    const { recorder, replay } = this.hooks;
    this.begin('write');
    const clock = this.time.clock();
    const wallMs = this.wallClock();
    const writer = new TransactionWriter(this.store, this.loopGuard, this.runningMembers, this.nextDueMs, replay);
    this.view.nowMs = clock.nowMs;
    // If the due events never end, the clock stops before them. Roll back and start again.
    if (!this.time.advanceToNow(writer, clock, wallMs)) {
      this.rollBack();
      return this.beginWrite(isCommand, earlierMs);
    }
    if (isCommand) this.noteTransaction(clock, earlierMs);
    const atStart = { nowMs: this.view.nowMs, random: writer.randomState, emitted: writer.emittedCount };
    const clockMeta = () => ({
      nowMs: String(this.view.nowMs),
      wallMs: String(wallMs),
      chance: writer.randomState, // The file stores the random generator's state under this name.
    });
    const countsForUndo = isCommand && !this.isRoutine;
    writer.appender.beginCommand(countsForUndo ? this.commandWords : undefined, clockMeta());
    this.hasSetMeta = false;
    const commit = () => {
      for (const [name, value] of Object.entries(clockMeta())) this.store.setMeta(name, value);
      this.ownTime.noteOwnJump(this.view.nowMs - atStart.nowMs);
      const hasRecords = writer.emittedCount > atStart.emitted;
      const hasClockChanged = this.view.nowMs !== atStart.nowMs || this.hasSetMeta || writer.hasSetMeta;
      const hasEffect = hasRecords || hasClockChanged || writer.randomState !== atStart.random;
      if (isCommand && hasEffect) recorder?.save(this.store, atStart.random);
      // Undo stores the transaction if `hasEffect` is true. Undo counts the command only if `isChange` is true.
      writer.appender.finishCommand({
        hasRecords,
        hasEffect,
        // Moving the clock is a change only for a kafka-lab command. A Kafka tool moves it only because it waits.
        isChange: countsForUndo && (writer.requests > 0 || (hasClockChanged && this.commandWords?.[0] === 'kafka-lab')),
      });
      this.store.commit();
      if (writer.hasChanged || hasClockChanged) this.changes.countOwnChange();
      this.nextDueMs = writer.nextDueMs;
      this.committed = {
        requests: this.committed.requests + writer.requests,
        records: this.committed.records + writer.records,
      };
    };
    return { writer, clock, wallMs, commit };
  }

  private rollingBackOnError<T>(action: () => T): T {
    try {
      return this.store.withReadableErrors(action);
    } catch (error) {
      this.store.withReadableErrors(() => this.rollBack());
      throw error;
    }
  }

  private rollBack(): void {
    if (this.store.inTransaction) this.store.rollBack();
    this.nextDueMs = undefined;
  }

  /**
   * Runs undo or redo in one transaction. Nothing changes if there are too few commands. A live clock continues from
   * the restored time.
   */
  private undoOrRedo(action: () => UndoRedoResult): UndoRedoResult {
    return this.store.withReadableErrors(() => {
      this.begin('write');
      try {
        const result = action();
        if (result.kind === 'too-few') return result;
        this.store.setMeta('wallMs', String(this.wallClock()));
        this.store.commit();
        return result;
      } finally {
        this.rollBack();
      }
    });
  }
}
