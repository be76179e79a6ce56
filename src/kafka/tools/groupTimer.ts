import type { Waiting } from '../../base/waiting';
import type { ToolCluster, ToolPace } from './tool';

/**
 * Moves the clock to the timer for which a consumer's group waits, if waiting in real time would never reach it.
 * Returns whether the clock has moved.
 */
export function* skipToGroupTimer({
  isClockManual,
  canWaitInRealTime,
  environment,
}: ToolCluster & ToolPace): Waiting<boolean> {
  return (isClockManual || !canWaitInRealTime) && (yield* environment.network.skipToGroupTimer());
}
