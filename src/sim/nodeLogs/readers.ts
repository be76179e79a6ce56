import { topicPartitionHash } from '../../base/jvm/hashOrder';
import { groupBy } from '../../base/protocol/perTopic';
import { fencingChange } from '../cluster/kraft/metadataFields';
import { producerIdBlockSize } from '../cluster/producerIdBlocks';
import { parseFault } from '../model/faults';
import { ignoredAccessRules, ignoredRecords } from '../model/ignoredRecords';
import { reportedDir } from '../model/logDirs';
import type { FaultRecord, RecordOf, RecordReaders } from '../model/records';
import { hideIfSecret } from './collections';
import { sendToController } from './controllerChannels';
import { logDeletedOffsets, logGroup, logGroupRecords } from './groups';
import { applyMetadata } from './kraftBroker';
import {
  logAfterChanges,
  logControllerRegistration,
  logFencing,
  logRegistration,
  markUnappliedOnBrokers,
} from './kraftController';
import type { LoggedCluster } from './loggedCluster';
import { logFailedDir, logPendingShutdown, logProcess, logZooKeeperProcess, replaceDisks } from './processes';
import { discoverController, logLostMajority, logReplayOnControllers } from './quorum';
import { logAppend, logReplicaLogs } from './segments';
import { LoggedNode, type PartitionState, partitionValues, stateAfterChange } from './state';
import { logTransaction } from './transactions';
import {
  logFailover,
  logLostSession,
  logNewSession,
  logOfflineReplicas,
  logOldController,
} from './zooKeeperController';
import { logDeletionEnd, logDeletionStart } from './zooKeeperTopics';

const defaultState = { elr: [], lastKnownElr: [], addingReplicas: [], removingReplicas: [], recovering: false };

