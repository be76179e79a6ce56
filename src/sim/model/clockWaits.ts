import type { Waiting } from '../../base/waiting';
import type { ClusterView } from './turn';

/** The waits of a command. They move the cluster's clock, so its timers run. Each may throw DeadlineReached. */
export interface ClockWaits {
  sleep(ms: number): Waiting<void>;
  /** Returns whether `done` has become true. */
  until(done: (view: ClusterView) => boolean, limitMs: number): Waiting<boolean>;
  untilChange(limitMs: number): Waiting<void>;
}
