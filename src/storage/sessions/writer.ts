import { hasOldEffect } from '../../base/oldEffects';
import { recordImbalance } from '../../sim/cluster/leaderImbalance';
import type { Cause } from '../../sim/model/causes';
import type { Partition } from '../../sim/model/cluster';
import type { ClusterRecord } from '../../sim/model/records';
import type { Appender, ClusterStore } from '../../sim/model/store';
import { lastInstantMs } from '../../sim/model/time';
import { isInternalTopic } from '../../sim/model/topicNames';
import type { ClusterView, DueEvent, Turn } from '../../sim/model/turn';
import { dueEvents } from '../../sim/timers/dueEvents';
import { answerOpenWrites } from '../../sim/timers/openWrites';
import { PendingBrokerWork, startCatchUps } from '../../sim/timers/settle';
import { wakeThrottledBrokers } from '../../sim/timers/throttledFetches';
import { isTick } from '../../sim/timers/ticks';
import type { EndlessEventsGuard } from './endlessEvents';
import { bytesPerUnit, type ReplayControl } from './replayControl';
import type { RunningMembers } from './runningMembers';
import { SeededRandom } from './seededRandom';

/** What a command has changed, for the message if a later part of it fails. */
export interface ChangeCounts {
  /** Requests that changed something. */
  readonly requests: number;
  /** Records written to users' topics. */
  readonly records: number;
}

/**
 * Runs the turns of one write transaction. A turn is one decision with all its records. Its cause is a command or a due
 * event (an expired timer).
 */
export class TransactionWriter {
  readonly appender: Appender;
  private readonly view: ClusterStore['view'];
  private readonly random: SeededRandom;
  private readonly firstOffset: number;
  // The counts for `ChangeCounts`.
  requests = 0;
  records = 0;
  /** A turn has changed a value of `view.meta`. */
  hasSetMeta = false;

  constructor(
    private readonly store: ClusterStore,
    private readonly loopGuard: EndlessEventsGuard,
    /** The ids of the clients whose processes are running. Their sessions do not expire. */
    private readonly clients: Pick<RunningMembers, 'has' | 'isUnawareOfRebalance'>,
    /** No event is due before this time, ms; undefined if it is not known. */
    public nextDueMs: number | undefined,
    private readonly replay?: ReplayControl,
  ) {
    this.view = store.view;
    this.appender = store.appender();
    this.firstOffset = this.appender.nextOffset;
    // The row 'chance' of table `meta` stores the state of the random generator.
    this.random = SeededRandom.fromText(store.view.meta('chance') ?? '0');
  }

  /** The number of records that the transaction has added to the cluster's history. */
  get emittedCount(): number {
    return this.appender.nextOffset - this.firstOffset;
  }

