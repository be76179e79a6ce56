import { printEnvelope } from '../../base/text/envelope';
import { english, type Phrase } from '../../base/text/phrase';
import { dirsWithFault } from '../../sim/cluster/fullDisks';
import { clientPlaces } from '../../sim/model/addresses';
import type { ClusterNode } from '../../sim/model/cluster';
import { containerOfNode, projectOf } from '../../sim/model/containers';
import { knowledgeOf } from '../../sim/model/knowledge';
import { hasStaleMetadata, isLinked, isOpenToClients, roundTripMs } from '../../sim/model/linkedNodes';
import { cutSinceMs } from '../../sim/model/links';
import { addressText, endpointText } from '../../sim/model/listeners';
import type { ClusterView } from '../../sim/model/turn';
import { unknownNode } from '../../sim/operations/operation';
import { clientPhrases, Reachability } from '../../sim/story/reachability';
import { zooKeeperFailureOf, zooKeeperNotes } from '../../sim/story/zooKeeperFailure';
import { clientPlace } from '../../storage/sessions/clientPlace';
import { type CliContext, CliRefusal } from '../command/context';
import { translatedAdvice } from '../overview/compose/adviceText';
import { replacedBrokers } from '../overview/replacedBrokers';
import { adviceForAllClients, adviceForMistakes, printAdvice } from './composeFile';
import type { ExplainOptions } from './options';
import { ExplainPrinter } from './printer';

const indent = 2;

/**
 * Explains which clients and brokers can reach a broker, and why the others cannot.
 * @throws CliRefusal if the broker does not exist
 */
export async function explainBroker(context: CliContext, id: number, { format, lang }: ExplainOptions): Promise<void> {
  const printer = await ExplainPrinter.open(context, lang);
  context.open().read((view) => {
    const reachability = new Reachability(view);
    const { addresses, brokers } = reachability;
    const broker = brokers.find((each) => each.id === id);
    const advice = adviceForAllClients(view);
    if (!broker) {
      // A container that exits at its first start has no broker.
      if (advice?.mistakes.some(({ kind }) => kind === 'exit') && format !== 'json') printAdvice(printer, advice);
      if (brokers.length === 0 && projectOf(view))
        throw new CliRefusal(['There is no broker {0}. Start it in kafka-lab shell: docker compose up -d', id]);
      throw unknownNode(id, brokers, 'broker');
    }
    const { bound, advertised } = addresses.listenersOf(broker);
    // An origin is either a place where clients run (a string), or another broker (an object).
    const routes = [...clientPlaces, ...reachability.peers.filter((each) => each !== broker)].map((origin) => {
      const address = addresses.advertisedListener(broker, reachability.listenerFor(origin, broker));
      const from = typeof origin === 'object' ? origin.id : origin;
      return {
        from,
        address: address ? addressText(address) : null,
        problem: reachability.whyUnreachable(origin, broker),
      };
    });
    if (format === 'json') {
      const reach = routes.map((route) => ({ ...route, problem: route.problem ? english(route.problem) : null }));
      const container = broker.container ?? null;
      const answer = { broker: id, container, listeners: bound, advertised, reach };
      const compose = advice && { compose: translatedAdvice(advice, english) };
      return printEnvelope(context.print, 'explain', { ...answer, ...compose });
    }
    if (knowledgeOf(view))
      printer.printText(['This is a copy. Its addresses and links are not those of the real cluster.']);
    printer.printHeading(placeText(view, broker));
    printer.printText(`listeners=${bound.map(endpointText).join()}`, indent);
    printer.printText(`advertised.listeners=${advertised.map(endpointText).join()}`, indent);
    printer.printHeading(['Who can reach it:']);
    const brokersByAnswer = new Map<string, number[]>();
    for (const { from, address, problem } of routes) {
      const tripMs = roundTripMs(view, typeof from === 'number' ? from : 'clients', id);
      const yes: Phrase =
        tripMs > 0 ? ['yes, at {0}, but a round trip takes {1} ms', address!, tripMs] : ['yes, at {0}', address!];
      const answer = printer.translate(problem ? ['no, {0}', problem] : yes);
      if (typeof from === 'number') brokersByAnswer.set(answer, [...(brokersByAnswer.get(answer) ?? []), from]);
      else printer.printText(`${printer.translate(clientPhrases[from])} (KAFKA_LAB_FROM=${from}): ${answer}`, indent);
    }
    for (const [answer, ids] of brokersByAnswer)
      printer.printText(
        `${printer.translate([ids.length > 1 ? 'Brokers' : 'Broker'])} ${ids.join(', ')}: ${answer}`,
        indent,
      );
    for (const { old, successor, text } of replacedBrokers(view))
      if (old.id === id || successor.id === id) printer.printText(["A broker's id has changed: {0}.", text]);
    for (const line of linkAdvice(view, broker)) printer.printText(line);
    for (const dir of dirsWithFault(view, 'full-disk', broker))
      printer.printText(['The disk of {0} is full. Free some space: kafka-lab fault clear {1}', dir, id]);
    if (advice) printAdvice(printer, advice);
    const hasAddressAdvice = advice?.mistakes.some(({ kind }) => kind !== 'replication');
    const origins = [clientPlace(), ...reachability.peers];
    const hasWrongAddress = origins.some((origin) => reachability.wrongAddress(origin, broker));
    // The address of a stopped broker may seem wrong only because another one has its port now.
    if (hasWrongAddress && !hasAddressAdvice && broker.process === 'running') printRepair(printer, view, id);
    return undefined;
  });
}

