/** Who becomes the leader of a partition and why, with KRaft and with ZooKeeper. */

import type { ElectionType } from '../../base/protocol/fields';
import { noLeader, type Partition } from '../model/cluster';
import type { LeaderReason } from '../model/reasons';

/** Whether a broker is alive and the log directory with its replica works. */
export type IsOnline = (brokerId: number) => boolean;

/** The result of a decision about a partition. A missing field keeps its value. */
export interface LeaderAndIsrChange {
  readonly leader?: number;
  readonly isr?: readonly number[];
  /** The new leader was not in sync, so it may lack acknowledged records. */
  readonly unclean?: true;
  /** Set if the decision is an election. */
  readonly reason?: LeaderReason;
}

type Replicas = Pick<Partition, 'leader' | 'replicas' | 'isr'>;

// Both modes

/** The ISR of a new partition has all online replicas, and the first of them leads. */
export function electForNewPartition(
  replicas: readonly number[],
  isOnline: IsOnline,
): Pick<Partition, 'leader' | 'isr'> {
  const isr = replicas.filter(isOnline);
  return { leader: isr[0] ?? noLeader, isr };
}

/** Why `electForNewPartition` has chosen this leader. A new partition's record has all these facts. */
export function firstLeaderReason({ leader, replicas }: Pick<Partition, 'leader' | 'replicas'>): LeaderReason {
  return { kind: 'first-leader', leader, replicas };
}

/** Whether the controller tries an election that a client asks for. Otherwise it answers ELECTION_NOT_NEEDED. */
export function isElectionNeeded({ leader, replicas }: Replicas, type: ElectionType, isOnline: IsOnline): boolean {
  if (type === 'preferred') return leader !== replicas[0];
  return leader === noLeader || !isOnline(leader);
}

// KRaft

/**
 * `online` elects only a replica that has all acknowledged records, or else the last known leader. `preferred` tries
 * the first replica before that. `unclean` elects any online replica if there is no other choice.
 */
export type KraftElection = 'preferred' | 'online' | 'unclean';

export interface KraftLeader {
  readonly leader: number;
  readonly unclean: boolean;
  /** Missing if the leader stays, or if no replica may lead. */
  readonly reason?: LeaderReason;
}

/**
 * Every election of a KRaft controller (PartitionChangeBuilder.electLeader). The order of `replicas` decides between
 * candidates, not the order of the ISR.
 * @param hasElr eligible leader replicas are enabled (KIP-966)
 */
export function electInKraft(
  { leader, replicas, isr, elr, lastKnownElr }: Replicas & Pick<Partition, 'elr' | 'lastKnownElr'>,
  election: KraftElection,
  isOnline: IsOnline,
  hasElr: boolean,
): KraftLeader {
  const candidates = isr.length > 0 ? isr : elr;
  const isSafe = (id: number) => candidates.includes(id) && isOnline(id);
  const [preferred] = replicas;
  if (election === 'preferred' && preferred !== undefined && isSafe(preferred) && preferred !== leader) {
    const reason = isr.length > 0 ? preferredReason(replicas) : firstAmong('first-in-elr', replicas, elr, isOnline)!;
    return { leader: preferred, unclean: false, reason };
  }
  if (isSafe(leader)) return { leader, unclean: false };
  const firstSafe = firstAmong(isr.length > 0 ? 'first-in-isr' : 'first-in-elr', replicas, candidates, isOnline);
  if (firstSafe) return { leader: firstSafe.leader, unclean: false, reason: firstSafe };
  if (hasElr && candidates.length === 0 && lastKnownElr.length === 1) {
    const lastLeader = lastKnownElr[0]!;
    if (isOnline(lastLeader)) {
      const passedOver = onlineBefore(lastLeader, replicas, isOnline);
      const reason = { kind: 'last-known-leader', leader: lastLeader, replicas, passedOver } as const;
      return { leader: lastLeader, unclean: true, reason };
    }
  }
  const firstOnline = election === 'unclean' ? replicas.find(isOnline) : undefined;
  if (firstOnline === undefined) return { leader: noLeader, unclean: false };
  return { leader: firstOnline, unclean: true, reason: uncleanReason(firstOnline, replicas) };
}

// ZooKeeper has one strategy for each occasion (PartitionLeaderElectionAlgorithms). Undefined means no change.

