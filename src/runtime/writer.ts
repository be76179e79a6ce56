import { noteImbalance } from '../cluster/leaderImbalance';
import { dueEvents } from '../due/dueEvents';
import { Unsettled } from '../due/settle';
import { isTick } from '../due/ticks';
import type { Cause } from '../model/causes';
import type { Partition } from '../model/cluster';
import { isAlive, isHeartbeating } from '../model/liveness';
import type { CleanedBatch } from '../model/log';
import type { ClusterRecord } from '../model/records';
import { lastInstantMs } from '../model/time';
import { isInternalTopic } from '../model/topicNames';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { keepBatch, keepCleanedBatch } from '../store/batchWriter';
import { BeforeImages } from '../store/beforeImages';
import { EventWriter } from '../store/eventRows';
import type { Replay } from '../store/replay';
import type { StateView } from '../store/stateView';
import { viewFacts } from '../store/viewFacts';
import { Story } from '../story/story';
import type { DueWatch } from './runaway';
import { SeededChance } from './seededChance';

/** What a command has changed, for the message if a later part of it fails. */
export interface Changes {
  /** Requests that changed something. */
  readonly requests: number;
  /** Records written to users' topics. */
  readonly records: number;
}

/** The state of one write transaction: the end of the history, the random generator, and its turns. */
export class Writer {
  private readonly chance: SeededChance;
  private readonly chanceBefore: string;
  private readonly events: EventWriter;
  private readonly story: Story;
  private offset: number;
  emitted = 0;
  requests = 0;
  records = 0;
  /** The table rows from before the changes. */
  readonly images: BeforeImages;

  constructor(
    private readonly view: StateView,
    private readonly replay: Replay,
    private readonly watch: DueWatch,
    private readonly clients: Pick<ReadonlySet<string>, 'has'>,
    /** No event is due before this time, ms; undefined if not known. */
    public quietUntilMs: number | undefined,
  ) {
    this.images = new BeforeImages(view);
    this.chanceBefore = view.meta('chance') ?? '0';
    this.chance = SeededChance.fromText(this.chanceBefore);
    this.events = new EventWriter(view);
    this.story = new Story(viewFacts(view), this.events.listen);
    this.offset = (view.sql('SELECT coalesce(max(offset), -1) + 1 AS next FROM record').get() as { next: number }).next;
  }

  turn<T>(cause: Cause, action: (turn: Turn) => T): T {
    let causeId: number | undefined;
    const { view, replay, chance } = this;
    const emit = (record: ClusterRecord, before?: Partition): void => {
      if (causeId === undefined) {
        causeId = Number(
          view.sql('INSERT INTO cause (time_ms, data) VALUES (?, ?)').run(view.nowMs, JSON.stringify(cause))
            .lastInsertRowid,
        );
      }
      // A trial is rolled back, so its events are not reported.
      if (!isTrial) this.story.tell(record, this.offset, before);
      view.newRecords.add(this.offset++, view.nowMs, record, causeId);
      this.images.note(record, before);
      replay.apply(record);
      this.emitted++;
      this.quietUntilMs = undefined;
      unsettled.note(record, before);
    };
    let unsettled = new Unsettled();
    let isTrial = false;
    const isAsked = cause.kind === 'command';
    const keep: Turn['keepBatch'] = (partition, batch) => {
      keepBatch(view, partition, batch, this.offset);
      if (isAsked && !isTrial && batch.control === 'none' && !isInternalTopic(partition.topic))
        this.records += batch.lastOffset - batch.baseOffset + 1;
    };
    const laggards = new Set<number>();
    const trial = <R>(tried: () => R): R => {
      const before = { offset: this.offset, emitted: this.emitted, chance: chance.toText(), laggards: [...laggards] };
      const imagesBefore = this.images.mark();
      const unsettledBefore = unsettled;
      const causeBefore = causeId;
      unsettled = new Unsettled();
      isTrial = true;
      view.newRecords.flush();
      view.db.exec('SAVEPOINT trial');
      try {
        return tried();
      } finally {
        view.newRecords.drop();
        view.db.exec('ROLLBACK TO trial; RELEASE trial');
        view.forget();
        this.offset = before.offset;
        this.images.cutTo(imagesBefore);
        this.emitted = before.emitted;
        chance.restore(before.chance);
        laggards.clear();
        for (const id of before.laggards) laggards.add(id);
        isTrial = false;
        unsettled = unsettledBefore;
        causeId = causeBefore;
      }
    };
    // The turn inherits from the view, so reads need no wrapper.
    const turn: Turn = Object.assign(Object.create(view) as StateView, {
      chance,
      laggards,
      emit,
      keepBatch: keep,
      keepCleanedBatch: (partition: Partition, batch: CleanedBatch) =>
        keepCleanedBatch(view, partition, batch, this.offset),
      trial,
      nextOffset: () => this.offset,
    });
    const result = action(turn);
    unsettled.settle(turn);
    for (const id of laggards) {
      const node = view.node(id);
      if (node && isAlive(node) && isHeartbeating(node) && node.catchUpSinceMs === null)
        emit({ type: 'BrokerCatchUpRecord', brokerId: id, sinceMs: view.nowMs });
    }
    if (this.emitted > 0) noteImbalance(turn);
    view.newRecords.flush();
    if (causeId !== undefined) {
      if (isAsked) this.requests++;
      this.story.finishCause(this.offset - 1);
      this.events.finish(causeId);
    }
    return result;
  }

