import { noLeader, type Topic } from '../model/cluster';
import { aliveBrokerIds } from '../model/liveness';
import type { PartitionRecord } from '../model/records';
import type { ClusterView } from '../model/turn';

/**
 * The first state of new partitions. Their live replicas are in sync, and the first of these leads.
 * @param assignments replicas by partition number
 * @param epochOf the first epoch of a partition with this ISR
 */
export function* newPartitions(
  view: ClusterView,
  { topicId }: Pick<Topic, 'topicId'>,
  assignments: ReadonlyMap<number, readonly number[]>,
  epochOf: (isr: readonly number[]) => number,
): Iterable<PartitionRecord> {
  const alive = aliveBrokerIds(view);
  const { epoch: controllerEpoch } = view.activeController();
  for (const [partitionId, replicas] of assignments) {
    const isr = replicas.filter((id) => alive.has(id));
    const epoch = epochOf(isr);
    yield {
      type: 'PartitionRecord',
      topicId,
      partitionId,
      replicas,
      isr,
      leader: isr[0] ?? noLeader,
      leaderEpoch: epoch,
      partitionEpoch: epoch,
      controllerEpoch,
    };
  }
}
