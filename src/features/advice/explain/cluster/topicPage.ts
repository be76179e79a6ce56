import { countPhrase, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { explainCommand, suggested } from '../../../common/command/hints/suggestedCommand';
import { type Effect, nameList, stopsDecisions } from '../../../common/findings/effects';
import type { LayoutRisk } from '../../../common/findings/layoutRisks';
import { descriptionOf } from '../../../views/description/headline';
import { type Answer, printAnswer } from '../answerPage';
import type { Diagnosis } from '../diagnosis/diagnosis';
import { lacksController } from '../diagnosis/diagnosis';
import type { Outlook } from '../outlook';
import { lossNotes } from '../partition/partitionNotes';
import type { ExplainPrinter } from '../printer';
import type { DisplacedLeaders } from './displacedLeaders';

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
  readonly effects: readonly Effect[];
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

/** @param isWhole the settings, the replicas and the retention follow the answer */
export function printTopic(
  printer: ExplainPrinter,
  view: StoredCluster,
  answer: TopicAnswer,
  outlook: Outlook,
  isWhole: boolean,
): void {
  const { topic, diagnoses, effects, risks, records } = answer;
  const partitions = view.partitions(view.topic(topic)!);
  const notable = isWhole ? [] : records.filter(({ isNotable }) => isNotable).slice(0, 1);
  const isNamed = lacksController(diagnoses);
  const notes: readonly Phrase[] = [
    ...effects.filter(({ kind }) => !isNamed || !stopsDecisions(kind)).map(({ text }) => text),
    ...answer.notes,
    ...notable.flatMap(({ partition, sentences }) => sentences.map((text): Phrase => ['{0}: {1}', partition, text])),
    ...risks.map(({ text }): Phrase => ['Risk: {0}', text]),
  ];
  const own = answer.settings.map(({ name, value }) => `${name}=${value}`);
  const page: Answer = {
    diagnoses,
    description: descriptionOf(view, outlook, { hasTopic: (name) => name === topic }),
    calmFacts: [sizeText(answer), ...(own.length > 0 ? [nameList(own)] : [])],
    calmPartition: partitions.length === 1 ? partitions[0] : undefined,
    startLosses: outlook.startLosses,
    notes,
    losses: lossNotes(view, partitions),
    displaced: answer.displacedLeaders,
    more: ['Settings, replicas and other fixes: {0}', explainCommand(topic, '--all')],
  };
  printAnswer(printer, view, page, isWhole);
  if (!isWhole) return;
  printSettings(printer, answer);
  printLayout(printer, answer);
  printer.beginBlock();
  const commands: Phrase[] = [explainCommand(answer.problems[0]?.partition ?? `${topic}-0`)];
  if (!isInternalTopic(topic))
    commands.push(suggested`kafka-lab ledger ${topic}`, suggested`kafka-lab tolerance ${topic}`);
  printer.printText(['More: {0}', joinPhrases(commands, '{0}, {1}')!]);
}

function sizeText({ topic, partitionCount, replicationFactors }: TopicAnswer): Phrase {
  const partitions = countPhrase(partitionCount, 'partition');
  return ['Topic {0}: {1}, replication factor {2}', topic, partitions, replicationFactors.join(', ')];
}

function printSettings(printer: ExplainPrinter, answer: TopicAnswer): void {
  const { settings } = answer;
  printer.beginBlock(sizeText(answer));
  printer.printHeading([
    settings.length > 0 ? 'Its own settings:' : "It has no settings of its own, so the brokers' values apply.",
  ]);
  for (const { name, value, text } of settings) {
    printer.printText(`${name}=${value}`, indent);
    printer.printMarkdown(text, 2 * indent);
  }
}

function printLayout(printer: ExplainPrinter, answer: TopicAnswer): void {
  printer.beginBlock(['Replicas:']);
  for (const { broker, rack, partitions, leads } of answer.brokers) {
    const place: Phrase = rack === null ? ['Broker {0}', broker] : ['Broker {0} in rack {1}', broker, rack];
    printer.printText(['{0} leads {1}. Its partitions: {2}', place, leads, nameList(partitions.map(String))], indent);
  }
  const records = answer.records
    .filter(({ sentences }) => sentences.length > 0)
    .sort((one, other) => Number(other.isNotable) - Number(one.isNotable));
  if (records.length > 0) printer.beginBlock(['Retention:']);
  for (const { partition, sentences } of records.slice(0, maxExplained)) {
    printer.printText(`${partition}:`, indent);
    for (const sentence of sentences) printer.printText(sentence, 2 * indent);
  }
  const others = records.slice(maxExplained).map(({ partition }) => partition);
  if (others.length > 0) printer.printText(['Also: {0}', nameList(others)], indent);
}
