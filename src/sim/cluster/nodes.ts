import { fixedCommand, type Message, nodePhrase, offeredCommand, offering, verbatim } from '../../base/text/phrase';
import { shellLine } from '../../base/text/shell';
import type { ClusterNode } from '../model/cluster';
import { controllerProfile } from '../model/controllerProfile';
import { brokerSetting } from '../model/effectiveConfig';
import type { StartFailure } from '../model/failedActions';
import {
  aliveBrokerIds,
  collectLaggingFollowers,
  hasProcess,
  isBroker,
  isConsideredAlive,
  isHeartbeating,
} from '../model/liveness';
import { faultRecord } from '../model/records';
import { earliestJoinMs } from '../model/scriptedNodes';
import type { ClusterView, Turn } from '../model/turn';
import { isZooKeeperStopped, zooKeeperOutage } from '../model/zooKeeperState';
import { addressProblem } from './brokerAddresses';
import { beginCatchUp, resumeCatchUp } from './catchUp';
import { earlierClusterProblem } from './containers/earlierCluster';
import { endDirFaults, fullDiskProblem } from './fullDisks';
import { formatCommand, loadDirectoryId, type StorageProblem, storageProblem } from './metaProperties';
import { setProcess, stoppingSinceMs } from './processes';
import { failedDirsProblem } from './replicaDirs';

/** Why a kafka-lab command on a node is refused. */
export interface Refusal {
  readonly message: Message;
  /** Set if Kafka's process would start, log this failure, and exit. */
  readonly failure?: StartFailure | undefined;
  /** The server that does not run yet. Kafka's process would wait for it before it gives up. */
  readonly awaits?: 'zookeeper' | 'controller';
}

export const refused = (message: Message, failure?: StartFailure): Refusal => ({
  message,
  ...(failure && { failure }),
});

const wrongState = (
  node: ClusterNode,
  state: 'already running' | 'already paused' | 'not running' | 'not paused',
): Refusal => refused([`{0} is ${state}`, nodePhrase(node.role, node.id)]);

/** Starts a node's process. A broker registers later, in a due event. */
export function startNode(turn: Turn, node: ClusterNode): Refusal | undefined {
  if (node.process === 'paused')
    return refused([
      '{0} is paused, not stopped: {1}',
      nodePhrase(node.role, node.id),
      offeredCommand('recovery', ['fault', 'resume', node.id]),
    ]);
  if (stoppingSinceMs(turn, node.id) !== undefined)
    return refused([
      'broker {0} is still shutting down. To end it now: {1}',
      node.id,
      offeredCommand('outage', ['broker', 'kill', node.id]),
    ]);
  if (node.process === 'running') return wrongState(node, 'already running');
  const cannotStart = (reason: Message, failure?: StartFailure) =>
    refused(['{0} cannot start: {1}', nodePhrase(node.role, node.id), reason], failure);
  // The broker waits for a ZooKeeper that has failed. `zooKeeperStartRefusal` then decides at its return.
  const waitsForZooKeeper = zooKeeperOutage(turn) !== undefined;
  if (isZooKeeperStopped(turn) && !waitsForZooKeeper)
    return cannotStart(
      offering('recovery', ['ZooKeeper is not running. Start it: {0}', fixedCommand`zookeeper-server-start FILE`]),
      {
        reason: 'no-zookeeper',
      },
    );
  const clusterError = earlierClusterProblem(turn, node);
  if (clusterError) return cannotStart(clusterError.message, clusterError.failure);
  const diskError = fullDiskProblem(turn, node);
  if (diskError !== undefined) return cannotStart(diskError, { reason: 'full-disk' });
  // A directory that went offline because its disk was full is usable again after a restart.
  endDirFaults(turn, ['offline-dir'], node);
  const dirsError = failedDirsProblem(turn, node);
  if (dirsError)
    return cannotStart(
      [
        '{0}. Repair the disk: {2}. Or give up its records: {3}',
        dirsError,
        // For the sentence that a drill prints instead
        fixedCommand`kafka-lab log ${node.id}`,
        offeredCommand('recovery', ['fault', 'clear', node.id]),
        offeredCommand('recovery', ['fault', 'lose-disk', node.id]),
      ],
      { reason: 'failed-dirs' },
    );
  const storageError = storageProblem(turn, node);
  if (storageError) {
    const { message, isOtherCluster } = storageError;
    const failure: StartFailure = isOtherCluster ? { reason: 'other-cluster' } : { reason: 'wrong-storage', message };
    return cannotStart(['{0} {1}', message, formatAdvice(turn, node, storageError)], failure);
  }
  const idRefusal = waitsForZooKeeper ? undefined : takenIdRefusal(turn, node);
  if (idRefusal) return idRefusal;
  const addressError = addressProblem(turn, node);
  if (addressError) return cannotStart(addressError.message, addressError.failure);
  loadDirectoryId(turn, node);
  setProcess(turn, node, 'running');
  return undefined;
}

