import type { NumberSetting } from '../../../../base/profiles/settingValues';
import type { Phrase } from '../../../../base/text/phrase';
import { brokersWithFewControllers } from '../../../../sim/cluster/kraft/controllerSearch';
import { isElrEnabled } from '../../../../sim/cluster/kraft/features';
import { lacksMuch } from '../../../../sim/log/largeCopies';
import type { ClusterNode, Partition } from '../../../../sim/model/cluster';
import { brokerSetting } from '../../../../sim/model/effectiveConfig';
import { parseFault } from '../../../../sim/model/faults';
import { type FactKind, type Knowledge, knowledgeOf } from '../../../../sim/model/knowledge';
import { isCutBy } from '../../../../sim/model/links';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import { fewControllersText, gapTexts } from '../../../../sim/story/knowledgeText';
import {
  basicFacts,
  finishedMoveUnknowns,
  laggingNodeUnknowns,
  settingUnknowns,
} from '../../../common/command/cluster/copyDoubts';
import { differingSettingUnknowns, type GainedRole } from '../../../common/command/cluster/gainedRoles';
import { type FailureKind, type Goal, isRackKind } from '../terms';
import type { Places } from './places';

/** Something that the search does not know or leaves out. The true numbers may then be lower. */
export interface Doubt {
  readonly text: Phrase;
  /** Whether it can lower this number to `failureCount` or less. Without this function, it can lower every number. */
  readonly affects?: (kind: FailureKind, goal: Goal, failureCount: number) => boolean;
  /** The answer says it anyway, so only a failed `--require` repeats it. */
  readonly isQuiet?: true;
}

/** The facts about a real cluster that can lower every number. */
const decidingFacts: readonly FactKind[] = [...basicFacts, 'release', 'uncleanElection', 'controllerRoles'];

/** A producer gives up after this time (delivery.timeout.ms). */
const producerPatienceMs = 120_000;

/** @param isAboutAllTopics the question names no topic */
export function* doubtsAbout(view: ClusterView, places: Places, isAboutAllTopics: boolean): Iterable<Doubt> {
  const knowledge = knowledgeOf(view);
  if (knowledge) {
    yield* doubtsAboutCopy(view, knowledge, isAboutAllTopics);
    yield* doubtsAboutMachines(knowledge, places);
  }
  if (hasOtherFaults(view)) yield { text: ['The search leaves out slow links, cut-off clients and faults of disks.'] };
  if (view.nodes().some((node) => isStartingBroker(node) && (view.catchUpTimeMs() > 0 || lacksMuch(view, node.id))))
    yield { text: ['The search leaves out the time that a starting broker needs to catch up.'] };
  yield* doubtsAboutTimeouts(view);
  const exposedIds = brokersWithFewControllers(view);
  if (exposedIds.length > 0)
    yield { text: fewControllersText(exposedIds), affects: (_kind, _goal, failureCount) => failureCount > 0 };
  if (places.lacksRacksOfVoters)
    yield {
      text: ['It assumes that no rack holds a majority of the voters. Give their racks: --controller-racks a,b,c'],
      affects: (kind, _, failureCount) => isRackKind(kind) && failureCount > 0,
    };
  const { racksSpelledAlike } = places;
  if (racksSpelledAlike)
    yield {
      text: ['The racks {0} and {1} differ only in spelling, but count as two.', ...racksSpelledAlike],
      affects: () => true,
    };
}

function* doubtsAboutCopy(view: ClusterView, knowledge: Knowledge, isAboutAllTopics: boolean): Iterable<Doubt> {
  const textsAbout = (kinds: readonly FactKind[]): readonly Phrase[] => [
    ...gapTexts({ ...knowledge, facts: Object.fromEntries(kinds.map((kind) => [kind, knowledge.facts[kind]])) }),
  ];
  for (const text of textsAbout(decidingFacts.filter((fact) => fact !== 'topics' || isAboutAllTopics))) yield { text };
  const unknowns = [
    ...settingUnknowns(view, { mayStop: () => true, mayLead: () => true }),
    ...laggingNodeUnknowns(knowledge.quorumLag ?? []),
    ...finishedMoveUnknowns(view),
  ];
  for (const { text } of unknowns) yield { text };
  if (knowledge.facts.racks === 'missing')
    yield {
      text: ['The imported cluster lacks the racks of some brokers.'],
      affects: (kind) => isRackKind(kind),
      isQuiet: true,
    };
  if (isElrEnabled(view) && !knowledge.hasReadFeatures)
    yield {
      text: [
        'kafka-lab assumes the ELR, which an upgraded cluster may lack. An import from the running cluster reads it.',
      ],
    };
}

