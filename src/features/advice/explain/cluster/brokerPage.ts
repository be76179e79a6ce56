import { partitionText } from '../../../../base/protocol/topicPartition';
import { printEnvelope } from '../../../../base/text/envelope';
import { english, fixedCommand, offeredCommand, offering, type Phrase } from '../../../../base/text/phrase';
import { dirsWithFault } from '../../../../sim/cluster/fullDisks';
import { clientPlaces } from '../../../../sim/model/addresses';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { containerOfNode, projectOf } from '../../../../sim/model/containers';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { isLinked, isOpenToClients, roundTripMs } from '../../../../sim/model/linkedNodes';
import { cutSinceMs } from '../../../../sim/model/links';
import { addressText, endpointText } from '../../../../sim/model/listeners';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterView } from '../../../../sim/model/turn';
import { unknownNode } from '../../../../sim/operations/operation';
import { clientPhrases, Reachability } from '../../../../sim/story/reachability';
import { zooKeeperFailureOf, zooKeeperNotes } from '../../../../sim/story/zooKeeperFailure';
import { clientPlace } from '../../../../storage/sessions/clientPlace';
import { partitionAtRisk } from '../../../common/command/cluster/lossRisk';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { uncheckedNote } from '../../../common/command/hints/lossWarning';
import { explainCommand, suggested } from '../../../common/command/hints/suggestedCommand';
import { replacedBrokers } from '../../../common/findings/replacedBrokers';
import { translatedAdvice } from '../../../otherClusters/composeAdvice/adviceText';
import { catchingUpNotes } from '../../../views/status/catchingUp';
import { diagnose } from '../diagnosis/diagnosis';
import { printDiagnosis, printHeadline } from '../diagnosis/diagnosisPage';
import { absenceSymptom, brokerSymptom, type Symptom } from '../diagnosis/symptoms';
import type { ExplainOptions } from '../options';
import { ExplainPrinter } from '../printer';
import { adviceForAllClients, printAdvice } from '../repairs/composeFile';
import { priceOfEdits } from '../repairs/editPrice';
import { slowBrokerNotes } from './broker';

const indent = 2;

/**
 * Explains which clients and brokers can reach a broker, and why the others cannot.
 * @throws CliRefusal if the broker does not exist
 */
export async function explainBroker(
  context: CliContext,
  id: number,
  { format, lang, all }: ExplainOptions,
): Promise<void> {
  const printer = await ExplainPrinter.open(context, lang);
  const [diagnosis] = format === 'json' ? [] : await diagnose(context, (view) => symptomsOf(view, id), { format });
  const advice = context.open().read(adviceForAllClients);
  const price = await priceOfEdits(context, advice);
  context.open().read((view) => {
    const reachability = new Reachability(view);
    const { addresses, brokers } = reachability;
    const broker = brokers.find((each) => each.id === id);
    if (!broker) {
      // A container that exits at its first start has no broker.
      if (advice?.mistakes.some(({ kind }) => kind === 'exit') && format !== 'json')
        printAdvice(printer, advice, price);
      if (brokers.length === 0 && projectOf(view))
        throw new CliRefusal(
          offering('outage', [
            'There is no broker {0}. Start it in kafka-lab shell: {1}',
            id,
            fixedCommand`docker compose up -d`,
          ]),
        );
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
      const notes = [...idleNotes(view, id), ...(price ? [price.warning] : [])].map(english);
      return printEnvelope(context.print, 'explain', { ...answer, ...compose, ...(notes.length > 0 && { notes }) });
    }
    if (knowledgeOf(view))
      printer.printText(['This cluster is imported. Its addresses and links are not those of the real one.']);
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
    for (const line of [...idleNotes(view, id), ...linkProblems(view, broker), ...catchingUpNotes(view, [id])])
      printer.printText(line);
    const hasRepair = diagnosis !== undefined && diagnosis.repairs.length > 0;
    const isAbsent = diagnosis?.kind === 'absent-node';
    const untested = isAbsent && hasRepair ? [] : [...faultRepairs(view, broker)];
    for (const line of untested) printer.printText(line);
    const atRisk = partitionAtRisk(view, 'recovery');
    if (atRisk && untested.length > 0) printer.printText(uncheckedNote(atRisk));
    if (advice) printAdvice(printer, advice, price);
    const hasAddressAdvice = advice?.mistakes.some(({ kind }) => kind !== 'replication');
    if (!diagnosis || hasAddressAdvice) return undefined;
    if (!hasRepair && !isAbsent) return printHowToChangeAddress(printer, view, id);
    // The routes above say who cannot reach it.
    if (isAbsent) printHeadline(printer, diagnosis);
    printDiagnosis(printer, diagnosis, { isWhole: all === true });
    printer.beginBlock();
    if (atRisk && diagnosis.repairs[0]?.price?.lostRecords)
      printer.printText(['Another fix may keep the records: {0}', explainCommand(partitionText(atRisk))]);
    else if (!hasRepair && !diagnosis.endsAtMs)
      printer.printText(['Explain the present state: {0}', 'kafka-lab explain']);
    return undefined;
  });
}

