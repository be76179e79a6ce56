import { currentHost } from '../../host/host';
import type { Invocation } from '../../host/interfaces/processes';
import type { Cause } from '../../sim/model/causes';
import type { ClusterStore, UndoRedoResult } from '../../sim/model/store';
import type { StoredCluster } from '../../sim/model/storedCluster';
import type { Turn } from '../../sim/model/turn';
import { dueEvents } from '../../sim/timers/dueEvents';
import type { ClockState } from './clock';
import { EndlessEventsGuard } from './endlessEvents';
import { FileChanges } from './fileChanges';
import { RunningMembers } from './runningMembers';
import { OwnTime, SessionTime } from './sessionTime';
import type { SessionHooks } from './waits';
import { type ChangeCounts, TransactionWriter } from './writer';

/** A write transaction that has run its due events. */
export interface OpenWrite {
  readonly writer: TransactionWriter;
  readonly clock: ClockState;
  /** The real time of its beginning, ms. */
  readonly wallMs: number;
  readonly commit: () => void;
}

/**
 * The transactions of a `ClusterSession`. Each one first runs the due events (expired timers), in the order of their
 * times. A write also stores the clock and the random generator, and what `undo` and a link need to know of it.
 */
export class Transactions {
  /** Counts committed write requests, and records written to users' topics. A later error does not undo them. */
  committed: ChangeCounts = { requests: 0, records: 0 };
  /** No event is due before this time, ms; undefined if it must be computed, because the cluster has changed. */
  nextDueMs: number | undefined;
  /** The command waits for other processes. Its reads then do not count, because their number depends on real time. */
  isPolling = false;
  /** The command does routine work, such as a heartbeat, which `undo` ignores. */
  isRoutine = false;
  readonly invocation: Invocation;
  readonly changes: FileChanges;
  readonly runningMembers: RunningMembers;
  readonly time: SessionTime;
  readonly ownTime: OwnTime;
  private readonly view: ClusterStore['view'];
  private readonly loopGuard = new EndlessEventsGuard();
  /** This transaction has changed a value of `view.meta`, such as the clock's mode. */
  private hasSetMeta = false;

  constructor(
    readonly store: ClusterStore,
    readonly wallClock: () => number,
    warn: (line: string) => void,
    private readonly commandWords: readonly string[] | undefined,
    private readonly hooks: SessionHooks,
  ) {
    this.view = store.view;
    this.invocation = hooks.invocation ?? currentHost().processes.ownCommand;
    this.runningMembers = new RunningMembers(store, this.invocation);
    this.ownTime = new OwnTime(store);
    this.changes = new FileChanges(store);
    this.time = new SessionTime(store, wallClock, warn, hooks.replay);
  }

  /** Sets the view's time when the session opens. It runs no due events. */
  readClock(): void {
    this.hooks.replay?.beginTransaction();
    const clock = this.time.clock();
    this.view.nowMs = this.time.currentMs(clock);
    this.noteTransaction(clock, undefined);
  }

  read<T>(action: (view: StoredCluster) => T): T {
    if (this.store.inTransaction) return action(this.view);
    const earlierMs = this.view.nowMs;
    this.hooks.replay?.beginTransaction();
    return this.store.withReadableErrors(() => {
      this.begin('read');
      if (this.isEventDue()) {
        this.store.commit();
        // An empty change runs the due events.
        const timePassed: Cause = { kind: 'due', rule: 'time-passed' };
        this.write((writer) => this.runTurn(writer, timePassed, () => undefined), /* isCommand */ false);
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

  /**
   * Runs an action in one transaction, after all due events.
   * @param isCommand whether a command caused the action, and not a due event
   */
  write<T>(action: (writer: TransactionWriter) => T, isCommand: boolean): T {
    if (isCommand) this.hooks.replay?.beginTransaction();
    return this.rollingBackOnError(() => {
      const { writer, commit } = this.beginWrite(isCommand);
      const result = action(writer);
      commit();
      return result;
    });
  }

  /** Runs a change in the writer's open transaction. */
  runTurn<T>(writer: TransactionWriter, cause: Cause, action: (turn: Turn) => T): T {
    const result = writer.turn(cause, action);
    if (writer.hasChanged) this.loopGuard.reset();
    return result;
  }

  /** Sets a value of `view.meta` in the open write. Undefined deletes the value. */
  setMeta(name: string, value: string | undefined): void {
    this.store.setMeta(name, value);
    this.hasSetMeta = true;
  }

  /** Call it inside `rollingBackOnError`. */
  beginWrite(isCommand: boolean, earlierMs = this.view.nowMs): OpenWrite {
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

  rollingBackOnError<T>(action: () => T): T {
    try {
      return this.store.withReadableErrors(action);
    } catch (error) {
      this.store.withReadableErrors(() => this.rollBack());
      throw error;
    }
  }

  /** Lets the next change in an open write count like a transaction of its own. */
  continueWrite({ writer, clock }: OpenWrite): void {
    writer.advanceTo(this.view.nowMs);
    this.noteTransaction(clock, this.view.nowMs);
  }

  /**
   * Runs undo or redo in one transaction. Nothing changes if there are too few commands. A live clock continues from
   * the restored time.
   */
  undoOrRedo(action: () => UndoRedoResult): UndoRedoResult {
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

  private rollBack(): void {
    if (this.store.inTransaction) this.store.rollBack();
    this.nextDueMs = undefined;
  }
}
