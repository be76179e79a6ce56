import { javaStringHash } from '../../jvm/hashOrder';
import { scalaMutableOrder } from '../../jvm/scalaOrder';
import { noLeader, type Partition } from '../../model/cluster';
import { controllerConfig } from '../../model/effectiveConfig';
import type { PartitionControl } from '../../model/turn';
import { failure } from '../../protocol/errors';
import { newPartitions } from '../newPartitions';
import { requireBytesFit } from './assignments';
import { resumeDeletions } from './deletions';
import {
  advanceReassignment,
  cancelReassignment,
  hasReassignment,
  isBeingReassigned,
  isInSync,
  startReassignment,
} from './reassignment';
import { electOffline, loseReplicas, partitionWriter } from './writer';

/**
 * The time until the controller's first check of the leaders' balance, ms. It is 5 s in KafkaController
 * (autoLeaderRebalanceTask). It is shorter here, because commands take no cluster time. So a broker that a user
 * restarts after a failover is still too late for this check.
 */
const firstBalanceDelayMs = 2000;

/**
 * How the controller in ZooKeeper mode changes partitions (kafka.controller.KafkaController and its two state
 * machines).
 */
export const zooKeeperPartitions: PartitionControl = {
  mayLackReplicas: true,
  knowsDirs: false,
  start(turn, topic, assignments) {
    const existingTopic = turn.topic(topic.name);
    const before = existingTopic ? turn.partitions(existingTopic) : [];
    requireBytesFit([...before.map(({ partition, replicas }) => [partition, replicas] as const), ...assignments]);
    // Without a live replica the partition has no state in ZooKeeper yet. The first state will have epochs of 0.
    const epochOf = (isr: readonly number[]) => (isr.length === 0 ? -1 : 0);
    for (const record of newPartitions(turn, topic, assignments, epochOf)) turn.emit(record);
  },

  elect(turn, partition, type) {
    const stateWriter = partitionWriter(turn);
    const { words } = turn.profile;
    if (type === 'preferred') {
      if (partition.leader === partition.replicas[0]) return failure('ELECTION_NOT_NEEDED');
      if (stateWriter.electPreferred(partition)) return undefined;
      return failure(
        'PREFERRED_LEADER_NOT_AVAILABLE',
        words.preferredLeaderUnavailable(partition.topic, partition.partition),
      );
    }
    if (partition.leader !== noLeader && stateWriter.lives(partition, partition.leader))
      return failure('ELECTION_NOT_NEEDED');
    if (stateWriter.electOnline(partition, true)) return undefined;
    return failure(
      'ELIGIBLE_LEADERS_NOT_AVAILABLE',
      words.eligibleLeadersUnavailable(partition.topic, partition.partition),
    );
  },

  balance(turn) {
    if (turn.profile.reassignmentStopsRebalance && hasReassignment(turn)) return;
    const stateWriter = partitionWriter(turn);
    const limit = Number(controllerConfig(turn, 'leader.imbalance.per.broker.percentage')) / 100;
    const byPreferredLeader = new Map<number, { total: number; away: Partition[] }>();
    for (const topic of turn.topics()) {
      if (topic.deleting) continue;
      for (const partition of turn.partitions(topic)) {
        const broker = partition.replicas[0]!;
        const stats = byPreferredLeader.get(broker) ?? { total: 0, away: [] };
        stats.total++;
        if (partition.leader !== broker) stats.away.push(partition);
        byPreferredLeader.set(broker, stats);
      }
    }
    for (const { total, away } of byPreferredLeader.values()) {
      if (away.length / total > limit) away.forEach(stateWriter.electPreferred);
    }
  },

  firstBalanceMs: (view) => view.activeController().sinceMs + firstBalanceDelayMs,

  electUnclean(turn, topic) {
    electOffline(turn, topic);
  },

  // The order follows Partition.hashCode.
  orderOfMaking: (replicas) =>
    scalaMutableOrder(replicas, ({ topic, partition }) => (31 + javaStringHash(topic) + 17 * partition) | 0),

  loseReplicas,

  isrWriter(turn) {
    const { epoch } = turn.activeController();
    let hasResumedDeletions = false;
    return (partition, isr) => {
      if (hasResumedDeletions && !turn.topic(partition.topic)) return;
      turn.emit(
        {
          type: 'PartitionChangeRecord',
          topicId: partition.topicId,
          partitionId: partition.partition,
          isr,
          ...(partition.recovering && { recovering: false }),
          leaderEpoch: partition.leaderEpoch,
          partitionEpoch: partition.partitionEpoch + 1,
          controllerEpoch: epoch,
        },
        partition,
      );
      const changed = { ...partition, isr };
      if (!isBeingReassigned(changed) || !isInSync(changed)) return;
      advanceReassignment(turn, partitionWriter(turn), changed, changed);
      resumeDeletions(turn);
      hasResumedDeletions = true;
    };
  },

  reassign(turn, partition, replicas) {
    const stateWriter = partitionWriter(turn);
    const problem =
      replicas === null
        ? cancelReassignment(turn, stateWriter, partition)
        : startReassignment(turn, stateWriter, partition, replicas);
    if (!problem) resumeDeletions(turn);
    return problem;
  },
};
