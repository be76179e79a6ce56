import { hasOldEffect } from '../../../base/oldEffects';
import type { NumberSetting } from '../../../base/profiles/settingValues';
import { failure } from '../../../base/protocol/errors';
import { type Message, offeredCommand } from '../../../base/text/phrase';
import { type ClusterNode, noLeader } from '../../model/cluster';
import { brokerConfigText, brokerSetting } from '../../model/effectiveConfig';
import { isLinked, reachesController } from '../../model/linkedNodes';
import { isConsideredAlive } from '../../model/liveness';
import type { ClusterView, SessionControl, Turn } from '../../model/turn';
import { withoutZooKeeperSinceMs, zooKeeperRestartMeta } from '../../model/zooKeeperState';
import { electForShutdownInZooKeeper } from '../../rules/election';
import { failedShutdownMs } from '../../rules/nodes';
import { brokerStartUpMs, setProcess } from '../processes';
import { becomeController, electController, syncWithZooKeeper } from './controllerElection';
import { resumeDeletions } from './deletions';
import { electForOfflinePartitions, loseReplicas, partitionWriter } from './partitionWriter';
import { resumeReassignments } from './reassignment';
import { zxidOf } from './zxids';

/**
 * A broker's session in ZooKeeper, with its znode /brokers/ids/ID. The controller notices when such a znode appears or
 * disappears.
 */
export const zooKeeperSessions: SessionControl = {
  timeoutConfig: 'zookeeper.session.timeout.ms',
  timeoutOwner: (_view, broker) => broker,
  startTimeoutConfig: zooKeeperConnectTimeoutConfig,
  canOpenAndEndSessions: (view) => withoutZooKeeperSinceMs(view) === undefined,
  endMs: znodeExpiryMs,
  // The time at which a running broker gets its znode, or null for never. The condition below is true if this process
  // had registered (`incarnationRegistered`) and a user then deleted its znode. Only a restart or a new session creates
  // the znode again.
  openMs: (_view, { registered, fenced, incarnationRegistered, processSinceMs }) =>
    !registered && fenced && incarnationRegistered ? null : processSinceMs + brokerStartUpMs,

  startProblem(view, broker) {
    return broker.registered ? znodeProblem(view, broker) : undefined;
  },

  open(turn, broker) {
    const brokerEpoch = zxidOf(turn.nextOffset());
    turn.emit({ type: 'RegisterBrokerRecord', brokerId: broker.id, brokerEpoch, fenced: false });
    if (turn.activeController().id === noLeader) becomeController(turn, broker.id, [broker.id]);
    beginEpochsAfterLoss(turn, broker.id);
    if (!turn.controller.isAvailable(turn)) return;
    electForOfflinePartitions(turn);
    resumeReassignments(turn, partitionWriter(turn), (targetReplicas) => targetReplicas.includes(broker.id));
    resumeDeletions(turn);
  },

  end: endSession,

  shutdownWaitMs(view, broker) {
    if (reachesController(view, broker.id)) return 0;
    if (view.profile.shutdownAsksZooKeeper && withoutZooKeeperSinceMs(view) !== undefined) return Infinity;
    return failedShutdownMs({
      count: brokerSetting(view, broker, 'controlled.shutdown.max.retries'),
      attemptMs: isControllerSilent(view, broker) ? brokerSetting(view, broker, 'controller.socket.timeout.ms') : 0,
      backoffMs: brokerSetting(view, broker, 'controlled.shutdown.retry.backoff.ms'),
      pausesAfterLast: view.profile.pausesAfterLastShutdownAttempt && !hasOldEffect(view, 'shutdownSkipsLastPause'),
    });
  },

  shutDown(turn, node) {
    const isControlled =
      isConsideredAlive(node) &&
      brokerSetting(turn, node, 'controlled.shutdown.enable') &&
      reachesController(turn, node.id);
    if (isControlled) controlledShutdown(turn, node);
    setProcess(turn, node, 'stopped');
    // A broker that cannot reach ZooKeeper cannot close its session. The session expires.
    if (node.sessionCutSinceMs === undefined) endSession(turn, turn.node(node.id)!);
  },

  shutdownEndMs: (view) => view.nowMs,

  resume(turn, node) {
    const { id, epoch } = turn.activeController();
    if (withoutZooKeeperSinceMs(turn) !== undefined) return;
    if (id === node.id) return syncWithZooKeeper(turn);
    // The broker now handles the requests to delete replicas that arrived while it was frozen.
    if (turn.controller.isAvailable(turn)) resumeDeletions(turn);
    // A controller that was replaced while it was frozen still sends requests with its old epoch. Brokers refuse them.
    const oldEpoch = lastControllerEpoch(turn, node);
    if (oldEpoch !== undefined && oldEpoch < epoch)
      turn.emit({ type: 'ControllerFencedRecord', brokerId: node.id, epoch: oldEpoch, currentEpoch: epoch });
  },

  removeBroker(turn, broker) {
    if (broker.registered && withoutZooKeeperSinceMs(turn) !== undefined)
      return ['the session of broker {0} cannot end without ZooKeeper', broker.id];
    endSession(turn, broker);
    return undefined;
  },

  unregister: (turn) => failure('UNSUPPORTED_VERSION', turn.profile.messages.unregisterNotSupported),
};

/** The setting after which a starting broker gives up, if it cannot reach ZooKeeper (KafkaServer.initZkClient). */
export function zooKeeperConnectTimeoutConfig(view: ClusterView, broker: ClusterNode): NumberSetting | undefined {
  if (broker.sessionCutSinceMs === undefined) return undefined;
  const name = 'zookeeper.connection.timeout.ms';
  return brokerConfigText(view, broker, name) === undefined ? 'zookeeper.session.timeout.ms' : name;
}

