import { settingIn } from '../../base/profiles/settingValues';
import { groupBy } from '../../base/protocol/perTopic';
import { firstSession } from '../cluster/zookeeper/zxids';
import type { ProcessState } from '../model/cluster';
import { hasProcess } from '../model/liveness';
import { reportedDir } from '../model/logDirs';
import type { RecordOf } from '../model/records';
import { isInternalTopic } from '../model/topicNames';
import { immutableMapOrder, mutableMapOrder, settingsOf } from './collections';
import { closeChannelsTo } from './controllerChannels';
import { applyMetadata } from './kraftBroker';
import type { LoggedCluster } from './loggedCluster';
import type { Values } from './passageValues';
import { discoverController, enterRaftState, resignFromQuorum } from './quorum';
import { refuseFetchesWithOldEpoch, shutDownFetchers, stopFetching } from './replicas';
import { segmentFilesOf } from './segments';
import { type LoggedNode, NodeMemory } from './state';

/** ConfigChangeNotifications are purged after 15 minutes. */
const notificationLifetimeMs = 900_000;

/** A node's process starts, ends, freezes or continues. A killed process logs nothing. */
export function logProcess(record: RecordOf<'NodeProcessRecord'>, cluster: LoggedCluster): void {
  const { id, process } = record;
  const node = cluster.nodes.get(id);
  if (!node) return;
  const { isDown: wasDown, sinceMs } = node;
  const hasGivenUpStart = process === 'stopped' && record.hasExitedWithError;
  if (hasGivenUpStart) giveUpStart(cluster, node);
  else if (process === 'stopped') shutDown(cluster, node);
  node.process = process;
  node.sinceMs = cluster.nowMs;
  // A process that never loaded its logs leaves its directories as it found them.
  if (hasGivenUpStart) node.processMemory = new NodeMemory();
  else if (node.isDown && !wasDown) resetMemory(cluster, node);
  else if (node.isRunning && wasDown) start(cluster, node);
  else if (node.isRunning && !node.isKraft) {
    // The process was frozen and continues now. Leaders refuse its fetches if they have an old leader epoch.
    refuseFetchesWithOldEpoch(cluster, node);
    if (!node.hasSession)
      cluster.write(node, 'zookeeper-silent', { ...zooKeeperValues(cluster, node), silentMs: cluster.nowMs - sinceMs });
  }
}

/** The values for lines about a broker's ZooKeeper client. */
export function zooKeeperValues(cluster: LoggedCluster, node: LoggedNode): Values<'session-opened'> {
  const sessionTimeoutMs = cluster.numberSetting(node, 'zookeeper.session.timeout.ms');
  return {
    zooKeeperConnect: settingIn(node.properties, 'zookeeper.connect') ?? '',
    sessionTimeoutMs,
    reachesZooKeeper: hasProcess(cluster.zooKeeper) && !cluster.isCut(node, 'zookeeper'),
    // The operating system chooses a real client's port. We compute one from the broker id.
    clientPort: 40_000 + (node.id % 10_000),
  };
}

/** A broker connects to ZooKeeper and gets the next session id. @param clusterId the id that it finds there */
export function openSession(cluster: LoggedCluster, node: LoggedNode, clusterId = cluster.clusterId): void {
  node.zooKeeperSessionId = `0x${(firstSession + cluster.sessionCount).toString(16)}`;
  cluster.write(node, 'session-opened', { ...zooKeeperValues(cluster, node), clusterId });
}

/** ZooKeeper's end closes the brokers' connections. After its restart, they connect with their old sessions. */
export function logZooKeeperProcess(cluster: LoggedCluster, process: ProcessState): void {
  const { zooKeeper } = cluster;
  const hadProcess = hasProcess(zooKeeper);
  zooKeeper.process = process;
  if (hadProcess === hasProcess(zooKeeper) || zooKeeper.isEmptied) return;
  for (const node of cluster.aliveBrokers) {
    if (!node.isRunning || !node.processMemory.hasStarted || cluster.isCut(node, 'zookeeper')) continue;
    cluster.write(node, hadProcess ? 'zookeeper-closes' : 'session-established', zooKeeperValues(cluster, node));
  }
}

export function logProcessStart(cluster: LoggedCluster, node: LoggedNode): void {
  for (const key of ['num.partitions', 'default.replication.factor'])
    if (!node.isController && key in node.properties) cluster.write(node, 'setting-in-wrong-role', { key });
  const metadataLog = { name: '__cluster_metadata-0', dir: node.metadataDir, endOffset: node.lastMetadataOffset };
  const newOrUnclosedDir = node.dirs.find(
    (dir) => node.hasNewDisk || node.unclosedDirs.has(dir) || node.replacedDirs.has(dir),
  );
  cluster.write(node, 'process-starts', { ...zooKeeperValues(cluster, node), ...metadataLog, baseOffset: 0 });
  if (node.isKraft && node.isBroker && newOrUnclosedDir)
    cluster.write(node, 'broker-epoch-unknown', { dir: newOrUnclosedDir });
  // A node with a new disk does not know the high watermark of the metadata log yet.
  if (node.isKraft && node.hasNewDisk) enterRaftState(cluster, node, { epoch: 0, hasWatermark: false });
}

