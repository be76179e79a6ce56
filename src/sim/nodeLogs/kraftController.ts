import { fencingChangeOf } from '../cluster/kraft/metadataFields';
import { incarnationOf } from '../cluster/kraft/toMetadataRecord';
import { noLeader } from '../model/cluster';
import type { ClusterRecord, PartitionChangeRecord, RecordOf } from '../model/records';
import { settingsOf } from './collections';
import { applyMetadata } from './kraftBroker';
import type { LoggedCluster } from './loggedCluster';
import type { Values } from './passageValues';
import { finishStart, loadMetadata } from './processes';
import { logReplayOnControllers } from './quorum';
import { directoriesOf, isLeaderRequest, logIsrChange, splitIntoRequests } from './replicas';
import {
  type LoggedNode,
  type LoggedPartition,
  type LoggedTopic,
  type PartitionState,
  partitionValues,
  stateAfterChange,
} from './state';

/** The value of `leader` in Kafka's PartitionChangeRecord if the leader stays the same. */
const noLeaderChange = -2;

/**
 * Logs the KRaft controller's decisions that were read from the history but are not logged yet: new topics, new
 * partitions and changed partitions.
 * @param next the history record after the decisions. It may show why the controller made them.
 */
export function logQuorumDecisions(cluster: LoggedCluster, next: ClusterRecord | undefined): void {
  const count = cluster.pendingChanges.size;
  const peer = next && 'brokerId' in next ? cluster.nodes.get(next.brokerId) : undefined;
  if (peer && next?.type === 'RegisterBrokerRecord') {
    cluster.write(cluster.controller, 'broker-registers', {
      peer,
      count,
      brokerEpoch: next.brokerEpoch,
      incarnation: incarnationOf(peer.id, next.brokerEpoch),
      oldIncarnation: peer.incarnation,
    });
  } else if (peer && next?.type === 'BrokerRegistrationChangeRecord' && next.fenced) {
    // Only a broker that led partitions enters a controlled shutdown before its fencing.
    // The leaderships moved when that shutdown began, so the fencing's line counts no changed partitions.
    const hadLeaders = peer.processMemory.isShuttingDown;
    if (cluster.causingTimer !== 'session-expired') beginShutdown(cluster, peer);
    const values = { peer, count: hadLeaders ? 0 : count };
    if (peer.processMemory.isShuttingDown)
      cluster.write(cluster.controller, 'shutdown-granted', { ...values, hadLeaders });
    else cluster.write(cluster.controller, 'broker-fenced', values);
  }
  for (const topicId of cluster.newTopicIds) logNewTopic(cluster, cluster.topics.get(topicId)!);
  for (const partition of cluster.newPartitions) {
    const directories = directoriesOf(cluster, partition, partition.state);
    logReplayOnControllers(cluster, 'partition-replayed', { ...partitionValues(partition), directories });
    markUnappliedOnBrokers(cluster, partition);
  }
  const reassignedCount = [...cluster.pendingChanges.values()].filter((all) =>
    all.some(({ replicas }) => replicas),
  ).length;
  // If a timer changed the replicas, it completed a reassignment. Otherwise a request changed them.
  if (reassignedCount > 0 && cluster.causingTimer === undefined)
    cluster.write(cluster.controller, 'reassignments-altered', { count: reassignedCount });
  const changed = [...cluster.pendingChanges.keys()];
  // A partition's leader requests a change of the ISR with AlterPartition. The controller starts the other changes.
  const areRequestedByLeaders =
    changed[0] && isLeaderRequest(cluster, changed[0].state, cluster.pendingChanges.get(changed[0])![0]!);
  for (const batch of areRequestedByLeaders ? splitIntoRequests(changed) : [changed]) {
    for (const partition of batch)
      for (const change of cluster.pendingChanges.get(partition)!) logPartitionChange(cluster, partition, change);
    for (const node of cluster.nodes.values()) applyMetadata(cluster, node);
  }
}

