/** A wait that takes no real time. */
export interface Timer {
  /** The script's time at which it ends. It is infinite for a tool that waits for other commands. */
  readonly untilMs: number;
  readonly lengthMs: number;
  isOver: boolean;
}

/** A loop without a `sleep` never waits. So a timer beside it ends in real time, but not sooner than this, ms. */
const minBusyMs = 10_000;

/** The simulated waits of a script. The earliest one ends when no part of the script can work. */
export class Timers {
  /** Each tool that waits for other commands looks for work when this number grows. */
  round = 0;
  private readonly running = new Set<Timer>();
  private haveToolsLooked = false;

  get hasSleepers(): boolean {
    return Number.isFinite(this.earliest()?.untilMs);
  }

  /** Runs `wait` with a new timer, and returns whether that has ended. */
  async during(nowMs: number, lengthMs: number, wait: (timer: Timer) => Promise<unknown>): Promise<boolean> {
    const timer = { untilMs: nowMs + lengthMs, lengthMs, isOver: false };
    this.running.add(timer);
    await wait(timer).finally(() => this.running.delete(timer));
    return timer.isOver;
  }

  /** A waiting tool may now have work. */
  noteProgress(): void {
    this.haveToolsLooked = false;
  }

  /** Wakes the waiting tools, or ends the earliest timer if they have found no work. False if there is no timer. */
  step(): boolean {
    const next = this.earliest();
    if (!next) return false;
    this.haveToolsLooked = !this.haveToolsLooked;
    if (this.haveToolsLooked) this.round++;
    else next.isOver = true;
    return true;
  }

  /** Ends the earliest timer if the script has worked for its whole length. Returns whether it has done so. */
  endOverdue(busyMs: number): boolean {
    const next = busyMs < minBusyMs ? undefined : this.earliest();
    if (!next || busyMs < next.lengthMs) return false;
    next.isOver = true;
    return true;
  }

  private earliest(): Timer | undefined {
    let first: Timer | undefined;
    for (const each of this.running) if (!each.isOver && (!first || each.untilMs < first.untilMs)) first = each;
    return first;
  }
}
