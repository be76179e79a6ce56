/** Who becomes the leader of a partition, with KRaft and with ZooKeeper. */

import type { ElectionType } from '../../base/protocol/fields';
import { noLeader, type Partition } from '../model/cluster';

/** Whether a broker is alive and the log directory with its replica works. */
export type IsOnline = (brokerId: number) => boolean;

/** The result of a decision about a partition. A missing field keeps its value. */
export interface LeaderAndIsrChange {
  readonly leader?: number;
  readonly isr?: readonly number[];
  /** The new leader was not in sync, so it may lack acknowledged records. */
  readonly unclean?: true;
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
): { readonly leader: number; readonly unclean: boolean } {
  const candidates = isr.length > 0 ? isr : elr;
  const isSafe = (id: number) => candidates.includes(id) && isOnline(id);
  const [preferred] = replicas;
  if (election === 'preferred' && preferred !== undefined && isSafe(preferred)) {
    return { leader: preferred, unclean: false };
  }
  if (isSafe(leader)) return { leader, unclean: false };
  const firstSafe = replicas.find(isSafe);
  if (firstSafe !== undefined) return { leader: firstSafe, unclean: false };
  if (hasElr && candidates.length === 0 && lastKnownElr.length === 1) {
    const lastLeader = lastKnownElr[0]!;
    if (isOnline(lastLeader)) return { leader: lastLeader, unclean: true };
  }
  const firstOnline = election === 'unclean' ? replicas.find(isOnline) : undefined;
  return firstOnline === undefined ? { leader: noLeader, unclean: false } : { leader: firstOnline, unclean: true };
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
  if (isr.length === 0) return electForNewPartition(replicas, isOnline);
  const leader = firstInSync(replicas, isr, isOnline);
  if (leader !== undefined) return { leader, isr: isr.filter(isOnline) };
  // A cancelled reassignment can remove the replica of the ISR's last member. That broker still prevents an election.
  if (isr.some(isOnline)) return undefined;
  return allowsUnclean ? { leader: firstOnline, isr: [firstOnline], unclean: true } : undefined;
}

/** ZooKeeper: the first replica leads if it is online and in sync (PreferredReplicaPartitionLeaderElectionStrategy). */
export function electPreferredInZooKeeper(
  { replicas, isr }: Replicas,
  isOnline: IsOnline,
): LeaderAndIsrChange | undefined {
  const leader = firstInSync(replicas.slice(0, 1), isr, isOnline);
  return leader === undefined ? undefined : { leader };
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
  const leader = firstInSync(replicas, isr, staysOnline);
  return leader === undefined ? undefined : { leader, isr: isr.filter(staysOnline) };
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
  const leader = firstInSync(target, partition.isr, isOnline);
  return leader === undefined ? undefined : { leader };
}

function firstInSync(replicas: readonly number[], isr: readonly number[], isOnline: IsOnline): number | undefined {
  return replicas.find((id) => isr.includes(id) && isOnline(id));
}
