import { clockModes, lastInstantMs } from '../../sim/model/time';

/**
 * A live clock follows the real time. A simulated clock moves only when something waits. 'manual' and 'script' are two
 * names for it, and a cluster keeps the one that the user gave.
 */
export type ClockMode = (typeof clockModes)[number];

export interface ClockState {
  readonly mode: ClockMode;
  /** Cluster time, ms since the epoch. */
  readonly nowMs: number;
  /** The real time (ms) at which the cluster time was `nowMs`. */
  readonly wallMs: number;
}

/** The start time of a simulated clock. It is fixed, so that the same seed and commands give the same bytes. */
export const simulatedStartMs = Date.UTC(2026, 0, 1);

/**
 * Cluster time (ms) at this real time. It is never before `clock.nowMs`, even if the system's clock goes back. It stops
 * at `lastInstantMs`, the end of the year 9999.
 */
export function clusterTimeMs(clock: ClockState, wallMs: number): number {
  if (clock.mode !== 'live') return clock.nowMs;
  return Math.min(lastInstantMs, clock.nowMs + Math.max(0, wallMs - clock.wallMs));
}

/** The clock from the file's `meta` table; undefined if it is invalid. */
export function readClock(meta: (name: string) => string | undefined): ClockState | undefined {
  const mode = meta('clockMode') as ClockMode;
  const [nowMs, wallMs] = [meta('nowMs'), meta('wallMs')].map((text) => (text?.trim() ? Number(text) : Number.NaN));
  if (!clockModes.includes(mode) || !isInstant(nowMs!) || !Number.isInteger(wallMs)) return undefined;
  return { mode, nowMs: nowMs!, wallMs: wallMs! };
}

function isInstant(ms: number): boolean {
  return Number.isInteger(ms) && ms >= 0 && ms <= lastInstantMs;
}
