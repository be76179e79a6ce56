import { partitionText } from '../../../../base/protocol/topicPartition';
import { printEnvelope } from '../../../../base/text/envelope';
import { countPhrase, english, type Phrase } from '../../../../base/text/phrase';
import { hasActiveLeader } from '../../../../sim/log/replication';
import { type Partition, type Topic, targetReplicas } from '../../../../sim/model/cluster';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import type { CliContext } from '../../../common/command/context';
import { explainCommand, suggested } from '../../../common/command/hints/suggestedCommand';
import { userLanguage } from '../../../common/command/language';
import { inEnglish } from '../../../common/command/printing/claimData';
import { confirmsWrites } from '../../../common/obstacles/blockedWrites';
import { coordinatorEffects, metadataOutage, nameList } from '../../../views/status/effects';
import { layoutRisks } from '../../../views/status/layoutRisks';
import { reassignmentOf } from '../../../views/status/reassignments';
import { type Diagnosis, diagnose } from '../diagnosis/diagnosis';
import { printDiagnosis, printSummary } from '../diagnosis/diagnosisPage';
import { partitionSymptom, partitionSymptomKinds } from '../diagnosis/symptoms';
import { ExampleCluster } from '../glossary/exampleCluster';
import { settingSummary } from '../glossary/settings';
import type { ExplainOptions } from '../options';
import { idleWatermarkNotes, lossNotes, openTransactionNotes } from '../partition/partitionNotes';
import { retentionOf } from '../partition/retention';
import { ExplainPrinter } from '../printer';
import { unreachableLeader } from './broker';
import { type DisplacedLeaders, displacedLeaders, printDisplacedLeaders } from './displacedLeaders';
import { automaticCreation, deletionText } from './topicOrigin';

const indent = 2;
/** So many partitions are explained in each section. The others are only named. */
const maxExplained = 3;

/** If the whole text does not fit the screen, each section explains one partition. */
type Detail = 'whole' | 'brief';

/** Explains a topic that exists: its settings, its problems, its replicas and its records. */
export async function explainTopic(
  context: CliContext,
  name: string,
  { format, lang = userLanguage(context) }: ExplainOptions,
): Promise<void> {
  const printer = await ExplainPrinter.open(context, lang);
  const diagnoses = await diagnose(context, (view) => partitionSymptom(view, view.partitions(view.topic(name)!)));
  const displaced = await displacedLeaders(context, name);
  context.open().read((view) => {
    const cluster = new ExampleCluster(view.profile, view);
    const summaryOf = (setting: string) =>
      settingSummary(context.packageFolder, cluster, setting, format === 'json' ? 'en' : lang);
    const answer = inspectTopic(view, view.topic(name)!, summaryOf);
    if (format === 'json')
      printEnvelope(
        context.print,
        'explain',
        inEnglish({ ...answer, diagnoses, ...(displaced && { displacedLeaders: displaced }) }),
      );
    else {
      const print = (target: ExplainPrinter, detail: Detail) =>
        printTopic(target, answer, diagnoses, displaced, detail);
      print(printer, printer.rowsOf((silent) => print(silent, 'whole')) <= printer.rowsLeft ? 'whole' : 'brief');
    }
  });
  printSummary(printer, diagnoses);
}

