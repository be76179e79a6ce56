import { type Failure, failure } from '../../../base/protocol/errors';
import { isSamePartition } from '../../../base/protocol/topicPartition';
import { isBeingReassigned, type Partition, targetReplicas } from '../../model/cluster';
import type { ClusterView, Turn } from '../../model/turn';
import { electForReassignmentInZooKeeper } from '../../rules/election';
import type { PartitionWriter } from './partitionWriter';
import { dropReassignments } from './reassignmentZnode';

/** kafka.controller.ReplicaAssignment: a partition's part of the topic's znode. */
type Assignment = Pick<Partition, 'replicas' | 'addingReplicas' | 'removingReplicas'>;

/**
 * Checks and starts a reassignment (KafkaController.processApiPartitionReassignment). While it runs, the target
 * replicas come first in the replica list.
 */
export function startReassignment(
  turn: Turn,
  stateWriter: PartitionWriter,
  partition: Partition,
  target: readonly number[],
): Failure | undefined {
  const problem = targetProblem(stateWriter, partition, target);
  if (problem) return problem;
  // This request replaces an older request for the partition in /admin/reassign_partitions.
  dropReassignments(turn, (request) => isSamePartition(request, partition));
  reassignUnchecked(turn, stateWriter, partition, target);
  return undefined;
}

/**
 * Starts a reassignment without checks, as for a request in /admin/reassign_partitions
 * (processZkPartitionReassignment).
 */
export function reassignUnchecked(
  turn: Turn,
  stateWriter: PartitionWriter,
  partition: Partition,
  target: readonly number[],
): void {
  advanceReassignment(turn, stateWriter, partition, assignmentTo(partition, target));
}

/** Goes back to the old replicas. They keep their present order, because the original order is no longer known. */
export function cancelReassignment(
  turn: Turn,
  stateWriter: PartitionWriter,
  partition: Partition,
): Failure | undefined {
  if (!isBeingReassigned(partition)) return failure('NO_REASSIGNMENT_IN_PROGRESS');
  dropReassignments(turn, (request) => isSamePartition(request, partition));
  advanceReassignment(turn, stateWriter, partition, assignmentTo(partition, originReplicas(partition)));
  return undefined;
}

/** Continues reassignments after a broker has returned or the controller has changed (maybeResumeReassignments). */
export function resumeReassignments(
  turn: Turn,
  stateWriter: PartitionWriter,
  isAffected: (targetReplicas: readonly number[]) => boolean,
): void {
  for (const pageOfPartitions of turn.reassigningPartitions()) {
    for (const partition of pageOfPartitions)
      if (isAffected(targetReplicas(partition))) advanceReassignment(turn, stateWriter, partition, partition);
  }
}

/**
 * Runs a reassignment as far as possible. The phases have the names from KafkaController.onPartitionReassignment.
 * - U: The topic's znode gets the old and the new replicas. If this reassignment replaces an unfinished one, the
 *   replicas that only the unfinished one needed are removed.
 * - A: If a target replica is not in sync yet, a new leader epoch informs the brokers of the new replicas.
 * - B: Otherwise the leader moves if necessary, the old replicas leave the ISR, and the znode keeps only the target.
 */
export function advanceReassignment(
  turn: Turn,
  stateWriter: PartitionWriter,
  partition: Partition,
  assignment: Assignment,
): void {
  const current = (): Partition => turn.partitionById(partition.topicId, partition.partition)!;
  if (!isSameAssignment(partition, assignment)) {
    writeAssignment(turn, partition, assignment);
    for (const id of partition.replicas)
      if (!assignment.replicas.includes(id)) stateWriter.removeFromIsr(current(), id, 'reassigned');
  }
  if (!areTargetReplicasInSync(current())) {
    // An empty change only starts a new leader epoch.
    stateWriter.write(current(), {});
    return;
  }
  const target = targetReplicas(assignment);
  const completed = current();
  stateWriter.write(completed, electForReassignmentInZooKeeper(completed, target, stateWriter.onlineIn(completed)));
  for (const id of assignment.removingReplicas) stateWriter.removeFromIsr(current(), id, 'reassigned');
  writeAssignment(turn, current(), { replicas: target, addingReplicas: [], removingReplicas: [] });
  dropReassignments(
    turn,
    (request) =>
      request.topic === partition.topic &&
      request.partition === partition.partition &&
      request.replicas.join() === target.join(),
  );
}

/** Whether all target replicas are in the ISR (isReassignmentComplete). Always true if no reassignment runs. */
export function areTargetReplicasInSync(partition: Partition): boolean {
  return !isBeingReassigned(partition) || targetReplicas(partition).every((id) => partition.isr.includes(id));
}

/** Whether any partition is being reassigned. */
export function hasReassignment(view: ClusterView): boolean {
  for (const pageOfPartitions of view.reassigningPartitions()) if (pageOfPartitions.length > 0) return true;
  return false;
}

function writeAssignment(
  turn: Turn,
  partition: Partition,
  { replicas, addingReplicas, removingReplicas }: Assignment,
): void {
  const { topicId, leaderEpoch, partitionEpoch, controllerEpoch } = partition;
  turn.emit(
    {
      type: 'PartitionChangeRecord',
      topicId,
      partitionId: partition.partition,
      replicas,
      addingReplicas,
      removingReplicas,
      leaderEpoch,
      partitionEpoch,
      controllerEpoch,
    },
    /* the state before the change */ partition,
  );
}

/** ReplicaAssignment.reassignTo */
function assignmentTo(partition: Assignment, target: readonly number[]): Assignment {
  const origin = originReplicas(partition);
  const replicas = [...new Set([...target, ...origin])];
  return {
    replicas,
    addingReplicas: replicas.filter((id) => !origin.includes(id)),
    removingReplicas: replicas.filter((id) => !target.includes(id)),
  };
}

function originReplicas({ replicas, addingReplicas }: Assignment): readonly number[] {
  return replicas.filter((id) => !addingReplicas.includes(id));
}

/** KafkaController.validateReplicas */
function targetProblem(
  stateWriter: PartitionWriter,
  partition: Partition,
  target: readonly number[],
): Failure | undefined {
  const refuse = (message: string) => failure('INVALID_REPLICA_ASSIGNMENT', message);
  const list = `ArrayBuffer(${target.join(', ')})`;
  if (target.length === 0) return refuse('Empty replica list specified in partition reassignment.');
  if (new Set(target).size !== target.length)
    return refuse(`Duplicate replica ids in partition reassignment replica list: ${list}`);
  if (target.some((id) => id < 0)) return refuse(`Invalid broker id in replica list: ${list}`);
  const { addingReplicas } = assignmentTo(partition, target);
  if (addingReplicas.every((id) => stateWriter.alive.has(id))) return undefined;
  return refuse(
    'Replica assignment has brokers that are not alive. ' +
      `Replica list: ArrayBuffer(${addingReplicas.join(', ')}), live broker list: ` +
      `Set(${[...stateWriter.alive].join(', ')})`,
  );
}

function isSameAssignment(a: Assignment, b: Assignment): boolean {
  const text = ({ replicas, addingReplicas, removingReplicas }: Assignment) =>
    [replicas, addingReplicas, removingReplicas].map((ids) => ids.join()).join(';');
  return text(a) === text(b);
}
