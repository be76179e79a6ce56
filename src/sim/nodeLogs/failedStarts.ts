import { logFacts } from '../../base/profiles/logFacts';
import type { Profile } from '../../base/profiles/profile';
import type { FailedStart } from '../model/failedActions';
import type { Listener } from '../model/listeners';
import { reportedDir } from '../model/logDirs';
import type { NodeDescription } from '../model/storage';
import type { LoggedCluster } from './loggedCluster';
import type { Values } from './passageValues';
import { loadLogs, logListeners, logProcessStart, openSession, zooKeeperValues } from './processes';
import { LoggedNode, NodeMemory } from './state';

/** Logs a process that exits during its start. Then restores the node, which may have another running process. */
export function logFailedStart(cluster: LoggedCluster, failure: FailedStart): void {
  const { attempt, machine, nodeId } = failure;
  const node = attempt ? attemptedNode(cluster, attempt, machine?.brokerId ?? attempt.id) : cluster.nodes.get(nodeId);
  if (!node) return;
  const { process, processMemory, zooKeeperSessionId } = node;
  Object.assign(node, { process: 'running', processMemory: new NodeMemory() });
  if (failure.reason === 'invalid-setting') cluster.write(node, 'exits-at-once', failure);
  else if (failure.reason === 'wrong-storage') cluster.write(node, 'storage-rejected', failure);
  else if (failure.reason === 'failed-dirs') logFailedDirs(cluster, node);
  else if (failure.reason === 'full-disk') logFullDisk(cluster, node);
  else if (failure.reason === 'wrong-address') logWrongAddress(cluster, node, failure);
  else if (failure.reason === 'controller-port-taken') logTakenControllerPort(cluster, node, failure.listener);
  else if (failure.reason === 'no-zookeeper') logNoZooKeeper(cluster, node);
  else if (failure.reason === 'dir-locked' || failure.reason === 'other-owner') logForeignDir(cluster, node, failure);
  else if (node.isKraft) logNoRegistration(cluster, node, failure);
  else logExistingZnode(cluster, node);
  Object.assign(node, { process, processMemory, zooKeeperSessionId });
}

/** A process that was started with a user's file. It does not become a node of the cluster. */
function attemptedNode(
  { reader, nodes, view }: LoggedCluster,
  attempt: NodeDescription,
  logOwnerId: number,
): LoggedNode {
  const { id, role, host, port, rack } = attempt;
  const isLogWanted = reader.includesNode(logOwnerId) && !reader.omitsOtherProcesses;
  const node = new LoggedNode(id, role, host, port, rack, isLogWanted, logOwnerId);
  node.configure(attempt, view.profile);
  node.zooKeeperSessionId = nodes.get(id)?.zooKeeperSessionId ?? '';
  return node;
}

function logTakenControllerPort(cluster: LoggedCluster, node: LoggedNode, listener: Listener): void {
  cluster.write(node, 'controller-cannot-listen', { ...listener, host: listener.host || '0.0.0.0', isTaken: true });
}

function logNoZooKeeper(cluster: LoggedCluster, node: LoggedNode): void {
  cluster.write(node, 'zookeeper-unreachable', zooKeeperValues(cluster, node));
  cluster.write(node, 'exits-without-id', { hasNoZooKeeper: true });
}

/** A directory is locked by another process, or its meta.properties names another broker or cluster. */
function logForeignDir(
  cluster: LoggedCluster,
  node: LoggedNode,
  failure: FailedStart & { readonly reason: 'dir-locked' | 'other-owner' },
): void {
  if (failure.reason === 'other-owner') {
    const { message, storedId, storedClusterId, clusterId = cluster.view.clusterId } = failure;
    logStartUntilLogLoading(cluster, node, clusterId);
    const values = { isOtherOwner: true, message, storedId, storedClusterId, clusterId };
    return cluster.write(node, 'exits-without-id', values);
  }
  const dir = reportedDir(failure.dir);
  // A separate controller locks its directory before it starts anything else.
  if (!node.isBroker) return cluster.write(node, 'controller-dir-locked', { dir });
  logStartUntilLogLoading(cluster, node);
  cluster.write(node, 'exits-early', { isLocked: true, dir });
}

/** Logs the first part of a start. A KRaft node creates its listeners. Any other broker connects to ZooKeeper. */
function logStartUntilLogLoading(cluster: LoggedCluster, node: LoggedNode, clusterId?: string): void {
  logProcessStart(cluster, node);
  if (node.isKraft) logListeners(cluster, node, 'listener-created');
  else openSession(cluster, node, clusterId);
}

/** The process shuts down. @param values a field such as `isIdTaken` or `conflict` selects the logged exception */
function logAbortedStart(cluster: LoggedCluster, node: LoggedNode, values: Values<'process-exits'>): void {
  cluster.write(node, 'start-aborted', { ...values, hasSockets: true });
  logExit(cluster, node, values);
}

