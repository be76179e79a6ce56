import { hasOldEffect } from '../../base/oldEffects';
import { brokerSetting } from '../model/effectiveConfig';
import type { Quota } from '../model/quotaUsage';
import type { ClusterView } from '../model/turn';
import { isFetchingFrom } from './replication';

// A leader's quota counts every answer to a follower, also one without records or throttled partitions
// (KafkaApis.sizeOfThrottledPartitions). If these answers exceed the rate, a throttled follower gets nothing.

const emptyAnswerBytes = 16;

/** The bytes/s that a leader sends to these followers while nobody writes. */
function idleRate(view: ClusterView, followers: Iterable<number>): number {
  const waitMs = (id: number): number => Math.max(1, brokerSetting(view, view.node(id), 'replica.fetch.wait.max.ms'));
  return [...followers].reduce((sum, id) => sum + (emptyAnswerBytes * 1000) / waitMs(id), 0);
}

/**
 * Whether writes to any topic can use up this rate in Kafka, because each one ends the followers' wait for an answer.
 * That is not simulated. We assume that no follower gets more than one answer each millisecond.
 */
export function canBeUsedUpByWrites(view: ClusterView, rate: number): boolean {
  return rate < view.nodes().length * emptyAnswerBytes * 1000;
}

/** False if the rate is enough for a leader that every broker follows. */
export function canBeUsedUp(view: ClusterView, rate: number): boolean {
  // The first test spares usual rates the reading of settings.
  if (!canBeUsedUpByWrites(view, rate) || hasOldEffect(view, 'emptyAnswersAreFree')) return false;
  const ids = view.nodes().map(({ id }) => id);
  return rate < idleRate(view, ids);
}

/** Whether a leader's empty answers to its in-sync followers, of any topic, exceed its quota. */
export function isUsedUp(view: ClusterView, { side, broker, rate }: Quota): boolean {
  if (side !== 'leader' || !canBeUsedUp(view, rate)) return false;
  const followers = new Set<number>();
  for (const page of view.partitionsOnBroker(broker, 'leader')) {
    for (const partition of page)
      for (const id of partition.isr) if (!followers.has(id) && isFetchingFrom(view, partition, id)) followers.add(id);
    if (idleRate(view, followers) > rate) return true;
  }
  return false;
}
