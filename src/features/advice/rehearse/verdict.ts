import { english, type Phrase } from '../../../base/text/phrase';
import { voters } from '../../../sim/cluster/kraft/quorum';
import { type FactKind, type Knowledge, knowledgeOf } from '../../../sim/model/knowledge';
import { isBroker } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import {
  commandsThatPrint,
  droppedSettingsText,
  earlierReleaseText,
  uncomparedMetadataText,
  unreadFactText,
} from '../../../sim/story/knowledgeText';
import {
  basicFacts,
  laggingNodeUnknowns,
  type Unknown,
  uncheckedOnCopyText,
} from '../../common/command/cluster/copyDoubts';
import type { Canvas } from '../../common/command/printing/canvas';
import { wrapText } from './layout';

/** Whether a rehearsed action is safe, and why not. */
export interface Judgement {
  readonly verdict: 'safe' | 'not safe' | 'unknown';
  /** The reasons for "not safe" that the result's partitions do not show. */
  readonly risks: readonly Phrase[];
  readonly unknowns: readonly Unknown[];
  /** What saved text never shows. It does not change the verdict, because no command could add it. */
  readonly unchecked?: readonly 'freeSpace'[];
  /** The cluster is a copy of a real one, of which the simulation knows only a part. */
  readonly isAboutCopy?: boolean;
}

/**
 * @param hasHarm whether the rehearsal itself has harmed a partition or the controller
 * @param refusedWrites the failed test writes. Harm or a risk explains them, so they are listed only without these
 */
export function judge(
  hasHarm: boolean,
  risks: readonly Phrase[],
  unknowns: readonly Unknown[],
  refusedWrites: readonly Phrase[] = [],
): Judgement {
  if (hasHarm || risks.length > 0) return { verdict: 'not safe', risks, unknowns };
  if (refusedWrites.length > 0) return { verdict: 'not safe', risks: refusedWrites, unknowns };
  return { verdict: unknowns.length > 0 ? 'unknown' : 'safe', risks, unknowns };
}

/**
 * What a copy would have to know for a verdict, but does not know.
 * @param knowledge undefined for a cluster that is not a copy. Such a cluster knows everything
 * @param moreFacts the facts that this verdict needs in addition to the basic ones
 */
export function unknownsOf(knowledge: Knowledge | undefined, moreFacts: readonly FactKind[]): Unknown[] {
  if (!knowledge) return [];
  if (knowledge.isFromEarlierRelease) return [{ fact: 'earlierRelease', text: earlierReleaseText, commands: [] }];
  const unknowns = [...basicFacts, ...moreFacts]
    .filter((fact) => knowledge.facts[fact] !== 'read')
    .map((fact): Unknown => ({ fact, text: unreadFactText(knowledge, fact), commands: commandsFor(knowledge, fact) }));
  unknowns.push(...droppedSettingUnknowns(knowledge.droppedSettings));
  if (knowledge.hasUncomparedMetadata)
    unknowns.push({ fact: 'oldMetadata', text: uncomparedMetadataText, commands: [] });
  if (knowledge.laggingBrokers.length > 0)
    unknowns.push({
      fact: 'laggingBrokers',
      text: [
        'It is unknown why these brokers are out of sync, and whether they catch up: {0}',
        knowledge.laggingBrokers.join(', '),
      ],
      commands: ['kafka-topics --describe'],
    });
  return unknowns;
}

/**
 * Kafka tells only the racks of brokers. So a voter is known to survive the loss of a rack only if it is a broker of
 * another rack, or runs on the machine of one.
 * @param view the cluster after the loss
 * @param machineIds the brokers of the lost racks
 */
export function controllerMachineUnknowns(view: ClusterView, machineIds: readonly number[]): readonly Unknown[] {
  const knowledge = knowledgeOf(view);
  if (!knowledge || machineIds.length === 0 || !view.controller.quorum.hasMajority(view)) return [];
  const lostRacks = machineIds.map((id) => view.node(id)!.rack);
  const elsewhere = view.nodes().filter((node) => isBroker(node) && !lostRacks.includes(node.rack));
  const placedIds = elsewhere.flatMap(({ id }) => [id, ...(knowledge.controllersBeside?.[id] ?? [])]);
  const all = view.controller.quorum.brokersUseKraft ? voters(view) : [];
  const surviving = all.filter(({ id, process }) => process === 'running' && placedIds.includes(id));
  if (surviving.length > all.length / 2) return [];
  const text: Phrase = [
    'It is unknown whether a majority of the voters runs outside this rack. Give their racks: {0}',
    'kafka-lab tolerance --kind rack --controller-racks a,b,c',
  ];
  return [{ fact: 'controllerMachines', text, commands: [] }];
}

