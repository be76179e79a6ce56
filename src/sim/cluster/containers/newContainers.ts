import { storedSettings } from '../../../base/secrets/storedSettings';
import {
  type Container,
  type ContainerSpec,
  generatedHostName,
  isUp,
  type Project,
  profilesOf,
  projectOf,
  splitContainer,
} from '../../model/containers';
import { isController } from '../../model/liveness';
import type { ClusterView, Turn } from '../../model/turn';
import { isZooKeeperEmptied } from '../../model/zooKeeperState';
import { configuredId, roleIn } from '../configs/checkNodeFile';
import { isAwaited } from '../servers/firstQuorum';
import { voterIds } from './containerNodes';
import { isZooKeeper, storeProject } from './storedProject';
import { clusterMetadataDir, dirsAfterReplacement, loseLogs } from './volumes';

/** What `docker compose up` does with a container before it starts it. */
export type Creation = 'created' | 'recreated' | 'unchanged';

/** The container that a service has, or had before its removal. Its name may have changed in the file. */
export function predecessorOf(containers: readonly Container[], spec: ContainerSpec): Container | undefined {
  const isOnlyOne = containers.filter(({ service }) => service === spec.service).length === 1;
  return (
    containers.find(({ name }) => name === spec.name) ??
    containers.find(({ service }) => isOnlyOne && service === spec.service && !/[-_]\d+$/.test(spec.name))
  );
}

/** A change of these fields needs no new container. Older releases stored some of them differently, or not at all. */
const uncomparedFields = [
  'line',
  'origins',
  'bootstraps',
  'jmxPort',
  'hasHealthCheck',
  'isRandom',
  'links',
  'dependsOn',
  'reason',
  'cause',
];

/** Compares a container with its description in the compose file. Moved lines are no change. */
export function creationOf(old: Container | undefined, spec: ContainerSpec): Creation {
  if (!old || old.state === 'removed') return 'created';
  const text = (value: object) =>
    JSON.stringify(value, (key, each: unknown) => {
      if (uncomparedFields.includes(key)) return undefined;
      if (key === 'mounts') return (each as ContainerSpec['mounts']).filter(({ source }) => source !== undefined);
      const isRecord = typeof each === 'object' && each !== null && !Array.isArray(each);
      return isRecord ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1))) : each;
    });
  return text(splitContainer(old).spec) === text(storedSpec(spec)) ? 'unchanged' : 'recreated';
}

function storedSpec(spec: ContainerSpec): ContainerSpec {
  const { program } = spec;
  if (program.kind !== 'kafka') return spec;
  const trimmed = Object.entries(program.properties).map(([name, value]) => [name, value.trim()] as const);
  return { ...spec, program: { ...program, properties: storedSettings(Object.fromEntries(trimmed)) } };
}

/** Stores the containers of a compose file. The containers that they replace must be stopped. */
export function addContainers(turn: Turn, project: Project<ContainerSpec>, names: readonly string[]): void {
  const existing = projectOf(turn)?.containers ?? [];
  const usedIps = new Set(existing.map(({ ip }) => ip));
  const containers = project.containers.map((spec): Container => {
    const old = predecessorOf(existing, spec);
    const isChosen = names.includes(spec.name);
    if (old && creationOf(old, spec) === 'unchanged') return withLinesOf(old, spec);
    if (old && !isChosen) return old;
    const usedDirs = old ? dirsAfterReplacement(old, spec) : [];
    if (old) loseLogs(turn, old, usedDirs);
    const { nowMs } = turn;
    const identity = {
      ip: old?.ip ?? takeIp(usedIps),
      nodeId: old?.nodeId,
      usedDirs,
      earlierClusterId: old?.earlierClusterId,
    };
    // A container that is not created yet is stored as removed, so that the addresses of the others can be checked.
    return {
      ...storedSpec(spec),
      ...identity,
      state: isChosen ? 'created' : 'removed',
      createdMs: nowMs,
      sinceMs: nowMs,
    };
  });
  const continued = new Set(project.containers.map((spec) => predecessorOf(existing, spec)));
  // A service whose profile is not active keeps its volumes.
  const isKept = ({ state, service }: Container) => state !== 'removed' || profilesOf(project, service) !== undefined;
  const orphans = existing.filter((each) => !continued.has(each) && isKept(each));
  storeProject(turn, { ...project, containers: [...containers, ...orphans] });
}