  /** The transaction has written records. */
  get hasChanged(): boolean {
    return this.emitted > 0;
  }

  advanceTo(targetMs: number): void {
    this.advanceUntil(() => false, targetMs);
  }

  /** Runs due events up to limitMs, until `done` is true. If it never is, the clock is at limitMs afterwards. */
  advanceUntil(done: (view: ClusterView) => boolean, limitMs: number): boolean {
    const isQuiet = this.quietUntilMs !== undefined && limitMs < this.quietUntilMs;
    if (isQuiet ? done(this.view) : this.runDue(() => done(this.view), limitMs)) return true;
    this.view.nowMs = Math.max(this.view.nowMs, limitMs);
    return false;
  }

  /** Runs due events until only periodic ones are left, and none of them would elect a leader. */
  settle(): void {
    for (;;) {
      this.runDue((left) => left.every((event) => event.periodic), lastInstantMs);
      const next = dueEvents(this.view).find(
        (event) => event.periodic === 'elects' && event.atMs <= lastInstantMs && this.wouldChange(event),
      );
      if (!next) return;
      this.advanceTo(next.atMs);
    }
  }

  /** Whether an event would change anything in the cluster's present state. */
  private wouldChange({ atMs, cause, run }: DueEvent): boolean {
    const { nowMs } = this.view;
    this.view.nowMs = Math.max(nowMs, atMs);
    const tryIt = (turn: Turn) => {
      const before = turn.nextOffset();
      run(turn);
      return turn.nextOffset() > before;
    };
    const isChange = this.turn(cause, (turn) => turn.trial(() => tryIt(turn)));
    this.view.nowMs = nowMs;
    return isChange;
  }

  /** The heartbeat that replaces a client's timeout, if the client's process runs. */
  private heardHere({ client }: DueEvent): ((turn: Turn) => void) | undefined {
    return client && this.clients.has(client.id) ? client.heard : undefined;
  }

  /**
   * Runs due events up to limitMs, until `isDone` is true for the remaining ones. Returns whether it was.
   * @throws Runaway when the events do not end
   */
  private runDue(isDone: (left: readonly DueEvent[]) => boolean, limitMs: number): boolean {
    // An event that changed nothing is skipped until something else has changed.
    const idle = new Set<string>();
    const happen = (event: DueEvent, run: (turn: Turn) => void): void => {
      this.watch.see(event, this.view.nowMs, this.view.nodes().length);
      const before = this.emitted;
      this.turn(event.cause, run);
      if (this.emitted === before) idle.add(JSON.stringify(event.cause));
      else idle.clear();
    };
    for (;;) {
      const due = dueEvents(this.view);
      const left = idle.size === 0 ? due : due.filter(({ cause }) => !idle.has(JSON.stringify(cause)));
      if (isDone(left)) return true;
      const [event] = left;
      if (!event || event.atMs > limitMs) {
        this.quietUntilMs = event?.atMs ?? Number.POSITIVE_INFINITY;
        return false;
      }
      const ticks = left.filter(({ atMs, cause }) => atMs === event.atMs && isTick(cause));
      if (ticks.length > 0) {
        this.view.nowMs = Math.max(this.view.nowMs, event.atMs);
        for (const tick of ticks) happen(tick, tick.run);
        continue;
      }
      const heard = this.heardHere(event);
      // The client's heartbeats continue until the next other event, in one step of any length.
      const other = heard && left.find((each) => !this.heardHere(each));
      const atMs = heard ? Math.max(event.atMs, Math.min(limitMs, other?.atMs ?? limitMs)) : event.atMs;
      this.view.nowMs = Math.max(this.view.nowMs, atMs);
      happen(event, heard ?? event.run);
    }
  }

  /** The state of the random generator, as text. */
  get chanceText(): string {
    return this.chance.toText();
  }

  /** Writes the values of the whole transaction to the file. */
  save(): void {
    const after = this.chanceText;
    if (after !== this.chanceBefore) this.view.setMeta('chance', after);
    this.view.recordCount.keep();
  }
}
