import type { Address } from '../../base/protocol/network';
import type { ClusterNode } from './cluster';
import { type Container, hostNamesOf, isUp, mayBeComputer, networksOf, projectOf } from './containers';
import { hostKind, parseListeners } from './listeners';
import {
  acceptsConnectionVia,
  computerIp,
  computerName,
  type DeadEnd,
  ipLiteralOf,
  type NetworkInterface,
} from './network';
import { withOldAddresses } from './oldAddresses';
import type { ClusterView } from './turn';

/** Where a connection begins. 'inside' is a container that is in all networks and has no name. */
export type NetworkOrigin = Container | 'here' | 'inside' | 'outside';

/** An open port of a container. */
export interface Socket {
  readonly container: Container;
  /** The name of Kafka's listener. Missing for ZooKeeper's port. */
  readonly listenerName?: string;
}

/** The result of connecting to an address. */
export interface SocketRoute {
  readonly ip: string | undefined;
  readonly end: Socket | DeadEnd;
}

/** The addresses that this computer has in Docker's default network, and in the project's network. */
const gatewayIps = ['172.17.0.1', '172.18.0.1'];

/** The containers of a cluster from a compose file; undefined for any other cluster. */
export function projectContainers(view: ClusterView): readonly Container[] | undefined {
  // Each node of a project has a container. So most clusters need no query.
  const [node] = view.nodes();
  return node && node.container === undefined ? undefined : projectOf(view)?.containers;
}

/** The network of a cluster from a compose file; undefined for any other cluster. */
export function containerNetworkOf(view: ClusterView): ContainerNetwork | undefined {
  const containers = projectContainers(view);
  return containers && new ContainerNetwork(view, containers);
}

/** The host at which other nodes and tools connect to a controller. */
export function controllerHost(view: ClusterView, node: ClusterNode): string {
  return containerNetworkOf(view)?.containerOf(node)?.hostName ?? node.host;
}

/** Docker's names and published ports for the containers of a compose file. */
export class ContainerNetwork {
  constructor(
    private readonly view: ClusterView,
    private readonly containers: readonly Container[],
    private readonly nodes = view.nodes(),
  ) {}

  named(name: string): Container | undefined {
    return this.containers.find((each) => each.name === name);
  }

  containerOf({ id }: Pick<ClusterNode, 'id'>): Container | undefined {
    return this.containers.find(({ nodeId }) => nodeId === id);
  }

  /** The container whose names, address and ports a container has: itself, unless it has `network_mode: service:`. */
  ownerOf(container: Container): Container {
    return this.containers.find(({ name }) => name === container.sharesNetworkOf) ?? container;
  }

  /**
   * The socket at an address. Its process may be down.
   * @param assumesAllRun true lets the names of stopped containers resolve, to test whether an address is right
   */
  route(origin: NetworkOrigin, { host: rawHost, port }: Address, assumesAllRun: boolean): SocketRoute {
    const host = rawHost.toLowerCase();
    const kind = hostKind(host);
    const ip = ipLiteralOf(host);
    const container = typeof origin === 'object' ? this.ownerOf(origin) : undefined;
    const from = container?.usesHostNetwork ? 'here' : (container ?? origin);
    if (kind === 'loopback' || kind === 'any' || (from === 'here' && host === container?.hostName)) {
      const own = typeof from === 'object' ? this.socketOf(from, port, 'loopback') : undefined;
      const end = from === 'here' ? (this.socketOnComputer(port, 'loopback') ?? 'closed-port') : own;
      return { ip: ip ?? '127.0.0.1', end: end ?? 'own-localhost' };
    }
    const linkedService = container?.links?.[host];
    const named = this.containers
      .filter((each) => each.sharesNetworkOf === undefined)
      .filter(
        (each) => each.ip === host || each.service === linkedService || (!ip && hostNamesOf(each).includes(host)),
      );
    const visible = named.filter((each) => sharesNetwork(from, each) && (assumesAllRun || isUp(each)));
    // A container finds its own host name in /etc/hosts, before it asks Docker.
    const target = visible.find((each) => each === from) ?? visible.find(isUp) ?? visible[0];
    if (target) return { ip: target.ip, end: this.socketOf(target, port, 'network') ?? 'closed-port' };
    // This computer does not ask Docker for names.
    if ((named.length === 0 || (from === 'here' && !ip)) && this.isComputer(from, host))
      return { ip: ip ?? computerIp, end: this.socketOnComputer(port, 'network') ?? 'closed-port' };
    return { ip, end: ip ? 'other-network' : 'unknown-host' };
  }

  /** The socket to which a port of this computer leads. Without `via`, the computer's interface does not matter. */
  socketOnComputer(port: number, via: NetworkInterface | undefined): Socket | undefined {
    const sockets = this.containers.flatMap((container) => {
      if (container.usesHostNetwork) return this.socketOf(container, port, via) ?? [];
      return container.ports
        .filter(({ hostPort, hostIp = '' }) => hostPort === port && acceptsConnectionVia(hostIp, via))
        .flatMap(({ containerPort }) => this.socketOf(container, containerPort, 'network') ?? []);
    });
    return sockets.find(({ container }) => isUp(container)) ?? sockets[0];
  }

  computerPortsOf(container: Container): readonly number[] {
    return container.usesHostNetwork
      ? this.boundAddresses(container).map(({ port }) => port)
      : container.ports.map(({ hostPort }) => hostPort);
  }

  boundAddresses(container: Container): readonly (Address & { readonly name?: string })[] {
    const { program } = container;
    if (program.kind === 'zookeeper') return [{ host: '', port: program.port }];
    return program.kind === 'kafka'
      ? parseListeners(this.propertiesOf(container).listeners ?? 'PLAINTEXT://:9092')
      : [];
  }

  /** The settings of a container's node, which `kafka-lab broker start` may have changed. */
  private propertiesOf({ program, nodeId, state }: Container): ClusterNode['properties'] {
    if (program.kind !== 'kafka') return {};
    const node = state === 'created' ? undefined : this.nodes.find(({ id }) => id === nodeId);
    return withOldAddresses(this.view.profile, (node ?? program).properties);
  }

  private socketOf(owner: Container, port: number, via: NetworkInterface | undefined): Socket | undefined {
    for (const container of [owner, ...this.containers.filter((each) => each.sharesNetworkOf === owner.name)]) {
      const bound = this.boundAddresses(container).find(
        (each) => each.port === port && acceptsConnectionVia(each.host, via),
      );
      if (bound) return { container, ...(bound.name !== undefined && { listenerName: bound.name }) };
    }
    return undefined;
  }

  /** The names of the user's computer are not known. So each public host that a broker advertises counts as one. */
  private isComputer(from: NetworkOrigin, host: string): boolean {
    if (host === computerName || host === computerIp) return true;
    if (gatewayIps.includes(host)) return from !== 'outside';
    if (hostKind(host) === 'gateway') return from !== 'here' && from !== 'outside';
    const advertises = (container: Container) =>
      parseListeners(this.propertiesOf(container)['advertised.listeners'] ?? '').some(
        (each) => each.host.toLowerCase() === host,
      );
    return mayBeComputer(host) && this.containers.some(advertises);
  }
}

function sharesNetwork(origin: NetworkOrigin, target: Container): boolean {
  if (target.usesHostNetwork) return false;
  if (typeof origin === 'string') return origin === 'inside';
  return origin === target || networksOf(origin).some((name) => networksOf(target).includes(name));
}
