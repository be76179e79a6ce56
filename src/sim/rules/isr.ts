/** When a replica joins or leaves the in-sync replicas (ISR) and the eligible leader replicas (ELR). */

import { javaIntHashSetOrder } from '../../base/jvm/hashOrder';
import { scalaSetOrder } from '../../base/jvm/scalaOrder';
import type { Profile } from '../../base/profiles/profile';
import { noLeader, type Partition } from '../model/cluster';
import type { ReplicaLog } from '../model/log';
import { isIsrTooSmall } from '../model/partitionHealth';
import type { ReplicaReason } from '../model/reasons';
import type { LeaderAndIsrChange } from './election';
import { commonEndOffset, startOfLeaderEpoch } from './lineage';

// The leader's decisions

/** What a leader knows about a follower outside the ISR. */
export interface JoiningFollower {
  readonly leader: ReplicaLog;
  readonly follower: ReplicaLog;
  readonly leaderEpoch: number;
  readonly isFetching: boolean;
  /** Set while a slow link delays the follower's next fetch. `lagMs` is the time since it last caught up. */
  readonly slowLink?: { readonly lagMs: number; readonly allowedLagMs: number } | undefined;
}

/**
 * Whether a follower may join the ISR (Partition.isFollowerInSync). Its log must reach both the high watermark and the
 * start of the leader's epoch. A follower that does not fetch now needs the leader's whole log instead. Otherwise it
 * could join while the high watermark cannot move, and would soon leave the ISR again.
 */
export function mayJoinIsr({ leader, follower, leaderEpoch, isFetching, slowLink }: JoiningFollower): boolean {
  const requiredEnd = isFetching
    ? Math.max(leader.highWatermark, startOfLeaderEpoch(leader, leaderEpoch))
    : leader.endOffset;
  if (slowLink && (follower.fetchedOffset < requiredEnd || slowLink.lagMs >= slowLink.allowedLagMs)) return false;
  const hasDiverged = commonEndOffset(leader, follower) < follower.endOffset;
  return follower.endOffset >= requiredEnd && !hasDiverged;
}

/** Why a follower in the ISR is not caught up. All times are cluster times, ms. */
export type Lag =
  /** The follower has never fetched from this leader. The leader does not know its log's end, so no write is needed. */
  | { readonly reason: 'never-fetched'; readonly electedMs: number }
  /** The follower's process has ended or is frozen. */
  | { readonly reason: 'silent'; readonly sinceMs: number }
  /** The follower still sends fetches but gets no records. It is caught up until the leader writes one. */
  | { readonly reason: 'slow-follower'; readonly sinceMs: number; readonly writtenMs: number }
  /** The follower's fetches do not reach the leader. */
  | { readonly reason: 'cut'; readonly sinceMs: number; readonly writtenMs: number }
  | { readonly reason: 'slow-link'; readonly caughtUpMs: number; readonly writtenMs: number };

/**
 * The time (ms) from which a follower is out of sync: it lacks a record, which the leader wrote at `writtenMs`, and it
 * has not caught up for replica.lag.time.max.ms (ReplicaState.isCaughtUp). The ISR shrinks at `nextIsrCheckMs`.
 */
export function outOfSyncFromMs(lag: Lag, allowedLagMs: number): number {
  switch (lag.reason) {
    case 'never-fetched':
      return lag.electedMs + allowedLagMs + 1;
    case 'silent':
      return lag.sinceMs + allowedLagMs;
    case 'slow-follower':
      return Math.max(lag.sinceMs, lag.writtenMs) + allowedLagMs;
    case 'cut':
      return Math.max(lag.sinceMs + allowedLagMs, lag.writtenMs + 1);
    case 'slow-link':
      return Math.max(lag.caughtUpMs + allowedLagMs, lag.writtenMs) + 1;
  }
}

/** A silent follower that has fetched the leader's whole log stays in the ISR (Partition.isFollowerOutOfSync). */
export function hasFetchedWholeLog(leader: ReplicaLog | undefined, follower: ReplicaLog | undefined): boolean {
  return (leader?.endOffset ?? 0) === (follower?.fetchedOffset ?? 0);
}

