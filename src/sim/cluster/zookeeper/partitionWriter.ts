import { hasOldEffect } from '../../../base/oldEffects';
import type { Partition } from '../../model/cluster';
import type { ReplicaRole } from '../../model/clusterState';
import { uncleanElectionEnabled } from '../../model/effectiveConfig';
import { aliveBrokerIds, collectLaggingFollowers } from '../../model/liveness';
import type { Reason } from '../../model/reasons';
import type { Turn } from '../../model/turn';
import {
  asRequested,
  electInZooKeeper,
  electPreferredInZooKeeper,
  type IsOnline,
  type LeaderAndIsrChange,
} from '../../rules/election';
import { removeReplicaInZooKeeper } from '../../rules/isr';
import { changeByZooKeeperController } from '../../rules/partitionChange';
import { isReportedOffline } from '../fullDisks';
import { absenceReason, electionExplainer } from '../turnReasons';

/** Writes the decisions of the controller in ZooKeeper mode. An election returns false if it fails. */
export interface PartitionWriter {
  /** The ids of the live brokers. */
  readonly alive: ReadonlySet<number>;
  onlineIn(partition: Partition): IsOnline;
  /** Writes a decision in a new leader epoch. Returns false if there is no decision. */
  write(partition: Partition, change: LeaderAndIsrChange | undefined): boolean;
  /** The topic's unclean.leader.election.enable decides whether the election may be unclean. */
  electOnline(partition: Partition): boolean;
  /** A client asks for an unclean election. */
  electUnclean(partition: Partition): boolean;
  electPreferred(partition: Partition): boolean;
  /** @param kind default: the reason for which the replica is offline */
  removeFromIsr(partition: Partition, brokerId: number, kind?: 'reassigned' | 'topic-deleted'): void;
  /** Visits the partitions in which the broker has this role, except those of topics that wait for deletion. */
  forEachOn(brokerId: number, role: ReplicaRole, visit: (partition: Partition) => void): void;
}

/**
 * Creates a writer. It reads only once which brokers are alive and which topics wait for deletion.
 * @param stoppingId a broker in a controlled shutdown, which is still alive
 */
export function partitionWriter(turn: Turn, stoppingId?: number): PartitionWriter {
  const alive = aliveBrokerIds(turn);
  const { epoch } = turn.activeController();
  const deletingTopics = new Set(turn.deletingTopics().map(({ key }) => key));
  const onlineIn: PartitionWriter['onlineIn'] = (partition) => (id) =>
    alive.has(id) && !isReportedOffline(turn, partition, id);
  const countsIn: PartitionWriter['onlineIn'] = (partition) => (id) =>
    onlineIn(partition)(id) &&
    (partition.replicas.includes(id) || !hasOldEffect(turn, 'electionIgnoresIsrMemberWithoutReplica'));
  const hasRecoveryState = turn.profile.znodes.hasLeaderRecoveryState;
  const explainElection = electionExplainer(turn);
  const absences = new Map<number, readonly Reason[]>();
  const absenceOf = (id: number): readonly Reason[] => {
    if (!absences.has(id))
      absences.set(id, [id === stoppingId ? { kind: 'stopped', brokers: [id] } : absenceReason(turn, id)]);
    return absences.get(id)!;
  };
  const write: PartitionWriter['write'] = (partition, change) => {
    if (!change?.reason) return writeWith(partition, change, []);
    // An election also removes the offline replicas from the ISR.
    const { isr = partition.isr } = change;
    let reasons = explainElection(change.reason);
    for (const id of partition.isr) if (!isr.includes(id)) reasons = reasons.concat(absenceOf(id));
    return writeWith(partition, change, reasons);
  };
  const writeWith = (
    partition: Partition,
    change: LeaderAndIsrChange | undefined,
    reasons: readonly Reason[],
  ): boolean => {
    if (!change) return false;
    // Live followers outside the new ISR start to catch up when the turn ends.
    collectLaggingFollowers(
      turn,
      alive,
      change.leader ?? partition.leader,
      partition.replicas,
      change.isr ?? partition.isr,
    );
    turn.emit(changeByZooKeeperController(partition, change, epoch, hasRecoveryState, reasons), /* before */ partition);
    return true;
  };
  return {
    alive,
    onlineIn,
    write,
    electOnline: (partition) =>
      write(partition, electInZooKeeper(partition, countsIn(partition), uncleanElectionEnabled(turn, partition.topic))),
    electUnclean(partition) {
      const change = electInZooKeeper(partition, countsIn(partition), /* allowsUnclean */ true);
      return write(partition, change?.reason && { ...change, reason: asRequested(change.reason) });
    },
    electPreferred: (partition) => write(partition, electPreferredInZooKeeper(partition, onlineIn(partition))),
    removeFromIsr(partition, brokerId, kind) {
      const reasons = kind ? [{ kind, brokers: [brokerId] }] : absenceOf(brokerId);
      writeWith(partition, removeReplicaInZooKeeper(partition, brokerId), reasons);
    },
    forEachOn(brokerId, role, visit) {
      for (const page of turn.partitionsOnBroker(brokerId, role))
        for (const partition of page) if (!deletingTopics.has(partition.topicKey)) visit(partition);
    },
  };
}

const isAnyPartition: (partition: Partition) => boolean = () => true;

/**
 * Handles the loss of a broker, or of some of its replicas. First the partitions that these replicas lead get new
 * leaders. Then the replicas go offline and leave their ISRs (KafkaController.onReplicasBecomeOffline).
 * @param isLost selects the lost replicas; default: all
 */
export function loseReplicas(turn: Turn, brokerId: number, isLost = isAnyPartition): void {
  const stateWriter = partitionWriter(turn);
  stateWriter.forEachOn(brokerId, 'leader', (partition) => {
    if (isLost(partition)) stateWriter.electOnline(partition);
  });
  removeReplicas(turn, brokerId, isLost);
}

/** Removes the broker's replicas from their ISRs. `isLost` selects them; default: all. */
export function removeReplicas(turn: Turn, brokerId: number, isLost = isAnyPartition): void {
  const stateWriter = partitionWriter(turn);
  stateWriter.forEachOn(brokerId, 'in-sync', (partition) => {
    if (isLost(partition)) stateWriter.removeFromIsr(partition, brokerId);
  });
}

/**
 * PartitionStateMachine.triggerOnlinePartitionStateChange: tries to elect a leader for every partition without one.
 * Skips topics that wait for deletion.
 * @param topic limits the elections to this topic
 */
export function electForOfflinePartitions(turn: Turn, topic?: string): void {
  const stateWriter = partitionWriter(turn);
  const deletingTopics = new Set(turn.deletingTopics().map(({ name }) => name));
  for (const page of turn.partitionsWithoutLeader()) {
    for (const partition of page) {
      if (deletingTopics.has(partition.topic) || (topic !== undefined && partition.topic !== topic)) continue;
      stateWriter.electOnline(partition);
    }
  }
}