/** Why a starting broker exits when it reaches ZooKeeper: it finds another cluster's id, or its own old znode. */
export function zooKeeperStartRefusal(view: ClusterView, broker: ClusterNode): Refusal | undefined {
  return earlierClusterProblem(view, broker) ?? takenIdRefusal(view, broker);
}

function takenIdRefusal(view: ClusterView, node: ClusterNode): Refusal | undefined {
  const problem = view.controller.sessions.startProblem(view, node);
  return problem && refused(problem, { reason: 'id-taken' });
}

/** Refuses a second process with a broker's id. If its registration would conflict, the message is Kafka's. */
export function startDuplicate(turn: Turn, node: ClusterNode): Refusal {
  if (!isConsideredAlive(node))
    return refused([
      'broker {0} has no session to conflict with. Start it: {1}',
      node.id,
      offeredCommand('recovery', ['broker', 'start', node.id]),
    ]);
  if (!turn.controller.sessions.canOpenAndEndSessions(turn) || node.sessionCutSinceMs !== undefined)
    return refused(['the second broker {0} waits: no controller is available for its registration', node.id]);
  return refused(verbatim(controllerProfile(turn).messages.duplicateBroker(node.id)), { reason: 'id-taken' });
}

/**
 * A clean shutdown (SIGTERM): the controller first moves the broker's leaders to other brokers. A broker that cannot
 * reach the controller keeps running, and a due event ends its process later.
 */
export function stopNode(turn: Turn, node: ClusterNode): Refusal | undefined {
  if (node.process === 'paused')
    return refused([
      '{0} is paused and does not react to SIGTERM: {1}, or {2}',
      nodePhrase(node.role, node.id),
      offeredCommand('recovery', ['fault', 'resume', node.id]),
      offeredCommand('outage', ['broker', 'kill', node.id]),
    ]);
  if (node.process !== 'running') return refuseEnd(turn, node);
  if (shutdownWaitMs(turn, node) === 0) turn.controller.sessions.shutDown(turn, node);
  else if (stoppingSinceMs(turn, node.id) === undefined)
    turn.emit(faultRecord({ kind: 'pending-shutdown', broker: node.id }, turn.nowMs));
  return undefined;
}

/** How long (ms) a node waits for the controller before it stops. A broker that is still starting does not wait. */
export function shutdownWaitMs(view: ClusterView, node: ClusterNode): number {
  if (!isBroker(node) || !node.incarnationRegistered) return 0;
  if (!brokerSetting(view, node, 'controlled.shutdown.enable')) return 0;
  return view.controller.sessions.shutdownWaitMs(view, node);
}

/** SIGKILL: the cluster notices it when the session expires. */
export function killNode(turn: Turn, node: ClusterNode): Refusal | undefined {
  if (!hasProcess(node)) return refuseEnd(turn, node);
  setProcess(turn, node, 'killed');
  return undefined;
}