function placeText(view: ClusterView, { id, container, port }: ClusterNode): Phrase {
  const fromFile = containerOfNode(view, id);
  if (fromFile) {
    const ports = fromFile.ports.map(({ hostPort, containerPort }) => `${hostPort}:${containerPort}`).join(', ');
    return ['Broker {0} is in the container {1}. Published ports: {2}', id, fromFile.name, ports || ['none']];
  }
  if (projectOf(view)) return ['No container runs broker {0} any more', id];
  return container
    ? ['Broker {0} is in the container {1}, behind port {2} of this computer', id, container, port]
    : ['Broker {0} is on this computer', id];
}

function printRepair(printer: ExplainPrinter, view: ClusterView, id: number): void {
  if (view.configs('broker', String(id)).has('advertised.listeners')) {
    printer.printText([
      'The address is a dynamic setting. Change or delete it with kafka-configs --alter --broker {0}',
      id,
    ]);
    return;
  }
  printer.printText(['To change an address, start the broker with another setting:']);
  printer.printCommands([`kafka-lab broker stop ${id}`]);
  printer.printCommands([`kafka-lab broker start ${id} --broker-config advertised.listeners=NAME://HOST:PORT`]);
}

function* linkAdvice(view: ClusterView, broker: ClusterNode): Iterable<Phrase> {
  const { id } = broker;
  const others = view.nodes().filter((each) => each.id !== id);
  const unreachableIds = others.filter((each) => !isLinked(view, id, each.id)).map((each) => each.id);
  if (unreachableIds.length > 0)
    yield ['It cannot connect to these nodes, because links are cut: {0}.', unreachableIds.join(', ')];
  yield* zooKeeperNotes(view);
  const heartbeatCutMs = zooKeeperFailureOf(view)
    ? cutSinceMs(view.cuts(), broker, 'zookeeper')
    : broker.sessionCutSinceMs;
  if (heartbeatCutMs !== undefined)
    yield ['Its heartbeats do not arrive. The cluster treats a broker as dead once its session has expired.'];
  if (broker.metadataCutSinceMs !== undefined)
    yield ["It does not get the controller's decisions, so its metadata is old or empty."];
  const isCut = !isOpenToClients(view, id) || others.some((each) => !isLinked(view, each.id, id));
  if (isCut || unreachableIds.length > 0 || heartbeatCutMs !== undefined)
    yield ['Repair the links: kafka-lab fault clear'];
}

/** Warnings about slow links to a partition's leader, and about replicas that get no metadata from the controller. */
export function* linkWarnings(view: ClusterView, leaderId: number, replicas: readonly number[]): Iterable<Phrase> {
  const running = replicas.filter((id) => view.node(id)?.process === 'running');
  if (!running.includes(leaderId)) return;
  for (const from of ['clients' as const, ...running]) {
    if (from !== 'clients' && hasStaleMetadata(view, from))
      yield ["Broker {0} does not get the controller's decisions (kafka-lab explain broker {0})", from];
    const tripMs = from === leaderId ? 0 : roundTripMs(view, from, leaderId);
    const who: Phrase = from === 'clients' ? clientPhrases[clientPlace()] : ['The follower on broker {0}', from];
    if (tripMs > 0) yield ['{0}: a round trip to the leader takes {1} ms, because the link is slow', who, tripMs];
  }
}

/** Why clients or followers cannot reach the running leader of a partition. */
export function unreachableLeader(view: ClusterView, leaderId: number, replicas: readonly number[]): readonly Phrase[] {
  const leader = view.node(leaderId);
  if (leader?.process !== 'running') return [];
  const reachability = new Reachability(view);
  const followers = reachability.brokers.filter(({ id }) => id !== leaderId && replicas.includes(id));
  return [clientPlace(), ...followers].flatMap((origin): Phrase[] => {
    const reason = reachability.whyUnreachable(origin, leader);
    const who: Phrase = typeof origin === 'object' ? ['The follower on broker {0}', origin.id] : clientPhrases[origin];
    return reason ? [['{0} cannot reach the leader: {2} (kafka-lab explain broker {1})', who, leaderId, reason]] : [];
  });
}

/** Why a broker does not answer this user's clients, or the broker `fromId`. Empty if it does. */
export function unreachableBroker(view: ClusterView, id: number, fromId?: number): readonly Phrase[] {
  const [broker, from] = [view.node(id)!, fromId === undefined ? undefined : view.node(fromId)];
  const reachability = new Reachability(view);
  const reason = reachability.whyUnreachable(from ?? clientPlace(), broker);
  // A compose file may be written only for clients in containers.
  if (
    !reason ||
    (!from && projectOf(view) && !reachability.whyUnreachable('inside', broker) && !hasAddressMistake(view))
  )
    return [];
  return [
    ['{0} cannot reach broker {1}: {2}.', from ? ['Broker {0}', from.id] : clientPhrases[clientPlace()], id, reason],
  ];
}

const hasAddressMistake = (view: ClusterView) =>
  adviceForMistakes(view)?.mistakes.some(({ kind }) => kind === 'address');
