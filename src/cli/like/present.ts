import { noLeader, type Partition } from '../../model/cluster';
import { isBroker } from '../../model/liveness';
import type { PartitionChangeRecord } from '../../model/records';
import type { Turn } from '../../model/turn';
import type { SavedCluster, SavedPartition } from './savedCluster';

/** How long (ms) dead brokers have been silent: their sessions are over. */
const silentForMs = 60_000;

/**
 * Nodes that are dead. A broker is dead if it is in no ISR of a partition with a leader, unless it has answered or the
 * running cluster lists it.
 */
export function deadNodes(
  { topics, brokers, racks, deadVoters }: SavedCluster,
  voters: readonly number[],
): readonly number[] {
  const known = new Set([...racks.keys(), ...voters.filter((id) => deadVoters.has(id))]);
  const alive = new Set(brokers.keys());
  for (const { partitions } of topics.values())
    for (const { replicas, leader, isr } of partitions.values()) {
      for (const id of replicas) known.add(id);
      if (leader !== noLeader) for (const id of isr) alive.add(id);
    }
  return [...known].filter((id) => !alive.has(id)).sort((one, other) => one - other);
}

/** Lets nodes die; the controller elects other leaders, as always. */
export function letDie(turn: Turn, ids: readonly number[]): void {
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
      const moving = reassignments.get(`${name}-${before.partition}`);
      // A reassignment may have begun or ended between the two answers.
      const fits =
        moving &&
        Object.values(moving)
          .flat()
          .every((id) => before.replicas.includes(id));
      const saved = { ...partitions.get(before.partition)!, ...(fits && moving) };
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
