import { failure } from '../../../base/protocol/errors';
import type { ClusterNode } from '../../model/cluster';
import { brokerSetting, controllerSetting, decidingController } from '../../model/effectiveConfig';
import { reachesController } from '../../model/linkedNodes';
import { isBroker, isConsideredAlive, isHeartbeating } from '../../model/liveness';
import type { ReplicaReason } from '../../model/reasons';
import type { ClusterView, SessionControl, Turn } from '../../model/turn';
import { brokerStartUpMs, setProcess } from '../processes';
import { absenceReason } from '../turnReasons';
import { metadataEndOffset } from './metadataLog';
import {
  forEachPartition,
  leaveIsrsAfterRestart,
  partitionChanger,
  removeFromIsrs,
  updateElrsOf,
} from './partitionChanger';
import { handOver, hasQuorum, isFollowedByMajority, voters } from './quorum';

/** The longest wait for a controlled shutdown (BrokerServer.shutdown). */
const maxShutdownMs = 300_000;

/**
 * Registration and fencing of brokers (org.apache.kafka.controller.ClusterControlManager, BrokerHeartbeatManager). A
 * new incarnation (a new process of a broker) registers as fenced, and its heartbeats unfence it. A running broker that
 * was fenced for missing heartbeats needs no new registration. Its next heartbeat unfences it.
 */
export const kraftSessions: SessionControl = {
  timeoutConfig: 'broker.session.timeout.ms',
  timeoutOwner: decidingController,
  startTimeoutConfig: () => 'initial.broker.registration.timeout.ms',
  // Sessions can begin and end only while the controllers have a majority.
  canOpenAndEndSessions: hasQuorum,

  // A new active controller restarts the session timeout of each broker.
  endMs: (view, broker) => Math.max(broker.lastContactMs, view.activeController().sinceMs) + sessionTimeoutMs(view),

  // The time at which a running broker gets a session; null if it cannot get one.
  openMs(view, broker) {
    if (!broker.incarnationRegistered) return registrationMs(view, broker);
    // A broker that was unregistered while running must restart first.
    return broker.registered ? broker.processSinceMs : null;
  },

  // KRaft never prevents the start of a broker's process.
  startProblem: () => undefined,

  open: (turn, broker) => registerAndUnfence(turn, broker, () => metadataEndOffset(turn)),

  end: (turn, broker) => fence(turn, broker, absenceReason(turn, broker.id)),

  // The controller refuses the heartbeats of a broker that was unregistered, so such a broker gets no approval either.
  shutdownWaitMs: (view, { id, registered }) => (registered && reachesController(view, id) ? 0 : maxShutdownMs),

  shutDown(turn, node) {
    const wasLeader = turn.activeController().id === node.id && isFollowedByMajority(turn, voters(turn), node.id);
    if (isBroker(node)) controlledShutdown(turn, node);
    setProcess(turn, node, 'stopped');
    // A leader that reaches the other voters names a successor, which is elected immediately (EndQuorumEpoch).
    if (wasLeader) handOver(turn);
  },

  // A controlled shutdown waits until each broker that sends no heartbeats is fenced
  // (BrokerHeartbeatManager.calculateNextBrokerState).
  shutdownEndMs(view) {
    if (!hasQuorum(view)) return view.nowMs;
    const silent = view.nodes().filter((node) => isBroker(node) && isConsideredAlive(node) && !isHeartbeating(node));
    const endMs = Math.max(view.nowMs, ...silent.map((broker) => kraftSessions.endMs(view, broker)));
    return Math.min(endMs, view.nowMs + maxShutdownMs);
  },

  // A paused process continues (SIGCONT). KRaft needs no action.
  resume: () => undefined,

  // Removes a stopped broker permanently.
  removeBroker(turn, broker) {
    if (!broker.registered) return undefined;
    if (!hasQuorum(turn)) return ['broker {0} cannot be unregistered: the controllers have no majority', broker.id];
    removeRegistration(turn, broker);
    return undefined;
  },

  // Handles the UnregisterBroker request.
  unregister(turn, brokerId) {
    const broker = turn.node(brokerId);
    if (!broker || !isBroker(broker) || !broker.registered)
      return failure('BROKER_ID_NOT_REGISTERED', turn.profile.messages.brokerNotRegistered(brokerId));
    removeRegistration(turn, broker);
    return undefined;
  },
};

