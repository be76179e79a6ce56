import { andMore, joinPhrases, type Phrase } from '../../base/text/phrase';
import { type FactKind, type FactState, factKinds, type Knowledge } from '../model/knowledge';

const factNames: Readonly<Record<FactKind, Phrase>> = {
  wholeSource: ['parts of the source that could not be read'],
  release: ['the Kafka release (--profile chooses it)'],
  topics: ['the full list of topics'],
  brokers: ['which brokers answer'],
  settings: ['the settings of brokers and topics'],
  minIsr: 'min.insync.replicas',
  uncleanElection: 'unclean.leader.election.enable',
  controllerRoles: ['which nodes are controllers'],
  quorum: ['which controllers run'],
  activeController: ['the active controller'],
  reassignments: ['unfinished reassignments'],
  throttles: ['the rates of replication throttles'],
  racks: ['racks of brokers'],
  logDirs: ['log directories and sizes'],
  offsets: ['end offsets'],
  groups: ['consumer groups'],
};

/** The facts on which a simulated failure depends, the most important first. */
const decidingFacts: readonly FactKind[] = [
  ...(['minIsr', 'controllerRoles', 'topics', 'release', 'wholeSource', 'brokers', 'settings'] as const),
  ...(['uncleanElection', 'quorum', 'reassignments', 'throttles', 'racks', 'logDirs', 'activeController'] as const),
];

const maxNamedAssumptions = 2;

/** The line below the result of a simulated failure. */
export function assumptionsText({ facts }: Knowledge): Phrase {
  const unread = decidingFacts.filter((kind) => facts[kind] !== 'read').map((kind) => factNames[kind]);
  const named = joinPhrases(unread.slice(0, maxNamedAssumptions), '{0}, {1}');
  const limits: Phrase = ['Load and clients are not simulated.'];
  if (!named) return limits;
  return ['{0} {1}', ['Assumed: {0}.', andMore(named, unread.length - maxNamedAssumptions)], limits];
}

export function staleBrokersText(ids: readonly number[]): Phrase {
  return [
    "These brokers have old metadata, so the controller may not reach them: {0}. Read the controller's log.",
    ids.join(', '),
  ];
}

/** One sentence for the facts that a copy assumes, one for those that it lacks, and one for each other gap. */
export function* gapTexts(knowledge: Knowledge): Iterable<Phrase> {
  const { facts, staleBrokers, unseenTargets, assumedBroker } = knowledge;
  const namesWith = (state: FactState) =>
    joinPhrases(factKinds.filter((kind) => facts[kind] === state).map((kind) => factNames[kind]));
  const [assumed, missing] = [namesWith('assumed'), namesWith('missing')];
  if (assumed) yield ['Assumed, not read: {0}', assumed];
  if (missing) yield ['Missing in the imported cluster: {0}', missing];
  if (staleBrokers) yield staleBrokersText(staleBrokers);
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

/** Says that a cluster is a copy, and what it does not know. */
export function* copyTexts(knowledge: Knowledge): Iterable<Phrase> {
  yield ['This is an imported cluster, without the records, the history and the epochs of the real one.'];
  yield* gapTexts(knowledge);
}