/**
 * Refuses to end a process that has already ended. A broker that gave up its start is the exception: a script that has
 * started it may end it, however long it has waited.
 */
function refuseEnd(view: ClusterView, node: ClusterNode): Refusal | undefined {
  const hasGivenUpStart = node.process === 'stopped' && view.lastProcessRecord(node.id)?.hasExitedWithError;
  return hasGivenUpStart ? undefined : wrongState(node, 'not running');
}

/** SIGSTOP: the process still exists but does not answer. */
export function pauseNode(turn: Turn, node: ClusterNode): Refusal | undefined {
  if (node.process !== 'running') return wrongState(node, node.process === 'paused' ? 'already paused' : 'not running');
  setProcess(turn, node, 'paused');
  return undefined;
}

/** SIGCONT: the process continues. If a broker's session has expired, the broker gets a new one. */
export function resumeNode(turn: Turn, node: ClusterNode): Refusal | undefined {
  if (node.process !== 'paused') return wrongState(node, 'not paused');
  setProcess(turn, node, 'running');
  resumeCatchUp(turn, node);
  turn.controller.sessions.resume(turn, node);
  if (isBroker(node)) startCatchUp(turn, node.id);
  return undefined;
}

/** The time (ms) at which a broker without heartbeats is declared dead; null if no session is about to expire. */
export function nextExpiryMs(view: ClusterView, node: ClusterNode): number | null {
  if (!isBroker(node) || !isConsideredAlive(node) || isHeartbeating(node)) return null;
  const { sessions } = view.controller;
  return sessions.canOpenAndEndSessions(view) ? sessions.endMs(view, node) : null;
}

/**
 * The time (ms) at which a running broker without a session gets one; null if it has one or cannot get one. It cannot
 * get one while a cut link separates it from the controller or ZooKeeper (`sessionCutSinceMs`).
 */
export function nextRegistrationMs(view: ClusterView, node: ClusterNode): number | null {
  if (!isBroker(node) || node.process !== 'running' || isConsideredAlive(node) || node.sessionCutSinceMs !== undefined)
    return null;
  const { sessions } = view.controller;
  const openMs = sessions.canOpenAndEndSessions(view) ? sessions.openMs(view, node) : null;
  return openMs === null ? null : Math.max(openMs, earliestJoinMs(view, node), view.nowMs);
}

/** Opens a running broker's session. Its followers start to fetch. */
export function registerBroker(turn: Turn, node: ClusterNode): void {
  turn.controller.sessions.open(turn, node);
  if (!node.incarnationRegistered) beginCatchUp(turn, node.id);
  turn.brokersToCatchUp.add(node.id);
}

/** The part of an error message that lists the commands which format a node's directories. */
function formatAdvice(turn: Turn, node: ClusterNode, problem: StorageProblem): Message {
  const { id, role } = node;
  // `unformatted` says which directories to format. It is 'none' if a directory belongs to another node or cluster.
  if (problem.unformatted === 'none')
    return ['Replace the disk with an empty one: {0}', fixedCommand`kafka-lab fault lose-disk ${id} --unformatted`];
  const file = `server-${id}.properties`;
  const config = shellLine`kafka-lab ${role === 'controller' ? role : 'broker'} config ${id} > ${file}`;
  return ['Format it: {0}, then {1}', config, formatCommand(turn, file, node, problem)];
}

/**
 * After a broker has resumed, its own replicas catch up with their leaders. Followers of the partitions that the broker
 * leads catch up too.
 */
function startCatchUp(turn: Turn, brokerId: number): void {
  turn.brokersToCatchUp.add(brokerId);
  const alive = aliveBrokerIds(turn);
  for (const pageOfPartitions of turn.partitionsOnBroker(brokerId, 'leader'))
    for (const { leader, replicas, isr } of pageOfPartitions)
      collectLaggingFollowers(turn, alive, leader, replicas, isr);
}
