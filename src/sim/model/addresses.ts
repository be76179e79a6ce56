import type { Address } from '../../base/protocol/network';
import type { ClientLocation, Origin } from './clientLocations';
import type { ClusterNode } from './cluster';
import { ComposeNetwork } from './composeNetwork';
import { projectContainers } from './containerNetwork';
import type { Container } from './containers';
import { givenHostNames } from './hostNames';
import { isStillStarting } from './linkedNodes';
import { ListenerNetwork } from './listenerNetwork';
import { type Listener, type Listeners, listenersIn } from './listeners';
import { isBroker } from './liveness';
import { computerName, type Destination, ipLiteralOf, type Network, type Route } from './network';
import { withOldAddresses } from './oldAddresses';
import type { ClusterView } from './turn';

export {
  type ClientLocation,
  type ClientPlace,
  clientPlaces,
  containerNameOf,
  inContainer,
  parseClientLocation,
} from './clientLocations';

/** Nodes and containers that are tested in place of the cluster's own. */
interface Trial {
  readonly nodes: readonly ClusterNode[];
  readonly containers: readonly Container[];
}

const listenersCache = new WeakMap<ClusterNode['properties'], Listeners>();

/** Which node a client or a broker reaches at an address. docs/reference/compose.md has the rules. */
export class Addresses {
  readonly network: Network;
  private readonly nodes: readonly ClusterNode[];
  private readonly isTrial: boolean;
  /** Ids of the brokers that have their own dynamic settings. The id '' (defaults for all brokers) is left out. */
  private readonly reconfiguredIds: readonly string[];

  constructor(
    private readonly view: ClusterView,
    trial?: Trial,
  ) {
    this.isTrial = trial !== undefined;
    this.nodes = trial?.nodes ?? view.nodes();
    this.reconfiguredIds = trial ? [] : view.configuredResources('broker').filter((id) => id !== '');
    const containers = trial?.containers ?? projectContainers(view);
    this.network = containers
      ? new ComposeNetwork(view, this.nodes, containers)
      : new ListenerNetwork(view, this.nodes, this);
  }

  get areReconfigured(): boolean {
    return this.reconfiguredIds.length > 0;
  }

  get areAllDefaultLocalhost(): boolean {
    return this.network.areAllDefaultLocalhost;
  }

  /** A broker's server.properties with its dynamic changes, and with the listeners of old address settings. */
  effectivePropertiesOf({ id, properties }: ClusterNode): ClusterNode['properties'] {
    const fromFile = withOldAddresses(this.view.profile, properties);
    if (!this.reconfiguredIds.includes(String(id))) return fromFile;
    return { ...fromFile, ...Object.fromEntries(this.view.configs('broker', String(id))) };
  }

  listenersOf(broker: ClusterNode): Listeners {
    const properties = this.effectivePropertiesOf(broker);
    if (!listenersCache.has(properties)) listenersCache.set(properties, listenersIn(properties, broker.container));
    return listenersCache.get(properties)!;
  }

  /**
   * The address of a broker for clients of the listener with this name; undefined if it advertises none. Without a
   * name, it is the first advertised address.
   */
  advertisedListener(broker: ClusterNode, name: string | undefined): Listener | undefined {
    return this.listenersOf(broker).advertised.find((each) => name === undefined || each.name === name);
  }

  /** Whether the address that a broker advertises for a listener leads to this broker, and not to a controller port. */
  reaches(origin: Origin, broker: ClusterNode, name: string): boolean {
    const address = this.advertisedListener(broker, name);
    const destination = address && this.route(origin, address, /* assumesAllRun */ true).end;
    return typeof destination === 'object' && destination.node.id === broker.id && destination.name !== undefined;
  }

  /** Whether one broker reaches another one through the inter-broker listener. */
  reachesPeer(from: ClusterNode, to: ClusterNode): boolean {
    return this.reaches(from, to, this.listenersOf(from).interBroker);
  }

  bootstrapAddress(place: ClientLocation, broker: ClusterNode): Address {
    if (place === 'here' && this.areAllDefaultLocalhost) return broker;
    const working = this.listenersOf(broker).advertised.filter(({ name }) => this.reaches(place, broker, name));
    const host = place === 'here' ? 'localhost' : computerName;
    return (
      (place !== 'here' && working[0]) ||
      working.find(({ port }) => port === broker.port) || { host, port: broker.port }
    );
  }

  /** Whether a client can use a bootstrap address: a running broker answers, and sends addresses that work. */
  isUsable(from: ClientLocation, address: Address): boolean {
    const { end } = this.route(from, address);
    if (typeof end !== 'object' || end.name === undefined || !this.answers(end.node)) return false;
    const { name } = end;
    const running = this.nodes.filter((node) => isBroker(node) && node.process === 'running');
    return this.areAllDefaultLocalhost || running.every((broker) => this.reaches(from, broker, name));
  }

  /** The advertised addresses that a client can use, one for each running broker. */
  usableAddresses(from: ClientLocation): readonly Address[] {
    const running = this.nodes.filter((node) => isBroker(node) && this.answers(node));
    // A listener works for all brokers or for none.
    const listener = running[0] && this.listenersOf(running[0]).advertised.find((each) => this.isUsable(from, each));
    return listener ? running.flatMap((broker) => this.advertisedListener(broker, listener.name) ?? []) : [];
  }

  /** A trial of a compose file asks about addresses, and its nodes have not joined. */
  private answers(node: ClusterNode): boolean {
    return node.process === 'running' && (this.isTrial || !isStillStarting(this.view, node));
  }

  /** @param assumesAllRun true lets the names of stopped containers resolve, to test whether an address is right */
  route(origin: Origin, address: Address, assumesAllRun = typeof origin === 'object'): Route {
    if (!this.isGivenName(origin, address)) return this.network.route(origin, address, assumesAllRun);
    const { end } = this.network.route(origin, { ...address, host: 'localhost' }, assumesAllRun);
    return { ip: ipLiteralOf(address.host) ?? '127.0.0.1', end };
  }

  reachesZooKeeper(location: ClientLocation, address: Address): boolean {
    const host = this.isGivenName(location, address) ? 'localhost' : address.host;
    return this.network.reachesZooKeeper(location, { ...address, host });
  }

  /** A name of `init --host-name` stands for localhost, but not in a container or on another computer. */
  private isGivenName(origin: Origin, { host }: Address): boolean {
    const isHere = typeof origin === 'object' ? origin.container === undefined : origin === 'here';
    return isHere && host !== 'localhost' && givenHostNames(this.view).includes(host.toLowerCase());
  }

  /** The listener at a port of this computer, on any of its network interfaces. */
  listenerOnThisComputer(port: number): Destination | undefined {
    return this.network.listenerOnThisComputer(port);
  }

  portsOf(node: ClusterNode): readonly number[] {
    const ports = [...new Set(this.network.possiblePortsOf(node))];
    if (this.areAllDefaultLocalhost) return ports;
    return ports.filter((port) => this.listenerOnThisComputer(port)?.node.id === node.id);
  }
}
