import { groupBy } from '../../base/protocol/perTopic';
import { noLeader } from '../model/cluster';
import { immutableMapOrder, scalaClassName, settingsOf } from './collections';
import { logEarlyFetches } from './fetchRaces';
import { logDeletedOffsets } from './groups';
import type { LoggedCluster } from './loggedCluster';
import { type LoggedNode, type LoggedPartition, type LoggedTopic, partitionValues } from './state';
import {
  applyChangeIf,
  electLeaders,
  isElection,
  sendLeaderAndIsr,
  sendStopReplica,
  sendUpdateMetadata,
  setReplicasOffline,
} from './stateMachines';

// The events of kafka.controller.KafkaController that concern topics and their assignments.

/** The controller brings new partitions online (KafkaController.onNewPartitionCreation). */
export function logNewPartitions(cluster: LoggedCluster): void {
  const { controller } = cluster;
  for (const [topicId, inNumberOrder] of groupBy(cluster.newPartitions, ({ topicId }) => topicId)) {
    // `added` has the order in which Kafka's Scala map prints the partitions.
    const added = immutableMapOrder(inNumberOrder);
    const { topic } = added[0]!;
    cluster.write(controller, 'partitions-added', {
      topic,
      topicId,
      inNumberOrder,
      added,
      settings: settingsOf(cluster.configs.get(`topic ${topic}`)),
      count: added.length,
      mapName: scalaClassName('Map', added.length),
      setName: scalaClassName('Set', cluster.topics.size),
      isNewTopic: cluster.newTopicIds.has(topicId),
    });
    for (const each of added) cluster.write(controller, 'partition-new', partitionValues(each));
    logEmptySteps(cluster, 2);
    for (const each of added) cluster.write(controller, 'partition-online', partitionValues(each));
    // A broker handles its first partitions slowly, so a follower's first fetch reaches it too early.
    const slowBrokers = new Set(
      cluster.aliveBrokers.filter(({ processMemory }) => !processMemory.hasPartitionMetadata),
    );
    sendLeaderAndIsr(cluster, added);
    logEarlyFetches(cluster, added, slowBrokers);
    logEmptySteps(cluster, 1);
  }
}

/** Logs steps of the state machines that send no request. Kafka still writes an UpdateMetadata line for each one. */
function logEmptySteps(cluster: LoggedCluster, count: number): void {
  for (let step = 0; step < count; step++) sendUpdateMetadata(cluster);
}

/**
 * Logs the partition's pending changes if they belong to a reassignment (KafkaController.onPartitionReassignment).
 * A pending change was read from the history, but is not logged yet. `applyChangeIf` applies the next one to
 * `partition.state` if it matches the condition, and returns whether it did.
 */
export function logReassignment(cluster: LoggedCluster, partition: LoggedPartition): void {
  const write = (passage: 'assignment-written' | 'epoch-raised'): void =>
    cluster.write(cluster.controller, passage, partitionValues(partition));
  const applyAssignment = (): boolean => applyChangeIf(cluster, partition, ({ replicas }) => replicas !== undefined);
  const applyEpochBump = (): boolean =>
    applyChangeIf(cluster, partition, ({ replicas, isr, leader }) => !replicas && !isr && leader === undefined);
  const before = partition.state;
  const isNewRequest = applyAssignment();
  if (isNewRequest) write('assignment-written');
  removeReplicas(
    cluster,
    partition,
    before.replicas.filter((id) => !partition.state.replicas.includes(id)),
  );
  const { replicas, addingReplicas, removingReplicas } = partition.state;
  // If no further change of the replicas is pending, the reassignment does not complete now.
  if (!cluster.pendingChanges.get(partition)?.some((change) => change.replicas)) {
    if (!applyEpochBump()) return;
    sendLeaderAndIsr(cluster, [partition]);
    write('epoch-raised');
    for (const added of addingReplicas) sendLeaderAndIsr(cluster, [partition], ({ id }) => id === added);
    return;
  }
  const target = replicas.filter((id) => !removingReplicas.includes(id));
  partition.state = { ...partition.state, replicas: target, addingReplicas: [], removingReplicas: [] };
  const isNewLeader = isElection(cluster.pendingChanges.get(partition)![0]!);
  cluster.write(cluster.controller, 'reassignment-complete', {
    ...partitionValues(partition),
    isNewRequest,
    isNewLeader,
  });
  if (addingReplicas.length > 0) logEmptySteps(cluster, 1);
  if (isNewLeader) electLeaders(cluster, [partition]);
  else if (applyEpochBump()) {
    sendLeaderAndIsr(cluster, [partition]);
    write('epoch-raised');
  }
  removeReplicas(cluster, partition, removingReplicas);
  if (applyAssignment()) write('assignment-written');
  sendUpdateMetadata(cluster, [partition]);
}

