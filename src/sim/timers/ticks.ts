import type { DueCause } from '../model/causes';
import { brokerSetting } from '../model/effectiveConfig';
import type { ClusterView } from '../model/turn';

/** The kinds of due events (a cause's `rule`) that run at fixed intervals. One such run is a tick. */
const tickRules: ReadonlySet<DueCause['rule']> = new Set([
  'stopped-fetching', // The leader shrinks the ISR, because a follower no longer fetches.
  'fetched', // A follower fetches once, after `kafka-lab replication stepwise`.
  'leader-imbalance-check',
  'unclean-election-check',
  'retention', // A broker applies retention.ms.
  'size-limit', // A broker applies retention.bytes.
  'compaction',
  'offset-retention',
  'load',
]);

/**
 * Whether the event runs at fixed intervals. The next tick is always computed as later than now. So the caller must run
 * all ticks of one instant before it computes the due events again. Otherwise it would skip a tick.
 */
export function isTick({ rule }: DueCause): boolean {
  return tickRules.has(rule);
}

/**
 * The first time after `nowMs` in the series start, start + interval, and so on. The interval is at least 1 ms, because
 * Kafka 2.8 also accepts a setting of 0 or less.
 */
export function nextTickMs(startMs: number, configuredMs: number, nowMs: number): number {
  const intervalMs = Math.max(1, configuredMs);
  return startMs > nowMs ? startMs : startMs + (Math.floor((nowMs - startMs) / intervalMs) + 1) * intervalMs;
}

/** The time (ms) of a follower's next fetch, if it fetches once every replica.fetch.wait.max.ms. */
export function nextFetchMs(view: ClusterView, brokerId: number): number {
  return nextTickMs(0, brokerSetting(view, view.node(brokerId), 'replica.fetch.wait.max.ms'), view.nowMs);
}
