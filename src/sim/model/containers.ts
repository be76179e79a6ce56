import { javaStringHash } from '../../base/jvm/hashOrder';
import { LimitReached } from '../../base/jvm/limit';
import { english, fixedCommand, type Message } from '../../base/text/phrase';
import type { ClusterNode } from './cluster';
import type { ClusterState } from './clusterState';
import type { Finding, ProjectFiles, StartExit } from './composeFile';
import { hostKind } from './listeners';

/** A port of this computer that Docker forwards to a port of a container. */
export interface PublishedPort {
  readonly hostPort: number;
  readonly containerPort: number;
  /** The address of this computer at which the port is open. Missing for all addresses. */
  readonly hostIp?: string | undefined;
  /** The file names no port of this computer, so Docker chooses one. */
  readonly isRandom?: boolean | undefined;
  /** The line of the compose file. */
  readonly line?: number | undefined;
}

/** The side of a published port that is on this computer. */
export type HostPort = Pick<PublishedPort, 'hostPort' | 'hostIp'>;

/** Whether two containers cannot publish these ports at the same time. */
export function isSamePort(one: HostPort, other: HostPort): boolean {
  return one.hostPort === other.hostPort && (!one.hostIp || !other.hostIp || one.hostIp === other.hostIp);
}

/** A directory of a container that is stored outside of it. */
export interface Mount {
  readonly path: string;
  /**
   * A volume's name, or a folder of this computer (it has a slash). Missing for an anonymous volume, which outlives the
   * replacement of its container but not its removal.
   */
  readonly source?: string | undefined;
}

/** Where an image has Kafka's tools. */
export interface ImageTools {
  readonly folder: string;
  readonly suffix: '' | '.sh';
  readonly isOnPath: boolean;
}

/** A broker, a controller, or both. */
export interface KafkaProgram {
  readonly kind: 'kafka';
  /** The server.properties that the image's script writes. */
  readonly properties: ClusterNode['properties'];
  /** Where the compose file has a setting, by the setting's name. `variable` is the name in `environment`. */
  readonly origins: Readonly<Record<string, { readonly line: number; readonly variable?: string | undefined }>>;
  /** KRaft: the id with which the script formats the storage. Without it, the node accepts the cluster's id. */
  readonly clusterId?: string | undefined;
}

/** A server of the ZooKeeper ensemble. All servers share one set of znodes. */
export interface ZooKeeperProgram {
  readonly kind: 'zookeeper';
  readonly port: number;
  readonly dataDir: string;
}

/** What a container runs. 'tools': it only waits for `docker exec`. 'other': a program that is not simulated. */
export type ContainerProgram = KafkaProgram | ZooKeeperProgram | { readonly kind: 'tools' | 'other' };

/** Why a container's process has ended by itself. */
export interface ContainerExit {
  readonly code: number;
  /** The explanation for the user. */
  readonly reason: Message;
  /** What the image's script prints. Missing if Kafka itself exits. */
  readonly output?: string | undefined;
  /** The Kafka setting that causes the exit. */
  readonly setting?: string | undefined;
  /** The line of the compose file. */
  readonly line?: number | undefined;
}

/** The addresses of brokers that a client's environment or command names. */
export interface Bootstrap {
  /** As in the file, such as "k1:9092,k2:9092". */
  readonly servers: string;
  /** Set if `servers` is the whole value of a variable in `environment`. */
  readonly variable?: string | undefined;
  readonly line: number;
}

