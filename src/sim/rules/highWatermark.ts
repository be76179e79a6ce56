/** When the high watermark moves. Consumers read only the records below it. */

import type { Partition } from '../model/cluster';
import type { ReplicaLog } from '../model/log';
import { isIsrTooSmall } from '../model/partitionHealth';

/** The `fetchedOffset` of a follower that has not fetched from its new leader yet. */
export const unknownOffset = -1;

/**
 * The leader's high watermark (Partition.maybeIncrementLeaderHW): the lowest end of the in-sync logs that the leader
 * knows. It never decreases.
 * @param logs the replicas' logs by broker id. A replica without an entry has an empty log
 */
export function nextHighWatermark(
  leader: ReplicaLog,
  isr: readonly number[],
  logs: ReadonlyMap<number, ReplicaLog>,
): number {
  const followerEnds = isr.filter((id) => id !== leader.broker).map((id) => logs.get(id)?.fetchedOffset ?? 0);
  return Math.max(leader.highWatermark, Math.min(leader.endOffset, ...followerEnds));
}

/** Facts outside the logs that can stop the high watermark. */
interface WatermarkConditions {
  readonly minIsr: number;
  /** The release has the rule of KIP-966: the high watermark needs `minIsr` in-sync replicas. */
  readonly strictMinIsr: boolean;
  /** Whether a broker's metadata has the same leader epoch as the leader's. */
  readonly sharesEpoch: (brokerId: number) => boolean;
}

/**
 * Whether the high watermark must stay where it is. A leader may not know that it was replaced. The followers that know
 * it no longer fetch from the old leader, but it waits for them.
 */
export function isHighWatermarkHeld(
  { isr }: Pick<Partition, 'isr'>,
  { minIsr, strictMinIsr, sharesEpoch }: WatermarkConditions,
): boolean {
  return !isr.every(sharesEpoch) || (strictMinIsr && isIsrTooSmall(isr, minIsr));
}

/**
 * A new leader does not know the end of a follower's log until the follower fetches from it
 * (Replica.resetReplicaState). This matters only if the leader has records above its high watermark.
 */
export function fetchedOffsetAfterElection(leader: ReplicaLog, follower: ReplicaLog): number {
  if (leader.highWatermark < leader.endOffset) return unknownOffset;
  return Math.min(follower.fetchedOffset, leader.endOffset);
}
