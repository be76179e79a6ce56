import type { ClientClock } from '../../base/protocol/network';
import type { Waiting } from '../../base/waiting';
import { maxDurationMs } from '../../sim/model/time';

/**
 * After this many attempts with the normal backoff, the pause doubles each time. Kafka does not do this. The longer
 * pauses save attempts, so that the simulation of a long timeout is fast.
 */
const maxNormalAttempts = 2000;
/** After this many attempts, `pauseUntilChange` waits at least 2 ms, then 4, 8, and so on. */
const maxImmediateChecks = 200;
/**
 * After this many attempts that timed out, the client pauses for 4 s, then 16, 64, and so on. Such an attempt costs
 * much more than a refused one, because it writes a record that the followers fetch. A coordinator's write times
 * out after 5 s, so these attempts last longer than a slow follower stays in the ISR by default.
 */
const maxImmediateTimeouts = 12;
/** A failed attempt that was shorter than this (ms) did not time out. Connecting takes some time too. */
const minTimeoutMs = 1000;

/** A client's time limit for an operation with retries. Each retry moves the clock. */
export class RetryDeadline {
  private readonly untilMs: number;
  private attempts = 0;
  private timeouts = 0;

  /** @param timeoutMs values above a hundred years count as a hundred years */
  constructor(
    private readonly clock: ClientClock,
    timeoutMs: number,
  ) {
    this.untilMs = clock.nowMs + Math.min(timeoutMs, maxDurationMs);
  }

  get leftMs(): number {
    return Math.max(0, this.untilMs - this.clock.nowMs);
  }

  /**
   * Waits before the next attempt. If there is no time for another attempt, it waits until the deadline and returns
   * false.
   */
  *waitForNextAttempt(backoffMs: number): Waiting<boolean> {
    const pauseMs = retryPauseMs(backoffMs, ++this.attempts);
    const { leftMs } = this;
    yield* this.clock.sleep(Math.min(pauseMs, leftMs));
    return pauseMs < leftMs;
  }

  /** Counts an attempt that timed out, and pauses if there were many. Returns false if no time is left. */
  *pauseAfterTimeout(): Waiting<boolean> {
    const pauseMs = timeoutPauseMs(++this.timeouts, this.leftMs);
    if (pauseMs > 0) yield* this.clock.sleep(pauseMs);
    return this.leftMs > 0;
  }

  /** Calls `pauseAfterTimeout` if the failed attempt that began at `sinceMs` has timed out. */
  *pauseIfTimedOut(sinceMs: number): Waiting<void> {
    if (this.clock.nowMs - sinceMs >= minTimeoutMs) yield* this.pauseAfterTimeout();
  }

  /** Unlike `waitForNextAttempt`, it waits at least `backoffMs`, even if the deadline passes. */
  *pauseFullBackoff(backoffMs: number): Waiting<void> {
    yield* this.clock.sleep(boundedPauseMs(backoffMs, ++this.attempts, this.leftMs));
  }

  /**
   * Waits until something in the cluster changes, but not longer than `limitMs` or the remaining time. After many
   * checks it waits longer. Returns false if no time is left.
   */
  *pauseUntilChange(limitMs = Number.POSITIVE_INFINITY): Waiting<boolean> {
    if (this.leftMs === 0) return false;
    const untilMs = this.clock.nowMs + Math.min(this.leftMs, limitMs);
    const remainingMs = () => Math.max(0, untilMs - this.clock.nowMs);
    const extraChecks = ++this.attempts - maxImmediateChecks;
    if (extraChecks > 0) yield* this.clock.sleep(Math.min(remainingMs(), 2 ** extraChecks));
    if (remainingMs() > 0) yield* this.clock.sleepUntilChange(remainingMs());
    return true;
  }
}

/**
 * The pause after this number of attempts that timed out. It leaves a quarter of the remaining time `leftMs`, so the
 * client still notices a late recovery.
 */
export function timeoutPauseMs(timeouts: number, leftMs: number): number {
  const extraTimeouts = timeouts - maxImmediateTimeouts;
  return extraTimeouts > 0 ? Math.min(1000 * 4 ** extraTimeouts, Math.ceil(0.75 * leftMs)) : 0;
}

/** The backoff, but at least 1 ms. It doubles with each attempt after `maxNormalAttempts`. */
function retryPauseMs(backoffMs: number, attempts: number): number {
  return Math.max(1, backoffMs) * 2 ** Math.max(0, attempts - maxNormalAttempts);
}

/**
 * Like `retryPauseMs`, but limited to the remaining time `leftMs`. It is never shorter than `backoffMs`, so the last
 * attempt may come after the deadline.
 */
export function boundedPauseMs(backoffMs: number, attempts: number, leftMs: number): number {
  return Math.max(1, backoffMs, Math.min(retryPauseMs(backoffMs, attempts), leftMs));
}
