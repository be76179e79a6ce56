import { partitionText } from '../../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../../base/text/phrase';
import { effectiveMinIsr, hasActiveLeader, isStepwise } from '../../../../../sim/log/replication';
import { noLeader, type Partition } from '../../../../../sim/model/cluster';
import { isIsrTooSmall } from '../../../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { leadsInOldEpoch } from '../../../../common/findings/staleLeaders';
import { hangingFollowers, hasFewReplicas } from '../../../../common/obstacles/blockedWrites';
import { causesOf } from '../../diagnosis/causes';
import { leaderCandidates } from '../../partition/nextLeader';
import {
  type Blockers,
  firstOf,
  ofBroker,
  ofController,
  ofFollower,
  ofMembership,
  ofReplica,
  slowLinks,
} from './blockers';
import { blockedBy, explained, type Reason } from './reason';

const whyCannotLead = (view: StoredCluster, partition: Partition, ids: readonly number[]): Blockers =>
  ids.flatMap((id) => firstOf(ofReplica(view, partition, id), ofMembership(view, id)));

/** Why a client finds no working leader. */
export function leaderReason(view: StoredCluster, partition: Partition): Reason | undefined {
  const { leader, replicas } = partition;
  const name = partitionText(partition);
  if (leader !== noLeader) {
    const inactive = hasActiveLeader(view, partition) ? [] : whyCannotLead(view, partition, [leader]);
    const effect: Phrase = leadsInOldEpoch(view, partition)
      ? ['The leader of {0} has missed its new epoch', name]
      : ['The leader of {0} does not answer', name];
    const noElection = inactive.length > 0 && partition.isr.length > 1 ? ofController(view) : [];
    if (noElection.length === 0) return blockedBy(effect, firstOf(inactive, ofBroker(view, leader)), name);
    return blockedBy(['{0}, and no controller can elect another', effect], [...inactive, ...noElection], name);
  }
  const candidates = leaderCandidates(partition);
  let effect: Phrase = ['{0} has no leader, because none of its in-sync replicas can lead', name];
  if (candidates.length === 1) effect = ['{0} has no leader, because its only in-sync replica cannot lead', name];
  if (candidates.some((id) => !partition.isr.includes(id)))
    effect = ['{0} has no leader, because no replica that may be elected is available', name];
  if (replicas.length === 1) effect = ['{0} has no leader, because its only replica cannot lead', name];
  const others = firstOf(ofController(view), whyCannotLead(view, partition, replicas));
  return (
    blockedBy(effect, whyCannotLead(view, partition, candidates), name) ??
    blockedBy(['{0} has no leader', name], others, name) ??
    explained(['{0} has no leader, because no replica is known to be in sync.', name], name)
  );
}

/** Why the leader cannot commit a record now. */
export function commitReason(view: StoredCluster, partition: Partition): Reason | undefined {
  const { isr, replicas } = partition;
  const [name, minIsr] = [partitionText(partition), effectiveMinIsr(view, partition)];
  const blockersOf = (ids: readonly number[]) => ids.flatMap((id) => ofFollower(view, partition, id));
  if (isIsrTooSmall(isr, minIsr)) {
    const effect: Phrase = ['The ISR of {0} is smaller than min.insync.replicas={1}', name, minIsr];
    if (hasFewReplicas(view, partition))
      return blockedBy(effect, [['its replication factor is only {0}', replicas.length]], name);
    const missing = blockersOf(replicas.filter((id) => !isr.includes(id)));
    return blockedBy(effect, firstOf(missing, [['the others are still catching up']]), name);
  }
  const effect: Phrase = ['The leader of {0} waits for a follower in the ISR', name];
  if (isStepwise(view, partition)) return blockedBy(effect, [['followers fetch only with kafka-lab clock step']], name);
  const hanging = blockersOf(hangingFollowers(view, partition));
  return blockedBy(effect, hanging.length > 0 ? [...hanging, ...ofController(view)] : [], name);
}

/**
 * Why a write took too long, although the leader can commit now.
 * @param firstOffset the history's offset when the tool began
 */
export function lateCommitReason(view: StoredCluster, partition: Partition, firstOffset: number): Reason | undefined {
  const name = partitionText(partition);
  const [removed, slow] = [ofRemovedReplicas(view, partition, firstOffset), ofSlowFollowers(view, partition)];
  return (
    blockedBy(['The write to {0} waited until a replica left the ISR', name], removed, name) ??
    blockedBy(['The leader of {0} waits for a follower in the ISR', name], slow, name)
  );
}

/** The faults of the replicas that have left the ISR since this offset of the history. */
export function ofRemovedReplicas(view: StoredCluster, partition: Partition, firstOffset: number): Blockers {
  return causesOf(view, partition)
    .explanations.filter(
      ({ outOfSyncId, chain }) => outOfSyncId !== undefined && (chain[0]?.offset ?? -1) >= firstOffset,
    )
    .flatMap(({ outOfSyncId }) => ofFollower(view, partition, outOfSyncId!));
}

export function ofSlowFollowers(view: StoredCluster, { isr, leader }: Partition): Blockers {
  return isr.filter((id) => id !== leader).flatMap((id) => slowLinks(view, id, leader));
}

export function preferredElectionReason(view: StoredCluster, partition: Partition): Reason | undefined {
  const [name, preferred] = [partitionText(partition), partition.replicas[0]!];
  const effect: Phrase = ['The preferred leader of {0} cannot take over', name];
  const own = blockedBy(effect, whyCannotLead(view, partition, [preferred]), name);
  if (own || !hasActiveLeader(view, partition)) return own ?? leaderReason(view, partition);
  const blockers = firstOf(ofFollower(view, partition, preferred), [['it is catching up']]);
  return blockedBy(['The preferred leader of {0} is not in the ISR', name], blockers, name);
}

export function uncleanElectionReason(view: StoredCluster, partition: Partition): Reason | undefined {
  const name = partitionText(partition);
  return blockedBy(['No replica of {0} can lead', name], whyCannotLead(view, partition, partition.replicas), name);
}