  /** Runs `action` as one turn. Afterwards the followers of the changed partitions fetch, or start to catch up. */
  turn<T>(cause: Cause, action: (turn: Turn) => T): T {
    const { view, appender, random, emittedCount: countBeforeTurn } = this;
    this.replay?.spend(1);
    const isCommand = cause.kind === 'command';
    const laggingIds = new Set<number>();
    let brokerWork = new PendingBrokerWork();
    const emit = (record: ClusterRecord, oldPartition?: Partition): void => {
      this.replay?.spend(1);
      appender.append(cause, record, oldPartition);
      this.nextDueMs = undefined;
      brokerWork.note(record, oldPartition);
    };
    const storeAndCountBatch: Turn['storeBatch'] = (partition, batch) => {
      this.replay?.spend(batch.records.length / bytesPerUnit);
      appender.storeBatch(partition, batch);
      if (isCommand && batch.control === 'none' && !isInternalTopic(partition.topic))
        this.records += batch.lastOffset - batch.baseOffset + 1;
    };
    let hasSetMeta = false;
    const setMeta: Turn['setMeta'] = (name, value) => {
      if (view.meta(name) === value) return;
      this.store.setMeta(name, value);
      this.nextDueMs = undefined;
      hasSetMeta = true;
    };
    const runAndRollBack = <R>(trialAction: () => R): R => {
      const before = { records: this.records, random: random.toText(), laggingIds: [...laggingIds], brokerWork };
      brokerWork = new PendingBrokerWork();
      try {
        return appender.dryRun(trialAction);
      } finally {
        this.records = before.records;
        random.restore(before.random);
        laggingIds.clear();
        for (const id of before.laggingIds) laggingIds.add(id);
        brokerWork = before.brokerWork;
      }
    };
    // The view itself becomes the turn, so reads need no wrapper. An object that inherits from the view would get new
    // hidden classes for each opened cluster, and V8 would look up every method the slow way.
    const turn: Turn = Object.assign(view, {
      cause,
      random,
      brokersToCatchUp: laggingIds,
      emit,
      setMeta,
      storeBatch: storeAndCountBatch,
      storeCleanedBatch: appender.storeCleanedBatch.bind(appender),
      storeFailure: appender.storeFailure, // Stores a failed action for the nodes' log files.
      dryRun: runAndRollBack,
      nextOffset: () => appender.nextOffset,
    } satisfies Omit<Turn, keyof ClusterView>);
    const result = action(turn);
    brokerWork.settle(turn);
    startCatchUps(turn);
    answerOpenWrites(turn);
    if (brokerWork.affectsThrottledCopies && !isThrottledFetch(cause)) wakeThrottledBrokers(turn);
    // Record the start or end of a leader imbalance (some partition is not led by its preferred replica).
    if (this.emittedCount > 0) recordImbalance(turn);
    appender.finishCause();
    this.hasSetMeta ||= hasSetMeta;
    if (isCommand && (hasSetMeta || this.emittedCount > countBeforeTurn)) this.requests++;
    return result;
  }

  get hasChanged(): boolean {
    return this.emittedCount > 0;
  }

  /** Lets real time pass. Stepwise followers wait meanwhile, because a person reads the screen between their steps. */
  followRealTime(presentMs: number): void {
    this.advanceUntil(() => false, presentMs, { skipsFetchSteps: !hasOldEffect(this.view, 'realTimeRunsFetchSteps') });
  }

  advanceTo(targetMs: number): void {
    this.advanceUntil(() => false, targetMs);
  }

  /**
   * Runs due events until `done` is true, and then returns true. If `done` stays false up to `limitMs`, it moves the
   * clock to `limitMs` and returns false.
   */
  advanceUntil(done: (view: ClusterView) => boolean, limitMs: number, { skipsFetchSteps = false } = {}): boolean {
    const isNothingDue = this.nextDueMs !== undefined && limitMs < this.nextDueMs;
    if (isNothingDue ? done(this.view) : this.runDueEvents(() => done(this.view), limitMs, limitMs, skipsFetchSteps))
      return true;
    this.view.nowMs = Math.max(this.view.nowMs, limitMs);
    return false;
  }

  /**
   * Runs due events until only periodic ones are left, and none of them would elect a leader. Returns false if the
   * clock reaches `limitMs` first.
   */
  settle(limitMs?: number): boolean {
    for (;;) {
      const isEndless = (event: DueEvent) => event.periodic || this.heartbeatOf(event);
      const isSettled = this.runDueEvents((remaining) => remaining.every(isEndless), lastInstantMs, limitMs);
      if (limitMs !== undefined && !isSettled) return this.advanceUntil(() => false, limitMs);
      // 'elects' marks a periodic leader election. `lastInstantMs` is the latest time that the clock can show.
      const next = dueEvents(this.view).find(
        (event) => event.periodic === 'elects' && event.atMs <= lastInstantMs && this.wouldChange(event),
      );
      if (!next) return true;
      if (limitMs !== undefined && next.atMs > limitMs) return this.advanceUntil(() => false, limitMs);
      this.advanceTo(next.atMs);
    }
  }

  /** Whether an event would change anything in the cluster's present state. */
  private wouldChange({ atMs, cause, run }: DueEvent): boolean {
    const { nowMs } = this.view;
    this.view.nowMs = Math.max(nowMs, atMs);
    const emitsRecords = (turn: Turn) => {
      const before = turn.nextOffset();
      run(turn);
      return turn.nextOffset() > before;
    };
    const isChange = this.turn(cause, (turn) => turn.dryRun(() => emitsRecords(turn)));
    this.view.nowMs = nowMs;
    return isChange;
  }