/** A container as a compose file describes it. */
export interface ContainerSpec {
  readonly name: string;
  readonly service: string;
  /** With its tag, as in the file. */
  readonly image: string;
  /** The maker of the image, such as "confluent". */
  readonly family?: string | undefined;
  /** What `hostname` prints. A listener without a host advertises it. */
  readonly hostName: string;
  /** The names that resolve to the container besides `name`, `service` and `hostName`. */
  readonly aliases: readonly string[];
  /** Containers reach each other only in a common network. Missing for the project's default network. */
  readonly networks?: readonly string[] | undefined;
  /** `network_mode: host`: the container has the ports and the `localhost` of this computer. */
  readonly usesHostNetwork?: boolean | undefined;
  /** `links`: the services that this container reaches under other names, by the name in lower case. */
  readonly links?: Readonly<Record<string, string>> | undefined;
  /** `network_mode: service:`: the name of the container whose address, ports and `localhost` this one shares. */
  readonly sharesNetworkOf?: string | undefined;
  readonly ports: readonly PublishedPort[];
  readonly mounts: readonly Mount[];
  /** Missing if the image has no tools of Kafka. */
  readonly tools?: ImageTools | undefined;
  readonly program: ContainerProgram;
  /** The services that `docker compose up` starts with this one. */
  readonly dependsOn?: readonly string[] | undefined;
  /** Set for a client of Kafka. */
  readonly bootstraps?: readonly Bootstrap[] | undefined;
  /** The variable JMX_PORT. Kafka holds this port, and a tool in the same container tries to open it too. */
  readonly jmxPort?: number | undefined;
  readonly hasHealthCheck?: boolean | undefined;
  readonly exitsAtStart?: StartExit | undefined;
  /** The line of the compose file at which the service begins. */
  readonly line: number;
}

/** A container's state in Docker's words. A 'removed' container is remembered for its volumes. */
export type ContainerState = 'created' | 'running' | 'paused' | 'exited' | 'removed';

export interface Container extends ContainerSpec {
  readonly ip: string;
  /** Missing if it runs no Kafka, or if Kafka has never accepted its settings. */
  readonly nodeId?: number | undefined;
  readonly state: ContainerState;
  /** The directories that have data. */
  readonly usedDirs: readonly string[];
  /** Set if `usedDirs` have the data of an earlier cluster, whose ZooKeeper had no volume. */
  readonly earlierClusterId?: string | undefined;
  /** Cluster time (ms) of its creation. */
  readonly createdMs: number;
  /** Cluster time (ms) of the last change of `state`. */
  readonly sinceMs: number;
  /** Set in the state 'exited'. */
  readonly exitCode?: number | undefined;
  /** Set in the state 'exited', if the last start has failed. */
  readonly exit?: ContainerExit | undefined;
  /** `docker network disconnect` has cut its links. */
  readonly isDisconnected?: boolean | undefined;
}

/** A container that is not stored, because it lasts only as long as its command. */
export function temporaryContainer(name: string, network: string): Container {
  const place = network === 'host' ? { usesHostNetwork: true } : { networks: [network] };
  const names = { name, service: name, image: '', hostName: generatedHostName(name), aliases: [], ip: '172.18.0.200' };
  const state = { state: 'running', usedDirs: [], createdMs: 0, sinceMs: 0 } as const;
  return { ...names, ...place, ...state, ports: [], mounts: [], program: { kind: 'tools' }, line: 0 };
}

/** The networks of a container, as the compose file calls them. */
export function networksOf({ networks = ['default'] }: ContainerSpec): readonly string[] {
  return networks;
}

/** A container's description and its state, each without the fields of the other. */
export function splitContainer(container: Container): {
  spec: ContainerSpec;
  own: Omit<Container, keyof ContainerSpec>;
} {
  const { ip, nodeId, state, usedDirs, earlierClusterId, createdMs, sinceMs, exitCode, exit, isDisconnected, ...spec } =
    container;
  return {
    spec,
    own: { ip, nodeId, state, usedDirs, earlierClusterId, createdMs, sinceMs, exitCode, exit, isDisconnected },
  };
}

/** The containers of one compose file. */
export interface Project<Member extends ContainerSpec = Container> extends ProjectFiles {
  readonly name: string;
  readonly findings?: readonly Finding[] | undefined;
  readonly containers: readonly Member[];
  /** The profiles of the services that need one, unless COMPOSE_PROFILES has enabled them. */
  readonly optionalServices?: Readonly<Record<string, readonly string[]>> | undefined;
  /** The networks to which the file gives a `name`, or which are external. Others begin with the project's name. */
  readonly networkNames?: Readonly<Record<string, string>> | undefined;
}

