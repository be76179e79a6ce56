import type { Partition } from '../model/cluster';
import { brokerConfigMs } from '../model/effectiveConfig';
import { roundTripMs } from '../model/linkedNodes';
import type { ReplicaLog } from '../model/log';
import type { ClusterView } from '../model/turn';
import { commonEndOffset, epochAt } from './lineage';

/** The next fetch of a follower over a slow link. All times are cluster times, ms. */
export interface SlowFetch {
  /** The fetch reaches the leader. */
  readonly atMs: number;
  /** The leader wrote the first record that the follower has not confirmed. */
  readonly writtenMs: number;
  /** The leader last saw that the follower had caught up (Replica.lastCaughtUpTimeMs). */
  readonly caughtUpMs: number;
}

/**
 * A follower has one fetch under way at a time. The answer brings records, and the next fetch confirms them a round
 * trip later. The times follow from those of the writes, so an idle follower causes no events.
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
  const held = commonEndOffset(leader, follower);
  const confirmed = Math.min(held, follower.fetchedOffset);
  if (confirmed === leader.endOffset) return undefined;
  const configMs = (name: string): number => brokerConfigMs(view, view.node(follower.broker), name);
  // Kafka's leader holds its high watermark back for a follower that keeps up, until it has joined the ISR.
  if (!partition.isr.includes(follower.broker) && 2 * tripMs <= configMs('replica.lag.time.max.ms')) return undefined;
  const startMs = Math.min(...view.delays().map(({ sinceMs }) => sinceMs));
  const writtenAt = (offset: number): number => Math.max(startMs, writtenAtMs(view, partition, leader, offset));
  const fetchBefore = (timeMs: number): number => timeMs - ((timeMs - startMs) % tripMs);
  // The leader sends a record at once if a fetch still waits there.
  const sentAt = (timeMs: number): number =>
    timeMs - fetchBefore(timeMs) <= configMs('replica.fetch.wait.max.ms') ? timeMs : fetchBefore(timeMs) + tripMs;
  const writtenMs = writtenAt(confirmed);
  const atMs = confirmed < held ? sentAt(writtenAt(held - 1)) + tripMs : sentAt(writtenMs);
  return { atMs, writtenMs, caughtUpMs: fetchBefore(writtenMs) };
}

/** The cluster time (ms) at which a leader wrote the record at this offset. Its timestamp may be any other time. */
export function writtenAtMs(view: ClusterView, partition: Partition, log: ReplicaLog, offset: number): number {
  return view.appendTimeMs(partition, epochAt(log, offset) ?? -1, offset) ?? 0;
}