/** Stops and deletes the replicas on these brokers (KafkaController.stopRemovedReplicasOfReassignedPartition). */
function removeReplicas(cluster: LoggedCluster, partition: LoggedPartition, ids: readonly number[]): void {
  for (const peer of ids.flatMap((id) => cluster.nodes.get(id) ?? [])) {
    setReplicasOffline(cluster, peer, [partition]);
    logEmptySteps(cluster, 1);
    sendStopReplica(cluster, peer, [partition], { deletePartitions: true });
    logEmptySteps(cluster, 2);
    partition.logs?.delete(peer.id);
  }
}

/** The live brokers stop their replicas of a topic and then delete them (TopicDeletionManager.onTopicDeletion). */
export function logDeletionStart(cluster: LoggedCluster, topic: LoggedTopic): void {
  topic.brokersDownAtDeletion ??= new Set(cluster.filterNodes(({ hasSession }) => !hasSession).map(({ id }) => id));
  if (topic.isDeleting) return;
  topic.isDeleting = true;
  cluster.write(cluster.controller, 'topic-deleting', topic);
  logEmptySteps(cluster, 2);
  sendUpdateMetadata(cluster, topic.partitions, cluster.aliveBrokers, { isDeletion: true });
  for (const node of cluster.aliveBrokers)
    cluster.runWhenReachable(node, () => logDeletedOffsets(cluster, node, topic));
  logIsrRemovals(cluster, topic);
  for (const deletePartitions of [false, true]) {
    logEmptySteps(cluster, 1);
    for (const peer of cluster.aliveBrokers)
      sendStopReplica(cluster, peer, partitionsOn(peer, topic), { deletePartitions });
  }
}

/**
 * The controller removes each live replica of a deleted topic from the ISR, but keeps the ISR's last member. The
 * history has no records of these steps.
 */
function logIsrRemovals(cluster: LoggedCluster, topic: LoggedTopic): void {
  if (!cluster.controller || !cluster.wouldLog(cluster.controller, 'replica-removed')) return;
  const states = topic.partitions.map(({ state }) => state);
  for (const peer of cluster.aliveBrokers)
    for (const each of immutableMapOrder(partitionsOn(peer, topic))) {
      const { leader, isr, leaderEpoch, partitionEpoch } = states[each.partition]!;
      if (isr.includes(peer.id))
        states[each.partition] = {
          ...each.state,
          leader: leader === peer.id ? noLeader : leader,
          isr: isr.length > 1 ? isr.filter((id) => id !== peer.id) : isr,
          leaderEpoch: leaderEpoch + 1,
          partitionEpoch: partitionEpoch + 1,
        };
      cluster.write(cluster.controller, 'replica-removed', { ...partitionValues(each, states[each.partition]), peer });
    }
}

function partitionsOn(broker: LoggedNode, { partitions }: LoggedTopic): readonly LoggedPartition[] {
  return partitions.filter(({ state }) => state.replicas.includes(broker.id));
}

/** The deletion of a topic ends. Brokers that were down at its start delete their replicas now. */
export function logDeletionEnd(cluster: LoggedCluster, topic: LoggedTopic): void {
  logDeletionStart(cluster, topic); // Logs nothing if the start is already logged.
  for (const peer of cluster.aliveBrokers)
    if (topic.brokersDownAtDeletion?.has(peer.id))
      sendStopReplica(cluster, peer, partitionsOn(peer, topic), { deletePartitions: true });
  // The controller resumes the deletion once for each broker that answers.
  for (const _ of new Set(topic.partitions.flatMap(({ state }) => state.replicas))) {
    logEmptySteps(cluster, 1);
    cluster.write(cluster.controller, 'topic-deletion-resumed', topic);
  }
  logEmptySteps(cluster, 1);
  cluster.write(cluster.controller, 'topic-deleted', topic);
}