/**
 * ZooKeeper: the partition has no online leader. The first online replica that is in sync leads
 * (OfflinePartitionLeaderElectionStrategy).
 */
export function electInZooKeeper(
  { replicas, isr }: Replicas,
  isOnline: IsOnline,
  allowsUnclean: boolean,
): LeaderAndIsrChange | undefined {
  const firstOnline = replicas.find(isOnline);
  if (firstOnline === undefined) return undefined;
  // The ISR is empty only if no replica was alive when the partition was created.
  if (isr.length === 0) {
    const first = electForNewPartition(replicas, isOnline);
    return { ...first, reason: firstLeaderReason({ leader: first.leader, replicas }) };
  }
  const reason = firstAmong('first-in-isr', replicas, isr, isOnline);
  if (reason) return { leader: reason.leader, isr: isr.filter(isOnline), reason };
  // A cancelled reassignment can remove the replica of the ISR's last member. That broker still prevents an election.
  if (isr.some(isOnline)) return undefined;
  if (!allowsUnclean) return undefined;
  return { leader: firstOnline, isr: [firstOnline], unclean: true, reason: uncleanReason(firstOnline, replicas) };
}

/** ZooKeeper: the first replica leads if it is online and in sync (PreferredReplicaPartitionLeaderElectionStrategy). */
export function electPreferredInZooKeeper(
  { replicas, isr }: Replicas,
  isOnline: IsOnline,
): LeaderAndIsrChange | undefined {
  const [leader] = replicas;
  if (leader === undefined || !isr.includes(leader) || !isOnline(leader)) return undefined;
  return { leader, reason: preferredReason(replicas) };
}

/**
 * ZooKeeper: the leader's broker shuts down in a controlled way. Such an election is never unclean
 * (ControlledShutdownPartitionLeaderElectionStrategy).
 */
export function electForShutdownInZooKeeper(
  { leader: stoppingId, replicas, isr }: Replicas,
  isOnline: IsOnline,
): LeaderAndIsrChange | undefined {
  const staysOnline = (id: number) => id !== stoppingId && isOnline(id);
  const reason = firstAmong('first-in-isr', replicas, isr, staysOnline);
  return reason && { leader: reason.leader, isr: isr.filter(staysOnline), reason };
}

/**
 * ZooKeeper: a reassignment completes, so one of its `target` replicas must lead
 * (ReassignPartitionLeaderElectionStrategy). A leader that stays gets an empty change, which starts a new leader epoch.
 */
export function electForReassignmentInZooKeeper(
  partition: Replicas,
  target: readonly number[],
  isOnline: IsOnline,
): LeaderAndIsrChange | undefined {
  if (target.includes(partition.leader) && isOnline(partition.leader)) return {};
  const reason = firstAmong('first-in-isr', target, partition.isr, isOnline);
  return reason && { leader: reason.leader, reason };
}

// The choices that several elections share

/** Chooses the first replica that is online and in `members`, which is the ISR or the ELR. */
function firstAmong(
  kind: 'first-in-isr' | 'first-in-elr',
  replicas: readonly number[],
  members: readonly number[],
  isOnline: IsOnline,
): LeaderReason | undefined {
  const candidates = members.filter((id) => replicas.includes(id) && isOnline(id));
  const leader = replicas.find((id) => candidates.includes(id));
  if (leader === undefined) return undefined;
  return { kind, leader, replicas, candidates, passedOver: onlineBefore(leader, replicas, isOnline) };
}

function onlineBefore(leader: number, replicas: readonly number[], isOnline: IsOnline): readonly number[] {
  return replicas.slice(0, Math.max(0, replicas.indexOf(leader))).filter(isOnline);
}

function preferredReason(replicas: readonly number[]): LeaderReason {
  return { kind: 'preferred', leader: replicas[0]!, replicas };
}

function uncleanReason(leader: number, replicas: readonly number[]): LeaderReason {
  return { kind: 'first-online', leader, replicas, allowedBy: 'setting' };
}

/** The reason of an election that a client has asked for. Such an unclean election needs no setting. */
export function asRequested(reason: LeaderReason): LeaderReason {
  return reason.kind === 'first-online' ? { ...reason, allowedBy: 'request' } : reason;
}
