import { hasOldEffect } from '../../base/oldEffects';
import { type NumberSetting, settingIn } from '../../base/profiles/settingValues';
import type { Partition } from '../model/cluster';
import { copyRateOf, isCopying } from '../model/copyRate';
import type { Quota, ThrottleSide } from '../model/quotaUsage';
import type { ClusterView } from '../model/turn';
import { lowestRate } from '../rules/throttle';

// The settings of replication throttles.

/**
 * The rate at which an out-of-sync follower may fetch, bytes/s: the lower of its own throttle and its leader's.
 * Undefined without a throttle.
 */
export function throttledFetchRate(view: ClusterView, partition: Partition, follower: number): number | undefined {
  if (partition.isr.includes(follower)) return undefined;
  const throttles = throttlesOf(view, partition, follower);
  return throttles.length === 0 ? undefined : lowestRate(throttles);
}

/** Whether a follower gets its records only from the timer of `fetchThrottled`. */
export function fetchesInSteps(view: ClusterView, partition: Partition, follower: number): boolean {
  return isCopying(view, partition, follower) || throttledFetchRate(view, partition, follower) !== undefined;
}

/** The quotas that count the bytes which this follower fetches. The machine's rate never limits a member of the ISR. */
export function quotasOf(view: ClusterView, partition: Partition, follower: number): readonly Quota[] {
  const throttles = throttlesOf(view, partition, follower);
  const rate = partition.isr.includes(follower) ? undefined : copyRateOf(view);
  if (rate === undefined) return throttles;
  const sharesRate = lowestRate(throttles) < rate || isCopying(view, partition, follower);
  return sharesRate ? [...throttles, { side: 'machine', broker: follower, rate }] : throttles;
}

export function throttlesOf(view: ClusterView, partition: Partition, follower: number): readonly Quota[] {
  const quotas: Quota[] = [];
  for (const side of ['follower', 'leader'] as const) {
    const broker = side === 'follower' ? follower : partition.leader;
    const rate = throttleRate(view, partition, broker, side);
    if (rate !== undefined) quotas.push({ side, broker, rate });
  }
  return quotas;
}

/** The parsed lists of a topic's settings. A list can name thousands of replicas, and each of them looks into it. */
const parsedLists = new WeakMap<ReadonlyMap<string, string>, Record<ThrottleSide, ReadonlySet<string>>>();

function throttledReplicas(configs: ReadonlyMap<string, string>, side: ThrottleSide): ReadonlySet<string> {
  if (!parsedLists.has(configs)) {
    parsedLists.set(configs, {
      leader: new Set(settingIn(configs, 'leader.replication.throttled.replicas')),
      follower: new Set(settingIn(configs, 'follower.replication.throttled.replicas')),
    });
  }
  return parsedLists.get(configs)![side];
}

/** A broker's throttle only applies to replicas that the topic lists, as "partition:broker" or "*". */
export function throttleRate(
  view: ClusterView,
  { topic, partition }: Partition,
  broker: number,
  side: ThrottleSide,
): number | undefined {
  const rate = configuredRate(view, broker, side);
  if (rate === undefined) return undefined;
  const replicas = throttledReplicas(view.configs('topic', topic), side);
  return replicas.has('*') || replicas.has(`${partition}:${broker}`) ? rate : undefined;
}

/** A broker's setting for the rate, whether or not a topic lists throttled replicas. */
export function configuredRate(view: ClusterView, broker: number, side: ThrottleSide): number | undefined {
  return dynamicRate(view, broker, `${side}.replication.throttled.rate`);
}

/** Kafka reads a throttle's rate only from the dynamic settings (BrokerConfigHandler), never from server.properties. */
export function dynamicRate(view: ClusterView, broker: number, name: NumberSetting): number | undefined {
  const ownRate = settingIn(view.configs('broker', String(broker)), name);
  if (!view.profile.appliesDefaultRate && !hasOldEffect(view, 'defaultRateAlwaysThrottles')) return ownRate;
  // '' is the default for all brokers.
  return ownRate ?? settingIn(view.configs('broker', ''), name);
}
