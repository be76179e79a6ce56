import type { Address } from '../../../base/protocol/network';
import type { Phrase } from '../../../base/text/phrase';
import { type ClientLocation, inContainer } from '../../../sim/model/addresses';
import type { Bootstrap, Container } from '../../../sim/model/containers';
import { addressText, hostKind, parseListeners } from '../../../sim/model/listeners';
import type { FileEdit } from './fileEdits';
import type { TrialNetwork } from './trialNetwork';

/** A service with the addresses of brokers that it names in one place. */
export interface Client extends Bootstrap {
  readonly container: Container;
}

/** The clients that the file names. Several containers of one service count once. */
export function clientsOf({ project: { containers } }: TrialNetwork): readonly Client[] {
  return containers
    .filter((container) => container === containers.find(({ service }) => service === container.service))
    .flatMap((container) => (container.bootstraps ?? []).map((bootstrap) => ({ ...bootstrap, container })));
}

const addressesOf = ({ servers }: Bootstrap): readonly Address[] =>
  parseListeners(servers.replace(/(^|, ?)(?:[\w+]+:\/\/)?/g, '$1ANY://'));

/** Whether one of a client's addresses leads to a listener that works from its container. */
export function isServed(network: TrialNetwork, client: Client): boolean {
  return addressesOf(client).some((address) => network.addresses.isUsable(inContainer(client.container.name), address));
}

/** The addresses that a client should name. Undefined if no listener works from its container. */
export function workingServers(network: TrialNetwork, client: Client): string | undefined {
  const from = inContainer(client.container.name);
  const advertised = network.brokers.flatMap((broker) => network.listenersOf(broker).advertised);
  const usable = advertised.filter((address) => network.addresses.isUsable(from, address));
  // A name of the project's network works on every computer.
  const best = usable.find(({ host }) => hostKind(host) === 'inner') ?? usable[0];
  const protocol = /^[\w+]+:\/\//.exec(client.servers)?.[0] ?? '';
  const servers = usable.filter(({ name }) => name === best?.name).map((each) => protocol + addressText(each));
  return best && servers.slice(0, addressesOf(client).length).join();
}

/** Gives working addresses to the clients that fail. A command or a longer value is not stored, so it gets no edit. */
export function clientEdits(network: TrialNetwork): readonly FileEdit[] {
  const edits = new Map<number, FileEdit>();
  for (const client of clientsOf(network).filter((each) => !isServed(network, each))) {
    const { container, line, variable: name } = client;
    const value = workingServers(network, client);
    if (!name || !value) continue;
    // Several services may use one line through a YAML anchor. A service's own entry overrides it.
    const isShared = clientsOf(network).some(
      (each) => each.line === line && each.container !== container && isServed(network, each),
    );
    const place = isShared
      ? ({ line: container.line, action: 'add' } as const)
      : ({ line, action: 'replace' } as const);
    edits.set(place.line, { service: container.service, ...place, section: 'environment', name, value });
  }
  return [...edits.values()];
}

/** Why a client fails at its first address. */
export function clientProblem(network: TrialNetwork, client: Client): Phrase {
  const { end } = network.addresses.route(inContainer(client.container.name), addressesOf(client)[0]!);
  if (end === 'unknown-host') return ['this name does not resolve there'];
  if (end === 'other-network') return ['this address is in another network'];
  if (end === 'own-localhost') return ['in a container, this address is that container itself'];
  if (typeof end !== 'object' || end.name === undefined) return ['no broker listens at this port'];
  const { name } = end;
  const from = inContainer(client.container.name);
  const broker = network.brokers.find((each) => !network.works(from, each, name)) ?? network.brokers[0]!;
  const address = network.listenersOf(broker).advertised.find((each) => each.name === name);
  if (!address) return ['it advertises no address for the listener {0}', name];
  return ['its listener {0} advertises {1}, which fails in this container', name, addressText(address)];
}

/** Whether each client that works in one network also works in the other, with the same address. */
export function keepsClients(before: TrialNetwork, after: TrialNetwork): boolean {
  const { containers } = before.project;
  const uses: (readonly [ClientLocation, Address])[] = [];
  for (const client of clientsOf(before))
    for (const address of addressesOf(client)) uses.push([inContainer(client.container.name), address]);
  for (const broker of before.brokers) {
    for (const { hostPort } of broker.ports) uses.push(['here', { host: 'localhost', port: hostPort }]);
    // A service that waits for a broker may have its address in a place that kafka-lab cannot see.
    for (const { name, dependsOn, program, bootstraps } of containers)
      if (program.kind === 'other' && !bootstraps && dependsOn?.includes(broker.service))
        for (const { port } of before.listenersOf(broker).bound)
          uses.push([inContainer(name), { host: broker.service, port }]);
  }
  return uses.every(([from, at]) => !before.addresses.isUsable(from, at) || after.addresses.isUsable(from, at));
}
