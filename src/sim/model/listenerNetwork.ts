import type { Address } from '../../base/protocol/network';
import type { ClientLocation, Origin } from './clientLocations';
import type { ClusterNode } from './cluster';
import { givenHostNames } from './hostNames';
import { exposedHosts, externalListener, hostKind, type Listener, type Listeners, parseListeners } from './listeners';
import { hasProcess, isBroker, isController } from './liveness';
import {
  acceptsConnectionVia,
  computerIp,
  computerName,
  type Destination,
  ipLiteralOf,
  type Network,
  type NetworkInterface,
  type Route,
} from './network';
import { controllerPort, isZooKeeperAt, zooKeeperPort } from './ports';
import type { ClusterView } from './turn';

interface BrokerSettings {
  /** Whether a broker has dynamic settings of its own. */
  readonly areReconfigured: boolean;
  effectivePropertiesOf(broker: ClusterNode): ClusterNode['properties'];
  listenersOf(broker: ClusterNode): Listeners;
}

// The key is the node list, or the network if a broker has dynamic settings.
const areDefaultCache = new WeakMap<object, boolean>();

/** The network of a cluster without a compose file. Its containers are derived from the brokers' listeners. */
export class ListenerNetwork implements Network {
  constructor(
    private readonly view: ClusterView,
    private readonly nodes: readonly ClusterNode[],
    private readonly settings: BrokerSettings,
  ) {}

  get areAllDefaultLocalhost(): boolean {
    const cacheKey = this.settings.areReconfigured ? this : this.nodes;
    if (!areDefaultCache.has(cacheKey))
      areDefaultCache.set(
        cacheKey,
        this.nodes.every((node) => !isBroker(node) || this.isDefault(node)),
      );
    return areDefaultCache.get(cacheKey)!;
  }

  private isDefault(broker: ClusterNode): boolean {
    const defaultListener = `PLAINTEXT://localhost:${broker.port}`;
    const { listeners = '', 'advertised.listeners': advertised = listeners } =
      this.settings.effectivePropertiesOf(broker);
    return (
      !broker.container &&
      advertised === defaultListener &&
      (listeners === defaultListener || listeners.startsWith(`${defaultListener},CONTROLLER:`))
    );
  }

  route(origin: Origin, { host: rawHost, port }: Address): Route {
    const host = rawHost.toLowerCase();
    const kind = hostKind(host);
    const ipLiteral = ipLiteralOf(host);
    const isFromBroker = typeof origin === 'object';
    if (kind === 'loopback' || kind === 'any') {
      const ip = ipLiteral ?? '127.0.0.1';
      if (isFromBroker ? !origin.container : origin === 'here')
        return { ip, end: this.listenerOnThisComputer(port, 'loopback') ?? 'closed-port' };
      return { ip, end: (isFromBroker && this.listenerAt([origin], port, 'loopback')) || 'own-localhost' };
    }
    const isInside = isFromBroker || origin === 'inside';
    const nodesOfHost = this.nodes.filter((node) =>
      isInside ? containerNetworkHosts(node).includes(host) : origin === 'here' && this.isMachineName(node, host),
    );
    if (nodesOfHost[0]) {
      const controller = nodesOfHost.find((node) => isController(node) && controllerPort(node) === port);
      const end = this.listenerAt(nodesOfHost, port, 'network') ?? (controller && { node: controller });
      return { ip: ipLiteral ?? containerIp(nodesOfHost[0]), end: end ?? 'closed-port' };
    }
    // 'gateway' is host.docker.internal, the containers' name for this computer. A 'public' host, such as
    // kafka.example.com, also exists outside the containers' network.
    if (kind === 'gateway' ? isInside : kind === 'public' && this.isThisComputer(host))
      return { ip: ipLiteral ?? computerIp, end: this.listenerOnThisComputer(port, 'network') ?? 'closed-port' };
    return { ip: ipLiteral, end: ipLiteral ? 'other-network' : 'unknown-host' };
  }

