import { countPhrase, english, type Phrase } from '../../../../base/text/phrase';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { explainCommand, suggested } from '../../../common/command/hints/suggestedCommand';
import { nameList } from '../../../views/status/effects';
import type { LayoutRisk } from '../../../views/status/layoutRisks';
import type { Diagnosis } from '../diagnosis/diagnosis';
import { printDiagnosis } from '../diagnosis/diagnosisPage';
import type { ExplainPrinter } from '../printer';
import { type DisplacedLeaders, printDisplacedLeaders } from './displacedLeaders';

const indent = 2;
/** So many partitions are explained in each section. The others are only named. */
export const maxExplained = 3;

interface PartitionTexts {
  readonly partition: string;
  readonly sentences: readonly Phrase[];
}

/** `--format json` prints these fields. */
export interface TopicAnswer {
  readonly topic: string;
  readonly partitionCount: number;
  readonly replicationFactors: readonly number[];
  readonly settings: readonly { readonly name: string; readonly value: string; readonly text: Phrase }[];
  readonly effects: readonly { readonly text: Phrase }[];
  readonly notes: readonly Phrase[];
  readonly problems: readonly PartitionTexts[];
  readonly brokers: readonly {
    readonly broker: number;
    readonly rack: string | null;
    readonly partitions: readonly number[];
    readonly leads: number;
  }[];
  readonly risks: readonly LayoutRisk[];
  readonly records: readonly (PartitionTexts & { readonly isNotable: boolean })[];
  readonly diagnoses: readonly Diagnosis[];
  readonly displacedLeaders?: DisplacedLeaders;
}

/** How much of the page is printed. */
interface Detail {
  readonly explainedCount: number;
  readonly explainsSettings: boolean;
  readonly showsBrokers: boolean;
  readonly retention: 'all' | 'notable' | 'none';
  /** A partition's lesser problems mostly repeat the causes of its worst one. */
  readonly showsLesserProblems: boolean;
  readonly showsPreferredLeaders: boolean;
  readonly fixCount: number;
}

const allDetails: Detail = {
  explainedCount: maxExplained,
  explainsSettings: true,
  showsBrokers: true,
  retention: 'all',
  showsLesserProblems: true,
  showsPreferredLeaders: true,
  fixCount: Infinity,
};

/** What a full screen gives up for the cause and the fix of a problem, in this order. */
const cutsForProblems: readonly Partial<Detail>[] = [
  { explainedCount: 1, retention: 'notable' },
  { showsLesserProblems: false },
  { explainsSettings: false },
  { showsBrokers: false },
  { showsPreferredLeaders: false },
  { fixCount: 2 },
  { retention: 'none' },
  { fixCount: 1 },
];

/** @param isWhole it may be taller than the screen */
export function printTopic(printer: ExplainPrinter, answer: TopicAnswer, isWhole: boolean): void {
  const print = (page: ExplainPrinter, detail: Detail): void => {
    printSettings(page, answer, detail);
    printProblems(page, answer, detail);
    printLayout(page, answer, detail);
    printFurtherCommands(page, answer, detail);
  };
  const cuts = answer.problems.length > 0 ? cutsForProblems : [{ explainedCount: 1 }];
  print(printer, isWhole ? allDetails : printer.fitting(allDetails, cuts, print));
}

function printSettings(printer: ExplainPrinter, answer: TopicAnswer, { explainsSettings }: Detail): void {
  const { topic, partitionCount, replicationFactors, settings } = answer;
  printer.printHeading([
    'Topic {0}: {1}, replication factor {2}',
    topic,
    countPhrase(partitionCount, 'partition'),
    replicationFactors.join(', '),
  ]);
  for (const text of [...answer.effects.map((effect) => effect.text), ...answer.notes]) printer.printText(text);
  printer.printHeading([
    settings.length > 0 ? 'Its own settings:' : "It has no settings of its own, so the brokers' values apply.",
  ]);
  for (const { name, value, text } of settings) {
    printer.printText(`${name}=${value}`, indent);
    if (explainsSettings) printer.printMarkdown(text, 2 * indent);
  }
}

function printProblems(printer: ExplainPrinter, answer: TopicAnswer, detail: Detail): void {
  const { problems, diagnoses, displacedLeaders } = answer;
  printer.printHeading([
    problems.length > 0 ? 'Partitions with problems:' : 'Every partition has a leader and a full ISR.',
  ]);
  const worstOnly = (problem: PartitionTexts): PartitionTexts => ({
    ...problem,
    sentences: diagnoses.find(({ subject }) => subject === problem.partition)?.sentences ?? problem.sentences,
  });
  printByPartition(printer, detail.showsLesserProblems ? problems : problems.map(worstOnly), detail);
  for (const each of diagnoses) {
    printer.printHeading(['The cause for {0}:', each.subject]);
    printDiagnosis(printer, { ...each, repairs: each.repairs.slice(0, detail.fixCount) });
  }
  if (displacedLeaders && detail.showsPreferredLeaders) printDisplacedLeaders(printer, displacedLeaders);
}

function printLayout(printer: ExplainPrinter, answer: TopicAnswer, detail: Detail): void {
  if (detail.showsBrokers || answer.risks.length > 0) printer.printHeading(['Replicas:']);
  for (const { broker, rack, partitions, leads } of detail.showsBrokers ? answer.brokers : []) {
    const place: Phrase = rack === null ? ['Broker {0}', broker] : ['Broker {0} in rack {1}', broker, rack];
    printer.printText(['{0} leads {1}. Its partitions: {2}', place, leads, nameList(partitions.map(String))], indent);
  }
  for (const { text } of answer.risks) printer.printText(['Risk: {0}', text], indent);
  const records = (detail.retention === 'none' ? [] : answer.records)
    .filter(({ sentences, isNotable }) => sentences.length > 0 && (isNotable || detail.retention === 'all'))
    .sort((one, other) => Number(other.isNotable) - Number(one.isNotable));
  if (records.length > 0) printer.printHeading(['Retention:']);
  printByPartition(printer, records, detail);
}

function printFurtherCommands(printer: ExplainPrinter, { topic, problems }: TopicAnswer, detail: Detail): void {
  const commands = [explainCommand(problems[0]?.partition ?? `${topic}-0`)];
  if (!detail.showsLesserProblems) commands.unshift(`${explainCommand(topic)} --all`);
  if (!isInternalTopic(topic))
    commands.push(suggested`kafka-lab ledger ${topic}`, suggested`kafka-lab tolerance ${topic}`);
  printer.printText(['More: {0}', commands.join(', ')]);
}

function printByPartition(printer: ExplainPrinter, all: readonly PartitionTexts[], { explainedCount }: Detail): void {
  for (const { partition, sentences } of all.slice(0, explainedCount)) {
    const needsLabel = !english(sentences[0] ?? '').includes(partition);
    if (needsLabel) printer.printText(`${partition}:`, indent);
    for (const sentence of sentences) printer.printText(sentence, needsLabel ? 2 * indent : indent);
  }
  const others = all.slice(explainedCount).map(({ partition }) => partition);
  if (others.length > 0) printer.printText(['Also: {0}', nameList(others)], indent);
}
