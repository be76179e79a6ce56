import { hasOldEffect } from '../../../base/oldEffects';
import type { ProcessState } from '../../model/cluster';
import { hasProcess, lastHeartbeatMs } from '../../model/liveness';
import { faultRecord } from '../../model/records';
import type { Turn } from '../../model/turn';
import {
  isZooKeeperEmptied,
  isZooKeeperStopped,
  zooKeeperOutage,
  zooKeeperProcess,
  zooKeeperRestartMeta,
  zooKeeperStartsMeta,
  zooKeeperStoppedMeta,
} from '../../model/zooKeeperState';
import { zooKeeperStartRefusal } from '../nodes';
import { setProcess } from '../processes';
import { electController, syncWithZooKeeper } from './controllerElection';
import { storeFailedStart } from './dataLoss';
import { finishShutdowns, znodeExpiryMs } from './sessions';
import { renewEphemerals } from './znodeChanges';

/** The state of ZooKeeper's process after each signal. */
export const processAfter = { stop: 'stopped', kill: 'killed', pause: 'paused', resume: 'running' } as const;

/** Every command and signal changes ZooKeeper's process through this function. An unchanged state has no effect. */
export function setZooKeeperProcess(turn: Turn, process: ProcessState): void {
  if (process === zooKeeperProcess(turn)) return;
  if (isZooKeeperStopped(turn) && hasProcess({ process })) beginProcess(turn);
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
  if (!isZooKeeperEmptied(turn)) finishShutdowns(turn, outage.sinceMs);
  continueStarts(turn);
  if (turn.controller.isAvailable(turn)) syncWithZooKeeper(turn);
}

function beginProcess(turn: Turn): void {
  turn.setMeta(zooKeeperStartsMeta, String(Number(turn.meta(zooKeeperStartsMeta) ?? 0) + 1));
  if (!hasOldEffect(turn, 'zooKeeperCannotFail')) renewEphemerals(turn);
}

function isUsedByBrokers(turn: Turn): boolean {
  const keepsSessions = !hasOldEffect(turn, 'zooKeeperCannotFail');
  return turn.nodes().some((node) => hasProcess(node) || (keepsSessions && node.registered));
}

/** The clock of a frozen process runs on. So these sessions all end at once, before ZooKeeper reads any heartbeat. */
function endOverdueSessions(turn: Turn, frozenMs: number): void {
  if (isZooKeeperEmptied(turn)) return;
  const overdue = turn.nodes().filter((broker) => {
    const lastContactMs = lastHeartbeatMs(broker, frozenMs);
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
    storeFailedStart(turn, { nodeId: broker.id, ...failure });
    setProcess(turn, broker, 'stopped', { hasExitedWithError: true });
  }
}