/** One function for each record type. The function updates the LoggedCluster and writes the nodes' log lines. */
export const logReaders: RecordReaders<[LoggedCluster], void> = {
  RegisterNodeRecord(record, cluster) {
    const { id, role, host, port, rack } = record;
    if (cluster.nodes.has(id))
      return Object.assign(cluster.nodes.get(id)!, { role, host }).configure(record, cluster.view.profile);
    const node = new LoggedNode(id, role, host, port, rack, cluster.reader.includesNode(id));
    node.configure(record, cluster.view.profile);
    cluster.nodes.set(id, node);
  },
  UnregisterNodeRecord: ({ id }, cluster) => void cluster.nodes.delete(id),
  NodeConfigRecord: (record, cluster) => cluster.nodes.get(record.id)?.configure(record, cluster.view.profile),
  NodeProcessRecord: logProcess,
  RegisterBrokerRecord({ brokerId, brokerEpoch }, cluster) {
    const node = cluster.nodes.get(brokerId);
    if (!node) return;
    node.brokerEpoch = brokerEpoch;
    (cluster.isControllerKraft ? logRegistration : logNewSession)(cluster, node);
  },
  UnregisterBrokerRecord({ brokerId }, cluster) {
    const node = cluster.nodes.get(brokerId);
    if (!node) return;
    node.hasSession = false;
    node.incarnation = ''; // Only a registered broker has an incarnation id.
    logReplayOnControllers(cluster, 'unregistration-replayed', { brokerId, brokerEpoch: node.brokerEpoch });
    if (!cluster.isControllerKraft) logLostSession(cluster, node);
  },
  BrokerRegistrationChangeRecord: logFencing,
  RegisterControllerRecord: logControllerRegistration,
  ControllerChangeRecord({ controllerId: id, epoch, sinceMs, lostSinceMs = null, unlisted }, cluster) {
    cluster.lastElection = { id, epoch, sinceMs, lostSinceMs, unlisted: unlisted ?? 0 };
    // `unlisted` counts records of the metadata log that the history does not store. So only KRaft has this field.
    cluster.isControllerKraft = unlisted !== undefined;
    if (!cluster.isControllerKraft) logFailover(cluster);
    else if (lostSinceMs !== null && cluster.controller) logLostMajority(cluster, cluster.controller);
    for (const node of cluster.nodes.values()) discoverController(cluster, node);
  },
  VotersRecord({ voters }, cluster) {
    cluster.voterIds = voters.map(({ id }) => id);
    for (const node of cluster.nodes.values()) cluster.write(node, 'voters-changed');
  },
  FeatureLevelRecord(record, cluster) {
    const isMetadata = record.name === 'metadata.version';
    if (isMetadata) cluster.metadataLevel = record.featureLevel;
    logReplayOnControllers(cluster, 'feature-replayed', { ...record, version: isMetadata && cluster.metadataVersion });
  },
  TopicRecord({ topicId, name: topic }, cluster) {
    cluster.topics.set(topicId, { topicKey: ++cluster.topicCount, topicId, topic, partitions: [], isDeleting: false });
    cluster.newTopicIds.add(topicId);
  },
  TopicDeletionRecord({ topicId, mark }, cluster) {
    const topic = cluster.topics.get(topicId);
    // A record without `mark` starts the deletion. 'removed': a user deleted the mark in ZooKeeper, which no node logs.
    // 'missed': a new controller found no mark, so the topic stays.
    if (topic && mark === 'missed') topic.isDeleting = false;
    else if (topic && !mark) logDeletionStart(cluster, topic);
  },
  RemoveTopicRecord: removeTopic,
  PartitionRecord(record, cluster) {
    const { topicId, partitionId: partition } = record;
    const { topicKey, topic, partitions } = cluster.topics.get(topicId)!;
    const state = stateAfterChange(defaultState as Partial<PartitionState> as PartitionState, record);
    const hash = topicPartitionHash(topic, partition);
    partitions[partition] = { topicKey, topicId, topic, partition, name: `${topic}-${partition}`, hash, state };
    cluster.newPartitions.push(partitions[partition]);
  },
  PartitionChangeRecord(record, cluster) {
    const partition = cluster.partitionOf(record);
    // The change is logged later. Add it to the partition's list, or start a list if there is none.
    if (partition && !cluster.pendingChanges.get(partition)?.push(record))
      cluster.pendingChanges.set(partition, [record]);
  },
  ClearElrRecord({ topicName }, cluster) {
    // An empty name means all topics.
    const cleared = [...cluster.topics.values()]
      .flatMap(({ topic, partitions }) => (topicName === '' || topic === topicName ? partitions : []))
      .filter(({ state }) => state.elr.length + state.lastKnownElr.length > 0);
    for (const partition of cleared) partition.state = { ...partition.state, elr: [], lastKnownElr: [] };
    logReplayOnControllers(cluster, 'elr-cleared', { topicName, count: cleared.length });
  },
  ConfigRecord({ resourceType, resourceName, name: key, value }, cluster) {
    const resource = `${resourceType} ${resourceName}`;
    const values = cluster.configs.get(resource) ?? new Map<string, string>();
    cluster.configs.set(resource, values);
    cluster.changedConfigs.add(resource);
    if (value === null) values.delete(key);
    else values.set(key, value);
    // The settings of a new topic are logged with the topic.
    if (resourceType === 'topic' && cluster.newTopicIds.size > 0) return;
    // The controller hides the values of settings that it has no definition for. These are the throttles of brokers.
    const isUnknown = resourceType === 'broker' && /throttled\.rate$|dirs\.io\.max\.bytes/.test(key);
    const change = { key, isRemoved: value === null, value: isUnknown ? '[hidden]' : hideIfSecret(key, value ?? '') };
    logReplayOnControllers(cluster, 'setting-replayed', {
      ...change,
      type: resourceType.toUpperCase().replace('-', '_'),
      resourceName,
    });
  },
  AppendRecord(record, cluster) {
    logAppend(record, cluster);
    logGroupRecords(record, cluster);
  },
  RefusedWriteRecord(record, cluster) {
    if (record.error === 'NOT_ENOUGH_REPLICAS') logSmallIsr(cluster, record);
  },
  ReplicaLogsRecord: logReplicaLogs,
  GroupMetadataRecord: logGroup,
  AssignReplicasToDirsRecord: assignDirectory,
  ControllerFencedRecord: logOldController,
  LogDirsLostRecord: replaceDisks,
  FaultRecord: logFault,
  ProducerIdsRecord(record, cluster) {
    // Files of older kafka-lab versions have records without `brokerId`.
    const { brokerId } = record;
    if (brokerId === undefined) return;
    sendToController(cluster, cluster.nodes.get(brokerId), 'forwarding');
    logReplayOnControllers(cluster, 'producer-ids-replayed', { ...record, brokerId });
    const block = { firstId: record.nextProducerId - producerIdBlockSize, version: ++cluster.producerIdBlockCount };
    cluster.write(cluster.controller, 'producer-ids-written', { ...block, brokerId });
  },
  TransactionStateRecord: logTransaction,
  ...ignoredAccessRules,
  ...ignoredRecords('BrokerCatchUpRecord', 'ThrottledFetchRecord', 'LeaderImbalanceRecord', 'AcknowledgeRecord'),
  ...ignoredRecords('ConsumerRedirectRecord', 'GroupHeartbeatRecord', 'FormatDirectoryRecord'),
  ...ignoredRecords('ForwardedRequestRecord', 'ScheduledActionRecord', 'ProducerIdRecord', 'ZnodeRecord'),
  ...ignoredRecords('MigrationRecord'),
};

function removeTopic({ topicId, name }: RecordOf<'RemoveTopicRecord'>, cluster: LoggedCluster): void {
  const topic = cluster.topics.get(topicId);
  if (!topic) return;
  const hadSettings = cluster.configs.delete(`topic ${name}`);
  if (cluster.isControllerKraft) {
    cluster.write(cluster.controller, 'topic-deleted', topic);
    logReplayOnControllers(cluster, 'deletion-replayed', topic);
    for (const partition of topic.partitions) markUnappliedOnBrokers(cluster, partition);
    for (const node of cluster.filterNodes(({ processMemory }) => processMemory.hasLoadedLogs))
      cluster.runWhenReachable(node, () => logDeletedOffsets(cluster, node, topic));
    if (hadSettings) cluster.changedConfigs.add(`topic ${name}`);
  } else logDeletionEnd(cluster, topic);
  cluster.topics.delete(topicId);
}

