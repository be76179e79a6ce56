import { hasOldEffect } from '../../base/oldEffects';
import { type NumberSetting, settingIn } from '../../base/profiles/settingValues';
import type { Partition } from '../model/cluster';
import type { Quota } from '../model/quotaUsage';
import type { ClusterView } from '../model/turn';
import { lowestRate } from '../rules/throttle';

// The settings of replication throttles.

/**
 * The rate at which an out-of-sync follower may fetch, bytes/s: the lower of its own throttle and its leader's.
 * Undefined without a throttle.
 */
export function throttledFetchRate(view: ClusterView, partition: Partition, follower: number): number | undefined {
  if (partition.isr.includes(follower)) return undefined;
  const quotas = quotasOf(view, partition, follower);
  return quotas.length === 0 ? undefined : lowestRate(quotas);
}

/** The quotas that count the bytes which this follower fetches. */
export function quotasOf(view: ClusterView, partition: Partition, follower: number): readonly Quota[] {
  const quotas: Quota[] = [];
  for (const side of ['follower', 'leader'] as const) {
    const broker = side === 'follower' ? follower : partition.leader;
    const rate = throttleRate(view, partition, broker, side);
    if (rate !== undefined) quotas.push({ side, broker, rate });
  }
  return quotas;
}

/** The parsed lists of a topic's settings. A list can name thousands of replicas, and each of them looks into it. */
const parsedLists = new WeakMap<ReadonlyMap<string, string>, Record<Quota['side'], ReadonlySet<string>>>();

function throttledReplicas(configs: ReadonlyMap<string, string>, side: Quota['side']): ReadonlySet<string> {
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
  side: 'leader' | 'follower',
): number | undefined {
  const rate = configuredRate(view, broker, side);
  if (rate === undefined) return undefined;
  const replicas = throttledReplicas(view.configs('topic', topic), side);
  return replicas.has('*') || replicas.has(`${partition}:${broker}`) ? rate : undefined;
}

/** A broker's setting for the rate, whether or not a topic lists throttled replicas. */
export function configuredRate(view: ClusterView, broker: number, side: 'leader' | 'follower'): number | undefined {
  return dynamicRate(view, broker, `${side}.replication.throttled.rate`);
}

/** Kafka reads a throttle's rate only from the dynamic settings (BrokerConfigHandler), never from server.properties. */
export function dynamicRate(view: ClusterView, broker: number, name: NumberSetting): number | undefined {
  const ownRate = settingIn(view.configs('broker', String(broker)), name);
  if (!view.profile.appliesDefaultRate && !hasOldEffect(view, 'defaultRateAlwaysThrottles')) return ownRate;
  // '' is the default for all brokers.
  return ownRate ?? settingIn(view.configs('broker', ''), name);
}
