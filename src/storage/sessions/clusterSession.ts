import type { ProfileId } from '../../base/profiles/profile';
import type { Waiting } from '../../base/waiting';
import type { Invocation } from '../../host/interfaces/processes';
import { pollUntil } from '../../host/process/pollUntil';
import type { ClusterHost } from '../../sim/broker/host';
import type { Cause } from '../../sim/model/causes';
import { preparedMeta, preparedRanges } from '../../sim/model/preparedRecords';
import type { ClusterStore, UndoRedoResult } from '../../sim/model/store';
import type { StoredCluster } from '../../sim/model/storedCluster';
import type { ClusterView, Turn } from '../../sim/model/turn';
import type { ClockMode, ClockState } from './clock';
import type { FileChanges } from './fileChanges';
import type { RunningMembers } from './runningMembers';
import type { SessionTime } from './sessionTime';
import { Slices } from './slices';
import { Transactions } from './transactions';
import { WaitingWriters } from './waitingWriters';
import { type SessionHooks, Waits } from './waits';
import type { ChangeCounts, TransactionWriter } from './writer';

/**
 * What one process can do with a cluster's file: read it, change it, move its clock and go back. Each request is one of
 * its `Transactions`. Several processes may use a file at the same time.
 */
export class ClusterSession implements ClusterHost {
  readonly view: ClusterStore['view'];
  readonly changes: FileChanges; // Detects changes of the file, by this process or by others.
  readonly runningMembers: RunningMembers; // The consumer group members whose processes are running.
  /** True while the command waits in real time. If false, waiting moves the cluster's clock forward. */
  waitsInRealTime = false;
  isPaced = false;
  private readonly transactions: Transactions;
  private readonly time: SessionTime;
  /** The writer of the open transaction, while `inOneTransaction` runs. */
  private sharedWriter: TransactionWriter | undefined;
  private slices: Slices | undefined;
  private ownWaitingWriters: WaitingWriters | undefined;
  private ownWaits: Waits | undefined;

  constructor(
    readonly store: ClusterStore,
    private readonly wallClock: () => number,
    /** Prints a line if an internal error stops the cluster's clock. */
    warn: (line: string) => void = () => undefined,
    /** The command as typed; undefined if `kafka-lab undo` should ignore it. */
    commandWords?: readonly string[],
    private readonly hooks: SessionHooks = {},
  ) {
    this.view = store.view;
    this.transactions = new Transactions(store, wallClock, warn, commandWords, hooks);
    this.changes = this.transactions.changes;
    this.runningMembers = this.transactions.runningMembers;
    this.time = this.transactions.time;
    try {
      this.transactions.readClock();
    } catch (error) {
      store.close();
      throw error;
    }
  }

  /** That of the command that has opened the session, or else that of the process. */
  get invocation(): Invocation {
    return this.transactions.invocation;
  }

  get committed(): ChangeCounts {
    return this.transactions.committed;
  }

  get nextDueMs(): number | undefined {
    return this.transactions.nextDueMs;
  }

  /** Reads the current state, in the open transaction or a new one. If events are due, it runs them first. */
  read<T>(action: (view: StoredCluster) => T): T {
    this.finishSlice();
    return this.transactions.read(action);
  }

  /** Runs a change in one transaction, which is rolled back after an exception. */
  change<T>(cause: Cause, action: (turn: Turn) => T): T {
    const runTurn = (writer: TransactionWriter) => this.transactions.runTurn(writer, cause, action);
    if (this.sharedWriter) return runTurn(this.sharedWriter);
    const isCommand = cause.kind === 'command';
    return isCommand && this.slices ? this.slices.write(runTurn) : this.write(runTurn, isCommand);
  }

  /**
   * Lets the changes of a load tool share transactions. A read or a wait ends the slice. Meanwhile, the command must
   * not let other commands of its process run.
   */
  useSlices(isOn: boolean): void {
    this.finishSlice();
    this.slices = isOn && !this.store.isHeld && !this.hooks.replay ? new Slices(this.transactions) : undefined;
  }

  /** Stores all changes so far. Call it before the command reports a result. */
  finishSlice(): void {
    this.slices?.finish();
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
    const wasRoutine = this.transactions.isRoutine;
    this.transactions.isRoutine = true;
    try {
      return yield* action();
    } finally {
      this.transactions.isRoutine = wasRoutine;
    }
  }

  /** Only producers and the clock's commands need this code. */
  get waitingWriters(): WaitingWriters {
    this.ownWaitingWriters ??= new WaitingWriters(this.store, this.invocation, (name) =>
      this.changeMeta(name, () => undefined),
    );
    return this.ownWaitingWriters;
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
    this.transactions.isPolling = true;
    try {
      return pollUntil(() => this.read(done), wallMs, this.wallClock);
    } finally {
      this.transactions.isPolling = false;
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
      this.transactions.setMeta('profile', id);
    });
  }

  setClockMode(mode: ClockMode): void {
    this.changeMeta('clockMode', () => mode);
  }

  /** Changes a value of `view.meta`. `valueOf` runs in the transaction. Undefined deletes the value. */
  changeMeta(name: string, valueOf: (view: ClusterView) => string | undefined): void {
    this.write(() => this.transactions.setMeta(name, valueOf(this.view)));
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
    return this.transactions.undoOrRedo(() => this.store.undo(count));
  }

  /** Whether `undo(1)` would take back this session's command, and no other. */
  isNextToUndo(): boolean {
    return this.store.isNextToUndo();
  }

  /** Redoes undone commands, as long as nothing else has changed. */
  redo(count: number): UndoRedoResult {
    return this.transactions.undoOrRedo(() => this.store.redo(count));
  }

  /** @throws ClusterFileError when the file has no valid clock */
  clock(): ClockState {
    return this.time.clock();
  }

  /** Whether a live clock has stopped before events that would never end. */
  get isClockStopped(): boolean {
    return this.time.isStopped;
  }

  /** The cluster's time. Reading it runs no due events. */
  get currentTimeMs(): number {
    return this.time.currentMs();
  }

  get ownMs(): number {
    return this.transactions.ownTime.nowMs;
  }

  /** How far this command has moved the clock. */
  get jumpedMs(): number {
    return this.transactions.ownTime.jumpedMs;
  }

  close(): void {
    this.ownWaits?.release();
    this.store.close();
  }

  private write<T>(action: (writer: TransactionWriter) => T, isCommand = true): T {
    this.finishSlice();
    return this.transactions.write(action, isCommand);
  }
}