function logExit(cluster: LoggedCluster, node: LoggedNode, values: Values<'process-exits'> = {}): void {
  // If the process has loaded its logs, the shutdown closes them in all directories.
  if (node.processMemory.hasLoadedLogs) node.unclosedDirs = new Set();
  cluster.write(node, 'process-exits', values);
}

function logFailedDirs(cluster: LoggedCluster, node: LoggedNode): void {
  // A KRaft node reads its directories before it does anything else.
  if (!node.isKraft) logStartUntilLogLoading(cluster, node);
  for (const dir of node.failedDirs) cluster.write(node, 'dir-unreadable', { dir });
  // `isLast`: no usable directory is left.
  const isLast = [...node.dirs, node.metadataDir].every((dir) => dir === undefined || node.failedDirs.has(dir));
  cluster.write(node, 'no-usable-dir', { isLast });
}

/** The recovery of a log writes its index, which is mapped into memory. On a full disk, that memory access fails. */
function logFullDisk(cluster: LoggedCluster, node: LoggedNode): void {
  const { metadataDir: dir } = node;
  const hasFullMetadataDir = dir !== undefined && node.fullDirs.has(dir);
  if (hasFullMetadataDir)
    cluster.write(node, 'metadata-log-full', { name: '__cluster_metadata-0', dir, baseOffset: 0 });
  else {
    logStartUntilLogLoading(cluster, node);
    if (node.isKraft) cluster.write(node, 'metadata-loading');
    loadLogs(cluster, node, node.fullDirs);
    cluster.write(node, 'logs-not-loaded');
    // A KRaft broker halts here, without a shutdown. It has already deleted the marks of its last clean shutdown.
    node.unclosedDirs = new Set(node.dirs);
    if (node.isKraft) return;
  }
  cluster.write(node, 'start-aborted');
  for (const each of hasFullMetadataDir ? [] : node.fullDirs)
    cluster.write(node, 'checkpoint-not-written', { dir: each, isFull: true });
  logExit(cluster, node);
}

/**
 * The broker cannot open `listener`; `isTaken` is true if another process has the port. Or another broker has
 * registered the same address; `conflict` is then Kafka's message.
 */
function logWrongAddress(
  cluster: LoggedCluster,
  node: LoggedNode,
  failure: FailedStart & { readonly reason: 'wrong-address' },
): void {
  logStartUntilLogLoading(cluster, node);
  loadLogs(cluster, node);
  const listener = unopenedListener(cluster.view.profile, failure);
  if (!listener) return logAbortedStart(cluster, node, { conflict: failure.conflict });
  const values = { ...listener, host: listener.host || '0.0.0.0', isTaken: failure.isTaken, cannotListen: true };
  cluster.write(node, 'cannot-listen', values);
  logAbortedStart(cluster, node, values);
}

/** The listener at which the start fails. Undefined if the broker meets the conflict of its address first. */
export function unopenedListener(
  { toolVersion }: Profile,
  { listener, conflict }: FailedStart & { readonly reason: 'wrong-address' },
): Listener | undefined {
  return !conflict || logFacts[toolVersion].opensPortEarly ? listener : undefined;
}

/** A KRaft broker gives up if it cannot register. The simulated start takes no time, so it logs only one attempt. */
function logNoRegistration(cluster: LoggedCluster, node: LoggedNode, { reason }: FailedStart): void {
  logStartUntilLogLoading(cluster, node);
  if (reason === 'other-cluster')
    cluster.write(node, 'other-cluster', { peer: cluster.controller ?? cluster.voters[0] ?? node });
  else if (reason === 'no-voters') cluster.write(node, 'no-voters');
  else {
    cluster.write(cluster.controller, 'duplicate-refused');
    cluster.write(node, 'session-taken');
  }
  if (!node.isBroker) return;
  cluster.write(node, 'never-registered');
  logAbortedStart(cluster, node, { isUnregistered: true });
}

function logExistingZnode(cluster: LoggedCluster, node: LoggedNode): void {
  const owner = node.zooKeeperSessionId;
  logStartUntilLogLoading(cluster, node);
  loadLogs(cluster, node);
  const { printsSessionsInDecimal, opensPortEarly } = logFacts[cluster.view.profile.toolVersion];
  logListeners(cluster, node, opensPortEarly ? 'listener-opens' : 'listener-created');
  const textOf = (session: string) => (printsSessionsInDecimal ? BigInt(session) : session);
  cluster.write(node, 'znode-exists', { owner: textOf(owner), session: textOf(node.zooKeeperSessionId) });
  logAbortedStart(cluster, node, { isIdTaken: true });
}