function assignDirectory(record: RecordOf<'AssignReplicasToDirsRecord'>, cluster: LoggedCluster): void {
  const node = cluster.nodes.get(record.brokerId);
  // Nothing is logged while a move to another directory runs (`future`), or if the move was cancelled (`kept`).
  if (!node || record.future || record.kept) return;
  const partitions = record.partitions.flatMap(
    (number) => cluster.topics.get(record.topicId)?.partitions[number] ?? [],
  );
  if (record.moved) for (const partition of partitions) cluster.write(node, 'dir-changed', partition);
  if (!node.isKraft) return;
  // The broker reports the directory to the controller, so each replica sees a change of the partition.
  cluster.reportedDirs.push({ node, partitions });
  cluster.schedule(node, /* delayMs */ 0, () => applyReportedDirs(cluster));
}

/**
 * Applies the directory reports that brokers sent at the same time. The controller commits them in two batches: the
 * reports of the first broker, and then the reports of all other brokers.
 */
function applyReportedDirs(cluster: LoggedCluster): void {
  const reports = cluster.reportedDirs.splice(0);
  for (const batch of groupBy(reports, ({ node }) => node === reports[0]!.node).values()) {
    for (const partition of batch.flatMap(({ partitions }) => partitions)) markUnappliedOnBrokers(cluster, partition);
    for (const node of cluster.nodes.values()) applyMetadata(cluster, node);
  }
}

/** A node logs a failed directory and ZooKeeper's end immediately. For other faults, it logs only later effects. */
function logFault(record: FaultRecord, cluster: LoggedCluster): void {
  const fault = parseFault(record);
  // `sinceMs` is null if the fault has ended.
  const { sinceMs, target } = record;
  if (fault.kind === 'cut' && sinceMs === null) cluster.cuts.delete(target);
  else if (fault.kind === 'cut' && sinceMs !== null) cluster.cuts.set(target, { ...fault, sinceMs });
  if (fault.kind === 'zookeeper-emptied') cluster.zooKeeper.isEmptied = sinceMs !== null;
  if (fault.kind === 'zookeeper-down' && !record.isReplaced)
    logZooKeeperProcess(cluster, sinceMs === null ? 'running' : fault.process);
  const node = 'broker' in fault ? cluster.nodes.get(fault.broker) : undefined;
  if (!node) return;
  if (fault.kind === 'slow-follower') node.slowSinceMs = sinceMs;
  if (fault.kind === 'wrong-address') setMember(node.wrongAddressFor, fault.affectedPeer, sinceMs !== null);
  const dir = 'dir' in fault ? reportedDir(fault.dir) : '';
  if (fault.kind === 'full-disk') setMember(node.fullDirs, dir, sinceMs !== null);
  if (fault.kind === 'pending-shutdown' && sinceMs !== null) logPendingShutdown(cluster, node);
  if (fault.kind === 'unreported-dir' && record.struck) logDirReport(cluster, node, dir);
  // 'failed-dir': the directory gives I/O errors. 'offline-dir': a write has failed because the disk is full.
  if (fault.kind !== 'failed-dir' && fault.kind !== 'offline-dir') return;
  if (sinceMs === null) {
    node.failedDirs.delete(dir);
    return;
  }
  const keepsRunning = logFailedDir(cluster, node, dir, fault.kind === 'offline-dir');
  if (keepsRunning && !record.isUnreported) logDirReport(cluster, node, dir);
}

function setMember<T>(set: Set<T>, item: T, isMember: boolean): void {
  if (isMember) set.add(item);
  else set.delete(item);
}

/** The controller learns that a directory of the broker `peer` has failed. */
function logDirReport(cluster: LoggedCluster, peer: LoggedNode, failedDir: string): void {
  const directories = peer.dirs.filter((dir) => !peer.failedDirs.has(dir)).map((dir) => peer.idOfDir(dir));
  logReplayOnControllers(cluster, 'fencing-replayed', {
    peer,
    brokerEpoch: peer.brokerEpoch,
    fenced: fencingChange.none,
    inShutdown: 0,
    directories,
  });
  if (!cluster.isControllerKraft) return logOfflineReplicas(cluster, peer, failedDir);
  const dirId = peer.idOfDir(failedDir);
  logAfterChanges(cluster, (count) =>
    cluster.write(cluster.controller, 'dir-reported', { peer, dirId, directories, count }),
  );
}

/** The leader refuses a write of a producer or of a coordinator. */
export function logSmallIsr(
  cluster: LoggedCluster,
  refusal: Pick<RecordOf<'RefusedWriteRecord'>, 'topicId' | 'partitionId' | 'inSync' | 'needed'>,
): void {
  const partition = cluster.partitionOf(refusal);
  const leader = partition && cluster.nodes.get(partition.state.leader);
  if (leader) cluster.write(leader, 'too-few-replicas', { ...partitionValues(partition), ...refusal });
}
