import { inContainer } from '../../../sim/model/addresses';
import { hostNamesOf, type PublishedPort } from '../../../sim/model/containers';
import {
  controllerListenerNames,
  endpointText,
  hostKind,
  type Listener,
  parseListeners,
  protocolOf,
} from '../../../sim/model/listeners';
import { computerName } from '../../../sim/model/network';
import { type KafkaContainer, type TrialNetwork, withSettings } from './trialNetwork';

/** One way to repair the addresses of all brokers. It may fail, so the caller tests the result. */
export interface RepairPlan {
  /** The listener for clients on this computer. A broker that lacks it gets it. Undefined if none is needed. */
  readonly hostListener: string | undefined;
  /** The farthest clients that must reach that listener. */
  readonly hostClients: 'here' | 'outside';
  /** The inter-broker listener must work from other containers. */
  readonly servesContainers: boolean;
  /** If the published and the advertised port differ, the published one changes. */
  readonly keepsAdvertisedPort: boolean;
  /** Which listener gets a new port if the host's listener and another one advertise the same. */
  readonly moves: 'none' | 'other' | 'host';
}

const firstNewPort = 19_092;
const allInterfaces = '0.0.0.0';
const protocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];

/** The brokers after the changes of a plan. */
export function repairedBrokers(network: TrialNetwork, plan: RepairPlan): readonly KafkaContainer[] {
  const hostPorts = new Set(network.project.containers.flatMap(({ ports }) => ports.map(({ hostPort }) => hostPort)));
  return network.brokers.map((broker) => new BrokerDraft(network, broker, hostPorts).repair(plan));
}

/** The listeners and the ports of one broker while they are changed. */
class BrokerDraft {
  private readonly bound: Map<string, Listener>;
  private readonly advertised: Map<string, Listener>;
  private readonly ports: PublishedPort[];
  private interBroker: string;

  /** @param hostPorts the ports of this computer that any container uses. The draft adds its own */
  constructor(
    private readonly network: TrialNetwork,
    private readonly broker: KafkaContainer,
    private readonly hostPorts: Set<number>,
  ) {
    const byName = (listeners: readonly Listener[]) => new Map(listeners.map((each) => [each.name, each]));
    const [boundText, advertisedText] = this.originalListeners();
    this.bound = byName(boundText);
    this.advertised = byName(advertisedText);
    this.ports = [...broker.ports];
    this.interBroker = network.listenersOf(broker).interBroker;
  }

  repair({ hostListener, hostClients, servesContainers, keepsAdvertisedPort, moves }: RepairPlan): KafkaContainer {
    const { network, broker } = this;
    const hasExited = broker.exit !== undefined;
    if (hasExited) this.completeListeners(hostListener);
    // The host's listener comes first, because a new one takes over the address that the old one advertises.
    if (hostListener !== undefined && (hasExited || !network.works('here', broker, hostListener)))
      this.openToHost(hostListener, keepsAdvertisedPort);
    if (
      hostListener !== undefined &&
      hostClients === 'outside' &&
      (hasExited || !network.works('outside', broker, hostListener))
    )
      this.openToOtherComputers(hostListener);
    if (servesContainers && hostListener !== this.interBroker) this.openToContainers(this.interBroker);
    if (hostListener !== undefined && moves !== 'none') this.separatePorts(hostListener, moves);
    return { ...withSettings(broker, this.changedSettings()), ports: this.ports };
  }

  /** With the controller's listeners, which the changed settings must keep. */
  private originalListeners(): readonly [bound: readonly Listener[], advertised: readonly Listener[]] {
    const { listeners, 'advertised.listeners': advertised } = this.network.propertiesOf(this.broker);
    const defaults = this.network.listenersOf(this.broker);
    return [
      listeners ? parseListeners(listeners) : defaults.bound,
      advertised ? parseListeners(advertised) : defaults.advertised,
    ];
  }

  /** Removes the contradictions between the listener settings that make Kafka exit. */
  private completeListeners(hostListener: string | undefined): void {
    const ownNames = hostNamesOf(this.broker);
    for (const [name, listener] of this.advertised) {
      if (listener.host && hostKind(listener.host) === 'any')
        this.advertised.set(name, { ...listener, host: this.broker.service });
      if (!this.bound.has(name)) this.bound.set(name, { ...listener, host: allInterfaces });
    }
    for (const [name, listener] of this.bound) {
      const isOwn =
        ['loopback', 'any'].includes(hostKind(listener.host)) || ownNames.includes(listener.host.toLowerCase());
      if (!isOwn) this.bound.set(name, { ...listener, host: allInterfaces });
    }
    if (this.advertised.has(this.interBroker)) return;
    const names = this.network.listenersOf(this.broker).advertised.map(({ name }) => name);
    this.interBroker = names.find((name) => name !== hostListener) ?? names[0] ?? this.interBroker;
  }

  private openToContainers(name: string): void {
    const { network, broker } = this;
    const listener = this.bindToNetwork(name);
    if (!listener) return;
    const { host = '', port } = this.advertised.get(name) ?? {};
    const isOwnName = hostKind(host) !== 'loopback' && network.works(inContainer(broker.name), broker, name);
    if (!isOwnName || port !== listener.port) this.advertised.set(name, { ...listener, host: broker.service });
  }

