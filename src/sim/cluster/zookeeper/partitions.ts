import { javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../../base/jvm/scalaOrder';
import { failure } from '../../../base/protocol/errors';
import { isBeingReassigned, type Partition } from '../../model/cluster';
import { controllerSetting } from '../../model/effectiveConfig';
import type { ClusterView, PartitionControl } from '../../model/turn';
import { readZnode } from '../../model/znodeUse';
import { isElectionNeeded } from '../../rules/election';
import { changeByZooKeeperLeader } from '../../rules/partitionChange';
import { newPartitions } from '../newPartitions';
import { requireBytesFit } from './assignments';
import { resumeDeletions } from './deletions';
import { electForOfflinePartitions, loseReplicas, partitionWriter } from './partitionWriter';
import {
  advanceReassignment,
  areTargetReplicasInSync,
  cancelReassignment,
  hasReassignment,
  startReassignment,
} from './reassignment';

/**
 * The time from a controller's election to its first leader imbalance check. KafkaController waits 5 s
 * (autoLeaderRebalanceTask), but we wait only 2 s. The reason is a broker that a user restarts after the failover. In a
 * real cluster, the check runs before that broker is back. Our commands take no cluster time, so the broker is back
 * sooner. The shorter delay keeps the real order: first the check, then the broker.
 */
const firstBalanceDelayMs = 2000;

/** How a ZooKeeper-mode controller changes partitions (kafka.controller.KafkaController and its two state machines). */
export const zooKeeperPartitions: PartitionControl = {
  allowsPartitionWithoutReplicas: true,
  tracksReplicaDirs: false,
  checksBalanceAfterElection: true,
  createPartitions(turn, topic, assignments) {
    const existingTopic = turn.topic(topic.name);
    const before = existingTopic ? turn.partitions(existingTopic) : [];
    // Throws if the replicas of all partitions, old and new, do not fit into the topic's znode.
    requireBytesFit([...before.map(({ partition, replicas }) => [partition, replicas] as const), ...assignments]);
    // Without a live replica the partition has no state in ZooKeeper yet. Its epochs are -1, so that the first state
    // gets epochs of 0.
    const epochOf = (isr: readonly number[]) => (isr.length === 0 ? -1 : 0);
    for (const record of newPartitions(turn, topic, assignments, epochOf)) turn.emit(record);
  },

  elect(turn, partition, type) {
    const stateWriter = partitionWriter(turn);
    const { messages } = turn.profile;
    const { topic, partition: partitionId } = partition;
    if (!isElectionNeeded(partition, type, stateWriter.onlineIn(partition))) return failure('ELECTION_NOT_NEEDED');
    readZnode(turn);
    if (type === 'preferred') {
      if (stateWriter.electPreferred(partition)) return undefined;
      return failure('PREFERRED_LEADER_NOT_AVAILABLE', messages.preferredLeaderUnavailable(topic, partitionId));
    }
    if (stateWriter.electUnclean(partition)) return undefined;
    return failure('ELIGIBLE_LEADERS_NOT_AVAILABLE', messages.eligibleLeadersUnavailable(topic, partitionId));
  },

  balanceLeaders(turn) {
    const stateWriter = partitionWriter(turn);
    for (const partitions of imbalances(turn).values()) partitions.forEach(stateWriter.electPreferred);
  },

  brokersToBalance: (view) => new Set(imbalances(view).keys()),

  firstBalanceMs: (view) => view.activeController().sinceMs + firstBalanceDelayMs,

  electUnclean(turn, topic) {
    electForOfflinePartitions(turn, topic);
  },

  // The order of a Scala hash map. The formula is that of kafka.cluster.Partition.hashCode.
  replicaCreationOrder: (replicas) =>
    scalaMutableOrder(replicas, ({ topic, partition }) => (31 + javaStringHash(topic) + 17 * partition) | 0),

  takeReplicasOffline: loseReplicas,

  isrWriter(turn) {
    const { epoch } = turn.activeController();
    let hasResumedDeletions = false;
    return (partition, isr, reasons) => {
      // An earlier write may have completed a reassignment, and with it the deletion of this topic.
      if (hasResumedDeletions && !turn.topic(partition.topic)) return;
      turn.emit(changeByZooKeeperLeader(partition, isr, epoch, reasons), /* before */ partition);
      const changed = { ...partition, isr };
      if (!isBeingReassigned(changed) || !areTargetReplicasInSync(changed)) return;
      advanceReassignment(turn, partitionWriter(turn), changed, /* assignment */ changed);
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

/** For each broker that has lost too many of its preferred partitions, those that others lead. */
function imbalances(view: ClusterView): ReadonlyMap<number, readonly Partition[]> {
  if (view.profile.reassignmentStopsRebalance && hasReassignment(view)) return new Map();
  const maxImbalanceRatio = controllerSetting(view, 'leader.imbalance.per.broker.percentage') / 100;
  const byPreferredLeader = new Map<number, { total: number; ledByOthers: Partition[] }>();
  for (const topic of view.topics()) {
    if (topic.deleting) continue;
    for (const partition of view.partitions(topic)) {
      const broker = partition.replicas[0]!;
      const stats = byPreferredLeader.get(broker) ?? { total: 0, ledByOthers: [] };
      stats.total++;
      if (partition.leader !== broker) stats.ledByOthers.push(partition);
      byPreferredLeader.set(broker, stats);
    }
  }
  const result = new Map<number, readonly Partition[]>();
  for (const [broker, { total, ledByOthers }] of byPreferredLeader)
    if (ledByOthers.length / total > maxImbalanceRatio) result.set(broker, ledByOthers);
  return result;
}
