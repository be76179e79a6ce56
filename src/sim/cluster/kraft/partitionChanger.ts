import type { ClusterNode, Partition } from '../../model/cluster';
import type { PartitionPages } from '../../model/clusterState';
import { minInsyncReplicas, uncleanElectionEnabled } from '../../model/effectiveConfig';
import { aliveBrokerIds, collectLaggingFollowers } from '../../model/liveness';
import type { ReplicaReason } from '../../model/reasons';
import type { Turn } from '../../model/turn';
import { isCleanRestart } from '../../rules/nodes';
import { changeInKraft, type PartitionChangeRules, type PartitionTarget } from '../../rules/partitionChange';
import { isReportedOffline } from '../fullDisks';
import { electionExplainer } from '../turnReasons';
import { kraftHasTakenOver } from '../zookeeper/migrationState';
import { isElrEnabled } from './features';

/** Changes partitions like a KRaft controller. Data that all changes need is read only once. */
export interface PartitionChanger {
  /** Applies `target`, which has the wanted ISR, replicas or kind of election. Returns false if nothing changed. */
  (partition: Partition, target: PartitionTarget): boolean;
  /** `unclean` if the topic has unclean.leader.election.enable=true. Otherwise `online`: elect from the ISR or ELR. */
  electionAllowedByTopic(partition: Partition): 'unclean' | 'online';
}

/** @param brokerToRemove a broker that may not become leader, although it is still alive */
export function partitionChanger(turn: Turn, brokerToRemove?: number): PartitionChanger {
  const alive = aliveBrokerIds(turn);
  if (brokerToRemove !== undefined) alive.delete(brokerToRemove);
  const { epoch } = turn.activeController();
  const hasFailedDirs = turn.nodes().some(({ id }) => turn.failedDirs(id).size > 0);
  const rulesByTopic = new Map<string, PartitionChangeRules>();
  const uncleanAllowedByTopic = new Map<string, boolean>();
  const rules = {
    isOnline: (id: number) => alive.has(id),
    hasElr: isElrEnabled(turn),
    reassignmentCompletion: turn.profile.reassignmentCompletion,
    shrinkStartsEpoch: kraftHasTakenOver(turn),
    controllerEpoch: epoch,
    explainElection: electionExplainer(turn),
  };
  // Only the calculation of the ELR uses `minIsr`.
  const rulesFor = (topic: string): PartitionChangeRules => {
    let topicRules = rulesByTopic.get(topic);
    if (!topicRules) {
      topicRules = { ...rules, minIsr: rules.hasElr ? effectiveMinIsr(turn, topic) : 0 };
      rulesByTopic.set(topic, topicRules);
    }
    return topicRules;
  };
  const change = (partition: Partition, target: PartitionTarget): boolean => {
    const topicRules = rulesFor(partition.topic);
    // A replica is offline if its log directory has failed.
    const isOnline = (id: number) => alive.has(id) && !isReportedOffline(turn, partition, id);
    const record = changeInKraft(partition, target, hasFailedDirs ? { ...topicRules, isOnline } : topicRules);
    if (!record) return false;
    turn.emit(record, /* before */ partition);
    // Live replicas outside the ISR start to catch up when the turn ends.
    collectLaggingFollowers(
      turn,
      alive,
      record.leader ?? partition.leader,
      record.replicas ?? partition.replicas,
      record.isr ?? partition.isr,
    );
    return true;
  };
  const electionAllowedByTopic = ({ topic }: Partition) => {
    const allowed = uncleanAllowedByTopic.get(topic) ?? uncleanElectionEnabled(turn, topic);
    uncleanAllowedByTopic.set(topic, allowed);
    return allowed ? ('unclean' as const) : ('online' as const);
  };
  return Object.assign(change, { electionAllowedByTopic });
}

/**
 * KIP-966: after an unclean shutdown a broker may have lost acknowledged records, so it leaves the ISRs and ELRs
 * (ReplicationControlManager.handleBrokerShutdown). After a clean shutdown it leaves only the ISRs. Called when the
 * broker registers again. Does nothing if ELR is disabled.
 */
export function leaveIsrsAfterRestart(turn: Turn, broker: ClusterNode): void {
  if (!isElrEnabled(turn)) return;
  const isClean = isCleanRestart({
    hasMarkerInEveryDir: !broker.uncleanShutdown,
    hasFailedDir: turn.failedDirs(broker.id).size > 0,
    isRegistered: broker.registered,
  });
  removeFromIsrs(turn, broker.id, { kind: 'restarted', brokers: [broker.id] }, { uncleanShutdown: !isClean });
}

/**
 * Called when the controller unregisters a broker. Runs an election for each partition that has this broker in its ELR.
 * As in Kafka, the broker may stay in the ELR.
 */
export function updateElrsOf(turn: Turn, brokerId: number): void {
  const change = partitionChanger(turn, brokerId);
  forEachPartition(turn.partitionsOnBroker(brokerId), (partition) => {
    if (partition.elr.includes(brokerId)) change(partition, { election: change.electionAllowedByTopic(partition) });
  });
}

interface RemovalOptions {
  /** The broker may have lost acknowledged records, so it leaves the ELRs too. */
  readonly uncleanShutdown?: boolean;
  /** Selects the partitions whose replicas the broker has lost. If set, the broker stays alive and keeps the others. */
  readonly isLost?: (partition: Partition) => boolean;
}

/**
 * Removes a broker from the ISRs of all partitions, or of those that `isLost` selects. If it leads one of them, that
 * partition gets another leader if possible.
 */
export function removeFromIsrs(
  turn: Turn,
  brokerId: number,
  reason: ReplicaReason,
  { uncleanShutdown, isLost }: RemovalOptions = {},
): void {
  const reasons = [reason];
  const change = partitionChanger(turn, isLost ? undefined : brokerId);
  // After an unclean shutdown the broker leaves the ELRs too, so partitions where it is not in sync are read as well.
  forEachPartition(turn.partitionsOnBroker(brokerId, uncleanShutdown ? undefined : 'in-sync'), (partition) => {
    if (isLost && !isLost(partition)) return;
    if (!partition.isr.includes(brokerId) && !partition.elr.includes(brokerId)) return;
    change(partition, {
      isr: partition.isr.filter((id) => id !== brokerId),
      election: change.electionAllowedByTopic(partition),
      uncleanShutdownReplicas: uncleanShutdown ? [brokerId] : [],
      reasons: partition.isr.includes(brokerId) ? reasons : [],
    });
  });
}

/**
 * min.insync.replicas, but at most the number of replicas of partition 0
 * (ReplicationControlManager.getTopicEffectiveMinIsr).
 */
function effectiveMinIsr(turn: Turn, name: string): number {
  const topic = turn.topic(name);
  const firstPartition = topic && turn.partition(topic, 0);
  return Math.min(minInsyncReplicas(turn, name), firstPartition?.replicas.length ?? Number.POSITIVE_INFINITY);
}

/** Visits partitions page by page. `visit` may change them. */
export function forEachPartition(pages: PartitionPages, visit: (partition: Partition) => void): void {
  for (const page of pages) for (const partition of page) visit(partition);
}