/** Why a broker gets no load. A broker that has come back with a new id needs its old id instead. */
function idleNotes(view: StoredCluster, id: number): readonly Phrase[] {
  const hasReplicas = [...view.partitionsOnBroker(id)].some((page) => page.length > 0);
  if (hasReplicas || view.topics().length === 0) return [];
  if (replacedBrokers(view).some(({ successor }) => successor.id === id)) return [];
  return [
    ['Broker {0} has no replicas. Kafka moves none to it by itself.', id],
    [
      'It gets some only from new topics, new partitions or a reassignment: {0}',
      fixedCommand`kafka-reassign-partitions --generate`,
    ],
  ];
}

function symptomsOf(view: StoredCluster, id: number): readonly Symptom[] {
  return [...addressSymptom(view, id), ...absenceSymptom(view, id)].slice(0, 1);
}

/** The symptom of the user's clients, or else of a broker, if this broker advertises a wrong address to them. */
function addressSymptom(view: StoredCluster, id: number): readonly Symptom[] {
  const reachability = new Reachability(view);
  const broker = reachability.brokers.find((each) => each.id === id);
  // The address of a stopped broker may seem wrong only because another one has its port now.
  if (broker?.process !== 'running') return [];
  if (reachability.wrongAddress(clientPlace(), broker)) return brokerSymptom(view, id);
  const peer = reachability.peers.find((each) => reachability.wrongAddress(each, broker));
  return peer ? brokerSymptom(view, id, peer.id) : [];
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

function printHowToChangeAddress(printer: ExplainPrinter, view: ClusterView, id: number): void {
  if (view.configs('broker', String(id)).has('advertised.listeners')) {
    printer.printText([
      'The address is a dynamic setting. Change or delete it with kafka-configs --alter --broker {0}',
      id,
    ]);
    return;
  }
  printer.printText(['To change an address, start the broker with another setting:']);
  printer.printCommands([suggested`kafka-lab broker stop ${id}`]);
  const setting = 'advertised.listeners=NAME://HOST:PORT';
  printer.printCommands([suggested`kafka-lab broker start ${id} --broker-config ${setting}`]);
}

function* linkProblems(view: ClusterView, broker: ClusterNode): Iterable<Phrase> {
  const { id } = broker;
  const others = view.nodes().filter((each) => each.id !== id);
  const unreachableIds = others.filter((each) => !isLinked(view, id, each.id)).map((each) => each.id);
  if (unreachableIds.length > 0)
    yield ['It cannot connect to these nodes, because links are cut: {0}.', unreachableIds.join(', ')];
  yield* slowBrokerNotes(view, [broker]);
  yield* zooKeeperNotes(view);
  if (heartbeatCutMs(view, broker) !== undefined)
    yield ['Its heartbeats do not arrive. The cluster treats a broker as dead once its session has expired.'];
  if (broker.metadataCutSinceMs !== undefined)
    yield ["It does not get the controller's decisions, so its metadata is old or empty."];
}

/** No trial has tested these commands. */
function* faultRepairs(view: ClusterView, broker: ClusterNode): Iterable<Phrase> {
  const { id } = broker;
  const otherIds = view.nodes().flatMap((each) => (each.id === id ? [] : each.id));
  const isCut =
    !isOpenToClients(view, id) ||
    heartbeatCutMs(view, broker) !== undefined ||
    otherIds.some((other) => !isLinked(view, other, id) || !isLinked(view, id, other));
  const isSlow = ['clients' as const, ...otherIds].some((from) => roundTripMs(view, from, id) > 0);
  if (isCut || isSlow) yield ['Repair the links: {0}', offeredCommand('recovery', ['fault', 'clear'])];
  for (const dir of dirsWithFault(view, 'full-disk', broker))
    yield ['The disk of {0} is full. Free some space: {1}', dir, offeredCommand('recovery', ['fault', 'clear', id])];
}

function heartbeatCutMs(view: ClusterView, broker: ClusterNode): number | undefined {
  return zooKeeperFailureOf(view) ? cutSinceMs(view.cuts(), broker, 'zookeeper') : broker.sessionCutSinceMs;
}