/**
 * Registers a broker if its process is new, and unfences it. Partitions without a leader may get one.
 * @param brokerEpoch the epoch for a new registration
 */
export function registerAndUnfence(turn: Turn, broker: ClusterNode, brokerEpoch: () => number): void {
  if (!broker.incarnationRegistered) {
    leaveIsrsAfterRestart(turn, broker);
    turn.emit({ type: 'RegisterBrokerRecord', brokerId: broker.id, brokerEpoch: brokerEpoch(), fenced: true });
  }
  turn.emit({ type: 'BrokerRegistrationChangeRecord', brokerId: broker.id, fenced: false });
  const change = partitionChanger(turn);
  forEachPartition(turn.partitionsWithoutLeader(), (partition) =>
    change(partition, { election: change.electionAllowedByTopic(partition) }),
  );
}

/**
 * The time (ms) at which the controller accepts a new incarnation. While the previous one has a session, the controller
 * answers DUPLICATE_BROKER_REGISTRATION (ClusterControlManager.registerBroker), and the broker asks again.
 */
function registrationMs(view: ClusterView, broker: ClusterNode): number {
  const firstMs = broker.processSinceMs + brokerStartUpMs;
  const { lastContactMs, registered } = broker;
  // `nextRegistrationMs` asks for this time only after the previous incarnation was fenced or unregistered.
  // A controller that was elected after the last heartbeat of that incarnation has no session for it, because a new
  // controller creates sessions only for unfenced brokers.
  const hasSession = registered && lastContactMs >= view.activeController().sinceMs;
  // In earlier releases the session ends when the broker is fenced. In later ones it lasts until its timeout.
  if (!hasSession || !view.profile.keepsSessionAfterCleanStop) return firstMs;
  return Math.max(firstMs, lastContactMs + sessionTimeoutMs(view));
}

/** The controller's value decides. A broker does not read this setting (ControllerServer.startup). */
function sessionTimeoutMs(view: ClusterView): number {
  return controllerSetting(view, 'broker.session.timeout.ms');
}

/**
 * During a controlled shutdown the controller moves the broker's leaders to other brokers, then fences it. If the
 * broker reaches no controller, or controlled.shutdown.enable is false, it just stops its heartbeats.
 */
function controlledShutdown(turn: Turn, node: ClusterNode): void {
  const isControlled = brokerSetting(turn, node, 'controlled.shutdown.enable');
  if (!isControlled || !isConsideredAlive(node) || !node.incarnationRegistered || !reachesController(turn, node.id))
    return;
  const reason: ReplicaReason = { kind: 'stopped', brokers: [node.id] };
  if (leadsAnyPartition(turn, node.id)) {
    turn.emit({ type: 'BrokerRegistrationChangeRecord', brokerId: node.id, fenced: false, inControlledShutdown: true });
    removeFromIsrs(turn, node.id, reason);
  }
  fence(turn, node, reason);
}

/** ReplicationControlManager.handleBrokerFenced. */
function fence(turn: Turn, node: ClusterNode, reason: ReplicaReason): void {
  if (!isConsideredAlive(node)) return;
  removeFromIsrs(turn, node.id, reason);
  turn.emit({ type: 'BrokerRegistrationChangeRecord', brokerId: node.id, fenced: true });
}

/**
 * ReplicationControlManager.handleBrokerUnregistered: removes the broker from every ISR, updates the partitions with
 * the broker in their ELR, and removes its registration. A running process is not notified.
 */
function removeRegistration(turn: Turn, node: ClusterNode): void {
  removeFromIsrs(turn, node.id, { kind: 'unregistered', brokers: [node.id] });
  updateElrsOf(turn, node.id);
  turn.emit({ type: 'UnregisterBrokerRecord', brokerId: node.id });
}

function leadsAnyPartition(turn: Turn, brokerId: number): boolean {
  for (const _ of turn.partitionsOnBroker(brokerId, 'leader')) return true;
  return false;
}
