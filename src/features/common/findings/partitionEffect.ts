import { hasOldEffect } from '../../../base/oldEffects';
import { hasActiveLeader, isBelowMinIsr } from '../../../sim/log/replication';
import type { Partition } from '../../../sim/model/cluster';
import { noLeader } from '../../../sim/model/cluster';
import { isUnderReplicated } from '../../../sim/model/partitionHealth';
import type { ClusterView } from '../../../sim/model/turn';
import { hangingFollowers, unmeetableSizeLimit } from '../obstacles/blockedWrites';
import { commitsNeedOnlyLeader } from './internalTopics';
import { reassignmentOf } from './reassignments';
import { leadsInOldEpoch } from './staleLeaders';

// What a partition does to its clients. The views, the report, the picture and the checks all ask this file.

/** What three requests get from a partition. The client has the present metadata. */
export interface Answers {
  readonly acksAll: 'confirmed' | 'refused' | 'waits';
  readonly acksOne: 'confirmed' | 'refused' | 'waits';
  /** `old`: the high watermark stands still, so a consumer does not get what is written now. */
  readonly reader: 'all' | 'old' | 'waits';
}

/** The states of a partition that its users tell apart, the worst first. */
export const answersOf = {
  'no-leader': { acksAll: 'waits', acksOne: 'waits', reader: 'waits' },
  'silent-leader': { acksAll: 'waits', acksOne: 'waits', reader: 'waits' },
  'too-large': { acksAll: 'refused', acksOne: 'refused', reader: 'all' },
  'refused-and-unread': { acksAll: 'refused', acksOne: 'confirmed', reader: 'old' },
  refused: { acksAll: 'refused', acksOne: 'confirmed', reader: 'all' },
  waiting: { acksAll: 'waits', acksOne: 'confirmed', reader: 'old' },
  'under-replicated': { acksAll: 'confirmed', acksOne: 'confirmed', reader: 'all' },
  moving: { acksAll: 'confirmed', acksOne: 'confirmed', reader: 'all' },
  healthy: { acksAll: 'confirmed', acksOne: 'confirmed', reader: 'all' },
} as const satisfies Readonly<Record<string, Answers>>;

export type PartitionEffect = keyof typeof answersOf;
export type TroubleEffect = Exclude<PartitionEffect, 'healthy'>;

export const partitionEffects = Object.keys(answersOf) as readonly PartitionEffect[];

/** Whether applications notice it. */
export const fails = (effect: PartitionEffect): boolean => answersOf[effect].acksAll !== 'confirmed';

export const isUnavailable = (effect: PartitionEffect): boolean => answersOf[effect].reader === 'waits';

/** Whether the leader refuses writes with acks=all, because its ISR is too small. */
export const lacksIsr = (effect: PartitionEffect): boolean => effect === 'refused' || effect === 'refused-and-unread';

export type EffectReader = (partition: Partition) => PartitionEffect;

/**
 * Returns a function that finds a partition's effect in this state of the cluster.
 * @param answersClients whether the clients in question reach a broker. It is asked once for each leader
 */
export function effectReader(view: ClusterView, answersClients: (id: number) => boolean): EffectReader {
  const answering = new Map<number, boolean>();
  return (partition) => {
    const { leader } = partition;
    if (leader === noLeader) return 'no-leader';
    if (!hasActiveLeader(view, partition) && !leadsInOldEpoch(view, partition)) return 'silent-leader';
    if (!answering.has(leader)) answering.set(leader, answersClients(leader));
    return answering.get(leader) ? effectAtLeader(view, partition) : 'silent-leader';
  };
}

/** The effect for requests that arrive at a working leader. */
export function effectAtLeader(view: ClusterView, partition: Partition): PartitionEffect {
  return unmeetableSizeLimit(view, partition) === undefined ? effectOfReplication(view, partition) : 'too-large';
}

/** The effect for a record that a working leader accepts. It decides by the ISR that it knows. */
export function effectOfReplication(view: ClusterView, partition: Partition): PartitionEffect {
  const usesOwnIsr = !hasOldEffect(view, 'checksUseControllersIsr');
  const known = (usesOwnIsr && view.partitionKnownTo(partition.leader, partition)) || partition;
  if (!commitsNeedOnlyLeader(view, partition)) {
    const isWaiting = hangingFollowers(view, known).length > 0;
    if (isBelowMinIsr(view, known)) return isWaiting || view.profile.strictMinIsr ? 'refused-and-unread' : 'refused';
    if (isWaiting) return 'waiting';
  }
  if (isUnderReplicated(partition)) return 'under-replicated';
  return reassignmentOf(partition) ? 'moving' : 'healthy';
}