/** Whether a request to the controller gets no answer at all. A port without a process refuses it at once. */
function isControllerSilent(view: ClusterView, broker: ClusterNode): boolean {
  const controller = view.node(view.activeController().id);
  if (!controller || !isLinked(view, broker.id, controller.id)) return true;
  const waitsForZooKeeper = controller.process === 'running' && controller.sessionCutSinceMs !== undefined;
  return controller.process === 'paused' || waitsForZooKeeper;
}

/** The time (ms) at which a broker's ephemeral znode disappears if the broker sends no more heartbeats. */
export function znodeExpiryMs(view: ClusterView, broker: ClusterNode): number {
  const restartMs = Number(view.meta(zooKeeperRestartMeta) ?? Number.NEGATIVE_INFINITY);
  return Math.max(broker.lastContactMs, restartMs) + brokerSetting(view, broker, 'zookeeper.session.timeout.ms');
}

/** kafka-lab's own error message for a broker that starts while the znode of its previous process still exists. */
export function znodeProblem(view: ClusterView, broker: ClusterNode): Message {
  const remainingSeconds = Math.ceil((znodeExpiryMs(view, broker) - view.nowMs) / 1000);
  const reason: Message = ['its old session still holds /brokers/ids/{0} in ZooKeeper (NodeExists)', broker.id];
  const advice: Message = [
    'It expires in {0} s: {1}',
    remainingSeconds,
    offeredCommand('recovery', ['clock', 'advance', `${remainingSeconds}s`]),
  ];
  return ['broker {0} cannot start: {1}', broker.id, ['{0}. {1}', reason, advice]];
}

/**
 * Ends a broker's session and removes its znodes. If /controller was one of them, the brokers elect another controller.
 * Otherwise the controller, if it is available, takes the broker's replicas offline (`loseReplicas`).
 */
function endSession(turn: Turn, { id, registered }: ClusterNode): void {
  if (!registered) return;
  turn.emit({ type: 'UnregisterBrokerRecord', brokerId: id });
  if (turn.activeController().id === id) electController(turn);
  else if (turn.controller.isAvailable(turn)) loseReplicas(turn, id);
}

/** A user deletes /brokers/ids/ID. The controller treats the broker as dead, even if it is the controller itself. */
export function deleteRegistration(turn: Turn, brokerId: number): void {
  turn.emit({ type: 'UnregisterBrokerRecord', brokerId, byHand: true });
  if (turn.controller.isAvailable(turn)) loseReplicas(turn, brokerId);
}

/**
 * ZooKeeper is back, so the controller handles the requests of the brokers that gave up their controlled shutdown since
 * `sinceMs`. If the controller was stopped itself, its process has waited for that, and now closes its session.
 */
export function finishShutdowns(turn: Turn, sinceMs: number): void {
  const stopped = turn
    .nodes()
    .filter(
      (broker) =>
        broker.process === 'stopped' &&
        broker.processSinceMs > sinceMs &&
        isConsideredAlive(broker) &&
        !turn.lastProcessRecord(broker.id)?.hasExitedWithError &&
        brokerSetting(turn, broker, 'controlled.shutdown.enable'),
    );
  const controller = stopped.find(({ id }) => id === turn.activeController().id);
  if (!controller && !turn.controller.isAvailable(turn)) return;
  for (const broker of stopped) if (broker.controllerCutSinceMs === undefined) controlledShutdown(turn, broker);
  if (controller) endSession(turn, controller);
}

/** Controlled shutdown: leaders move to other brokers, then the broker leaves the ISRs. */
function controlledShutdown(turn: Turn, broker: ClusterNode): void {
  const stateWriter = partitionWriter(turn, /* stoppingId */ broker.id);
  stateWriter.forEachOn(broker.id, 'in-sync', (partition) => {
    if (partition.replicas.length === 1) return;
    if (partition.leader === broker.id) {
      stateWriter.write(partition, electForShutdownInZooKeeper(partition, stateWriter.onlineIn(partition)));
    } else if (partition.isr.length > 1) {
      stateWriter.removeFromIsr(partition, broker.id);
    }
  });
}

/** The controller epoch of a broker that was controller at its last heartbeat; undefined if it was not. */
export function lastControllerEpoch(view: ClusterView, node: ClusterNode): number | undefined {
  let oldEpoch: number | undefined;
  for (const { record, timeMs } of view.history(['ControllerChangeRecord'])) {
    if (timeMs > node.lastContactMs || record.type !== 'ControllerChangeRecord') break;
    oldEpoch = record.controllerId === node.id ? record.epoch : undefined;
  }
  return oldEpoch;
}

/**
 * If no controller has noticed that a broker was down, Kafka lets it lead on in the same epoch, even if it has lost
 * records. Here the epoch grows, because an epoch and an offset must identify one record.
 */
function beginEpochsAfterLoss(turn: Turn, brokerId: number): void {
  for (const partition of turn.partitionsWithBatches()) {
    if (partition.leader !== brokerId) continue;
    const { topicKey, leaderEpoch: epoch } = partition;
    const whole = { startOffset: 0, endOffset: Number.MAX_SAFE_INTEGER };
    const lastWritten = turn.batchPositionAt('last', { topicKey, partition: partition.partition, epoch, ...whole });
    const endOffset = turn.replicaLogs(partition).get(brokerId)?.endOffset ?? 0;
    if (lastWritten && lastWritten.lastOffset >= endOffset)
      partitionWriter(turn).write(partition, { leader: brokerId });
  }
}
