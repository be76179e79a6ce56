import { type Bootstrap, type ContainerSpec, hostNamesOf } from '../../../sim/model/containers';
import { controllerListenerNames, hostKind, parseListeners } from '../../../sim/model/listeners';
import { composeLimits } from './problems';
import type { Service, Sourced } from './services';

/** A variable or an option that has the bootstrap servers. */
const meansKafka = /bootstrap|broker|kafka.?(?:server|host|url|uri|addr|connect(?:ion|$))|^-b$/i;
/** The address is not for a client of Kafka, or the program only waits until its port is open. */
const meansSomethingElse = /jmx|metric|zookeeper|wait|listeners|advertised|_id$|^nc$/i;
const addressList =
  /(?<![\w.:/-])(?:[\w+]{1,30}:\/\/)?[\w.-]{1,253}:\d{1,5}(?:, ?(?:\w+:\/\/)?[\w.-]{1,253}:\d{1,5})*(?![\w@])/g;

/**
 * The addresses of brokers that a service's environment or command names. Nothing else of them is stored.
 * @param all the containers of the project
 */
export function bootstrapsOf(service: Service, all: readonly ContainerSpec[]): readonly Bootstrap[] {
  const brokerHosts = new Set<string>();
  const kafkaPorts = new Set([9092]);
  const controllerPorts = new Set<number>();
  for (const container of all) {
    if (container.program.kind !== 'kafka') continue;
    const { properties } = container.program;
    const owner = all.find(({ name }) => name === container.sharesNetworkOf) ?? container;
    for (const name of hostNamesOf(owner)) brokerHosts.add(name);
    for (const { name, host, port } of parseListeners(
      `${properties.listeners},${properties['advertised.listeners']}`,
    )) {
      (controllerListenerNames(properties).includes(name) ? controllerPorts : kafkaPorts).add(port);
      if (hostKind(host) === 'public') brokerHosts.add(host.toLowerCase());
    }
  }
  const isKnown = (host: string) => all.some((each) => hostNamesOf(each).includes(host));
  const namesBroker = (address: string, isMeant: boolean, isShared: boolean): boolean => {
    const [, rawHost = '', digits] = /([\w.-]+):(\d+)$/.exec(address)!;
    const [host, port] = [(service.links[rawHost.toLowerCase()] ?? rawHost).toLowerCase(), Number(digits)];
    if (brokerHosts.has(host)) return kafkaPorts.has(port) || (isMeant && !controllerPorts.has(port));
    // A file of variables often also serves programs on this computer. `extra_hosts` may define any name.
    const mayBeDefined = service.fields.has('extra_hosts') && !['loopback', 'gateway'].includes(hostKind(host));
    return isMeant && !isShared && !mayBeDefined && kafkaPorts.has(port) && !isKnown(host) && !isRemote(host);
  };

  const found = new Map<string, Bootstrap>();
  for (const { value, line = service.line, variable, isFromFile = false } of textsOf(service))
    for (const { 0: servers, index } of value.matchAll(addressList)) {
      const wordBefore = /([\w./-]+)\W*$/.exec(value.slice(Math.max(0, index - 100), index))?.[1];
      const label = wordBefore ?? variable ?? '';
      if (meansSomethingElse.test(label) || /^(?:https?|tcp|ws):/i.test(servers)) continue;
      if (!servers.split(',').some((each) => namesBroker(each, meansKafka.test(label), isFromFile))) continue;
      const isWholeValue = value.trim() === servers && !isFromFile;
      found.set(`${line} ${servers}`, { servers, line, ...(isWholeValue && variable && { variable }) });
    }
  return [...found.values()].slice(0, composeLimits.bootstraps);
}

/** Such a host may have another cluster. */
const isRemote = (host: string): boolean => host.includes('.') && !['loopback', 'gateway'].includes(hostKind(host));

/** The command and the variables. A variable X_HOST gets the port of X_PORT. */
function* textsOf({ environment, command, fields }: Service): Generator<Sourced> {
  yield { value: command, line: (fields.get('command') ?? fields.get('entrypoint'))?.line };
  for (const [name, source] of environment) {
    const port = name.endsWith('_HOST') && !source.value.includes(':') && environment.get(`${name.slice(0, -4)}PORT`);
    yield port ? { ...source, value: `${name} ${source.value}:${port.value}` } : source;
  }
}
