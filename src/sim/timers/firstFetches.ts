import { hasActiveLeader, isFetchingFrom, isStepwise, replicate } from '../log/replication';
import type { Partition } from '../model/cluster';
import type { ClusterView, DueEvent } from '../model/turn';
import { causeBroker } from './eventCauses';
import { nextFetchMs } from './ticks';

/**
 * A follower's first fetch from a new leader. There is one event for each broker, at most replica.fetch.wait.max.ms
 * after the election. Until then the high watermark does not move.
 */
export function* firstFetches(view: ClusterView): Iterable<DueEvent> {
  if (view.hasNoLogs()) return;
  const brokers = new Set<number>();
  for (const [partition, broker] of view.followersBeforeFirstFetch())
    if (!brokers.has(broker) && canDoFirstFetch(view, partition, broker)) brokers.add(broker);
  for (const id of brokers) {
    yield {
      atMs: nextFetchMs(view, id),
      // The history stores this cause. 'caught-up' means that broker `id` has fetched the records that it lacked.
      cause: { kind: 'due', rule: 'caught-up', throttled: false, ...causeBroker(id) },
      run: (turn) => {
        for (const [partition, broker] of turn.followersBeforeFirstFetch())
          if (broker === id && canDoFirstFetch(turn, partition, id)) replicate(turn, partition, { dueFollowerId: id });
      },
    };
  }
}

/**
 * Whether the event of `firstFetches` lets this follower fetch. Followers outside the ISR need no such event, because
 * they fetch immediately or at their throttle's rate. Stepwise fetches (`kafka-lab replication stepwise`) have their
 * own event.
 */
function canDoFirstFetch(view: ClusterView, partition: Partition, broker: number): boolean {
  return (
    partition.isr.includes(broker) &&
    hasActiveLeader(view, partition) &&
    !isStepwise(view, partition) &&
    isFetchingFrom(view, partition, broker)
  );
}
