import { hasOldEffect } from '../../../base/oldEffects';
import { maxMessageBytes } from '../../../sim/log/append';
import { effectiveMinIsr, hasActiveLeader, isFetchingFrom } from '../../../sim/log/replication';
import type { Partition } from '../../../sim/model/cluster';
import { allowedLagMs } from '../../../sim/model/effectiveConfig';
import { asKnownToLeader, roundTripMs } from '../../../sim/model/linkedNodes';
import { healthOf, isIsrTooSmall } from '../../../sim/model/partitionHealth';
import type { ClusterView } from '../../../sim/model/turn';

/** Whether a write with acks=all is confirmed without a change of the ISR. */
export function confirmsWrites(view: ClusterView, partition: Partition): boolean {
  const { isUnderMinIsr } = healthOf(partition, hasActiveLeader(view, partition), effectiveMinIsr(view, partition));
  return !isUnderMinIsr && hangingFollowers(view, partition).length === 0;
}

/** The header of a batch, and a record without a key and a value. */
const smallestBatchBytes = 68;

/** The leader's limit for a batch, if no batch is that small. */
export function unmeetableSizeLimit(
  view: ClusterView,
  partition: Pick<Partition, 'topic' | 'leader'>,
): number | undefined {
  const limit = maxMessageBytes(view, partition);
  return limit < smallestBatchBytes ? limit : undefined;
}

/** The followers in the leader's ISR that do not fetch, or whose link is too slow for them to stay there. */
export function hangingFollowers(view: ClusterView, partition: Partition): readonly number[] {
  const { leader, isr } = hasOldEffect(view, 'checksUseControllersIsr') ? partition : asKnownToLeader(view, partition);
  const isTooSlow = (id: number) =>
    view.delays().length > 0 && roundTripMs(view, id, leader) > allowedLagMs(view, leader);
  return isr.filter((id) => id !== leader && (!isFetchingFrom(view, partition, id) || isTooSlow(id)));
}

/** Whether the partition has fewer replicas than acks=all needs, so that even a full ISR is too small. */
export function hasFewReplicas(view: ClusterView, partition: Partition): boolean {
  return isIsrTooSmall(partition.replicas, effectiveMinIsr(view, partition));
}
