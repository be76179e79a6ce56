/** When the high watermark moves. Consumers read only the records below it. */

import type { Partition } from '../model/cluster';
import type { ReplicaLog } from '../model/log';
import { isIsrTooSmall } from '../model/partitionHealth';
import type { WatermarkReason } from '../model/reasons';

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

/** What had kept records above the high watermark. All of it is from before the fetches that have moved it. */
export interface WatermarkWait {
  readonly leader: ReplicaLog;
  readonly logs: ReadonlyMap<number, ReplicaLog>;
  /** The records below this offset had to wait. Later ones have just been written. */
  readonly waitingEnd: number;
  /** The ISR before the change to which the leader reacts. */
  readonly isrBefore: readonly number[];
  /** The size of the ISR without which the high watermark is held; 0 in a release without that rule. */
  readonly minIsr: number;
  /** The replicas outside the ISR, if the leader has just written, in a release that ignores a shrink until then. */
  readonly leftEarlier: readonly number[];
}

/** Why `nextHighWatermark` has given a higher value with this ISR. Undefined if no record had to wait for that. */
export function watermarkReason(
  highWatermark: number,
  isr: readonly number[],
  { leader, logs, waitingEnd, isrBefore, minIsr, leftEarlier }: WatermarkWait,
): WatermarkReason | undefined {
  const committedEnd = Math.min(highWatermark, waitingEnd);
  if (committedEnd <= leader.highWatermark) return undefined;
  const wasBehind = (id: number) => id !== leader.broker && (logs.get(id)?.fetchedOffset ?? 0) < committedEnd;
  if (isIsrTooSmall(isrBefore, minIsr)) {
    return {
      kind: 'watermark-at-min-isr',
      highWatermark,
      brokers: isr.filter((id) => !isrBefore.includes(id)),
      minIsr,
    };
  }
  const awaited = [
    ['watermark-after-shrink', isrBefore.filter((id) => !isr.includes(id))],
    ['watermark-after-fetch', isr],
    ['watermark-after-write', leftEarlier],
  ] as const;
  for (const [kind, ids] of awaited) {
    const brokers = ids.filter(wasBehind);
    if (brokers.length > 0) return { kind, highWatermark, brokers };
  }
  return { kind: 'watermark-in-isr', highWatermark, isr };
}

/**
 * A new leader does not know the end of a follower's log until the follower fetches from it
 * (Replica.resetReplicaState). This matters only if the leader has records above its high watermark.
 */
export function fetchedOffsetAfterElection(leader: ReplicaLog, follower: ReplicaLog): number {
  if (leader.highWatermark < leader.endOffset) return unknownOffset;
  return Math.min(follower.fetchedOffset, leader.endOffset);
}