function withLinesOf(old: Container, spec: ContainerSpec): Container {
  const { exit } = old;
  const origin = spec.program.kind === 'kafka' ? spec.program.origins[exit?.setting ?? ''] : undefined;
  const line = spec.exitsAtStart?.line ?? origin?.line ?? spec.line;
  return { ...storedSpec(spec), ...splitContainer(old).own, exit: exit && { ...exit, line } };
}

function takeIp(usedIps: Set<string>): string {
  // The first address of the network belongs to this computer.
  for (let number = 2; ; number++) {
    const ip = `172.18.${number >> 8}.${number & 255}`;
    if (usedIps.has(ip)) continue;
    usedIps.add(ip);
    return ip;
  }
}

/**
 * Whether `docker compose up` cannot continue the present cluster: no container keeps its metadata and no broker
 * with ZooKeeper goes on, or the quorum or the role of a node changes.
 * @param names the containers that it creates or replaces; default: all
 */
export function needsNewCluster(
  view: ClusterView,
  project: Project<ContainerSpec>,
  names?: readonly string[],
): boolean {
  const existing = projectOf(view)?.containers ?? [];
  const chosen = project.containers.filter(({ name }) => names?.includes(name) ?? true);
  const controllerIds = view.nodes().flatMap((node) => (isController(node) ? node.id : []));
  const changesQuorum = (spec: ContainerSpec): boolean => {
    const { program } = spec;
    if (program.kind !== 'kafka' || creationOf(predecessorOf(existing, spec), spec) === 'unchanged') return false;
    const role = roleIn(program.properties);
    const node = view.node(configuredId(program.properties));
    if (node && !isAwaited(node) && node.role !== role) return true;
    return role !== 'broker' && voterIds(program.properties, project.containers).join() !== controllerIds.join();
  };
  const goesOnAsBroker = (spec: ContainerSpec): boolean => {
    const old = predecessorOf(existing, spec);
    return old?.nodeId !== undefined && isUp(old) && (!chosen.includes(spec) || creationOf(old, spec) === 'unchanged');
  };
  const outlivesZooKeeper = controllerIds.length === 0 && project.containers.some(goesOnAsBroker);
  return !(keepsMetadata(existing, project, names) || outlivesZooKeeper) || chosen.some(changesQuorum);
}

/** Whether ZooKeeper or a controller has the cluster's metadata after `docker compose up`. */
export function keepsMetadata(
  existing: readonly Container[],
  project: Project<ContainerSpec>,
  names?: readonly string[],
): boolean {
  return existing.some((old) => {
    const spec = project.containers.find((each) => predecessorOf(existing, each) === old);
    // The volume of a service that the file does not have is not mounted.
    if (!spec && !isUp(old)) return false;
    const isReplaced = spec && (names?.includes(spec.name) ?? true) && creationOf(old, spec) !== 'unchanged';
    return (isReplaced ? dirsAfterReplacement(old, spec) : old.usedDirs).includes(clusterMetadataDir(old) ?? '');
  });
}

/** The directories of a container in which an earlier cluster has left its id. */
export type EarlierData = Pick<Container, 'name' | 'usedDirs' | 'earlierClusterId'>;

/** What the brokers of a project find in their volumes, if ZooKeeper has lost its data. */
export function earlierData(
  view: ClusterView,
  project: Project<ContainerSpec>,
  names: readonly string[],
): readonly EarlierData[] {
  const existing = projectOf(view)?.containers ?? [];
  if (!existing.some(isZooKeeper) || keepsMetadata(existing, project, names)) return [];
  const found: EarlierData[] = [];
  for (const spec of project.containers) {
    const old = predecessorOf(existing, spec);
    if (!old || spec.program.kind !== 'kafka' || spec.program.properties['process.roles']) continue;
    const isSameContainer = isZooKeeperEmptied(view) && creationOf(old, spec) === 'unchanged';
    // In Docker, each container gets another host name, and so another directory.
    const usedDirs = isSameContainer
      ? old.usedDirs
      : dirsAfterReplacement(old, spec).filter((dir) => !dir.includes(generatedHostName(old.name)));
    const earlierClusterId = old.earlierClusterId ?? view.clusterId;
    if (usedDirs.length > 0) found.push({ name: spec.name, usedDirs, earlierClusterId });
  }
  return found;
}