  listenerOnThisComputer(port: number, via?: NetworkInterface): Destination | undefined {
    const controller = this.nodes.find((node) => isController(node) && controllerPort(node) === port);
    if (controller) return { node: controller };
    if (via !== 'network' && this.areAllDefaultLocalhost) {
      const node = this.nodes.find((each) => each.port === port && hasProcess(each));
      if (node) return { node, name: 'PLAINTEXT' };
    }
    // `node.port` is the node's port in bootstrap lists on this computer. A node whose process exists is preferred.
    const owners = this.nodes.filter((node) => node.port === port);
    const runsWithoutContainer = ({ container }: ClusterNode) => container === undefined;
    return (
      this.listenerAt(owners.filter(runsWithoutContainer).filter(hasProcess), port, via) ??
      this.listenerAt(this.nodes.filter(runsWithoutContainer), port, via) ??
      this.publishedListener(
        port,
        owners.find(({ container }) => container),
      )
    );
  }

  possiblePortsOf(node: ClusterNode): readonly number[] {
    const bound = isBroker(node) ? this.settings.listenersOf(node).bound.map(({ port }) => port) : [];
    return [node.port, ...bound, controllerPort(node)];
  }

  possibleControllerAddresses(controller: ClusterNode): readonly Address[] {
    return [{ host: 'localhost', port: controllerPort(controller) }];
  }

  possibleZooKeeperAddresses(): readonly Address[] {
    return [{ host: 'localhost', port: zooKeeperPort }];
  }

  /** ZooKeeper runs on this computer, and clients reach it from every place. Any IPv4 address counts. */
  reachesZooKeeper(_location: ClientLocation, address: Address): boolean {
    return isZooKeeperAt(this.view, address.port) && this.route('here', address).ip !== undefined;
  }

  /**
   * The container's listener to which a port of this computer is forwarded (Docker's "published" port). A container
   * publishes each port at which it listens, unless another container listens at the same port. It also publishes its
   * external listener at `ClusterNode.port`.
   * @param owner the node in a container whose `ClusterNode.port` is `port`, if there is one
   */
  private publishedListener(port: number, owner: ClusterNode | undefined): Destination | undefined {
    const candidates = this.nodes.flatMap((node) => (node.container && this.listenerAt([node], port, 'network')) || []);
    if (candidates.length === 1 && (!owner || owner === candidates[0]!.node)) return candidates[0];
    const external = owner && externalListener(this.settings.listenersOf(owner));
    return external && this.listenerAt([owner], external.port, 'network');
  }

  private listenerAt(
    nodes: readonly ClusterNode[],
    port: number,
    via: NetworkInterface | undefined,
  ): Destination | undefined {
    const accepts = (host: string) =>
      acceptsConnectionVia(host, via) || givenHostNames(this.view).includes(host.toLowerCase());
    const found = nodes.filter(isBroker).flatMap((node) =>
      this.settings
        .listenersOf(node)
        .bound.filter((each) => each.port === port && accepts(each.host))
        .map(({ name }) => ({ node, name })),
    );
    return found.find(({ node }) => hasProcess(node)) ?? found[0];
  }

  /**
   * Whether a node listens on this name, which proves that the name resolves. But if a node also forwards a port of
   * localhost to another listener, as with Docker, the name exists only in the network of its container.
   */
  private isMachineName(node: ClusterNode, host: string): boolean {
    if (hostKind(host) !== 'inner') return false;
    const { listeners = '' } = this.settings.effectivePropertiesOf(node);
    const bound = parseListeners(listeners);
    if (!bound.some((each) => each.host.toLowerCase() === host)) return false;
    const isForwarded = ({ name, host: boundHost }: Listener) =>
      hostKind(boundHost) === 'any' &&
      this.settings
        .listenersOf(node)
        .advertised.some((each) => each.name === name && hostKind(each.host) === 'loopback');
    return !bound.some(isForwarded);
  }

  private isThisComputer(host: string): boolean {
    const isExposed = (node: ClusterNode) =>
      isBroker(node) && exposedHosts(this.settings.listenersOf(node)).includes(host);
    return host === computerName || host === computerIp || this.nodes.some(isExposed);
  }
}

/** The names and the IP address of a node inside the brokers' network. */
export function containerNetworkHosts(node: ClusterNode): readonly string[] {
  const { id, container } = node;
  return [...(container ? [container, container.split('.')[0]!] : []), `kafka-${id}`, containerIp(node)];
}

function containerIp({ id }: ClusterNode): string {
  return `172.18.${(id >> 8) & 255}.${id & 255}`;
}
