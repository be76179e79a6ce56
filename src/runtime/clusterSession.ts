import { controllerOf } from '../cluster/controllers';
import { dueEvents } from '../due/dueEvents';
import type { Cause } from '../model/causes';
import type { ClusterView, Turn } from '../model/turn';
import type { Profile, ProfileId } from '../profiles/profile';
import { profiles } from '../profiles/profiles';
import type { Connection } from '../store/connection';
import { widenCache } from '../store/database';
import { type ClusterFileError, damaged, guarded } from '../store/fileErrors';
import { LatestCommands } from '../store/latestCommands';
import { migrationPhase } from '../store/migrationPhase';
import { isDamaged } from '../store/rebuild';
import { Replay } from '../store/replay';
import { StateView } from '../store/stateView';
import { bringForward, type Taken, takeBack } from '../store/takeBack';
import type { ClockMode, ClockState } from './clock';
import { comesTrue } from './comesTrue';
import { FileChanges } from './fileChanges';
import { LivingClients } from './livingClients';
import { DueWatch } from './runaway';
import { SessionTime } from './sessionTime';
import { type Changes, Writer } from './writer';

/**
 * One process's access to a cluster's file. Each request is one transaction, which first runs all due events in the
 * order of their times. Several processes may use a file at the same time.
 */
export class ClusterSession {
  private readonly replay: Replay;
  readonly view: StateView;
  /** What this session has committed. A later error does not undo it. */
  committed: Changes = { requests: 0, records: 0 };
  /** No event is due before this time, ms, unless something changes the cluster; undefined if not known. */
  quietUntilMs: number | undefined;
  readonly changes: FileChanges;
  private readonly time: SessionTime;
  private readonly watch = new DueWatch();
  /** Group members whose processes run. */
  readonly clients: LivingClients;
  isStaying = false;
  private readonly commands: LatestCommands;
  private gathering: Writer | undefined;
  /** This transaction has changed the clock's mode or the profile. */
  private hasSetMeta = false;

  constructor(
    private readonly db: Connection,
    private readonly path: string,
    private readonly wallClock: () => number,
    /** Prints a line if an internal error stops the cluster's clock. */
    tell: (line: string) => void = () => undefined,
    /** The command as typed; undefined if undo should ignore it. */
    private readonly words?: readonly string[],
  ) {
    const meta = new Map(
      (guarded(path, () => db.prepare('SELECT name, value FROM meta').all()) as { name: string; value: string }[]).map(
        (row) => [row.name, row.value],
      ),
    );
    const profile = profiles[meta.get('profile') as ProfileId] as Profile | undefined;
    if (profile === undefined) throw damaged(path);
    const controller = controllerOf(profile, migrationPhase(db, path));
    this.view = new StateView(db, profile, controller, meta.get('clusterId') ?? '');
    this.clients = new LivingClients(this.view);
    this.replay = new Replay(this.view);
    this.commands = new LatestCommands(this.view, words);
    this.changes = new FileChanges(this.view);
    this.time = new SessionTime(this.view, path, wallClock, tell);
    try {
      this.view.nowMs = this.time.presentMs();
    } catch (error) {
      db.close();
      throw error;
    }
  }

  /** Reads the present state in one transaction, or in the one that is open. It only writes if events are due. */
  read<T>(action: (view: StateView) => T): T {
    if (this.db.inTransaction) return action(this.view);
    return guarded(this.path, () => {
      this.begin('BEGIN');
      if (this.somethingIsDue()) {
        this.db.exec('ROLLBACK');
        this.change({ kind: 'due', rule: 'time-passed' }, () => undefined);
        this.begin('BEGIN');
      }
      try {
        this.view.nowMs = this.time.presentMs();
        return action(this.view);
      } finally {
        this.db.exec('COMMIT');
      }
    });
  }

  /** Runs a change in one transaction, which is rolled back after an exception. */
  change<T>(cause: Cause, action: (turn: Turn) => T): T {
    const take = (writer: Writer) => {
      const result = writer.turn(cause, action);
      if (writer.hasChanged) this.watch.reset();
      return result;
    };
    return this.gathering ? take(this.gathering) : this.write(take, cause.kind === 'command');
  }

  /** Runs all changes of an action in one transaction, which is faster. If one fails, all are rolled back. */
  together<T>(action: () => T): T {
    return this.write((writer) => {
      this.gathering = writer;
      try {
        return action();
      } finally {
        this.gathering = undefined;
      }
    });
  }

  /**
   * Moves the clock by `ms`, at most 100 years. Everything due happens.
   * @throws LimitReached at the end of cluster time
   */
  advance(ms: number): void {
    this.write((writer) => writer.advanceTo(this.time.later(ms)));
  }

  /**
   * Moves the clock until `done` is true, at most by `limitMs` and 100 years. Returns whether it became true.
   * @throws LimitReached at the end of cluster time
   */
  advanceUntil(done: (view: ClusterView) => boolean, limitMs: number): boolean {
    return this.write((writer) => writer.advanceUntil(done, this.time.later(limitMs)));
  }

  /**
   * Moves the clock until the cluster changes, at most by `limitMs` and 100 years.
   * @throws LimitReached at the end of time
   */
  advanceUntilChange(limitMs: number): void {
    this.write((writer) => writer.advanceUntil(() => writer.hasChanged, this.time.later(limitMs)));
  }

  /**
   * Lets other processes use the file until `done` is true, at most for this real time (ms). Returns whether it became
   * true.
   */
  giveWay(done: (view: ClusterView) => boolean, wallMs: number): boolean {
    return comesTrue(() => this.read(done), wallMs, this.wallClock);
  }

  /** Moves the clock until no further change is due. */
  settle(): void {
    this.write((writer) => writer.settle());
  }