/** The history does not store the CreateTopics request. The command's options show which fields the request had. */
function logNewTopic(cluster: LoggedCluster, topic: LoggedTopic): void {
  const args = cluster.cause.kind === 'command' ? cluster.cause.words : [];
  const values = cluster.configs.get(`topic ${topic.topic}`);
  const hasOption = (option: string): boolean => args.some((word) => word.startsWith(option));
  // If kafka-topics --create lacks the option, the request has -1, which means the cluster's default.
  const requestedValue = (option: string, value = 0): number =>
    hasOption(option) || !hasOption('--create') ? value : -1;
  cluster.write(cluster.controller, 'topic-created', {
    topic: topic.topic,
    assigned: hasOption('--replica-assignment') ? topic.partitions : [],
    count: requestedValue('--partitions', topic.partitions.length),
    replicationFactor: requestedValue('--replication-factor', topic.partitions[0]?.state.replicas.length),
    settings: settingsOf(values),
  });
  logReplayOnControllers(cluster, 'topic-replayed', topic);
  for (const setting of settingsOf(values))
    logReplayOnControllers(cluster, 'setting-replayed', { ...setting, type: 'TOPIC', resourceName: topic.topic });
  if (cluster.view.profile.hasElr && values?.has('min.insync.replicas'))
    logReplayOnControllers(cluster, 'elr-cleared', { topicName: topic.topic, count: 0 });
}

/**
 * Marks the partition as changed on each broker that has a replica and has loaded its logs. It skips
 * brokers whose log lines the caller does not want. `applyMetadata` applies the new state later.
 */
export function markUnappliedOnBrokers(cluster: LoggedCluster, partition: LoggedPartition): void {
  for (const id of partition.state.replicas) {
    const node = cluster.nodes.get(id);
    if (node?.isLogWanted && node.processMemory.hasLoadedLogs) node.processMemory.unappliedPartitions.add(partition);
  }
}

function logPartitionChange(cluster: LoggedCluster, partition: LoggedPartition, change: PartitionChangeRecord): void {
  const before = partition.state;
  if (change.replicas) markUnappliedOnBrokers(cluster, partition);
  const after = stateAfterChange(before, change);
  partition.state = after;
  markUnappliedOnBrokers(cluster, partition);
  if (isLeaderRequest(cluster, before, change) && after.leaderEpoch === before.leaderEpoch)
    logIsrChange(cluster, partition, before);
  const isReassignment = change.replicas ?? change.addingReplicas ?? change.removingReplicas;
  const isFromElr = change.leader !== undefined && before.elr.includes(change.leader);
  if (!change.unclean && !isReassignment && !isFromElr) return;
  const oldState = { ...before, directories: directoriesOf(cluster, partition, before) };
  const newState = { ...after, directories: directoriesOf(cluster, partition, after) };
  const values = {
    ...partitionValues(partition, newState),
    before: oldState,
    differences: differencesOf(oldState, newState),
  };
  if (isFromElr) return cluster.write(cluster.controller, 'elr-election', values);
  if (change.unclean) cluster.write(cluster.controller, 'unclean-election', values);
  else if (cluster.causingTimer !== undefined) {
    cluster.write(cluster.controller, 'reassignment-complete', {
      ...values,
      isNewLeader: after.leader !== before.leader,
    });
  }
  if (change.unclean) return logReplayOnControllers(cluster, 'unclean-replayed', values);
  const listText = (list: readonly number[] | undefined): string | null => (list ? textOf(list) : null);
  logReplayOnControllers(cluster, 'assignment-replayed', {
    ...values,
    isFromOutsideIsr: after.leader !== noLeader && !before.isr.includes(after.leader),
    record: {
      topicId: partition.topicId,
      partition: partition.partition,
      leader: change.leader ?? noLeaderChange,
      isr: listText(change.isr),
      replicas: listText(change.replicas),
      removingReplicas: listText(change.removingReplicas),
      addingReplicas: listText(change.addingReplicas),
      elr: listText(change.elr),
      lastKnownElr: listText(change.lastKnownElr),
      directories: change.replicas ? textOf(newState.directories) : null,
    },
  });
}

const comparedFields = [
  'replicas',
  'directories',
  'isr',
  'removingReplicas',
  'addingReplicas',
  'leader',
  'recovering',
  'leaderEpoch',
  'elr',
  'lastKnownElr',
  'partitionEpoch',
] as const;
type Registration = PartitionState & { readonly directories: readonly string[] };

/** Describes each field that has changed, as PartitionRegistration.diff does. */
function differencesOf(before: Registration, after: Registration): readonly string[] {
  return comparedFields.flatMap((name) => {
    const [oldText, newText] = [textOf(before[name]), textOf(after[name])];
    const label = name === 'recovering' ? 'leaderRecoveryState' : name;
    return oldText === newText ? [] : [`${label}: ${oldText} -> ${newText}`];
  });
}

