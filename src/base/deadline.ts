import type { Waiting } from './waiting';

/** The end of the `timeout` around a command. No wait of the command moves the cluster's clock past it. */
export interface Deadline {
  /** Cluster time, ms. */
  readonly atMs: number;
  /** The exit code for the signal that comes then, such as 143. */
  readonly signal: number;
}

/** The deadline of a running command, which it shares with its caller. */
export interface TimeLimit {
  readonly deadline: Deadline;
  isReached?: boolean;
}

/** A deadline or a signal has ended a wait. The command ends without a message, and its changes stay. */
export class DeadlineReached extends Error {
  constructor(readonly signal: number) {
    super();
  }
}

/** A JVM runs its shutdown hooks only after SIGHUP, SIGINT and SIGTERM. */
const hookSignals: readonly number[] = [129, 130, 143];

/** Returns the signal if the error is a deadline after which a tool may clean up. Throws every other error. */
export function caughtSignal(error: unknown): number {
  if (error instanceof DeadlineReached && hookSignals.includes(error.signal)) return error.signal;
  throw error;
}

/** Returns the signal if the deadline ends the action. See `caughtSignal`. */
export function* untilDeadline<T>(action: () => Waiting<T>): Waiting<T | number> {
  try {
    return yield* action();
  } catch (error) {
    return caughtSignal(error);
  }
}