function start(cluster: LoggedCluster, node: LoggedNode): void {
  for (const { topic, topicId, partitions } of cluster.topics.values())
    if (isInternalTopic(topic)) node.processMemory.countsAtStart.set(topicId, partitions.length);
  logProcessStart(cluster, node);
  if (!node.isBroker) finishStart(cluster, node);
  discoverController(cluster, node);
}

/**
 * A starting broker loads the logs in its directories (LogManager.startup).
 * @param fullDirs given only if the start fails: the directories that have no space to recover logs
 */
export function loadLogs(cluster: LoggedCluster, node: LoggedNode, fullDirs?: ReadonlySet<string>): void {
  node.processMemory.hasLoadedLogs = true;
  const liveDirs = node.dirs.filter((dir) => !node.failedDirs.has(dir) || fullDirs?.has(dir));
  for (const dir of liveDirs)
    if (node.hasNewDisk || node.replacedDirs.has(dir)) cluster.write(node, 'dir-new', { dir });
  node.replacedDirs.clear();
  cluster.write(node, 'logs-loading', { liveDirs });
  const byDir = groupBy(
    [...node.localReplicas.values()].filter(({ dir }) => liveDirs.includes(dir)),
    ({ dir }) => dir,
  );
  for (const dir of liveDirs) {
    const isClean = !node.unclosedDirs.has(dir) && !node.hasNewDisk;
    cluster.write(node, 'dir-loading', { dir, isClean, count: byDir.get(dir)?.length ?? 0 });
  }
  // Skip the expensive loop if the caller does not want these lines.
  for (const replicas of cluster.wouldLog(node, 'log-loading') ? byDir.values() : [])
    for (const [index, replica] of replicas.entries()) {
      const files = segmentFilesOf(cluster, replica);
      const counts = { number: index + 1, count: replicas.length, segmentCount: files.length };
      const isUnclosed = node.unclosedDirs.has(replica.dir);
      const { baseOffset, fileName, bytes } = files.at(-1)!;
      // After a roll, the new segment has no offset index file until its first record is written.
      const recovery = { isUnclosed, baseOffset, fileName, lacksIndex: bytes === 0 && baseOffset > 0 };
      const passage = isUnclosed && fullDirs?.has(replica.dir) ? 'log-not-loaded' : 'log-loading';
      cluster.writeForReplica(replica, passage, { ...counts, ...recovery });
    }
  if (fullDirs) return;
  cluster.write(node, 'logs-loaded', {
    count: [...byDir.values()].flat().length,
    uncleanDirs: liveDirs.filter((dir) => byDir.has(dir) && node.unclosedDirs.has(dir)),
    retentionCheckMs: cluster.numberSetting(node, 'log.retention.check.interval.ms'),
  });
}

/** A broker applies the whole metadata after it has registered with the KRaft quorum, also during a migration. */
export function loadMetadata(cluster: LoggedCluster, node: LoggedNode): void {
  if (!node.isLogWanted || node.processMemory.hasLoadedLogs) return;
  cluster.write(node, 'metadata-loading');
  loadLogs(cluster, node);
  if (node.isKraft) cluster.write(node, 'coordinators-start');
  for (const partition of [...node.localReplicas.keys(), ...cluster.partitionsOn(node)])
    node.processMemory.unappliedPartitions.add(partition);
  applyMetadata(cluster, node);
  for (const resource of cluster.configs.keys()) logSettings(cluster, node, resource);
}

/** A node applies the dynamic settings of a resource. `resource` is a type and a name, such as "topic orders". */
export function logSettings(cluster: LoggedCluster, node: LoggedNode, resource: string): void {
  const [type, name] = resource.split(' ');
  const isTopic = type === 'topic';
  // An empty name means the defaults for all brokers.
  const isForOtherNode = node.isKraft && name !== '' && name !== String(node.id);
  if (isTopic ? !node.isBroker : type !== 'broker' || isForOtherNode) return;
  cluster.write(node, 'settings-applied', { isTopic, name, settings: settingsOf(cluster.configs.get(resource)) });
}

/** Logs the last lines of a node's startup. A broker that rejoins without a restart does not repeat them. */
export function finishStart(cluster: LoggedCluster, node: LoggedNode): void {
  if (node.processMemory.hasStarted) return;
  logListeners(cluster, node, 'listener-opens');
  cluster.write(node, 'process-started');
  // ZooKeeper keeps the notifications of changed settings for a while, and a starting broker handles them again.
  for (const { resource, timeMs } of node.isKraft ? [] : cluster.settingChanges)
    if (cluster.nowMs - timeMs < notificationLifetimeMs) logSettings(cluster, node, resource);
  node.processMemory.hasStarted = true;
}

