import { comparePlaces, type Place } from './places';

/** A wait that takes no real time. */
export interface Timer {
  readonly id: number;
  /** The script's time at which it ends. It is infinite for a tool that waits for other commands. */
  readonly untilMs: number;
  readonly lengthMs: number;
  readonly kind: TimerKind;
  /** It orders timers of one kind with the same time. Without it, the oldest is the first. */
  readonly rank: Place;
  isOver: boolean;
  /** It has ended in real time. */
  isOverdue?: boolean;
}

/** A 'limit' ends after the sleeps with the same time. A 'barrier' is a limit that only keeps later timers waiting. */
type TimerKind = 'sleep' | 'limit' | 'barrier';

const isLimit = ({ kind }: Timer): number => Number(kind !== 'sleep');
const isBefore = (one: Timer, other: Timer): boolean =>
  (one.untilMs - other.untilMs || isLimit(one) - isLimit(other) || comparePlaces(one.rank, other.rank)) < 0;

/** A loop without a `sleep` never waits. So a timer beside it ends in real time, but not sooner than this, ms. */
export const minBusyMs = 10_000;

/** The simulated waits of a script. The earliest one ends when no part of the script can work. */
export class Timers {
  /** Each tool that waits for other commands looks for work when this number grows. */
  round = 0;
  /** The job of a typed line has a scheduler of its own. */
  readonly busySchedulers = new Set<object>();
  /** The ids of the waits that only another command can end. */
  readonly waitsForNews = new Set<number>();
  private readonly running = new Set<Timer>();
  private startedWaits = 0;
  private haveToolsLooked = false;

  /** The timers that end at a time. @param ownLimits the limits to leave out */
  pending(ownLimits: readonly Pick<Timer, 'untilMs'>[]): readonly Timer[] {
    const isOwn = ({ kind, untilMs }: Timer) => kind !== 'sleep' && ownLimits.some((each) => each.untilMs === untilMs);
    return [...this.running].filter((each) => !each.isOver && Number.isFinite(each.untilMs) && !isOwn(each));
  }

  /** Whether a timer is next that needs no real time, and no other scheduler has work. */
  canStep(scheduler: object): boolean {
    const next = this.earliest();
    const isOtherBusy = [...this.busySchedulers].some((each) => each !== scheduler);
    return !!next && next.kind !== 'barrier' && !isOtherBusy && ![...this.running].some(({ isOver }) => isOver);
  }

  /** Runs `wait` with a new timer, and returns the timer. */
  async during(
    nowMs: number,
    lengthMs: number,
    wait: (timer: Timer) => Promise<unknown>,
    kind: TimerKind = 'sleep',
    rank: Place = [0],
  ): Promise<Timer> {
    const timer = { id: this.startedWaits++, untilMs: nowMs + lengthMs, lengthMs, kind, rank, isOver: false };
    this.running.add(timer);
    await wait(timer).finally(() => this.running.delete(timer));
    return timer;
  }

  /** Returns its id. */
  beginWaitForNews(): number {
    this.waitsForNews.add(this.startedWaits);
    return this.startedWaits++;
  }

  /** A waiting tool may now have work. */
  noteProgress(): void {
    this.haveToolsLooked = false;
  }

  /** Wakes the waiting tools, or ends the earliest timer if they have found no work. */
  step(): void {
    this.haveToolsLooked = !this.haveToolsLooked;
    if (this.haveToolsLooked) this.round++;
    else this.earliest()!.isOver = true;
  }

  /** Ends the earliest timer if the script has worked for its whole length. Returns whether it has done so. */
  endOverdue(busyMs: number): boolean {
    const next = busyMs < minBusyMs ? undefined : this.earliest();
    if (!next || next.kind === 'barrier' || busyMs < next.lengthMs) return false;
    next.isOver = true;
    next.isOverdue = true;
    return true;
  }

  private earliest(): Timer | undefined {
    let first: Timer | undefined;
    for (const each of this.running) if (!each.isOver && (!first || isBefore(each, first))) first = each;
    return first;
  }
}
