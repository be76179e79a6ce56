import type { ClockState } from './clock';
import type { PaceMark } from './stretches';

/** Storing this many bytes of a batch is one unit of work. */
export const bytesPerUnit = 100;

/** Takes the place of the real time while the commands of a link run, and limits their work. */
export interface ReplayControl {
  /** Whether a stretch of the command so far has this mark. */
  hasMark(mark: PaceMark): boolean;
  readonly otherJobs: RecordedJobs | undefined;
  beginTransaction(): void;
  /** The cluster's time, ms. */
  presentMs(clock: ClockState): number;
  /** Counts work. One unit is a turn, a record of the history, or `bytesPerUnit` of a batch. @throws LimitReached */
  spend(units: number): void;
}

/** The commands that have run during the waits of a link's command. */
export interface RecordedJobs {
  countClockWait(): void;
  /** The cluster time at which the current wait has given way, or Infinity. */
  readonly wakingMs: number;
  /** Ends the stretch. Returns the exit code if a signal has come meanwhile. */
  letWork(): Promise<number | undefined>;
}