/** Writes a passage for each of the node's listeners. */
export function logListeners(
  cluster: LoggedCluster,
  node: LoggedNode,
  passage: 'listener-created' | 'listener-opens',
): void {
  if (node.isController) cluster.write(node, passage, { name: 'CONTROLLER', host: node.host, port: node.quorumPort });
  for (const each of node.listeners.bound) cluster.write(node, passage, { ...each, host: each.host || '0.0.0.0' });
}

function giveUpStart(cluster: LoggedCluster, node: LoggedNode): void {
  if (cluster.zooKeeper.process !== 'running') return cluster.write(node, 'exits-without-id', { hasNoZooKeeper: true });
  // A broker that has reached ZooKeeper exits for another reason, which `logFailedStart` logs.
  if (!node.isKraft && cluster.causingTimer !== 'start-timed-out') return;
  const values = node.isKraft ? { isUnregistered: true, hasSockets: true } : { lacksZooKeeper: true };
  if (node.isKraft) cluster.write(node, 'never-registered');
  cluster.write(node, 'start-aborted', values);
  cluster.write(node, 'process-exits', values);
}

/** A broker begins its shutdown, and gets no answer from the controller. */
export function logPendingShutdown(cluster: LoggedCluster, node: LoggedNode): void {
  logUnreportedDir(cluster, node);
  cluster.write(node, 'shutdown-begins', { isControlled: true, isUnanswered: true });
  node.processMemory.hasPendingShutdown = true;
}

function logUnreportedDir(cluster: LoggedCluster, node: LoggedNode): void {
  const { cause } = cluster;
  if (cause?.kind === 'due' && cause.rule === 'dir-unreported')
    cluster.write(node, 'dir-unreported', { dirId: node.idOfDir(reportedDir(cause.dir)) });
}

function shutDown(cluster: LoggedCluster, node: LoggedNode): void {
  logUnreportedDir(cluster, node);
  if (!node.processMemory.isShuttingDown) cluster.write(node, 'shutdown-begins');
  if (cluster.causingTimer === 'shutdown-timed-out') cluster.write(node, 'shutdown-unapproved');
  if (node.isBroker) cluster.write(node, 'broker-stops');
  shutDownFetchers(cluster, node, 'all');
  if (node.isBroker) cluster.write(node, 'broker-stopped', { hasFailedDir: node.failedDirs.size > 0 });
  if (!node.isKraft) logResignation(cluster, node);
  else if (node === cluster.controller && cluster.voters.length > 1) resignFromQuorum(cluster, node);
  cluster.write(node, 'process-ends');
}

/**
 * KafkaController.onControllerResignation. Every broker in ZooKeeper mode runs it, even if it was not the controller.
 */
export function logResignation(cluster: LoggedCluster, node: LoggedNode): void {
  // The controller has one sender thread for each live broker.
  if (node.processMemory.knownController?.controller === node)
    for (const _ of cluster.aliveBrokers) cluster.write(node, 'sender-ends');
  cluster.write(node, 'controller-resigns');
}

function resetMemory(cluster: LoggedCluster, node: LoggedNode): void {
  node.processMemory = new NodeMemory();
  closeChannelsTo(cluster, node);
  node.unclosedDirs = new Set(node.process === 'killed' ? node.dirs : node.failedDirs);
  node.hasNewDisk = false;
  node.lastMetadataOffset = cluster.metadataOffset;
  for (const replica of node.localReplicas.values()) {
    replica.appliedState = undefined;
    replica.isCoordinator = false;
    replica.lastEpochAsLeader = -1;
  }
}

/**
 * A log directory fails (ReplicaManager.handleLogDirFailure). Returns whether the broker keeps running.
 * @param isFull the directory failed because its disk is full
 */
export function logFailedDir(cluster: LoggedCluster, node: LoggedNode, dir: string, isFull: boolean): boolean {
  node.failedDirs.add(dir);
  // The log lines list the replicas in the order of an immutable Scala collection that was made from a mutable one.
  const lost = immutableMapOrder(mutableMapOrder([...node.localReplicas.values()].filter((each) => each.dir === dir)));
  const isLast = node.dirs.every((each) => node.failedDirs.has(each));
  const values = { dir, dirId: node.idOfDir(dir), lost, isLast, isFull, hasMetadata: dir === node.metadataDir };
  cluster.write(node, 'dir-fails', values);
  stopFetching(cluster, lost);
  cluster.write(node, 'dir-failed', values);
  return !isLast && !values.hasMetadata;
}

/** Replaces one or all log directories of a broker with empty ones. */
export function replaceDisks({ brokerId, dir }: RecordOf<'LogDirsLostRecord'>, cluster: LoggedCluster): void {
  const node = cluster.nodes.get(brokerId);
  if (!node) return;
  node.hasNewDisk ||= dir === undefined;
  if (node.hasNewDisk) node.lastMetadataOffset = 0;
  if (dir !== undefined) node.replacedDirs.add(reportedDir(dir));
  for (const partition of cluster.partitionsOn(node)) {
    if (dir !== undefined && node.dirOf(partition) !== reportedDir(dir)) continue;
    node.localReplicas.delete(partition);
    partition.logs?.delete(brokerId);
  }
}
