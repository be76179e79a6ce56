import { noLeader, type Partition } from '../../../sim/model/cluster';
import type { Turn } from '../../../sim/model/turn';
import { type CopiedFields, overwritePartition } from '../../../sim/operations/copiedState';
import type { SavedCluster, SavedPartition } from './savedCluster';

// `kafka-lab init --like` creates a simulated cluster (the "copy") from a real cluster (the "original").
// A SavedCluster has all that is known about the original.

/**
 * The ids of the nodes that are dead in the original cluster. A broker is alive if it is in `brokers` (it answered a
 * tool, or a Metadata response listed it), in the ISR of a partition that has a leader, or one of `unseenTargets`.
 */
export function deadNodes(cluster: SavedCluster, voters: readonly number[]): readonly number[] {
  const { topics, brokers, racks, deadVoters } = cluster;
  // The keys of `racks` are broker ids. They can include fenced brokers.
  const knownIds = new Set([...racks.keys(), ...voters.filter((id) => deadVoters.has(id))]);
  const alive = new Set([...brokers.keys(), ...unseenTargets(cluster)]);
  for (const { partitions } of topics.values())
    for (const { replicas, leader, isr } of partitions.values()) {
      for (const id of replicas) knownIds.add(id);
      if (leader !== noLeader) for (const id of isr) alive.add(id);
    }
  return [...knownIds].filter((id) => !alive.has(id)).sort((one, other) => one - other);
}

/**
 * The brokers that the source shows only as new replicas of a reassignment. Such a replica is outside the ISR also if
 * its broker runs. But if all other brokers have answered a tool, a broker that has not answered is dead.
 */
export function unseenTargets({ topics, brokers, reassignments, deadVoters }: SavedCluster): readonly number[] {
  const [targets, others, inSync] = [new Set<number>(), new Set<number>(), new Set<number>()];
  for (const [name, { partitions }] of topics)
    for (const [number, partition] of partitions) {
      const { addingReplicas } = reassignments.get(`${name}-${number}`) ?? partition;
      for (const id of partition.replicas) (addingReplicas.includes(id) ? targets : others).add(id);
      if (partition.leader !== noLeader) for (const id of partition.isr) inSync.add(id);
    }
  if ([...inSync].every((id) => brokers.has(id))) return [];
  const isUnseen = (id: number) => ![others, inSync, brokers, deadVoters].some((ids) => ids.has(id));
  return [...targets].filter(isUnseen).sort((one, other) => one - other);
}

/** Gives partitions the leaders, ISRs and reassignments of the original, if they differ in the copy. */
export function setPartitions(turn: Turn, { topics, reassignments }: SavedCluster): void {
  const { epoch } = turn.activeController();
  for (const [name, { partitions }] of topics)
    for (const before of turn.partitions(turn.topic(name)!)) {
      const reassignment = reassignments.get(`${name}-${before.partition}`);
      // A reassignment may have begun or ended between reading the topics and reading the reassignments.
      const matchesReplicas =
        reassignment &&
        Object.values(reassignment)
          .flat()
          .every((id) => before.replicas.includes(id));
      const saved = { ...partitions.get(before.partition)!, ...(matchesReplicas && reassignment) };
      const change = changeOf(before, saved);
      if (Object.keys(change).length === 0) continue;
      overwritePartition(turn, before, change, epoch);
    }
}

const replicaListFields = ['isr', 'elr', 'lastKnownElr', 'addingReplicas', 'removingReplicas'] as const;

/** The fields in which the original partition differs from the copy, with the original's values. */
function changeOf(copy: Partition, original: SavedPartition): CopiedFields {
  const changed = replicaListFields.filter((list) => copy[list].join() !== original[list].join());
  return {
    ...(original.leader !== copy.leader && { leader: original.leader }),
    ...Object.fromEntries(changed.map((list) => [list, original[list]])),
  };
}

/**
 * Deletes the topics that are marked for deletion in the original. With ZooKeeper, a topic stays marked as long as a
 * broker with one of its replicas is dead.
 */
export function deleteMarkedTopics(turn: Turn, { topics }: SavedCluster): void {
  for (const [name, { isMarkedForDeletion }] of topics)
    if (isMarkedForDeletion) turn.controller.topics.delete(turn, turn.topic(name)!);
}
