import type { Partition } from '../model/cluster';
import { brokerConfigMs } from '../model/effectiveConfig';
import { roundTripMs } from '../model/linkedNodes';
import type { ReplicaLog } from '../model/log';
import type { ClusterView } from '../model/turn';
import { commonEndOffset, epochAt } from './lineage';

/** The next fetch of a follower over a slow link. All times are cluster times, ms. */
export interface SlowFetch {
  /** When the fetch reaches the leader. */
  readonly atMs: number;
  /** When the leader wrote the first record that the follower has not confirmed. */
  readonly writtenMs: number;
  /** When the leader last saw that the follower had caught up (Replica.lastCaughtUpTimeMs). */
  readonly caughtUpMs: number;
}

/**
 * A follower has one fetch in flight at a time. The answer brings records, and the next fetch confirms them a round
 * trip later. The times are computed from the times of the writes, so an idle follower causes no events.
 * @returns undefined if the link is not slow, or if the follower has confirmed all records
 */
export function slowFetch(
  view: ClusterView,
  partition: Partition,
  leader: ReplicaLog,
  follower: ReplicaLog,
): SlowFetch | undefined {
  const tripMs = roundTripMs(view, follower.broker, leader.broker);
  if (tripMs === 0 || follower.fetchedOffset < 0) return undefined;
  const commonEnd = commonEndOffset(leader, follower);
  const confirmedEnd = Math.min(commonEnd, follower.fetchedOffset);
  if (confirmedEnd === leader.endOffset) return undefined;
  const configMs = (name: string): number => brokerConfigMs(view, view.node(follower.broker), name);
  // In Kafka the high watermark also waits for a follower outside the ISR that is fast enough, so it can join.
  if (!partition.isr.includes(follower.broker) && 2 * tripMs <= configMs('replica.lag.time.max.ms')) return undefined;
  const startMs = Math.min(...view.delays().map(({ sinceMs }) => sinceMs));
  const writtenAt = (offset: number): number => Math.max(startMs, writtenAtMs(view, partition, leader, offset));
  const fetchBefore = (timeMs: number): number => timeMs - ((timeMs - startMs) % tripMs);
  // The leader sends a record immediately if a fetch is still waiting at the leader.
  const sentAt = (timeMs: number): number =>
    timeMs - fetchBefore(timeMs) <= configMs('replica.fetch.wait.max.ms') ? timeMs : fetchBefore(timeMs) + tripMs;
  const writtenMs = writtenAt(confirmedEnd);
  const atMs = confirmedEnd < commonEnd ? sentAt(writtenAt(commonEnd - 1)) + tripMs : sentAt(writtenMs);
  return { atMs, writtenMs, caughtUpMs: fetchBefore(writtenMs) };
}

/** The cluster time (ms) at which a leader wrote the record at this offset. Its timestamp may be any other time. */
export function writtenAtMs(view: ClusterView, partition: Partition, log: ReplicaLog, offset: number): number {
  return view.appendTimeMs(partition, epochAt(log, offset) ?? -1, offset) ?? 0;
}
