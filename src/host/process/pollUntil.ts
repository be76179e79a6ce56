import { currentHost } from '../host';
import { currentCommand } from './commandState';

const pollIntervalMs = 10;

/** Polls `condition` for at most `timeoutMs` of real time. Returns whether it became true. */
export function pollUntil(condition: () => boolean, timeoutMs: number, wallClock: () => number): boolean {
  if (condition()) return true;
  const wait = () => poll(condition, timeoutMs, wallClock);
  return (
    currentHost()
      .processes.scriptOnPath?.(currentCommand().environment.PATH ?? '')
      ?.holdClock(wait) ?? wait()
  );
}

function poll(condition: () => boolean, timeoutMs: number, wallClock: () => number): boolean {
  const untilMs = wallClock() + timeoutMs;
  // The sleeps are counted too, because a test with fake timers stops the wall clock.
  for (let sleptMs = 0; sleptMs === 0 || !condition(); sleptMs += pollIntervalMs) {
    if (wallClock() >= untilMs || sleptMs >= timeoutMs) return false;
    currentHost().processes.sleepSync(pollIntervalMs);
  }
  return true;
}
