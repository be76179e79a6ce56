import { type Failure, failure } from '../../../base/protocol/errors';
import { isBeingReassigned } from '../../model/cluster';
import { aliveBrokerIds, isBroker, isConsideredAlive } from '../../model/liveness';
import type { Assignments, ClusterView, TopicControl, Turn } from '../../model/turn';
import { placeShifted, type ShiftStart } from '../placement/shiftedPlacer';
import {
  addedAssignmentProblem,
  newAssignmentProblem,
  placeNewTopic,
  requireCountFits,
  unknownBrokersProblem,
} from './assignments';
import { resumeDeletions } from './deletions';
import { hasPartitionZnodes } from './znodeTree';

/** Partitions that fit into the memory of a broker with the default heap of 1 GB. Each needs about 150 bytes. */
const maxPlacedPartitions = 6_000_000;

/**
 * Creation of topics by brokers with ZooKeeper, and their deletion by the controller (kafka.server.ZkAdminManager,
 * kafka.zk.AdminZkClient).
 */
export const zooKeeperTopics: TopicControl = {
  creationCheckOrder: ['existing', 'replicas', 'name', 'assignment', 'configs'],
  creationWaitsForLeaders: true,
  partitionCountProblem: () => undefined,
  assignmentProblem: newAssignmentProblem,
  maxRecordsPerRequest: Number.POSITIVE_INFINITY,
  isOverloaded: () => false,
  // Kafka reads the racks first, even if the client has assigned the replicas (AdminZkClient.getBrokerMetadatas).
  canAddPartitions: (view) => !haveOnlySomeBrokersRacks(view),

  newReplicas(turn, manualAssignment, partitions, replicationFactor) {
    // A manual assignment is accepted even if its brokers do not exist.
    if (manualAssignment) return manualAssignment;
    if (replicationFactor <= liveBrokers(turn).length && haveOnlySomeBrokersRacks(turn))
      return failure('UNKNOWN_SERVER_ERROR');
    return placeReplicas(turn, partitions, replicationFactor);
  },

  addPartitionsProblem: ({ name }, existing) =>
    existing.some(isBeingReassigned)
      ? failure('REASSIGNMENT_IN_PROGRESS', `A partition reassignment is in progress for the topic '${name}'.`)
      : undefined,

  addedReplicas(turn, manualAssignment, existing, added) {
    const first = existing[0]!;
    if (manualAssignment) {
      const alive = aliveBrokerIds(turn);
      const unknown = unknownBrokersProblem(manualAssignment, alive);
      if (unknown) return unknown;
      if (manualAssignment.length !== added)
        return failure(
          'INVALID_REPLICA_ASSIGNMENT',
          turn.profile.messages.wrongAssignmentCount(added, manualAssignment.length),
        );
      return (
        addedAssignmentProblem(manualAssignment, existing.length, first.replicas.length, alive) ?? manualAssignment
      );
    }
    // The new partitions continue the topic's pattern, which starts at the first replica of partition 0.
    const startIndex = Math.max(
      0,
      liveBrokers(turn).findIndex(({ id }) => id >= first.replicas[0]!),
    );
    return placeReplicas(turn, added, first.replicas.length, { startIndex, startPartition: existing.length });
  },

  delete(turn, topic) {
    if (!topic.deleting) turn.emit({ type: 'TopicDeletionRecord', topicId: topic.topicId });
    resumeDeletions(turn);
  },

  // The controller tells brokers about a partition only after it has had its first leader, which needs a live replica.
  // Real Kafka does not list a topic if brokers know none of its partitions.
  unannouncedPartitions(view) {
    const found = new Map<string, Set<number>>();
    for (const page of view.partitionsWithoutLeader()) {
      for (const partition of page) {
        if (hasPartitionZnodes(partition)) continue;
        const numbers = found.get(partition.topicId) ?? new Set();
        found.set(partition.topicId, numbers.add(partition.partition));
      }
    }
    return found;
  },

  // The client gets an error even if the topic was created, because the topic has no leaders yet.
  autoCreationError: (refusal) => refusal ?? failure('LEADER_NOT_AVAILABLE'),
};

function haveOnlySomeBrokersRacks(view: ClusterView): boolean {
  const racks = liveBrokers(view).map(({ rack }) => rack);
  return racks.includes(null) && racks.some((rack) => rack !== null);
}

function liveBrokers(view: ClusterView) {
  return view.nodes().filter((node) => isBroker(node) && isConsideredAlive(node));
}

/**
 * Chooses the replicas of new partitions among the live brokers.
 * @param start where the placement continues in an existing topic; undefined for a new topic, which starts at random
 * @throws LimitReached if the topic's partitions do not fit into a znode (`placeNewTopic`, `requireCountFits`)
 */
function placeReplicas(
  turn: Turn,
  partitions: number,
  replicationFactor: number,
  start?: ShiftStart,
): Assignments | Failure {
  const brokers = liveBrokers(turn).map(({ id, rack }) => ({ id, rack }));
  if (partitions <= 0) return failure('INVALID_PARTITIONS', 'Number of partitions must be larger than 0.');
  if (replicationFactor <= 0) return failure('INVALID_REPLICATION_FACTOR', 'Replication factor must be larger than 0.');
  if (replicationFactor > brokers.length)
    return failure(
      'INVALID_REPLICATION_FACTOR',
      turn.profile.messages.tooFewBrokers(replicationFactor, brokers.length),
    );
  if (partitions > maxPlacedPartitions) return failure('UNKNOWN_SERVER_ERROR'); // The broker runs out of memory.
  const runPlacer = () => placeShifted(brokers, partitions, replicationFactor, turn.random, start);
  if (!start) return placeNewTopic(partitions, runPlacer);
  requireCountFits(start.startPartition + partitions);
  return runPlacer();
}
