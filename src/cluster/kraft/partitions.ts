import { javaMapCopyCapacity, javaTopicPartitionOrder } from '../../jvm/hashOrder';
import { noLeader } from '../../model/cluster';
import { controllerProfile } from '../../model/controllerProfile';
import type { PartitionControl } from '../../model/turn';
import { failure } from '../../protocol/errors';
import { newPartitions } from '../newPartitions';
import { changer, forEach, removeFromIsrs } from './changer';
import { cancelReassignment, startReassignment } from './reassignment';

/** QuorumController.MAX_ELECTIONS_PER_IMBALANCE. */
const maxElectionsPerImbalance = 1000;

/** The active KRaft controller's decisions about partitions (org.apache.kafka.controller.ReplicationControlManager). */
export const kraftPartitions: PartitionControl = {
  mayLackReplicas: false,
  knowsDirs: true,
  start(turn, topic, assignments) {
    for (const record of newPartitions(turn, topic, assignments, () => 0)) turn.emit(record);
  },

  elect(turn, partition, type) {
    const needless = type === 'preferred' ? partition.leader === partition.replicas[0] : partition.leader !== noLeader;
    if (needless) return failure('ELECTION_NOT_NEEDED');
    if (changer(turn)(partition, { election: type })) return undefined;
    const { words } = controllerProfile(turn);
    return type === 'preferred'
      ? failure(
          'PREFERRED_LEADER_NOT_AVAILABLE',
          words.preferredLeaderUnavailable(partition.topic, partition.partition),
        )
      : failure(
          'ELIGIBLE_LEADERS_NOT_AVAILABLE',
          words.eligibleLeadersUnavailable(partition.topic, partition.partition),
        );
  },

  balance(turn) {
    const change = changer(turn);
    let elections = 0;
    forEach(turn.partitionsAwayFromPreferred(), (partition) => {
      if (elections < maxElectionsPerImbalance && change(partition, { election: 'preferred' })) elections++;
    });
  },

  firstBalanceMs(view, intervalMs) {
    const sinceMs =
      controllerProfile(view).leaderRebalanceClock === 'since-imbalance'
        ? (view.imbalancedSinceMs() ?? view.nowMs)
        : view.activeController().sinceMs;
    return sinceMs + intervalMs;
  },

  electUnclean(turn, topic) {
    const change = changer(turn);
    forEach(turn.partitionsWithoutLeader(), (partition) => {
      if (topic !== undefined && partition.topic !== topic) return;
      if (change.allowedElection(partition) === 'unclean') change(partition, { election: 'unclean' });
    });
  },

  reassign(turn, partition, replicas, allowsReplicationFactorChange) {
    const change = changer(turn);
    if (replicas === null) return cancelReassignment(partition, change);
    return startReassignment(turn, partition, replicas, allowsReplicationFactorChange, change);
  },

  // LocalReplicaChanges: a HashMap that got the replicas of each topic in one step.
  orderOfMaking: (replicas) => javaTopicPartitionOrder(replicas, javaMapCopyCapacity(replicas.length)),

  loseReplicas: (turn, brokerId, isLost) => removeFromIsrs(turn, brokerId, [], isLost),

  isrWriter(turn) {
    const change = changer(turn);
    return (partition, isr) => {
      change(partition, { isr, recovering: false, election: change.allowedElection(partition) });
    };
  },
};
