import { noLeader, type Partition } from '../../model/cluster';
import type { PartitionChangeRecord } from '../../model/records';
import type { Turn } from '../../model/turn';
import type { SavedCluster, SavedPartition } from './savedCluster';

/** How long (ms) dead brokers have been silent: their sessions are over. */
const silentForMs = 60_000;

/**
 * Brokers that are dead: they have replicas, but are in no ISR of a partition with a leader. A broker that answered
 * kafka-configs lives.
 */
export function deadBrokers({ topics, brokers }: SavedCluster): ReadonlySet<number> {
  const dead = new Set<number>();
  const alive = new Set(brokers.keys());
  for (const { partitions } of topics.values())
    for (const { replicas, leader, isr } of partitions.values()) {
      for (const id of replicas) dead.add(id);
      if (leader !== noLeader) for (const id of isr) alive.add(id);
    }
  for (const id of alive) dead.delete(id);
  return dead;
}

/** Lets brokers die; the controller elects other leaders, as always. */
export function letDie(turn: Turn, ids: ReadonlySet<number>): void {
  for (const id of ids) {
    turn.emit({ type: 'NodeProcessRecord', id, process: 'killed', sinceMs: turn.nowMs - silentForMs });
    turn.controller.sessions.end(turn, turn.node(id)!);
  }
}

/** Gives partitions the leaders, ISRs and reassignments of the saved text, if the controller decided otherwise. */
export function setPartitions(turn: Turn, { topics, reassignments }: SavedCluster): void {
  const { epoch } = turn.activeController();
  for (const [name, { partitions }] of topics)
    for (const before of turn.partitions(turn.topic(name)!)) {
      const saved = { ...partitions.get(before.partition)!, ...reassignments.get(`${name}-${before.partition}`) };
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
