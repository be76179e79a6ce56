import { hasOldEffect } from '../../../base/oldEffects';
import type { ProcessState } from '../../model/cluster';
import { hasProcess, isHeartbeating } from '../../model/liveness';
import { faultRecord } from '../../model/records';
import type { Turn } from '../../model/turn';
import {
  isZooKeeperEmptied,
  withoutZooKeeperSinceMs,
  zooKeeperOutage,
  zooKeeperProcess,
  zooKeeperRestartMeta,
  zooKeeperStoppedMeta,
} from '../../model/zooKeeperState';
import { zooKeeperStartRefusal } from '../nodes';
import { setProcess } from '../processes';
import { electController, syncWithZooKeeper } from './controllerElection';
import { znodeExpiryMs } from './sessions';

/** Every command and signal changes ZooKeeper's process through this function. An unchanged state has no effect. */
export function setZooKeeperProcess(turn: Turn, process: ProcessState): void {
  if (process === zooKeeperProcess(turn)) return;
  const outage = zooKeeperOutage(turn);
  const isUnnoticed = !outage && !hasProcess({ process }) && !isUsedByBrokers(turn);
  turn.setMeta(zooKeeperStoppedMeta, isUnnoticed ? 'true' : undefined);
  if (outage) {
    const end = faultRecord({ kind: 'zookeeper-down', process: outage.process }, null);
    turn.emit(process === 'running' ? end : { ...end, isReplaced: true });
  }
  if (process !== 'running' && !isUnnoticed)
    turn.emit(faultRecord({ kind: 'zookeeper-down', process }, outage?.sinceMs ?? turn.nowMs));
  if (process !== 'running' || !outage) return;
  // A new process reads the sessions from its disk, and gives each of them a full timeout.
  if (outage.process === 'paused') endOverdueSessions(turn, outage.sinceMs);
  else turn.setMeta(zooKeeperRestartMeta, String(turn.nowMs));
  continueStarts(turn);
  if (turn.controller.isAvailable(turn)) syncWithZooKeeper(turn);
}

/** ZooKeeper's process must have ended. */
export function loseZooKeeperData(turn: Turn): void {
  if (isZooKeeperEmptied(turn)) return;
  turn.emit(faultRecord({ kind: 'zookeeper-emptied' }, withoutZooKeeperSinceMs(turn) ?? turn.nowMs));
}

function isUsedByBrokers(turn: Turn): boolean {
  const keepsSessions = !hasOldEffect(turn, 'zooKeeperCannotFail');
  return turn.nodes().some((node) => hasProcess(node) || (keepsSessions && node.registered));
}

/** The clock of a frozen process runs on. So these sessions all end at once, before ZooKeeper reads any heartbeat. */
function endOverdueSessions(turn: Turn, frozenMs: number): void {
  if (isZooKeeperEmptied(turn)) return;
  const overdue = turn.nodes().filter((broker) => {
    const lastContactMs = isHeartbeating(broker) ? frozenMs : Math.min(broker.lastContactMs, frozenMs);
    return broker.registered && znodeExpiryMs(turn, { ...broker, lastContactMs }) <= turn.nowMs;
  });
  for (const { id } of overdue) turn.emit({ type: 'UnregisterBrokerRecord', brokerId: id });
  if (overdue.some(({ id }) => id === turn.activeController().id)) electController(turn);
}

/** The brokers that were started meanwhile now reach ZooKeeper. Those that do not exit register in a due event. */
function continueStarts(turn: Turn): void {
  for (const broker of turn.nodes()) {
    const hasWaitedToStart = broker.process === 'running' && !broker.incarnationRegistered;
    const failure = hasWaitedToStart && zooKeeperStartRefusal(turn, broker)?.failure;
    if (!failure) continue;
    turn.storeFailure({ kind: 'start', nodeId: broker.id, ...failure });
    setProcess(turn, broker, 'stopped', { hasExitedWithError: true });
  }
}
