/** The record that changes a partition in each mode, and when its leader epoch and partition epoch grow. */

import { sameItems } from '../../base/lists';
import type { Profile } from '../../base/profiles/profile';
import type { Partition } from '../model/cluster';
import type { LeaderReason, Reason } from '../model/reasons';
import type { PartitionChangeRecord } from '../model/records';
import { asRequested, electInKraft, type IsOnline, type KraftElection, type LeaderAndIsrChange } from './election';
import { elrReasons, nextElr, nextLastKnownElr } from './isr';

/** A record while it is built. One turn can create very many, and V8 is slow to spread their fields into an object. */
type UnfinishedRecord = { -readonly [Field in keyof PartitionChangeRecord]?: PartitionChangeRecord[Field] };

/** The fields that `beginRecord` sets. */
const namingFieldCount = 3;

function beginRecord({ topicId, partition }: Partition): UnfinishedRecord {
  return { type: 'PartitionChangeRecord', topicId, partitionId: partition };
}

function withEpochs(
  record: UnfinishedRecord,
  before: Partition,
  leaderEpoch: number,
  controllerEpoch: number,
): PartitionChangeRecord {
  record.leaderEpoch = leaderEpoch;
  record.partitionEpoch = before.partitionEpoch + 1;
  record.controllerEpoch = controllerEpoch;
  return record as PartitionChangeRecord;
}

// ZooKeeper

/**
 * ZooKeeper: every write by the controller starts a new leader epoch, even an empty one.
 * @param hasRecoveryState the release marks a leader as recovering after an unclean election (KIP-704)
 */
export function changeByZooKeeperController(
  partition: Partition,
  { leader, isr, unclean }: LeaderAndIsrChange,
  controllerEpoch: number,
  hasRecoveryState: boolean,
  reasons: readonly Reason[] = [],
): PartitionChangeRecord {
  const record = beginRecord(partition);
  if (leader !== undefined) record.leader = leader;
  if (isr) record.isr = isr;
  if (unclean) record.unclean = true;
  if (unclean && hasRecoveryState) record.recovering = true;
  if (reasons.length > 0) record.reasons = reasons;
  return withEpochs(record, partition, partition.leaderEpoch + 1, controllerEpoch);
}

/** ZooKeeper: a leader changes its ISR. The leader epoch stays, and the leader's recovery ends. */
export function changeByZooKeeperLeader(
  partition: Partition,
  isr: readonly number[],
  controllerEpoch: number,
  reasons: readonly Reason[] = [],
): PartitionChangeRecord {
  const record = beginRecord(partition);
  record.isr = isr;
  if (partition.recovering) record.recovering = false;
  if (reasons.length > 0) record.reasons = reasons;
  return withEpochs(record, partition, partition.leaderEpoch, controllerEpoch);
}

// KRaft

/** The new state of a partition. Missing fields do not change. */
export interface PartitionTarget {
  readonly isr?: readonly number[];
  readonly replicas?: readonly number[];
  readonly addingReplicas?: readonly number[];
  readonly removingReplicas?: readonly number[];
  /** LeaderRecoveryState.RECOVERING: true from an unclean election until the new leader's first ISR change. */
  readonly recovering?: boolean;
  readonly election?: KraftElection;
  /** Replicas that are no longer eligible, because their broker had an unclean shutdown. */
  readonly uncleanShutdownReplicas?: readonly number[];
  /** Why the caller asks for this ISR. */
  readonly reasons?: readonly Reason[];
  /** A client has asked for the election. */
  readonly isRequested?: boolean;
}

/** Facts outside the partition that a change depends on. */
export interface PartitionChangeRules {
  readonly isOnline: IsOnline;
  /** Effective min.insync.replicas of the topic. */
  readonly minIsr: number;
  /** Eligible leader replicas are enabled (KIP-966). */
  readonly hasElr: boolean;
  /**
   * When a reassignment is complete. 'all-in-sync': all target replicas must be in sync. 'additions-in-sync': only the
   * added replicas must be in sync, unless the reassignment removes more replicas than it adds.
   */
  readonly reassignmentCompletion: Profile['reassignmentCompletion'];
  /** Whether an ISR shrink starts a new leader epoch. Brokers in ZooKeeper mode need this during a migration. */
  readonly shrinkStartsEpoch: boolean;
  readonly controllerEpoch: number;
  /** Adds what only the caller knows to the reason of an election. */
  readonly explainElection?: (reason: LeaderReason) => readonly Reason[];
}

/**
 * Builds every PartitionChangeRecord of a KRaft controller
 * (org.apache.kafka.controller.PartitionChangeBuilder). It completes a reassignment whose replicas are in sync, updates
 * ELR and LastKnownElr, elects a leader, and raises epochs. Returns undefined if nothing would change.
 */