  /** If the event is the timeout of a client whose process is running, returns what runs instead. */
  private heartbeatOf({ client, rebalance }: DueEvent): ((turn: Turn) => void) | undefined {
    if (rebalance?.missingIds.some((id) => this.clients.isUnawareOfRebalance(id))) return rebalance.postpone;
    return client && this.clients.has(client.id) ? client.recordHeartbeat : undefined;
  }

  /**
   * Runs due events until `isDone` is true for the remaining ones, and then returns true. Returns false if no more
   * event is due up to `limitMs`.
   * @param horizonMs `isDone` sees the events up to this time
   * @throws EndlessEventsError when the events do not end
   */
  private runDueEvents(
    isDone: (remaining: readonly DueEvent[]) => boolean,
    horizonMs: number,
    limitMs = horizonMs,
    skipsFetchSteps = false,
  ): boolean {
    // An event that changed nothing is skipped until something else has changed.
    const noOpCauses = new Set<string>();
    const runEvent = (event: DueEvent, run: (turn: Turn) => void): void => {
      this.loopGuard.countEvent(event, this.view.nowMs, this.view.nodes().length);
      const before = this.emittedCount;
      this.turn(event.cause, run);
      // A member's heartbeat gives no other event work. Otherwise a long wait would have one before every tick.
      const isMemberHeartbeat = event.cause.rule === 'members-silent' && run !== event.run;
      const hasEmitted = this.emittedCount > before;
      if (hasEmitted && !isMemberHeartbeat) noOpCauses.clear();
      if (!hasEmitted && !isThrottledFetch(event.cause)) noOpCauses.add(JSON.stringify(event.cause));
    };
    for (;;) {
      const all = dueEvents(this.view, horizonMs);
      const due = skipsFetchSteps ? all.filter(({ cause }) => cause.rule !== 'fetched') : all;
      const remaining = noOpCauses.size === 0 ? due : due.filter(({ cause }) => !noOpCauses.has(JSON.stringify(cause)));
      if (isDone(remaining)) return true;
      const [event] = remaining;
      if (!event || event.atMs > limitMs) {
        this.nextDueMs = due.length < all.length ? undefined : (event?.atMs ?? Number.POSITIVE_INFINITY);
        return false;
      }
      // A tick is an event at fixed intervals. Run all ticks that are due at the same instant now. `dueEvents` returns
      // only ticks that are later than now, so the next round of the loop would miss them.
      const ticksAt = (timeMs: number) => remaining.filter(({ atMs, cause }) => atMs === timeMs && isTick(cause));
      const ticks = ticksAt(event.atMs);
      if (ticks.length > 0) {
        this.view.nowMs = Math.max(this.view.nowMs, event.atMs);
        for (const tick of ticks) runEvent(tick, tick.run);
        continue;
      }
      const heartbeat = this.heartbeatOf(event);
      // One heartbeat at the time of the next other event replaces all heartbeats until then, which is faster.
      const other = heartbeat && remaining.find((each) => !this.heartbeatOf(each));
      const atMs = heartbeat ? Math.max(event.atMs, Math.min(limitMs, other?.atMs ?? limitMs)) : event.atMs;
      this.view.nowMs = Math.max(this.view.nowMs, atMs);
      runEvent(event, heartbeat ?? event.run);
      // A heartbeat can move the clock to the time of a tick.
      for (const tick of ticksAt(atMs)) if (!hasOldEffect(this.view, 'heartbeatSkipsTicks')) runEvent(tick, tick.run);
    }
  }

  get randomState(): string {
    return this.random.toText();
  }
}

/** Such a timer plans its own next time, also if no whole batch has arrived. */
function isThrottledFetch(cause: Cause): boolean {
  return cause.kind === 'due' && cause.rule === 'caught-up' && cause.throttled;
}
