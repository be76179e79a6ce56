import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { throttledFetchRate } from '../../../sim/log/replicationThrottle';
import type { Partition } from '../../../sim/model/cluster';
import { throttledReplicasConfigs } from '../../../sim/model/knowledge';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';

// A throttle slows only a replica outside the ISR. How long that replica needs depends on what real producers write,
// which a rehearsal does not know. So every throttle is a risk.

/** Long.MAX_VALUE, Kafka's default rate, means no limit. */
const unlimitedRate = 2 ** 63;

/** A replica that has to catch up with its leader. */
export interface Follower {
  readonly partition: Partition;
  readonly broker: number;
}

/** A follower with the rate (bytes/s) at which it may fetch. */
export interface ThrottledFollower extends Follower {
  readonly rate: number;
}

/** Whether any topic lists replicas that a broker's throttle applies to. */
export function listsThrottledReplicas(view: ClusterView): boolean {
  return view
    .topics()
    .some(({ name }) => throttledReplicasConfigs.some((config) => view.configs('topic', name).get(config)));
}

/** The replicas of a broker that are outside their ISR. */
export function* followersOn(view: ClusterView, broker: number): Iterable<Follower> {
  for (const page of view.partitionsOnBroker(broker, 'out-of-sync'))
    for (const partition of page) yield { partition, broker };
}

/** The follower with the lowest throttle; undefined if none is throttled. */
export function slowestFollower(view: ClusterView, followers: Iterable<Follower>): ThrottledFollower | undefined {
  let slowest: ThrottledFollower | undefined;
  for (const follower of followers) {
    const rate = throttledFetchRate(view, follower.partition, follower.broker) ?? unlimitedRate;
    if (rate < (slowest?.rate ?? unlimitedRate)) slowest = { ...follower, rate };
  }
  return slowest;
}

/** Whether a throttle has held back the last replica that has joined an ISR since this offset of the history. */
export function hasThrottleAddedTime(view: StoredCluster, firstOffset: number): boolean {
  let isHeldBack = false;
  for (const { cause } of view.past.records({ type: 'PartitionChangeRecord', firstOffset })) {
    if (cause.kind === 'due' && cause.rule === 'caught-up') isHeldBack = cause.throttled && !cause.isThrottleIdle;
  }
  return isHeldBack;
}

/** Names the lowest of these throttles. */
export function throttleRisks(followers: readonly (ThrottledFollower | undefined)[]): readonly Phrase[] {
  const [slowest] = followers.filter((each) => each !== undefined).sort((one, other) => one.rate - other.rate);
  if (!slowest) return [];
  return [
    [
      'A replication throttle of {0} bytes per second can keep broker {1} out of the ISR of {2}. Remove it first.',
      String(slowest.rate),
      slowest.broker,
      partitionText(slowest.partition),
    ],
  ];
}