/** `--format json` prints these fields. */
function inspectTopic(view: StoredCluster, topic: Topic, summaryOf: (setting: string) => Phrase) {
  const partitions = view.partitions(topic);
  const withLogs = view.partitionIdsWithLogs();
  const written = partitions.filter(({ partition }) => withLogs.has(`${topic.topicId}-${partition}`));
  const rankOf = (each: Partition) => Number(hasActiveLeader(view, each)) + Number(confirmsWrites(view, each));
  const troubled = partitions
    .filter((each) => !confirmsWrites(view, each) || each.isr.length < each.replicas.length || reassignmentOf(each))
    .sort((one, other) => rankOf(one) - rankOf(other));
  const brokerIds = [...new Set(partitions.flatMap(({ replicas }) => replicas))].sort((one, other) => one - other);
  const brokers = brokerIds.map((id) => ({
    broker: id,
    rack: view.node(id)?.rack ?? null,
    partitions: partitions.filter(({ replicas }) => replicas.includes(id)).map(({ partition }) => partition),
    leads: partitions.filter(({ leader }) => leader === id).length,
  }));
  return {
    topic: topic.name,
    partitionCount: partitions.length,
    replicationFactors: [...new Set(partitions.map((each) => targetReplicas(each).length))].sort(),
    settings: [...view.configs('topic', topic.name)].map(([name, value]) => ({ name, value, text: summaryOf(name) })),
    effects: [...metadataOutage(view), ...coordinatorEffects(view, partitions)],
    notes: [
      ...(topic.deleting ? [deletionText(topic.name)] : []),
      ...automaticCreation(view, topic),
      ...brokers.filter(({ leads }) => leads > 0).flatMap(({ broker }) => unreachableLeader(view, broker, [])),
      ...lossNotes(view, partitions).slice(0, maxExplained),
      ...written.flatMap((each) => idleWatermarkNotes(view, each)).slice(0, maxExplained),
      ...written.flatMap((each) => openTransactionNotes(view, each)).slice(0, maxExplained),
    ],
    problems: troubled.map((each, index) => ({
      partition: partitionText(each),
      sentences: index < maxExplained ? problemsOf(view, each) : [],
    })),
    brokers,
    risks: layoutRisks(view, partitions),
    records: written.map((each) => ({ partition: partitionText(each), ...retentionOf(view, each) })),
  };
}

function problemsOf(view: StoredCluster, partition: Partition): readonly Phrase[] {
  // A deletion stops the replicas on purpose, so they are not behind.
  if (view.topic(partition.topic)!.deleting) return [deletionText(partition.topic)];
  const kinds = partitionSymptomKinds.filter((kind) => kind !== 'no-leader');
  return kinds.flatMap((kind) => partitionSymptom(view, [partition], [kind])).flatMap((each) => each.factsIn(view));
}

function printTopic(
  printer: ExplainPrinter,
  answer: ReturnType<typeof inspectTopic>,
  diagnoses: readonly Diagnosis[],
  displaced: DisplacedLeaders | undefined,
  detail: Detail,
): void {
  const { topic, partitionCount, replicationFactors, settings, problems } = answer;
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
    printer.printMarkdown(text, 2 * indent);
  }
  printer.printHeading([
    problems.length > 0 ? 'Partitions with problems:' : 'Every partition has a leader and a full ISR.',
  ]);
  printByPartition(printer, problems, detail);
  for (const each of diagnoses) {
    printer.printHeading(['The cause for {0}:', each.subject]);
    printDiagnosis(printer, each);
  }
  if (displaced) printDisplacedLeaders(printer, displaced);
  printer.printHeading(['Replicas:']);
  for (const { broker, rack, partitions, leads } of answer.brokers) {
    const place: Phrase = rack === null ? ['Broker {0}', broker] : ['Broker {0} in rack {1}', broker, rack];
    printer.printText(['{0} leads {1}. Its partitions: {2}', place, leads, nameList(partitions.map(String))], indent);
  }
  for (const { text } of answer.risks) printer.printText(['Risk: {0}', text], indent);
  // On a small screen, a problem needs the room of an ordinary retention.
  const showsOrdinary = problems.length === 0 || detail === 'whole';
  const records = answer.records
    .filter(({ sentences, isNotable }) => sentences.length > 0 && (isNotable || showsOrdinary))
    .sort((one, other) => Number(other.isNotable) - Number(one.isNotable));
  if (records.length > 0) printer.printHeading(['Retention:']);
  printByPartition(printer, records, detail);
  const commands = [explainCommand(problems[0]?.partition ?? `${topic}-0`)];
  if (!isInternalTopic(topic))
    commands.push(suggested`kafka-lab ledger ${topic}`, suggested`kafka-lab tolerance ${topic}`);
  printer.printText(['More: {0}', commands.join(', ')]);
}

function printByPartition(
  printer: ExplainPrinter,
  all: readonly { readonly partition: string; readonly sentences: readonly Phrase[] }[],
  detail: Detail,
): void {
  const explainedCount = detail === 'brief' ? 1 : maxExplained;
  for (const { partition, sentences } of all.slice(0, explainedCount)) {
    const needsLabel = !english(sentences[0] ?? '').includes(partition);
    if (needsLabel) printer.printText(`${partition}:`, indent);
    for (const sentence of sentences) printer.printText(sentence, needsLabel ? 2 * indent : indent);
  }
  const others = all.slice(explainedCount).map(({ partition }) => partition);
  if (others.length > 0) printer.printText(['Also: {0}', nameList(others)], indent);
}
