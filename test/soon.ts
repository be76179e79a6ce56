import { expect } from 'vitest';
import { execFileSync } from './childProcess.mjs';
import { isLong } from './long';

/** Time to start Node on a quiet machine with two cores, ms: processor time and real time. */
const quietStartMs = { processor: 45, wall: 45 };

/**
 * The most that a busy machine may stretch a limit. Other processes add little processor time, but much real time.
 * Beyond these factors, a slow machine cannot be told from slow code.
 */
export const maxStretch = { processor: 4, wall: 10 };

export type Clock = keyof typeof quietStartMs;

/**
 * Guards against a hang, or work that grows without bounds. Speed is a matter of `npm run bench`.
 * `limitMs` is meant for a quiet machine, and a usual run allows `maxStretch` times as much. A stress test raises it
 * only by the measured slowness of the machine.
 * @param what names the measured action in the failure message
 * @param clock whether `tookMs` is processor time or real time
 */
export function expectWithinTimeLimit(
  tookMs: number,
  limitMs: number,
  what?: string,
  clock: Clock = 'processor',
  slowness = isLong ? measureSlowness : (of: Clock) => maxStretch[of],
): void {
  if (tookMs < limitMs) return;
  const allowedMs = limitMs * Math.min(slowness(clock), maxStretch[clock]);
  expect(tookMs, [what, 'ms on a machine as busy as this one'].join(' ')).toBeLessThan(allowedMs);
}

/** How much slower the machine is now than a quiet one, at least 1. */
function measureSlowness(clock: Clock): number {
  const script = 'const { user, system } = process.cpuUsage(); console.log((user + system) / 1000)';
  const startTimesMs = Array.from({ length: 5 }, () => {
    const startMs = performance.now();
    const processor = Number(execFileSync(process.execPath, ['-e', script], { encoding: 'utf8' }));
    return { processor, wall: performance.now() - startMs }[clock];
  });
  return Math.max(1, Math.max(...startTimesMs) / quietStartMs[clock]);
}