export function droppedSettingUnknowns(names: readonly string[] | undefined): readonly Unknown[] {
  return names ? [{ fact: 'droppedSettings', text: droppedSettingsText(names), commands: [] }] : [];
}

function commandsFor({ hasMixedMinIsr }: Knowledge, fact: FactKind): readonly string[] {
  const needsOverrides = fact === 'minIsr' && hasMixedMinIsr;
  return [...commandsThatPrint(fact), ...(needsOverrides ? ['kafka-configs --describe --entity-type topics'] : [])];
}

/**
 * The running nodes that lagged in the real cluster's metadata log, if they matter. A lagging broker may be cut off
 * from the controller, and lose its session soon. A lagging voter matters if the other voters are no majority.
 * @param rehearsedIds the brokers that the rehearsal has killed, or has restarted one after another
 */
export function quorumLagUnknowns(view: ClusterView, rehearsedIds: readonly number[]): readonly Unknown[] {
  // The copy lacks a voter if the user has chosen other controllers.
  const lagging = (knowledgeOf(view)?.quorumLag ?? []).filter(
    (id) => rehearsedIds.includes(id) || (view.node(id)?.process ?? 'running') === 'running',
  );
  if (lagging.length === 0) return [];
  const all = voters(view);
  const running = all.filter(({ process }) => process === 'running');
  const downCount = running.some(({ id }) => rehearsedIds.includes(id)) ? 1 : 0;
  const hasMajority = running.length - lagging.length - downCount > all.length / 2;
  if (hasMajority && !view.nodes().some((node) => isBroker(node) && lagging.includes(node.id))) return [];
  return laggingNodeUnknowns(lagging);
}

/** The brokers that were not in the real cluster, and that the user has not started in the copy. */
export function absentBrokerUnknowns(ids: readonly number[]): readonly Unknown[] {
  if (ids.length === 0) return [];
  const text: Phrase = [
    'It is unknown whether these brokers are down or only cut off: {0}. Bring them back first.',
    ids.join(', '),
  ];
  return [{ fact: 'absentBrokers', text, commands: ['kafka-topics --describe'] }];
}

/** A rehearsal has no producers, so it cannot show whether they leave anything of a low throttle. */
export const stallUnknown: Unknown = {
  fact: 'writeRate',
  text: ['Writes to any topic can use up such a low throttle, and then the reassignment never ends. Use a higher one'],
  commands: [],
};

/** The fields for `--format json`, which is never translated. */
export function judgementData({ verdict, risks, unknowns, unchecked = [] }: Judgement) {
  return {
    verdict,
    risks: risks.map(english),
    unknowns: unknowns.map((unknown) => ({ ...unknown, text: english(unknown.text) })),
    ...(unchecked.length > 0 && { unchecked }),
  };
}

const scopeTexts: readonly Phrase[] = [
  ['A simulation of what was read found no problem with leaders, ISRs or the quorum.'],
  uncheckedOnCopyText,
];

/** The verdict, and its reasons as a list. */
export function* verdictLines(judgement: Judgement, canvas: Canvas): Iterable<string> {
  const { verdict, risks, unknowns, unchecked = [] } = judgement;
  const { paint, translate } = canvas;
  const colour = { safe: paint.good, 'not safe': paint.bad, unknown: paint.warning }[verdict];
  const heading: Phrase = [`Verdict: ${verdict}`];
  const isSafe = verdict === 'safe';
  const lacksSpace = verdict !== 'not safe' && unchecked.includes('freeSpace');
  yield colour(translate(lacksSpace ? ['{0} ({1})', heading, ['free disk space was not checked']] : heading));
  if (isSafe && judgement.isAboutCopy) for (const text of scopeTexts) yield* wrapText(translate(text), canvas);
  for (const risk of risks) yield* wrapText(paint.bad(`- ${translate(risk)}`), canvas);
  if (verdict === 'not safe' && unknowns.length > 0) yield translate(['Also unknown:']);
  for (const { text } of unknowns) yield* wrapText(`- ${translate(text)}`, canvas);
  const commands = new Set(unknowns.flatMap((unknown) => unknown.commands));
  if (commands.size > 0) {
    yield* wrapText(
      translate(['Run these commands on the real cluster, and import it again with their output:']),
      canvas,
    );
    for (const command of commands) yield `  ${command}`;
  }
  if (risks.length + unknowns.length > 0) yield '';
}

/** The colour for good news. Green would mislead if the verdict is not "safe". */
export function paintIfSafe({ verdict }: Judgement, { paint }: Canvas): (text: string) => string {
  return verdict === 'safe' ? paint.good : (text) => text;
}
