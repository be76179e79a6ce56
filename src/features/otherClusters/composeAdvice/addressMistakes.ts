import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { Profile } from '../../../base/profiles/profile';
import type { Phrase } from '../../../base/text/phrase';
import { checkNodeFile } from '../../../sim/cluster/configs/checkNodeFile';
import { type ClientLocation, type ClientPlace, inContainer } from '../../../sim/model/addresses';
import { addressText, hostKind } from '../../../sim/model/listeners';
import { kafkaImageOf } from '../compose/images';
import { repeatsPortTooEarly } from '../compose/startChecks';
import { clientEdits, keepsClients } from './clientRepair';
import { type FileEdit, fileEdits } from './fileEdits';
import { repairedBrokers } from './listenerRepair';
import type { KafkaContainer, TrialNetwork } from './trialNetwork';

/** The clients that must reach the brokers. The brokers must always reach each other. */
export interface Audience {
  readonly host: boolean;
  readonly containers: boolean;
  /** They use the same listener as the clients on this computer. */
  readonly otherComputers?: boolean;
}

/** A broker that clients or other brokers cannot reach. */
export interface AddressMistake {
  readonly broker: KafkaContainer;
  readonly line: number;
  readonly text: Phrase;
}

const kafkaPort = 9092;
/** A listener that works outranks all that only look right. */
const scoreIfWorking = 1000;
const newListenerName = 'HOST';
/** The images with a release before 0.10.2, in which a listener's name must be a protocol. */
const beforeListenerNames = /[:-]0\.(?:[89]|10\.[01])\.|\/cp-[\w-]+:3\.[01]\./;

/** What suggests that the file is written for clients on this computer. */
export function signsOfHostClients(network: TrialNetwork): { publishes: boolean; advertisesLocalhost: boolean } {
  const publishes = network.brokers.some((broker) => {
    const { bound, advertised } = network.listenersOf(broker);
    const kafkaPorts = [kafkaPort, ...[...bound, ...advertised].map(({ port }) => port)];
    const owner = network.project.containers.find(({ name }) => name === broker.sharesNetworkOf) ?? broker;
    return owner.ports.some(({ containerPort, isRandom }) => !isRandom && kafkaPorts.includes(containerPort));
  });
  const advertised = network.brokers.flatMap((broker) => network.listenersOf(broker).advertised);
  return { publishes, advertisesLocalhost: advertised.some(({ host }) => hostKind(host) === 'loopback') };
}

/** For each broker, the first of the audience that cannot reach it. */
export function addressMistakes(network: TrialNetwork, audience: Audience): readonly AddressMistake[] {
  const clients: (readonly [Phrase, ClientLocation, string])[] = [];
  if (audience.host) clients.push([['Clients on this computer'], 'here', bestListeners(network, 'here')[0]!]);
  if (audience.otherComputers)
    clients.push([['Clients on another computer'], 'outside', bestListeners(network, 'outside')[0]!]);
  if (audience.containers)
    clients.push([['Clients in other containers'], 'inside', bestListeners(network, 'inside')[0]!]);
  const mistakes: AddressMistake[] = [];
  for (const broker of network.brokers) {
    const failing = clients.filter(([, from, listener]) => !network.works(from, broker, listener));
    if (!network.worksForBrokers(broker)) {
      const peer = network.brokers.find((each) => each !== broker) ?? broker;
      failing.push([['Brokers'], inContainer(peer.name), network.listenersOf(peer).interBroker]);
    }
    if (!failing[0]) continue;
    const [who, from, listener] = failing[0];
    const [line = broker.line, reason] = diagnosis(network, from, broker, listener);
    mistakes.push({ broker, line, text: ['{0} cannot reach {1}: {2}', who, broker.service, reason] });
  }
  return mistakes;
}

/** The names of the advertised listeners. The one that is most likely meant for these clients comes first. */
function bestListeners(network: TrialNetwork, from: ClientPlace): readonly string[] {
  const scores = new Map<string, number>();
  for (const broker of network.brokers) {
    const { advertised, interBroker } = network.listenersOf(broker);
    for (const { name, host } of advertised) {
      const signsForHost = Number(hostKind(host) === 'loopback') + Number(name !== interBroker);
      const signs = from === 'inside' ? -signsForHost : signsForHost;
      const score = network.works(from, broker, name) ? scoreIfWorking : signs;
      scores.set(name, (scores.get(name) ?? 0) + score);
    }
  }
  return [...scores].sort((one, other) => other[1] - one[1]).map(([name]) => name);
}

