import { hasOldEffect } from '../../../base/oldEffects';
import type { ProcessState } from '../../model/cluster';
import { type Container, isUp, type Project, projectMeta, projectOf, signalCodes } from '../../model/containers';
import { hasProcess } from '../../model/liveness';
import type { ClusterView, Turn } from '../../model/turn';
import { isZooKeeperEmptied, isZooKeeperStopped, zooKeeperProcess } from '../../model/zooKeeperState';
import { loseZooKeeperData } from '../zookeeper/dataLoss';
import { setZooKeeperProcess } from '../zookeeper/process';

/** Stores the project. ZooKeeper runs while a majority of its containers runs. */
export function storeProject(turn: Turn, project: Project): void {
  turn.setMeta(projectMeta, JSON.stringify(project));
  // A file for KRaft may still have a ZooKeeper that no broker uses.
  const usesZooKeeper = 'zookeeper.connect' in turn.profile.serverProperties;
  const servers = project.containers.filter(isZooKeeper);
  if (!usesZooKeeper || servers.length === 0) return;
  const process = ensembleProcess(turn, servers);
  const hasBrokers = turn.nodes().some(hasProcess);
  if (hasOldEffect(turn, 'zooKeeperCannotFail'))
    return setZooKeeperProcess(turn, process === 'running' || hasBrokers ? 'running' : 'stopped');
  setZooKeeperProcess(turn, process);
  // Without running brokers, the next `docker compose up` begins a new cluster instead.
  if (hasBrokers && !isZooKeeperEmptied(turn) && servers.every(({ usedDirs }) => usedDirs.length === 0))
    loseZooKeeperData(turn);
}

function ensembleProcess(view: ClusterView, servers: readonly Container[]): ProcessState {
  const isMajority = ({ length }: readonly Container[]) => 2 * length > servers.length;
  if (isMajority(servers.filter(({ state }) => state === 'running'))) return 'running';
  if (isMajority(servers.filter(isUp))) return 'paused';
  if (isZooKeeperStopped(view)) return zooKeeperProcess(view);
  const isKilledNow = ({ exitCode, sinceMs }: Container) => exitCode === signalCodes.killed && sinceMs === view.nowMs;
  return servers.some(isKilledNow) ? 'killed' : 'stopped';
}

/** Changes fields of a container. A new `state` begins now. */
export function updateContainer(turn: Turn, name: string, changes: Partial<Container>): void {
  const project = projectOf(turn)!;
  const newState = changes.state && { sinceMs: turn.nowMs, exit: undefined, exitCode: undefined };
  const containers = project.containers.map((each) =>
    each.name === name ? { ...each, ...newState, ...changes } : each,
  );
  storeProject(turn, { ...project, containers });
}

/** Whether a container is a server of the ZooKeeper ensemble. */
export function isZooKeeper({ program }: Pick<Container, 'program'>): boolean {
  return program.kind === 'zookeeper';
}
