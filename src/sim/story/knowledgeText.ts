import { joinPhrases, type Phrase } from '../../base/text/phrase';
import { type FactKind, type FactState, factKinds, type Knowledge } from '../model/knowledge';

const brokerConfigsCommand = 'kafka-configs --describe --all --entity-type brokers';
const settingCommands = ['kafka-topics --describe', brokerConfigsCommand];

/** The name of each kind of fact, and the commands that print it on the real cluster. */
const descriptions: Readonly<Record<FactKind, { readonly name: Phrase; readonly commands?: readonly string[] }>> = {
  wholeSource: { name: ['parts of the source that could not be read'] },
  release: { name: ['the Kafka release (--profile chooses it)'] },
  topics: { name: ['the full list of topics'], commands: ['kafka-topics --describe', 'kafka-log-dirs --describe'] },
  brokers: { name: ['which brokers answer'], commands: ['kafka-log-dirs --describe'] },
  settings: { name: ['the settings of brokers and topics'], commands: settingCommands },
  minIsr: { name: 'min.insync.replicas', commands: settingCommands },
  uncleanElection: { name: 'unclean.leader.election.enable', commands: settingCommands },
  controllerRoles: { name: ['which nodes are controllers'], commands: [brokerConfigsCommand] },
  quorum: { name: ['which controllers run'], commands: ['kafka-metadata-quorum describe --replication'] },
  activeController: { name: ['the active controller'] },
  reassignments: { name: ['unfinished reassignments'], commands: ['kafka-reassign-partitions --list'] },
  throttles: { name: ['the rates of replication throttles'], commands: [brokerConfigsCommand] },
  racks: { name: ['racks of brokers'], commands: [brokerConfigsCommand] },
  logDirs: { name: ['log directories and sizes'], commands: ['kafka-log-dirs --describe'] },
  offsets: { name: ['end offsets'], commands: ['kafka-get-offsets'] },
  groups: { name: ['consumer groups'], commands: ['kafka-consumer-groups --describe --all-groups'] },
};

/** The commands that print a fact on the real cluster, without their connection options. */
export function commandsThatPrint(kind: FactKind): readonly string[] {
  return descriptions[kind].commands ?? [];
}

/** The sentence for a copy that an earlier release has made. */
export const earlierReleaseText: Phrase = [
  'An earlier kafka-lab imported this cluster, and read fewer facts than a verdict needs. Import it again.',
];

export function droppedSettingsText(names: readonly string[]): Phrase {
  return ['The imported cluster lacks settings that may change a result: {0}', names.join(', ')];
}

export function staleBrokersText(ids: readonly number[]): Phrase {
  return [
    "These brokers have old metadata, so the controller may not reach them: {0}. Read the controller's log.",
    ids.join(', '),
  ];
}

export const uncomparedMetadataText: Phrase = [
  'With ZooKeeper, saved text cannot show whether a broker reports old ISRs. Import the running cluster: {0}',
  'kafka-lab init --force --like HOST:9092',
];

export function fewControllersText(ids: readonly number[]): Phrase {
  return [
    'These brokers may be fenced after an election, because their settings name too few controllers: {0}',
    ids.join(', '),
  ];
}

/** One sentence for the facts that a copy assumes, one for those that it lacks, and one for each other gap. */
export function* gapTexts(knowledge: Knowledge): Iterable<Phrase> {
  const { facts, droppedSettings, staleBrokers, unseenTargets, assumedBroker, isFromEarlierRelease } = knowledge;
  if (isFromEarlierRelease) {
    yield earlierReleaseText;
    return;
  }
  const namesWith = (state: FactState) =>
    joinPhrases(factKinds.filter((kind) => facts[kind] === state).map((kind) => descriptions[kind].name));
  const [assumed, missing] = [namesWith('assumed'), namesWith('missing')];
  if (assumed) yield ['Assumed, not read: {0}', assumed];
  if (missing) yield ['Missing in the imported cluster: {0}', missing];
  if (droppedSettings) yield droppedSettingsText(droppedSettings);
  if (staleBrokers) yield staleBrokersText(staleBrokers);
  if (knowledge.hasUncomparedMetadata) yield uncomparedMetadataText;
  if (assumedBroker !== undefined)
    yield [
      'The text names only dead brokers, but one has answered. kafka-lab assumes a running broker {0}.',
      assumedBroker,
    ];
  if (unseenTargets)
    yield [
      'Broker {0} is the target of a reassignment. The text does not show whether it runs, so kafka-lab assumes it.',
      unseenTargets.join(', '),
    ];
}

/** Says that a fact was not read, and what the copy does instead. */
export function unreadFactText({ facts, mayHideTopics }: Knowledge, kind: FactKind): Phrase {
  if (kind === 'wholeSource')
    return [
      'Some lines or answers could not be read. Correct what kafka-lab init reported, and import the cluster again.',
    ];
  if (kind === 'topics' && facts.topics === 'assumed' && mayHideTopics)
    return ['An authorizer hides the topics that the user may not describe. Only the log directories show them.'];
  if (kind === 'topics')
    return facts.topics === 'missing'
      ? ['The source is filtered or incomplete. It lacks topics, healthy partitions or their settings.']
      : ['kafka-lab assumes that the text has all topics. Nothing in the text confirms this.'];
  if (kind === 'throttles')
    return [
      'A topic lists throttled replicas, but no rate was imported. If no reassignment needs that list, remove it.',
    ];
  if (kind === 'controllerRoles')
    return ['The controllers are an assumption. If your brokers are controllers too, the quorum can be lost.'];
  const { name } = descriptions[kind];
  return facts[kind] === 'assumed' ? ['Assumed, not read: {0}', name] : ['Missing in the imported cluster: {0}', name];
}

/** Says that a cluster is a copy, and what it does not know. */
export function* copyTexts(knowledge: Knowledge): Iterable<Phrase> {
  yield ['This is an imported cluster, without the records, the history and the epochs of the real one.'];
  yield* gapTexts(knowledge);
}
