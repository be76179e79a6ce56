import { logFacts } from '../../../base/profiles/logFacts';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { basename } from '../../../host/paths';
import { findingText, isRefusal, placeOf } from '../../../sim/model/composeFile';
import { ContainerNetwork } from '../../../sim/model/containerNetwork';
import type { Container, Project } from '../../../sim/model/containers';
import { addressConfigs, parseListeners } from '../../../sim/model/listeners';
import { offsetsTopic, transactionsTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import { clientLocation } from '../../../storage/sessions/clientPlace';
import { suggested } from '../../common/command/hints/suggestedCommand';
import {
  creationSettings,
  fewReplicasText,
  fittingSettings,
  impossibleTopicText,
  internalTopics,
} from '../../common/findings/internalTopics';
import { hasFewReplicas } from '../../common/obstacles/blockedWrites';
import { type Audience, addressEdits, addressMistakes, signsOfHostClients } from './addressMistakes';
import { clientProblem, clientsOf, isServed, workingServers } from './clientRepair';
import { coordinatorChanges } from './coordinatorRepair';
import { emptiedContainers } from './editedContainers';
import { type ContainerChange, type FileEdit, fileEdits, portEdits } from './fileEdits';
import { changedId, earlierIdChanges, earlierIdText } from './idRepair';
import { withFreePorts } from './portRepair';
import { type ComposeRemark, fileNotes, hostRemarks } from './remarks';
import { type KafkaContainer, runsBroker, TrialNetwork, withSettings } from './trialNetwork';

/** What kafka-lab knows about a compose file. A mistake without a tested repair has no edit. */
export interface ComposeAdvice<Text = Phrase> {
  /** The file's name, without its folder. */
  readonly file: string;
  /** These make the file, a container or one of its clients fail. */
  readonly mistakes: readonly ComposeRemark<Text>[];
  /** They repair the mistakes. The lines are those of the unchanged file. */
  readonly edits: readonly FileEdit[];
  /** The containers whose data `docker compose up` deletes after the edits. Missing if there are none. */
  readonly emptiedContainers?: readonly string[];
  /** These are true, but the file works for the clients for which it is written. */
  readonly notes: readonly ComposeRemark<Text>[];
  /** These depend on the user's computer. */
  readonly unknowns: readonly ComposeRemark<Text>[];
}

const runsKafka = (container: Container): container is KafkaContainer => container.program.kind === 'kafka';

/**
 * Judges the file as it was last read. Stopped containers and changed settings do not count.
 * @param audience clients that must reach the brokers, besides those for which the file is written
 */
export function composeAdvice(view: ClusterView, project: Project, audience: Partial<Audience> = {}): ComposeAdvice {
  const containers = project.containers.filter(({ state }) => state !== 'removed');
  const kafkaContainers = containers.filter(runsKafka);
  const brokers = containers.filter(runsBroker);
  const ports = withFreePorts(containers);
  const startingBrokers = ports.containers.filter(runsBroker).filter(startsWithRightListeners);
  const network = new TrialNetwork(view, { ...project, containers: ports.containers }, startingBrokers);
  const addresses = addressAdvice(
    network,
    { ...usersClients(), ...audience },
    brokers.some(({ exit }) => exit),
  );
  const needsAddresses =
    addresses.mistakes.length + ports.mistakes.length > 0 || startingBrokers.some(({ exit }) => exit);
  const repair = needsAddresses ? addressEdits(network, addresses.audience, view.profile, kafkaContainers) : undefined;
  const isRepaired = ({ name }: Container) => repair && startingBrokers.some((each) => each.name === name);
  // The settings of a container that ignores its variables are not those that the user means.
  const ignoresVariables = brokers.some(({ exitsAtStart }) => exitsAtStart?.cause === 'cfg-prefix');
  const replication = replicationAdvice(view, ignoresVariables ? [] : brokers);
  const earlierIds = earlierIdChanges(kafkaContainers);
  // A repair of the voters would follow the changed ids.
  const coordinators =
    earlierIds.length > 0
      ? earlierIds
      : coordinatorChanges(new ContainerNetwork(view, containers), containers, kafkaContainers);
  const refusals = (project.findings ?? [])
    .filter(isRefusal)
    .map((each): ComposeRemark => ({ kind: 'file', service: each.service, line: each.line, text: findingText(each) }));
  const edits = [
    ...(repair ?? []),
    ...containers.flatMap((each, at) => (isRepaired(each) ? [] : portEdits(each, ports.containers[at]!))),
    ...(fileEdits(replication.changes, brokers) ?? []),
    ...(fileEdits(coordinators, kafkaContainers) ?? []),
  ];
  const hosts = hostRemarks(network);
  const emptied = emptiedContainers(view, containers, edits);
  const placed = <T extends { readonly line: number }>(entries: readonly T[]) =>
    entries.map((entry) => {
      const { file, line } = placeOf(project, entry.line);
      return { ...entry, line, ...(line !== entry.line && { file: basename(file) }) };
    });
  return {
    file: basename(project.file),
    mistakes: placed([
      ...refusals,
      ...containers.flatMap((each) => exitMistakes(view, each)),
      ...ports.mistakes,
      // The addresses were tested with the free ports, which the file does not have yet.
      ...addresses.mistakes.filter(({ service }) => !ports.mistakes.some((each) => each.service === service)),
      ...replication.mistakes,
    ]),
    edits: placed(edits.sort((one, other) => one.line - other.line)),
    ...(emptied.length > 0 && { emptiedContainers: emptied }),
    notes: placed([...addresses.notes, ...replication.notes, ...hosts.notes, ...fileNotes({ ...project, containers })]),
    unknowns: placed(hosts.unknowns),
  };
}

/** A repair must also work in the place that the user has chosen with KAFKA_LAB_FROM. */
function usersClients(): Partial<Audience> {
  if (clientLocation() === 'outside') return { host: true, otherComputers: true };
  return clientLocation() === 'inside' ? { containers: true } : {};
}

/** @param hasExitedBroker its exit already explains why the clients fail */
function addressAdvice(network: TrialNetwork, wanted: Partial<Audience>, hasExitedBroker: boolean) {
  const clients = network.brokers.length > 0 ? clientsOf(network) : [];
  const failing = clients.filter((client) => !isServed(network, client));
  const { publishes, advertisesLocalhost } = signsOfHostClients(network);
  const mayServeHost = publishes || advertisesLocalhost;
  // A file whose own clients work may have a published port that nothing uses.
  const hasOwnClients = clients.length > failing.length || (!publishes && mayServeDependants(network));
  const servesHost = hasOwnClients ? publishes && advertisesLocalhost : mayServeHost;
  const lacksListener = failing.some((each) => !each.container.usesHostNetwork && !workingServers(network, each));
  const audience = { host: servesHost, containers: lacksListener, ...wanted };
  const unreachable = (clientsOfFile: Audience): ComposeRemark[] =>
    addressMistakes(network, clientsOfFile)
      .filter(({ broker }) => !broker.exit)
      .map(({ broker, line, text }) => ({ kind: 'address', ...ownerOf(broker), line, text }));
  const mistakes = unreachable(audience);
  const hasPorts = mayServeHost || network.brokers.some(({ ports }) => ports.some(({ isRandom }) => isRandom));
  const notes = mistakes.length === 0 && hasPorts && !audience.host ? unreachable({ ...audience, host: true }) : [];
  const hasBrokerMistake = mistakes.length > 0;
  for (const client of hasExitedBroker ? [] : failing) {
    const { container, servers, line } = client;
    const working = workingServers(network, client);
    if (!working && hasBrokerMistake) continue;
    const problem: Phrase = ['{0} cannot use {1}: {2}', container.service, servers, clientProblem(network, client)];
    const text: Phrase = working ? ['{0}. Use {1}', problem, working] : problem;
    mistakes.push({ kind: 'address', service: container.service, line, text });
  }
  return { audience, mistakes, notes };
}

/** A service that depends on a broker may have its address in a file or in its code. */
function mayServeDependants(network: TrialNetwork): boolean {
  const needsBroker = ({ program, dependsOn = [] }: Container) =>
    program.kind === 'other' && network.brokers.some(({ service }) => dependsOn.includes(service));
  return (
    network.project.containers.some(needsBroker) &&
    addressMistakes(network, { host: false, containers: true }).length === 0
  );
}

/** Whether a broker starts, or only its listeners keep it from starting. Nobody knows what a malformed one means. */
function startsWithRightListeners({ exit, program }: KafkaContainer): boolean {
  const isWellFormed = (setting: string) =>
    (program.properties[setting] ?? '').split(',').every((entry) => !entry.trim() || parseListeners(entry).length > 0);
  return (
    !exit || (addressConfigs.includes(exit.setting ?? '') && ['listeners', 'advertised.listeners'].every(isWellFormed))
  );
}

function ownerOf({ service, nodeId }: Container): Pick<ComposeRemark, 'service' | 'node'> {
  return { service, node: nodeId };
}

function exitMistakes({ profile }: ClusterView, container: Container): readonly ComposeRemark[] {
  const { name, exit, program } = container;
  if (!exit || exit.code === 0) return [];
  const { setting } = exit;
  const storedId = changedId(container)?.stored;
  const quoted = logFacts[profile.toolVersion].logsStoredOwnerError ? exit.reason : undefined;
  const reason = storedId ? earlierIdText(storedId, quoted) : exit.reason;
  const origin = program.kind === 'kafka' && setting !== undefined ? program.origins[setting] : undefined;
  const line = exit.line ?? origin?.line ?? container.line;
  return [{ kind: 'exit', ...ownerOf(container), setting, line, text: ['{0} has exited: {1}', name, reason] }];
}

/** The settings that must not exceed the number of brokers, each with the internal topic that it belongs to. */
const replicaSettings = [
  ['offsets.topic.replication.factor', offsetsTopic],
  ['transaction.state.log.replication.factor', transactionsTopic],
  ['default.replication.factor', undefined],
] as const;
const transactionMinIsr = 'transaction.state.log.min.isr';

function replicationAdvice(view: ClusterView, brokers: readonly KafkaContainer[]) {
  const count = brokers.length;
  const valueOf = ({ program }: KafkaContainer, setting: string) =>
    Number(program.properties[setting] ?? view.profile.defaults[setting]);
  const mistakes: ComposeRemark[] = [];
  const notes: ComposeRemark[] = [];
  const lowered: string[] = [];
  for (const [setting, topic] of replicaSettings) {
    const broker = brokers.find((each) => valueOf(each, setting) > count);
    if (!broker || (topic !== undefined && view.topic(topic))) continue;
    const replicationFactor = valueOf(broker, setting);
    const text: Phrase =
      topic === undefined
        ? [
            'Topics with the default replication factor cannot be created: {0} is {1}, but the cluster has {2}.',
            setting,
            replicationFactor,
            countPhrase(count, 'broker'),
          ]
        : impossibleTopicText({ topic, setting, replicationFactor, brokers: count });
    const line = broker.program.origins[setting]?.line ?? broker.line;
    const remark = { kind: 'replication', ...ownerOf(broker), setting, line, text } as const;
    if (topic === transactionsTopic) {
      const minIsr = Math.min(count, valueOf(broker, transactionMinIsr));
      const values = `${setting}=${count}, ${transactionMinIsr}=${minIsr}`;
      notes.push({ ...remark, text: ['{0} If you use transactions, set {1}', text, values] });
    } else {
      mistakes.push(remark);
      lowered.push(setting);
    }
  }
  const creation = (broker: KafkaContainer, topic: string) =>
    creationSettings(view, topic, (name) => valueOf(broker, name));
  let lacksOffsetReplicas = false;
  for (const topic of internalTopics) {
    const broker = brokers.find((each) => fewReplicasText(creation(each, topic)));
    const partitions = view.topic(topic) && view.partitions(view.topic(topic)!);
    if (!broker || partitions?.every((each) => !hasFewReplicas(view, each))) continue;
    const { setting, minIsrSetting } = creation(broker, topic);
    const { line } = broker.program.origins[minIsrSetting] ?? broker.program.origins[setting] ?? broker;
    const fact = fewReplicasText(creation(broker, topic))!;
    const text: Phrase = partitions
      ? ['{0} The topic exists, and keeps its replicas: {1}', fact, suggested`kafka-lab explain ${topic}-0`]
      : fact;
    lacksOffsetReplicas ||= topic === offsetsTopic;
    const remark = { ...ownerOf(broker), setting, line, text };
    if (topic === offsetsTopic) mistakes.push({ kind: 'replication', ...remark });
    else notes.push({ kind: 'min-isr', ...remark });
  }
  const changes = brokers.map((broker): ContainerChange => {
    const settings = lowered.filter((name) => valueOf(broker, name) > count).map((name) => [name, String(count)]);
    const needsFit = lacksOffsetReplicas || lowered.includes(replicaSettings[0][0]);
    const fitting = needsFit && fittingSettings(creation(broker, offsetsTopic), count);
    return [broker, withSettings(broker, { ...Object.fromEntries(settings), ...fitting })];
  });
  return { mistakes, notes, changes };
}
