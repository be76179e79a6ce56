import { noLeader, type Partition } from '../../model/cluster';
import { isBroker } from '../../model/liveness';
import type { PartitionChangeRecord } from '../../model/records';
import type { Turn } from '../../model/turn';
import type { SavedCluster, SavedPartition } from './savedCluster';

/** How long ago (ms) dead brokers sent their last heartbeat. Their sessions have expired. */
const silentForMs = 60_000;

/**
 * Nodes that are dead. A broker is dead if it is in no ISR of a partition with a leader, unless it has answered or the
 * running cluster lists it.
 */
export function deadNodes(
  { topics, brokers, racks, deadVoters }: SavedCluster,
  voters: readonly number[],
): readonly number[] {
  const knownIds = new Set([...racks.keys(), ...voters.filter((id) => deadVoters.has(id))]);
  const alive = new Set(brokers.keys());
  for (const { partitions } of topics.values())
    for (const { replicas, leader, isr } of partitions.values()) {
      for (const id of replicas) knownIds.add(id);
      if (leader !== noLeader) for (const id of isr) alive.add(id);
    }
  return [...knownIds].filter((id) => !alive.has(id)).sort((one, other) => one - other);
}

/** Kills nodes. The controller elects new leaders as usual. */
export function killNodes(turn: Turn, ids: readonly number[]): void {
  for (const id of ids) {
    turn.emit({ type: 'NodeProcessRecord', id, process: 'killed', sinceMs: turn.nowMs - silentForMs });
    const node = turn.node(id)!;
    if (isBroker(node)) turn.controller.sessions.end(turn, node);
    turn.controller.quorum.noteProcess(turn, node);
  }
}

/** Gives partitions the leaders, ISRs and reassignments of the saved text, if the controller decided otherwise. */
export function setPartitions(turn: Turn, { topics, reassignments }: SavedCluster): void {
  const { epoch } = turn.activeController();
  for (const [name, { partitions }] of topics)
    for (const before of turn.partitions(turn.topic(name)!)) {
      const reassignment = reassignments.get(`${name}-${before.partition}`);
      // A reassignment may have begun or ended between the two answers.
      const matchesReplicas =
        reassignment &&
        Object.values(reassignment)
          .flat()
          .every((id) => before.replicas.includes(id));
      const saved = { ...partitions.get(before.partition)!, ...(matchesReplicas && reassignment) };
      const change = changeOf(before, saved);
      if (Object.keys(change).length === 0) continue;
      turn.emit(
        {
          type: 'PartitionChangeRecord',
          topicId: before.topicId,
          partitionId: before.partition,
          ...change,
          ...(before.recovering && { recovering: false }),
          leaderEpoch: before.leaderEpoch + (change.leader === undefined ? 0 : 1),
          partitionEpoch: before.partitionEpoch + 1,
          controllerEpoch: epoch,
        },
        before,
      );
    }
}

type Change = Pick<
  PartitionChangeRecord,
  'leader' | 'isr' | 'elr' | 'lastKnownElr' | 'addingReplicas' | 'removingReplicas'
>;

const lists = ['isr', 'elr', 'lastKnownElr', 'addingReplicas', 'removingReplicas'] as const;

function changeOf(before: Partition, saved: SavedPartition): Change {
  const changed = lists.filter((list) => before[list].join() !== saved[list].join());
  return {
    ...(saved.leader !== before.leader && { leader: saved.leader }),
    ...Object.fromEntries(changed.map((list) => [list, saved[list]])),
  };
}

/**
 * Marks topics for deletion again if the original was waiting to delete them. Those that can be deleted now disappear.
 */
export function markDeletions(turn: Turn, { topics }: SavedCluster): void {
  for (const [name, { isMarkedForDeletion }] of topics)
    if (isMarkedForDeletion) turn.controller.topics.delete(turn, turn.topic(name)!);
}
