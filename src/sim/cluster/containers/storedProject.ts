import { type Container, type Project, projectMeta, projectOf } from '../../model/containers';
import { hasProcess } from '../../model/liveness';
import type { Turn } from '../../model/turn';
import { zooKeeperStoppedMeta } from '../../model/zooKeeperState';

/** Stores the project. ZooKeeper runs while a majority of its containers runs. */
export function storeProject(turn: Turn, project: Project): void {
  turn.setMeta(projectMeta, JSON.stringify(project));
  // A file for KRaft may still have a ZooKeeper that no broker uses.
  const usesZooKeeper = 'zookeeper.connect' in turn.profile.serverProperties;
  if (!usesZooKeeper || !project.containers.some(isZooKeeper)) return;
  // No broker runs in a cluster whose ZooKeeper is stopped. So brokers do not notice that its container is replaced.
  const isRunning = hasZooKeeperMajority(project.containers) || turn.nodes().some(hasProcess);
  turn.setMeta(zooKeeperStoppedMeta, isRunning ? undefined : 'true');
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

/** Whether more than half of the ensemble's servers run. */
export function hasZooKeeperMajority(containers: readonly Container[]): boolean {
  const servers = containers.filter(isZooKeeper);
  return 2 * servers.filter(({ state }) => state === 'running').length > servers.length;
}