export function changeInKraft(
  partition: Partition,
  target: PartitionTarget,
  rules: PartitionChangeRules,
): PartitionChangeRecord | undefined {
  const requested: Assignment = {
    isr: target.isr ?? partition.isr,
    replicas: target.replicas ?? partition.replicas,
    adding: target.addingReplicas ?? partition.addingReplicas,
    removing: target.removingReplicas ?? partition.removingReplicas,
  };
  const plan = completeReassignment(requested, rules.reassignmentCompletion);
  let isr = plan.isr;
  let elr = rules.hasElr ? nextElr(partition, isr, target.uncleanShutdownReplicas ?? [], rules.minIsr) : partition.elr;

  const elected = electInKraft(
    { leader: partition.leader, replicas: plan.replicas, isr, elr, lastKnownElr: partition.lastKnownElr },
    target.election ?? 'online',
    rules.isOnline,
    rules.hasElr,
  );
  // `leader` stays undefined if the record does not set the leader.
  let leader: number | undefined;
  let recovering = target.recovering;
  let uncleanIsr: readonly number[] | undefined;
  if (elected.leader !== partition.leader) {
    leader = elected.leader;
    if (elr.includes(elected.leader)) {
      isr = [elected.leader];
      elr = elr.filter((id) => id !== elected.leader);
    }
    if (elected.unclean) {
      uncleanIsr = [elected.leader];
      recovering = true;
    }
  }
  // Setting `leader` starts a new leader epoch. After a replica was removed, the new epoch tells that replica to stop
  // fetching.
  if (leader === undefined && !partition.replicas.every((id) => plan.replicas.includes(id))) leader = partition.leader;
  if (uncleanIsr || !rules.hasElr) elr = [];
  // Without ELR the ISR never becomes empty: its last member stays.
  const keepsLastIsr = isr.length === 0 && !rules.hasElr;
  const newIsr = uncleanIsr ?? (keepsLastIsr || sameItems(isr, partition.isr) ? undefined : isr);
  const shrinks = newIsr !== undefined && !partition.isr.every((id) => newIsr.includes(id));
  if (leader === undefined && shrinks && rules.shrinkStartsEpoch) leader = partition.leader;
  const newLastKnownElr = rules.hasElr ? nextLastKnownElr(partition, leader) : [];

  const record = beginRecord(partition);
  if (newIsr) record.isr = newIsr;
  if (leader !== undefined) record.leader = leader;
  if (!sameItems(plan.replicas, partition.replicas)) record.replicas = plan.replicas;
  if (!sameItems(plan.adding, partition.addingReplicas)) record.addingReplicas = plan.adding;
  if (!sameItems(plan.removing, partition.removingReplicas)) record.removingReplicas = plan.removing;
  if (!sameItems(elr, partition.elr)) record.elr = elr;
  if (!sameItems(newLastKnownElr, partition.lastKnownElr)) record.lastKnownElr = newLastKnownElr;
  if (recovering !== undefined && recovering !== partition.recovering) record.recovering = recovering;
  if (elected.unclean) record.unclean = true;
  if (Object.keys(record).length === namingFieldCount) return undefined;

  // Most changes have only the caller's reasons. They share that list, which saves time and space in a large cluster.
  let reasons = target.reasons ?? noReasons;
  if (elected.reason) {
    const reason = target.isRequested ? asRequested(elected.reason) : elected.reason;
    const ofElection = rules.explainElection?.(reason) ?? [reason];
    reasons = reasons.length === 0 ? ofElection : ofElection.concat(reasons);
  }
  if (plan.isr.length < requested.isr.length) {
    reasons = [...reasons, { kind: 'reassigned', brokers: requested.isr.filter((id) => !plan.isr.includes(id)) }];
  }
  // An unclean election replaces both lists, so its reason covers them.
  if (record.elr && !uncleanIsr) {
    reasons = rules.hasElr
      ? [...reasons, ...elrReasons(partition, { isr, elr }, target.uncleanShutdownReplicas ?? [], rules.minIsr)]
      : [...reasons, { kind: 'elr-disabled', brokers: partition.elr }];
  }
  if (reasons.length > 0) record.reasons = reasons;
  return withEpochs(record, partition, partition.leaderEpoch + (leader === undefined ? 0 : 1), rules.controllerEpoch);
}

const noReasons: readonly Reason[] = [];

interface Assignment {
  readonly isr: readonly number[];
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

/**
 * Completes a reassignment once its target replicas are in the ISR
 * (PartitionReassignmentReplicas.maybeCompleteReassignment).
 */
function completeReassignment(plan: Assignment, completion: Profile['reassignmentCompletion']): Assignment {
  if (plan.adding.length === 0 && plan.removing.length === 0) return plan;
  const isr = plan.isr.filter((id) => !plan.removing.includes(id));
  const replicas = plan.replicas.filter((id) => !plan.removing.includes(id));
  if (plan.removing.length > 0 && (isr.length === 0 || replicas.length === 0)) return plan;
  const shrinks = plan.adding.length < plan.removing.length;
  const areInSync = (ids: readonly number[]) => ids.every((id) => isr.includes(id));
  const isDone =
    completion === 'all-in-sync' ? areInSync(replicas) : areInSync(plan.adding) && (!shrinks || areInSync(replicas));
  return isDone ? { isr, replicas, adding: [], removing: [] } : plan;
}
