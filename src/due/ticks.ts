import type { DueCause } from '../model/causes';

/** Events at fixed intervals. */
const tickRules: ReadonlySet<DueCause['rule']> = new Set([
  'stopped-fetching',
  'fetched',
  'leader-imbalance-check',
  'unclean-election-check',
  'retention',
  'size-limit',
  'compaction',
  'offset-retention',
]);

/**
 * Whether the event runs at fixed intervals. Its next time is always later than now. So all events of the same instant
 * must run before due events are computed again. Otherwise an event would be skipped.
 */
export function isTick({ rule }: DueCause): boolean {
  return tickRules.has(rule);
}

/**
 * The first time after `nowMs` in the series start, start + interval, and so on. The interval is at least 1 ms, because
 * 2.8 also accepts 0 and less.
 */
export function nextTickMs(startMs: number, configuredMs: number, nowMs: number): number {
  const intervalMs = Math.max(1, configuredMs);
  return startMs > nowMs ? startMs : startMs + (Math.floor((nowMs - startMs) / intervalMs) + 1) * intervalMs;
}