/** The profiles of which one must be active for a service. Undefined if it needs none. */
export function profilesOf(
  { optionalServices = {} }: Project<ContainerSpec>,
  service: string,
): readonly string[] | undefined {
  return Object.hasOwn(optionalServices, service) ? optionalServices[service] : undefined;
}

/** The name of the value in `view.meta` that has the `Project` as JSON. */
export const projectMeta = 'composeProject';

type ProjectView = Pick<ClusterState, 'meta' | 'node'>;

/** The cluster's project, with its removed containers. Undefined if the cluster did not come from a compose file. */
export function projectOf(view: ProjectView): Project | undefined {
  const json = view.meta(projectMeta);
  if (json === undefined) return undefined;
  const project = parseProject(json);
  return { ...project, containers: project.containers.map((each) => withNodeState(view, each)) };
}

function parseProject(json: string): Project {
  try {
    const project = JSON.parse(json) as Project;
    if (project.containers.every(({ program, ports }) => program && ports)) return project;
  } catch {
    // The message below covers each kind of damage.
  }
  throw new LimitReached(english(damagedProjectMessage('JSON')));
}

/** @param field the place of the damage */
export function damagedProjectMessage(field: string): Message {
  return [
    'The stored compose file is damaged ({0}). Read it again: {1}',
    field,
    fixedCommand`kafka-lab init --force --compose FILE`,
  ];
}

/** A started container has the state of its node, because faults and `kafka-lab broker` also change the process. */
function withNodeState(view: ProjectView, container: Container): Container {
  const node = container.nodeId === undefined ? undefined : view.node(container.nodeId);
  if (!node) return container;
  const { process, processSinceMs: sinceMs } = node;
  if (process === 'running' || process === 'paused')
    return { ...container, state: process, sinceMs, exit: undefined, exitCode: undefined };
  if (!isUp(container) && sinceMs <= container.sinceMs) return container;
  return { ...container, state: 'exited', sinceMs, exit: undefined, exitCode: exitCodeOf(node) };
}

/** The exit codes of a process after SIGKILL and SIGTERM. */
export const signalCodes = { killed: 137, stopped: 143 } as const;

/** A broker that has stopped without any contact to the controller has given up its start. */
function exitCodeOf({ process, lastContactMs, processSinceMs }: ClusterNode): number {
  if (process === 'killed') return signalCodes.killed;
  return lastContactMs < processSinceMs ? 1 : signalCodes.stopped;
}

/** The containers that exist, in the order of the compose file. */
export function containersOf(view: ProjectView): readonly Container[] {
  return projectOf(view)?.containers.filter(({ state }) => state !== 'removed') ?? [];
}

/** The container with this name. A service's name does not count. */
export function containerNamed(view: ProjectView, name: string): Container | undefined {
  return containersOf(view).find((each) => each.name === name);
}

export function containerOfNode(view: ProjectView, nodeId: number): Container | undefined {
  return containersOf(view).find((each) => each.nodeId === nodeId);
}

/** False for a node of a compose file that no container runs any more. */
export function isInNetwork(view: ProjectView, nodeId: number): boolean {
  return !projectOf(view) || containerOfNode(view, nodeId) !== undefined;
}

/** Whether the container's process exists. It may be paused. */
export function isUp({ state }: Container): boolean {
  return state === 'running' || state === 'paused';
}

/** The names that resolve to a container, in lower case. */
export function hostNamesOf({ name, service, hostName, aliases }: ContainerSpec): readonly string[] {
  return [...new Set([hostName, service, name, ...aliases].map((each) => each.toLowerCase()))];
}

/** Docker's host name of a container is the beginning of its random id. Ours depends only on the name. */
export function generatedHostName(name: string): string {
  const hex = (text: string) => (Math.imul(javaStringHash(text), 0x9e3779b1) >>> 0).toString(16).padStart(8, '0');
  return `c${hex(name)}${hex(`${name}/`)}`.slice(0, 12);
}

/** Whether an advertised host may be this computer: a public name, or an IP address of any network. */
export function mayBeComputer(host: string): boolean {
  const kind = hostKind(host);
  return kind === 'public' || (kind === 'inner' && /^[\d.]+$/.test(host));
}
