import { hasOldEffect } from '../../../base/oldEffects';
import type { ProcessState } from '../../model/cluster';
import { hasProcess } from '../../model/liveness';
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
import { syncWithZooKeeper } from './controllerElection';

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
  if (process === 'running' && outage) reconnectBrokers(turn);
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

/** ZooKeeper has the sessions on its disk, and gives each of them a full timeout. */
function reconnectBrokers(turn: Turn): void {
  turn.setMeta(zooKeeperRestartMeta, String(turn.nowMs));
  for (const broker of turn.nodes()) {
    const hasWaitedToStart = broker.process === 'running' && !broker.incarnationRegistered;
    const failure = hasWaitedToStart && zooKeeperStartRefusal(turn, broker)?.failure;
    if (!failure) continue;
    turn.storeFailure({ kind: 'start', nodeId: broker.id, ...failure });
    setProcess(turn, broker, 'stopped', { hasExitedWithError: true });
  }
  if (turn.controller.isAvailable(turn)) syncWithZooKeeper(turn);
}
