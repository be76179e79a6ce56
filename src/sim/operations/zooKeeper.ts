import { hasOldEffect } from '../../base/oldEffects';
import { fixedCommand, type Message, offeredCommand, offering } from '../../base/text/phrase';
import { isZooKeeper, updateContainer } from '../cluster/containers/storedProject';
import { withoutZooKeeperDir, zooKeeperDirs, zooKeeperDirsMeta } from '../cluster/zookeeper/dataDirs';
import { loseZooKeeperData } from '../cluster/zookeeper/dataLoss';
import { processAfter, setZooKeeperProcess } from '../cluster/zookeeper/process';
import type { ZooKeeperChange } from '../model/actions';
import type { ProcessState } from '../model/cluster';
import { type Container, isUp, projectOf, signalCodes } from '../model/containers';
import { hasProcess } from '../model/liveness';
import type { ClusterView, Turn } from '../model/turn';
import { isZooKeeperEmptied, isZooKeeperStopped, zooKeeperProcess } from '../model/zooKeeperState';
import { startContainer } from './containers';
import { RefusedOperation } from './operation';

const containerAfter = {
  stop: { state: 'exited', exitCode: signalCodes.stopped },
  kill: { state: 'exited', exitCode: signalCodes.killed },
  pause: { state: 'paused' },
  resume: { state: 'running' },
} as const;

/** Changes ZooKeeper, or all its containers. @throws RefusedOperation if its state does not allow the change */
export function changeZooKeeper(turn: Turn, change: ZooKeeperChange): void {
  requireZooKeeper(turn);
  const servers = zooKeeperContainers(turn);
  const hasMinority = isZooKeeperStopped(turn) && servers.some(isUp);
  const problem = stateProblem(hasMinority && change !== 'start' ? 'running' : zooKeeperProcess(turn), change);
  if (problem) throw new RefusedOperation(problem);
  if (change === 'lose-disk') loseDisks(turn, servers);
  else if (change === 'start') start(turn, servers);
  else if (servers.length === 0) setZooKeeperProcess(turn, processAfter[change]);
  else for (const { name } of servers.filter(isUp)) updateContainer(turn, name, containerAfter[change]);
}

/** The containers of the ensemble, also the removed ones. */
export function zooKeeperContainers(view: ClusterView): readonly Container[] {
  return hasOldEffect(view, 'zooKeeperCannotFail') ? [] : (projectOf(view)?.containers.filter(isZooKeeper) ?? []);
}

function start(turn: Turn, servers: readonly Container[]): void {
  if (servers.length === 0) {
    if (zooKeeperDirs(turn).current === undefined && !isZooKeeperEmptied(turn)) loseZooKeeperData(turn);
    return setZooKeeperProcess(turn, 'running');
  }
  for (const server of servers.filter((each) => !isUp(each) && each.state !== 'removed')) startContainer(turn, server);
  if (isZooKeeperStopped(turn))
    throw new RefusedOperation(
      offering('outage', ['Too few containers of ZooKeeper can start. Try: {0}', fixedCommand`docker compose up -d`]),
    );
}

function loseDisks(turn: Turn, servers: readonly Container[]): void {
  const { current } = zooKeeperDirs(turn);
  if (current !== undefined && !isZooKeeperEmptied(turn))
    turn.setMeta(zooKeeperDirsMeta, withoutZooKeeperDir(turn, current));
  loseZooKeeperData(turn);
  for (const { name } of servers) updateContainer(turn, name, { usedDirs: [] });
}

/** @throws RefusedOperation unless the cluster has a ZooKeeper that can fail */
export function requireZooKeeper(view: ClusterView): void {
  const { phase } = view.migration();
  if (phase !== 'not-started' && phase !== 'finalised')
    throw new RefusedOperation(['kafka-lab cannot let ZooKeeper fail while the cluster migrates']);
  if (view.controller.quorum.brokersUseKraft) throw new RefusedOperation(['this cluster has no ZooKeeper']);
}

function stateProblem(process: ProcessState, change: ZooKeeperChange): Message | undefined {
  const name = 'ZooKeeper';
  if (change === 'resume') return process === 'paused' ? undefined : ['{0} is not paused', name];
  const needsProcess = change !== 'start' && change !== 'lose-disk';
  if (!hasProcess({ process })) return needsProcess ? ['{0} is not running', name] : undefined;
  if (change === 'kill') return undefined;
  if (change === 'lose-disk')
    return ['ZooKeeper uses its disk. Kill it first: {0}', offeredCommand('outage', ['zookeeper', 'kill'])];
  if (process === 'paused')
    return [
      'ZooKeeper is paused: {0}, or {1}',
      offeredCommand('recovery', ['fault', 'resume', 'zookeeper']),
      offeredCommand('outage', ['zookeeper', 'kill']),
    ];
  return change === 'start' ? ['{0} is already running', name] : undefined;
}