  private openToHost(name: string, keepsAdvertisedPort: boolean): void {
    const isNew = !this.bound.has(name);
    if (isNew) {
      const usedPorts = new Set([...this.bound.values()].map(({ port }) => port));
      this.bound.set(name, { name, host: allInterfaces, port: freePort(usedPorts, firstNewPort) });
    }
    const containerPort = this.bindToNetwork(name)!.port;
    const old = this.advertised.get(name) ?? this.advertised.get(this.interBroker);
    const wantedPort = old?.port ?? containerPort;
    const oldTarget = isNew ? this.bound.get(this.interBroker)?.port : containerPort;
    const published =
      this.ports.find((each) => each.hostPort === wantedPort && each.containerPort === oldTarget) ??
      this.ports.find((each) => each.containerPort === oldTarget) ??
      this.ports.find((each) => each.hostPort === wantedPort);
    const keepsHostPort = published && (!keepsAdvertisedPort || published.hostPort === wantedPort);
    const hostPort = keepsHostPort ? published.hostPort : freePort(this.hostPorts, wantedPort);
    this.hostPorts.add(hostPort);
    if (published) this.ports[this.ports.indexOf(published)] = { ...published, hostPort, containerPort };
    else this.ports.push({ hostPort, containerPort });
    const host = old && hostKind(old.host) === 'loopback' ? old.host : 'localhost';
    this.advertised.set(name, { name, host, port: hostPort });
  }

  private openToOtherComputers(name: string): void {
    const listener = this.advertised.get(name)!;
    if (hostKind(listener.host) !== 'public') this.advertised.set(name, { ...listener, host: computerName });
    for (const [at, { hostIp, ...onAllInterfaces }] of this.ports.entries()) {
      if (onAllInterfaces.hostPort === listener.port && hostIp) this.ports[at] = onAllInterfaces;
    }
  }

  private separatePorts(name: string, moves: RepairPlan['moves']): void {
    const [own, bound] = [this.advertised.get(name), this.bound.get(name)];
    const other = [...this.advertised.values()].find((each) => each !== own && each.port === own?.port);
    const at = this.ports.findIndex(({ hostPort }) => hostPort === own?.port);
    if (!own || !bound || !other || at < 0) return;
    const setPort = (listener: string, port: number) => {
      for (const map of [this.bound, this.advertised]) map.set(listener, { ...(map.get(listener) ?? other), port });
    };
    const port = moves === 'host' ? freePort(this.hostPorts, bound.port) : own.port;
    if (moves === 'other') setPort(other.name, bound.port === port ? firstNewPort : bound.port);
    setPort(name, port);
    this.hostPorts.add(port);
    this.ports[at] = { ...this.ports[at], hostPort: port, containerPort: port };
  }

  /** A listener on the container's localhost gets no connections from outside, also not through a published port. */
  private bindToNetwork(name: string): Listener | undefined {
    const listener = this.bound.get(name);
    if (listener && hostKind(listener.host) === 'loopback') this.bound.set(name, { ...listener, host: allInterfaces });
    return this.bound.get(name);
  }

  private changedSettings(): Readonly<Record<string, string>> {
    const { origins } = this.broker.program;
    const textOf = (listeners: Iterable<Listener>) => [...listeners].map(endpointText).join();
    const [oldBound, oldAdvertised] = this.originalListeners();
    const [bound, advertised] = [textOf(this.bound.values()), textOf(this.advertised.values())];
    const portsOf = (text: string) => parseListeners(text).map(({ name, port }) => `${name} ${port}`);
    const isBoundChanged = bound !== textOf(oldBound);
    const isAdvertisedChanged = advertised !== textOf(oldAdvertised);
    // If only one of the two settings is given, Kafka or the image derives the other one from it.
    const lacksAdvertised = !origins['advertised.listeners'];
    const setsAdvertised = isAdvertisedChanged || (lacksAdvertised && (isBoundChanged || !!this.broker.exit));
    const changesPorts = portsOf(advertised).join() !== portsOf(textOf(oldAdvertised)).join();
    const setsBound = isBoundChanged || (setsAdvertised && !origins.listeners && (changesPorts || lacksAdvertised));
    const usesHostName = origins['advertised.host.name'] && lacksAdvertised && !origins.listeners;
    if (usesHostName && isAdvertisedChanged && !isBoundChanged && !changesPorts && !this.broker.exit)
      return { 'advertised.host.name': this.advertised.get(this.interBroker)!.host };
    const isInterContainerChanged = this.interBroker !== this.network.listenersOf(this.broker).interBroker;
    return {
      ...(setsBound && { listeners: bound }),
      ...(setsAdvertised && { 'advertised.listeners': advertised }),
      ...(isInterContainerChanged && { 'inter.broker.listener.name': this.interBroker }),
      ...this.protocolMap(),
    };
  }

  /** The map with an entry for each listener. Empty if it lacks none. */
  private protocolMap(): Readonly<Record<string, string>> {
    const { properties } = this.broker.program;
    const map = properties['listener.security.protocol.map'];
    const controllerNames = controllerListenerNames(properties);
    const names = [...new Set([...this.bound.keys(), ...controllerNames])];
    const entries = map?.toUpperCase().replaceAll(' ', '').split(',') ?? [];
    const missing = names.filter((name) => !entries.some((entry) => entry.startsWith(`${name}:`)));
    const hasDefault = (name: string) => protocols.includes(name) || controllerNames.includes(name);
    if (map === undefined ? missing.every(hasDefault) : missing.length === 0) return {};
    // Only the user can decide about the protocol in a cluster with SSL or SASL.
    if (names.some((name) => /SSL|SASL/.test(protocolOf(properties, name)))) return {};
    const added = missing.map((name) => `${name}:PLAINTEXT`);
    return { 'listener.security.protocol.map': [...(map ? [map] : []), ...added].join() };
  }
}

/** The first port from `first` on that is not used. */
export function freePort(used: ReadonlySet<number>, first: number): number {
  let port = first;
  while (used.has(port)) port++;
  return port;
}