/** The search gives each node a machine of its own. */
function* doubtsAboutMachines(knowledge: Knowledge, places: Places): Iterable<Doubt> {
  const { brokersSharingMachine, voterCountsBesideBrokers = [] } = knowledge;
  const hitsMachine = (kind: FailureKind) => kind === 'power' || kind === 'any';
  if (brokersSharingMachine)
    yield {
      text: ['These brokers share a host, so one power failure can hit several: {0}', brokersSharingMachine.join(', ')],
      affects: (kind, _, failureCount) => hitsMachine(kind) && failureCount > 0,
    };
  const machineCount = machinesWith(places.failuresToLoseMajority ?? Infinity, voterCountsBesideBrokers);
  if (machineCount !== undefined)
    yield {
      text: [
        "Voters run on the brokers' machines. Power failures that can stop a broker and all elections: {0}",
        machineCount,
      ],
      affects: (kind, goal, failureCount) => hitsMachine(kind) && goal !== 'lose' && failureCount >= machineCount,
    };
}

/** The fewest machines that together have this many voters. Undefined if all of them have fewer. */
function machinesWith(voterCount: number, countsByMachine: readonly number[]): number | undefined {
  let sum = 0;
  for (const [index, count] of countsByMachine.toSorted((one, other) => other - one).entries()) {
    sum += count;
    if (sum >= voterCount) return index + 1;
  }
  return undefined;
}

/** Failures can make any replica the leader, and the search ends long before a shorter retention has an effect. */
export function doubtsAboutLeaders(view: ClusterView, partitions: Iterable<Partition>): readonly Doubt[] {
  function* possibleLeaders(): Iterable<GainedRole> {
    for (const { topic, replicas, leader } of partitions) {
      for (const broker of replicas) yield { topic, broker, earlierLeader: leader };
    }
  }
  return differingSettingUnknowns(view, possibleLeaders()).map(({ text }) => ({ text }));
}

function* doubtsAboutTimeouts(view: ClusterView): Iterable<Doubt> {
  const { sessions, quorum } = view.controller;
  const brokers = view.nodes().filter(isBroker);
  const owners = brokers.map((broker) => sessions.timeoutOwner(view, broker));
  const timeouts: readonly (readonly [NumberSetting, typeof owners])[] = [
    [sessions.timeoutConfig, owners],
    ['replica.lag.time.max.ms', brokers],
    ...(quorum.brokersUseKraft ? [['controller.quorum.fetch.timeout.ms', owners] as const] : []),
  ];
  for (const [name, nodes] of timeouts) {
    const values = new Set(nodes.map((node) => brokerSetting(view, node, name)));
    const longestMs = Math.max(...values);
    if (longestMs > producerPatienceMs)
      yield {
        text: ['One failure can stop writes until a timeout ends, which takes {0} s ({1}).', longestMs / 1000, name],
        affects: (_, goal, failureCount) => goal !== 'lose' && failureCount > 0,
      };
    if (values.size > 1 && name === sessions.timeoutConfig)
      yield { text: ['The search assumes that all brokers have the same {0}, but they differ.', name] };
  }
}

function hasOtherFaults(view: ClusterView): boolean {
  const brokers = view.nodes().filter(isBroker);
  return view
    .faults()
    .map(parseFault)
    .some((fault) => {
      if (fault.kind === 'cut') return brokers.some((broker) => isCutBy(fault, 'clients', broker));
      return fault.kind === 'delay' || 'dir' in fault;
    });
}

function isStartingBroker(node: ClusterNode): boolean {
  return isBroker(node) && node.process === 'running' && !node.incarnationRegistered;
}
