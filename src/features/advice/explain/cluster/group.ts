import { parsePartitionName } from '../../../../base/protocol/topicPartition';
import { printEnvelope } from '../../../../base/text/envelope';
import { countPhrase, english, type Phrase } from '../../../../base/text/phrase';
import { fileSystem } from '../../../../host/host';
import { classicGroupState } from '../../../../sim/coordinators/groupMemory';
import { findPartition } from '../../../../sim/model/findPartition';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import type { CliContext } from '../../../common/command/context';
import { inEnglish } from '../../../common/command/printing/claimData';
import { type GroupOverview, lagPhrase, shownGroups } from '../../../common/findings/groups';
import { type OffsetProblem, offsetProblems } from '../../../common/findings/offsetProblems';
import { diagnose } from '../diagnosis/diagnosis';
import { printDiagnoses, printDiagnosis } from '../diagnosis/diagnosisPage';
import { coordinatorSymptom, offsetFacts, offsetSymptom, partitionSymptom } from '../diagnosis/symptoms';
import type { ExplainOptions } from '../options';
import { lostAfterReading } from '../partition/lostAfterReading';
import { explainPartition, type PartitionAnswer } from '../partition/partition';
import { printPartition } from '../partition/partitionPage';
import { ExplainPrinter } from '../printer';

/** `group` is undefined if the group was never stored, has expired with its offsets, or was lost with them. */
interface FoundGroup {
  readonly id: string;
  readonly group: GroupOverview | undefined;
  readonly problems: readonly OffsetProblem[];
  /** The losses of records that the group had consumed. */
  readonly losses: readonly Phrase[];
}

/** A consumer group of this cluster by its id; undefined if there is none. */
export function findGroup(context: CliContext, id: string): FoundGroup | undefined {
  if (!fileSystem().exists(context.path)) return undefined;
  return context.open().read((view) => {
    const found = shownGroups(view).filter(({ group }) => group === id);
    const problems = offsetProblems(view)
      .filter(({ group }) => group === id)
      .map((each) => ({ ...each, sentences: offsetFacts(view, each) }));
    // A vanished group may have begun again in another partition.
    const group = found.find(({ hasVanished }) => !hasVanished) ?? found[0];
    if (!group && problems.length === 0 && !classicGroupState(view, id)) return undefined;
    return { id, group, problems, losses: lostAfterReading(view, (commit) => commit.group === id) };
  });
}

/** Explains which broker coordinates a group, how far the group has read, and how it gets a coordinator again. */
export async function explainGroup(
  context: CliContext,
  { id, group, problems, losses }: FoundGroup,
  options: ExplainOptions,
): Promise<void> {
  const isJson = options.format === 'json';
  const printer = await ExplainPrinter.open(context, options.lang);
  // Explain the group's partition of __consumer_offsets too if the group has no coordinator.
  const partitionExplanation =
    group?.coordinator === null
      ? await explainPartition(context, parsePartitionName(group.place)!, isJson ? english : printer.translate, options)
      : undefined;
  const diagnoses = await diagnose(
    context,
    (view) => {
      const read = group?.offsets.map((each) => findPartition(view, each)!) ?? [];
      return [
        ...(partitionExplanation ? [] : coordinatorSymptom(view, offsetsTopic, id)),
        ...partitionSymptom(view, read, ['no-leader']),
        ...offsetSymptom(view, problems),
      ];
    },
    options,
  );
  const blocking = diagnoses.filter(({ kind }) => kind !== 'group-offset');
  const obstacles = blocking.flatMap(({ sentences }) => sentences);
  if (isJson) {
    printEnvelope(context.print, 'explain', {
      group,
      diagnoses: inEnglish(diagnoses),
      ...(problems.length > 0 && { offsetProblems: inEnglish(problems) }),
      ...(losses.length > 0 && { lostAfterReading: losses.map(english) }),
      ...(obstacles.length > 0 && { obstacles: obstacles.map(english) }),
      ...(partitionExplanation && { coordinator: inEnglish(partitionExplanation) }),
    });
    return;
  }
  printer.printHeading(['Group {0}', id]);
  if (knowledgeOf(context.open().view))
    printer.printText(
      ['This cluster is imported. It has no members of the real group, and its offsets may be incomplete.'],
      2,
    );
  for (const line of group ? linesOf(group, partitionExplanation) : []) printer.printText(line, /* indent */ 2);
  for (const sentence of losses) printer.printText(sentence, /* indent */ 2);
  const isWhole = options.all === true;
  printDiagnoses(printer, blocking, isWhole);
  for (const { sentences } of problems) for (const sentence of sentences) printer.printText(sentence, /* indent */ 2);
  for (const each of diagnoses) if (!blocking.includes(each)) printDiagnosis(printer, each, { isWhole });
  if (!partitionExplanation) return;
  printer.beginBlock();
  context.open().read((view) => printPartition(printer, view, partitionExplanation, { isWhole }));
}

function* linesOf(group: GroupOverview, partitionExplanation?: PartitionAnswer): Iterable<Phrase> {
  const { state, members, coordinator, place, newPlace, hasVanished } = group;
  if (newPlace !== undefined) {
    yield [
      hasVanished
        ? 'Its offsets have vanished. They are in {0}, but the topic has grown, and brokers now look in {1}.'
        : 'Its offsets will vanish. They are in {0}, but the topic has grown, and a restarted broker looks in {1}.',
      place,
      newPlace,
    ];
    if (hasVanished) return;
  }
  if (coordinator !== null) yield ['Its coordinator is broker {0}, because that broker leads {1}.', coordinator, place];
  else {
    yield [
      'It has no coordinator, because {0} has no working leader. This partition stores the offsets of the group.',
      place,
    ];
    yield [
      'Its members wait. They cannot join, commit or read their offsets. They go on when {0} has a leader.',
      place,
    ];
  }
  if (!partitionExplanation)
    yield ['State {0}, {1}, lag {2}.', state, countPhrase(members, 'member'), lagPhrase(group)];
}
