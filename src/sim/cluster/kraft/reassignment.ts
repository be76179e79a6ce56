import { type Failure, failure } from '../../../base/protocol/errors';
import type { Partition } from '../../model/cluster';
import { registeredBrokerIds } from '../../model/liveness';
import type { ReplicaReason } from '../../model/reasons';
import type { Turn } from '../../model/turn';
import type { PartitionChanger } from './partitionChanger';
import { replicaListProblem } from './replicaLists';

/**
 * Adds the new replicas and marks the old ones for removal (ReplicationControlManager.changePartitionReassignment,
 * PartitionReassignmentReplicas). As in Kafka, the target is compared with all present replicas, even during another
 * reassignment. If no replica is added, `addingReplicas` keeps its old value. If none is removed, `removingReplicas`
 * keeps its old value.
 * @param change applies a change to a partition. It also completes the reassignment if the ISR allows that. So a
 * reassignment without new replicas can complete at once
 */
export function startReassignment(
  turn: Turn,
  partition: Partition,
  target: readonly number[],
  allowsReplicationFactorChange: boolean,
  change: PartitionChanger,
): Failure | undefined {
  const problem =
    replicaListProblem(turn, target, registeredBrokerIds(turn)) ??
    (allowsReplicationFactorChange ? undefined : replicationFactorProblem(partition, target));
  if (problem) return problem;
  const removing = ascending(partition.replicas.filter((id) => !target.includes(id)));
  const adding = ascending(target.filter((id) => !partition.replicas.includes(id)));
  change(partition, {
    replicas: [...target, ...removing],
    ...(removing.length > 0 && { removingReplicas: removing }),
    ...(adding.length > 0 && { addingReplicas: adding }),
  });
  return undefined;
}

/** Removes the added replicas, also from the ISR (cancelPartitionReassignment, PartitionReassignmentRevert). */
export function cancelReassignment(partition: Partition, change: PartitionChanger): Failure | undefined {
  const { addingReplicas, removingReplicas } = partition;
  if (addingReplicas.length === 0 && removingReplicas.length === 0) return failure('NO_REASSIGNMENT_IN_PROGRESS');
  const replicas = partition.replicas.filter((id) => !addingReplicas.includes(id));
  const isr = partition.isr.filter((id) => !addingReplicas.includes(id));
  const election = change.electionAllowedByTopic(partition);
  // Only added replicas are in sync, so the cancellation would need an out-of-sync leader.
  if (isr.length === 0 && election !== 'unclean') {
    return failure(
      'INVALID_REPLICA_ASSIGNMENT',
      `Unable to revert partition assignment for ${partition.topic}:${partition.partition} ` +
        'because it would require an unclean leader election.',
    );
  }
  const forced = isr.length === 0 ? replicas.slice(0, 1) : [];
  const reasons: readonly ReplicaReason[] = [
    { kind: 'forced-into-isr', brokers: forced },
    { kind: 'reassigned', brokers: partition.isr.filter((id) => addingReplicas.includes(id)) },
  ];
  change(partition, {
    replicas,
    isr: [...isr, ...forced],
    reasons: reasons.filter(({ brokers }) => brokers.length > 0),
    addingReplicas: [],
    removingReplicas: [],
    election,
  });
  return undefined;
}

/** Refuses a change of the replication factor (KIP-860). Replicas that are being removed do not count. */
function replicationFactorProblem(
  { replicas, removingReplicas }: Partition,
  target: readonly number[],
): Failure | undefined {
  const current = replicas.filter((id) => !removingReplicas.includes(id)).length;
  if (current === target.length) return undefined;
  return failure('INVALID_REPLICATION_FACTOR', `The replication factor is changed from ${current} to ${target.length}`);
}

function ascending(ids: readonly number[]): readonly number[] {
  return [...ids].sort((a, b) => a - b);
}
