import { javaMapCopyCapacity, javaTopicPartitionOrder } from '../../../base/jvm/hashOrder';
import { hasOldEffect } from '../../../base/oldEffects';
import { failure } from '../../../base/protocol/errors';
import { controllerProfile } from '../../model/controllerProfile';
import type { PartitionControl } from '../../model/turn';
import { isElectionNeeded } from '../../rules/election';
import { newPartitions } from '../newPartitions';
import { forEachPartition, partitionChanger, removeFromIsrs } from './partitionChanger';
import { cancelReassignment, startReassignment } from './reassignment';

/** QuorumController.MAX_ELECTIONS_PER_IMBALANCE. After that many, the next round follows at once. */
const maxElectionsPerImbalance = 1000;
const initialEpoch = 0;

/** The active KRaft controller's decisions about partitions (org.apache.kafka.controller.ReplicationControlManager). */
export const kraftPartitions: PartitionControl = {
  allowsPartitionWithoutReplicas: false,
  // A replica moves to another log directory only after the controller knows about the move (KIP-858).
  tracksReplicaDirs: true,
  checksBalanceAfterElection: false,

  createPartitions(turn, topic, assignments) {
    for (const record of newPartitions(turn, topic, assignments, () => initialEpoch)) turn.emit(record);
  },

  elect(turn, partition, type) {
    // A KRaft controller removes a leader as soon as it is offline, so every leader counts as online.
    if (!isElectionNeeded(partition, type, () => true)) return failure('ELECTION_NOT_NEEDED');
    const hasChanged = partitionChanger(turn)(partition, { election: type, isRequested: true });
    if (hasChanged) return undefined;
    // During a migration from ZooKeeper, the controller's profile may differ from the brokers' profile.
    const { messages } = controllerProfile(turn);
    const { topic, partition: partitionId } = partition;
    return type === 'preferred'
      ? failure('PREFERRED_LEADER_NOT_AVAILABLE', messages.preferredLeaderUnavailable(topic, partitionId))
      : failure('ELIGIBLE_LEADERS_NOT_AVAILABLE', messages.eligibleLeadersUnavailable(topic, partitionId));
  },

  balanceLeaders(turn) {
    const change = partitionChanger(turn);
    const limit = hasOldEffect(turn, 'leaderBalanceHasOneRound') ? maxElectionsPerImbalance : Number.POSITIVE_INFINITY;
    let elections = 0;
    forEachPartition(turn.partitionsWithoutPreferredLeader(), (partition) => {
      if (elections < limit && change(partition, { election: 'preferred' })) elections++;
    });
  },

  brokersToBalance: (view) => new Set(view.nodes().map(({ id }) => id)),

  // The time of the first leader imbalance check. Up to Kafka 3.9 the timer starts with the imbalance. In later
  // releases it starts with the controller's election.
  firstBalanceMs(view, intervalMs) {
    const sinceMs =
      controllerProfile(view).leaderRebalanceTimerStart === 'since-imbalance'
        ? (view.imbalancedSinceMs() ?? view.nowMs)
        : view.activeController().sinceMs;
    return sinceMs + intervalMs;
  },

  electUnclean(turn, topic) {
    const change = partitionChanger(turn);
    forEachPartition(turn.partitionsWithoutLeader(), (partition) => {
      if (topic !== undefined && partition.topic !== topic) return;
      if (change.electionAllowedByTopic(partition) === 'unclean') change(partition, { election: 'unclean' });
    });
  },

  reassign(turn, partition, replicas, allowsReplicationFactorChange) {
    const change = partitionChanger(turn);
    if (replicas === null) return cancelReassignment(partition, change);
    return startReassignment(turn, partition, replicas, allowsReplicationFactorChange, change);
  },

  // The order of the HashMap in LocalReplicaChanges. Kafka adds all replicas of a topic to it in one step.
  replicaCreationOrder: (replicas) => javaTopicPartitionOrder(replicas, javaMapCopyCapacity(replicas.length)),

  takeReplicasOffline: (turn, brokerId, isLost) =>
    removeFromIsrs(turn, brokerId, { kind: 'dir-failed', brokers: [brokerId] }, { isLost }),

  isrWriter(turn) {
    const change = partitionChanger(turn);
    return (partition, isr, reasons) => {
      // A leader's first ISR change after an unclean election ends LeaderRecoveryState.RECOVERING.
      change(partition, { isr, reasons, recovering: false, election: change.electionAllowedByTopic(partition) });
    };
  },
};