  /**
   * Runs a last change, after which the nodes run another release or mode. This session keeps the old profile, so open
   * a new one.
   */
  switchProfile(id: ProfileId, cause: Cause, action: (turn: Turn) => void): void {
    this.write((writer) => {
      writer.turn(cause, action);
      this.view.setMeta('profile', id);
      this.hasSetMeta = true;
    });
  }

  setClockMode(mode: ClockMode): void {
    this.write(() => {
      this.view.setMeta('clockMode', mode);
      this.hasSetMeta = true;
    });
  }

  /** Undoes the latest commands that changed something, with everything since then, including the time that passed. */
  undo(count: number): Taken {
    return this.goThrough(() => takeBack(this.view, count));
  }

  /** Redoes undone commands, as long as nothing else has changed. */
  redo(count: number): Taken {
    return this.goThrough(() => bringForward(this.view, this.replay, count));
  }

  /** The state of the clock. @throws ClusterFileError when the file has no valid one */
  clock(): ClockState {
    return this.time.clock();
  }

  /** Cluster time now, ms. Reading it runs no due events. */
  get presentTimeMs(): number {
    return this.time.presentMs();
  }

  /** Called after an error: the reason, if the file is damaged, and undefined if kafka-lab is at fault. */
  damage(): ClusterFileError | undefined {
    return isDamaged(this.view) ? damaged(this.path) : undefined;
  }

  /**
   * Rewrites the file without unused space, completely or not at all. Undo and redo of earlier commands are no longer
   * possible. Needs twice the disk space meanwhile.
   */
  compact(): void {
    guarded(this.path, () => {
      this.begin('BEGIN IMMEDIATE');
      this.commands.clear();
      this.db.exec('COMMIT');
      this.db.exec('VACUUM');
      this.db.pragma('wal_checkpoint(TRUNCATE)');
    });
  }

  /** The last process that closes a file merges its journal into it. */
  close(): void {
    try {
      this.db.close();
    } catch {
      // An unfinished read keeps the journal open. The next command merges it.
    }
  }

  /** Begins a transaction. Stored values are only dropped if another process has changed the file. */
  private begin(statement: 'BEGIN' | 'BEGIN IMMEDIATE'): void {
    this.db.exec(statement);
    if (this.changes.areNews()) this.forget();
  }

  private forget(): void {
    this.view.forget();
    this.replay.forget();
    this.quietUntilMs = undefined;
  }

  private somethingIsDue(): boolean {
    const clock = this.time.clock();
    if (this.time.standsStill) return false;
    const presentMs = this.time.presentMs(clock);
    if (this.quietUntilMs === undefined) {
      this.view.nowMs = clock.nowMs;
      this.quietUntilMs = dueEvents(this.view)[0]?.atMs ?? Number.POSITIVE_INFINITY;
    }
    return this.quietUntilMs <= presentMs;
  }

  /**
   * Runs an action in one transaction, after all due events.
   * @param isAsked whether a command caused the action, and not a due event
   */
  private write<T>(action: (writer: Writer) => T, isAsked = true): T {
    return guarded(this.path, () => {
      widenCache(this.db);
      for (;;) {
        this.begin('BEGIN IMMEDIATE');
        try {
          const clock = this.time.clock();
          const wallMs = this.wallClock();
          const writer = new Writer(this.view, this.replay, this.watch, this.clients, this.quietUntilMs);
          this.view.nowMs = clock.nowMs;
          if (!this.time.reachPresent(writer, clock)) continue;
          this.commands.keepDue(writer.images);
          const begun = { nowMs: this.view.nowMs, chance: writer.chanceText, emitted: writer.emitted };
          const clockMeta = { nowMs: String(begun.nowMs), wallMs: String(wallMs), chance: begun.chance };
          const start = isAsked ? this.commands.startAt(clockMeta) : undefined;
          this.hasSetMeta = false;
          const result = action(writer);
          writer.save();
          this.view.setMeta('nowMs', String(this.view.nowMs));
          this.view.setMeta('wallMs', String(wallMs));
          const hasRecords = writer.emitted > begun.emitted;
          const hasMoved = this.view.nowMs !== begun.nowMs || this.hasSetMeta;
          this.commands.note(
            {
              start,
              hasRecords,
              hasEffect: hasRecords || hasMoved || writer.chanceText !== begun.chance,
              // A command of a Kafka tool only waits for an answer. A kafka-lab command moves the clock on purpose.
              isChange: isAsked && (writer.requests > 0 || (hasMoved && this.words?.[0] === 'kafka-lab')),
            },
            writer.images,
          );
          this.db.exec('COMMIT');
          if (hasRecords || hasMoved) this.changes.note();
          this.quietUntilMs = writer.quietUntilMs;
          this.committed = {
            requests: this.committed.requests + writer.requests,
            records: this.committed.records + writer.records,
          };
          return result;
        } finally {
          if (this.db.inTransaction) {
            this.db.exec('ROLLBACK');
            this.view.newRecords.drop();
            this.commands.forget();
            this.forget();
          }
        }
      }
    });
  }

  /**
   * Runs undo or redo in one transaction. Nothing changes if there are too few commands. A live clock continues from
   * the restored time.
   */
  private goThrough(take: () => Taken): Taken {
    return guarded(this.path, () => {
      widenCache(this.db);
      this.begin('BEGIN IMMEDIATE');
      try {
        const taken = take();
        if (taken.kind === 'too-few') return taken;
        if (this.time.clock().mode === 'live') this.view.setMeta('wallMs', String(this.wallClock()));
        this.db.exec('COMMIT');
        return taken;
      } finally {
        if (this.db.inTransaction) this.db.exec('ROLLBACK');
        this.forget();
      }
    });
  }
}