/** Why the address of a listener fails, with the line of the file that causes it. */
function diagnosis(
  network: TrialNetwork,
  from: ClientLocation,
  broker: KafkaContainer,
  name: string,
): readonly [line: number | undefined, reason: Phrase] {
  const { origins } = broker.program;
  const line = (origins['advertised.listeners'] ?? origins['advertised.host.name'] ?? origins.listeners)?.line;
  const listeners = network.listenersOf(broker);
  const address = listeners.advertised.find((each) => each.name === name);
  const bound = listeners.bound.find((each) => each.name === name);
  if (!address || !bound) return [line, ['it advertises no address for the listener {0}', name]];
  const because = (reason: Phrase): Phrase => ['it advertises {0} for {1}: {2}', addressText(address), name, reason];
  const { end } = network.addresses.route(from, address);
  if (end === 'unknown-host') return [line, because(['this name does not resolve there'])];
  if (end === 'other-network') return [line, because(['this address is in another network'])];
  const isLocalhost = hostKind(address.host) === 'loopback';
  const isOwnContainer = from === inContainer(broker.name);
  if (isLocalhost && from === 'outside')
    return [line, because(['for these clients, this address is their own container or computer'])];
  if (isLocalhost && from !== 'here' && !isOwnContainer)
    return [line, because(['in a container, this address is that container itself'])];
  if (hostKind(bound.host) === 'loopback' && !(isLocalhost && isOwnContainer))
    return [origins.listeners?.line, ['{0} listens only on {1} inside the container', name, addressText(bound)]];
  if (from !== 'here' && from !== 'outside')
    return [line, because(['the listener has port {0} in the container', bound.port])];
  const { ports } = network.project.containers.find((each) => each.name === broker.sharesNetworkOf) ?? broker;
  const published = ports.find(({ containerPort }) => containerPort === bound.port);
  if (published?.hostIp && from === 'outside')
    return [published.line ?? line, because(['the port is published only at {0}', published.hostIp])];
  if (published) return [line, because(['the listener is published at port {0}', published.hostPort])];
  const misdirected = ports.find(({ hostPort }) => hostPort === address.port);
  return [misdirected?.line ?? line, because(["the listener's port {0} is not published", bound.port])];
}

/**
 * The fewest edits after which every broker starts, has no mistake, and serves the file's clients. A client that has
 * worked keeps its address. Undefined if no plan achieves that.
 * @param allContainers as the file has them. The ports of the network's brokers may differ
 */
export function addressEdits(
  network: TrialNetwork,
  audience: Audience,
  profile: Profile,
  allContainers: readonly KafkaContainer[],
): readonly FileEdit[] | undefined {
  const hostClients = audience.otherComputers ? 'outside' : 'here';
  const hostListeners = audience.host ? [...bestListeners(network, hostClients), newListenerName] : [undefined];
  const plans = hostListeners.flatMap((hostListener) =>
    [false, true].flatMap((servesContainers) =>
      [false, true].map((keepsAdvertisedPort) => ({ hostListener, servesContainers, keepsAdvertisedPort })),
    ),
  );
  const starts = (broker: KafkaContainer) =>
    fitsImage(broker) && !checkNodeFile(configCatalog(profile.id), broker.program.properties);
  const mayHaveWorked = network.brokers.every(fitsImage);
  let best: readonly FileEdit[] | undefined;
  // The user's commands and programs name the ports, so a port moves only if nothing else helps.
  for (const moves of ['none', 'other', 'host'] as const) {
    for (const brokers of [
      network.brokers,
      ...plans.map((plan) => repairedBrokers(network, { ...plan, hostClients, moves })),
    ]) {
      const changes = brokers.map((after) => [allContainers.find(({ name }) => name === after.name)!, after] as const);
      const brokerEdits = fileEdits(changes, allContainers);
      const staysDown = brokerEdits?.length === 0 && brokers.some(({ exit }) => exit);
      if (!brokerEdits || staysDown || (best && brokerEdits.length >= best.length)) continue;
      const trial = network.withBrokers(brokers);
      if (addressMistakes(trial, audience).length > 0 || !brokers.every(starts)) continue;
      if (mayHaveWorked && !keepsClients(network, trial)) continue;
      const edits = [...brokerEdits, ...clientEdits(trial)];
      if (!best || edits.length < best.length) best = edits;
    }
    if (best) break;
  }
  return best;
}

/** Whether the image's own release accepts the listeners. It may be older than the profile. */
function fitsImage({ image, program: { properties } }: KafkaContainer): boolean {
  if (beforeListenerNames.test(image) && properties['listener.security.protocol.map']) return false;
  return !repeatsPortTooEarly(kafkaImageOf(image)?.release, properties['advertised.listeners']);
}