/**
 * The time (ms) of a leader's first check of its ISRs at or after `earliestMs`. The checks are half of the leader's
 * replica.lag.time.max.ms apart (ReplicaManager.startup).
 */
export function nextIsrCheckMs(earliestMs: number, allowedLagMs: number): number {
  const periodMs = Math.max(1, Math.floor(allowedLagMs / 2));
  return Math.ceil(earliestMs / periodMs) * periodMs;
}

/** Sorts an ISR as a leader writes it. The leader uses a Set, whose order differs between Scala and Java. */
export function isrInLeaderSetOrder(isr: readonly number[], order: Profile['isrOrder']): readonly number[] {
  return order === 'java-hash-set' ? javaIntHashSetOrder(isr) : scalaSetOrder(isr, (id) => id);
}

// The controller's decisions

/**
 * ZooKeeper: an offline replica leaves the ISR, unless it is the last one there. If it was the leader, the partition
 * has no leader afterwards (ReplicaStateMachine, OfflineReplica).
 */
export function removeReplicaInZooKeeper(
  { leader, isr }: Pick<Partition, 'leader' | 'isr'>,
  brokerId: number,
): LeaderAndIsrChange | undefined {
  if (!isr.includes(brokerId)) return undefined;
  const remaining = isr.length === 1 ? isr : isr.filter((id) => id !== brokerId);
  return leader === brokerId ? { leader: noLeader, isr: remaining } : { isr: remaining };
}

/**
 * KRaft: the ELR after the ISR has become `newIsr` (KIP-966). While the ISR is below its minimum, the high watermark
 * does not move. So a replica that leaves it stays eligible, unless its broker had an unclean shutdown. The ELR has the
 * order of a java.util.HashSet, as in Kafka.
 */
export function nextElr(
  { isr, elr }: Pick<Partition, 'isr' | 'elr'>,
  newIsr: readonly number[],
  uncleanShutdownIds: readonly number[],
  minIsr: number,
): readonly number[] {
  if (!isIsrTooSmall(newIsr, minIsr)) return [];
  const candidates = javaIntHashSetOrder([...new Set([...elr, ...isr])]);
  return candidates.filter((id) => !newIsr.includes(id) && !uncleanShutdownIds.includes(id));
}

/**
 * Why replicas have joined or left the ELR in `nextElr`. One that has only moved on into the ISR needs no reason here.
 */
export function elrReasons(
  { elr }: Pick<Partition, 'elr'>,
  next: Pick<Partition, 'isr' | 'elr'>,
  uncleanShutdownIds: readonly number[],
  minIsr: number,
): readonly ReplicaReason[] {
  const joined = next.elr.filter((id) => !elr.includes(id));
  const left = elr.filter((id) => !next.elr.includes(id) && !next.isr.includes(id));
  const distrusted = left.filter((id) => uncleanShutdownIds.includes(id));
  const unneeded = left.filter((id) => !uncleanShutdownIds.includes(id));
  const reasons: readonly ReplicaReason[] = [
    { kind: 'below-min-isr', brokers: joined, minIsr },
    { kind: 'unclean-shutdown', brokers: distrusted },
    { kind: 'min-isr-reached', brokers: unneeded, minIsr },
  ];
  return reasons.filter(({ brokers }) => brokers.length > 0);
}

/**
 * KRaft: if a partition loses its leader, LastKnownElr holds that last leader. This broker may lead again once both the
 * ISR and the ELR are empty.
 * @param newLeader undefined if the change does not set the leader
 */
export function nextLastKnownElr(
  { leader, lastKnownElr }: Pick<Partition, 'leader' | 'lastKnownElr'>,
  newLeader: number | undefined,
): readonly number[] {
  if (newLeader === undefined) return lastKnownElr;
  if (newLeader !== noLeader) return [];
  return lastKnownElr.length === 0 ? [leader] : lastKnownElr;
}