function textOf(value: Registration[keyof Registration]): string {
  if (typeof value === 'boolean') return value ? 'RECOVERING' : 'RECOVERED';
  return typeof value === 'number' ? String(value) : `[${value.join(', ')}]`;
}

/** Writes lines after the controller's next decisions are read, because they have the number of changed partitions. */
export function logAfterChanges(cluster: LoggedCluster, write: (count: number) => void): void {
  cluster.logReaction = () => write(cluster.pendingChanges.size);
}

/** A new process of a broker has registered. It loads its logs while it is still fenced. */
export function logRegistration(cluster: LoggedCluster, node: LoggedNode): void {
  const oldIncarnation = node.incarnation;
  node.incarnation = incarnationOf(node.id, node.brokerEpoch);
  logReplayOnControllers(cluster, 'registration-replayed', { ...registrationValues(cluster, node), oldIncarnation });
  loadMetadata(cluster, node);
}

function registrationValues(cluster: LoggedCluster, peer: LoggedNode) {
  const { brokerEpoch, incarnation, listeners } = peer;
  const directories = peer.dirs.map((dir) => peer.idOfDir(dir));
  const supported = supportedFeatures(cluster);
  return { peer, brokerEpoch, incarnation, directories, isMigrating: !peer.isKraft, supported, ...listeners };
}

export function logControllerRegistration(
  { controllerId }: RecordOf<'RegisterControllerRecord'>,
  cluster: LoggedCluster,
): void {
  const peer = cluster.nodes.get(controllerId);
  if (!peer) return;
  const incarnation = incarnationOf(controllerId, /* epoch */ 0);
  logReplayOnControllers(cluster, 'controller-replayed', {
    peer,
    incarnation,
    supported: supportedFeatures(cluster),
    wasRegistered: !peer.hasNewDisk, // A disk counts as new until the first process that uses it ends.
  });
}

function supportedFeatures({ view }: LoggedCluster): Values<'controller-replayed'>['supported'] {
  return Object.entries(view.profile.features).map(([name, range]) => ({ name, ...range }));
}

/** A broker is fenced or unfenced, or begins its controlled shutdown. */
export function logFencing(record: RecordOf<'BrokerRegistrationChangeRecord'>, cluster: LoggedCluster): void {
  const peer = cluster.nodes.get(record.brokerId);
  if (!peer) return;
  peer.hasSession = !record.fenced;
  const values = { peer, brokerEpoch: peer.brokerEpoch };
  if (record.inControlledShutdown) {
    beginShutdown(cluster, peer);
    logAfterChanges(cluster, (count) => cluster.write(cluster.controller, 'shutdown-requested', { peer, count }));
  } else if (!record.fenced) {
    logAfterChanges(cluster, (count) => cluster.write(cluster.controller, 'broker-unfenced', { ...values, count }));
    finishStart(cluster, peer);
  } else if (
    peer.processMemory.isShuttingDown &&
    cluster.view.profile.keepsSessionAfterCleanStop &&
    cluster.controller
  ) {
    // In this release, a broker's session continues after a controlled shutdown. When the session expires, the
    // controller fences the broker again. This second fencing changes nothing.
    const { controller } = cluster;
    const registration = { ...registrationValues(cluster, peer), ...values };
    cluster.schedule(controller, cluster.numberSetting(controller, 'broker.session.timeout.ms'), () => {
      // A new process of the broker has replaced the session, if it has registered meanwhile.
      if (peer.incarnation !== registration.incarnation) return;
      cluster.write(controller, 'broker-fenced', values);
      logReplayOnControllers(cluster, 'fencing-ignored', registration);
    });
  }
  const fenced = fencingChangeOf(record);
  const inShutdown = Number(record.inControlledShutdown ?? false);
  const logDecision = cluster.logReaction;
  cluster.logReaction = () => {
    logDecision?.();
    logReplayOnControllers(cluster, 'fencing-replayed', { ...values, fenced, inShutdown, directories: [] });
  };
}

function beginShutdown(cluster: LoggedCluster, node: LoggedNode): void {
  if (!node.processMemory.isShuttingDown) cluster.write(node, 'shutdown-begins', { isControlled: true });
  node.processMemory.isShuttingDown = true;
}
