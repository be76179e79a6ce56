import { byRules } from '../../../../base/orderedRules';
import { groupBy } from '../../../../base/protocol/perTopic';
import { partitionText } from '../../../../base/protocol/topicPartition';
import { printEnvelope } from '../../../../base/text/envelope';
import type { Phrase } from '../../../../base/text/phrase';
import { type Partition, type Topic, targetReplicas } from '../../../../sim/model/cluster';
import { isHeartbeating } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { CliContext } from '../../../common/command/context';
import { userLanguage } from '../../../common/command/language';
import { inEnglish } from '../../../common/command/printing/claimData';
import { coordinatorEffects, metadataOutage, nameList } from '../../../common/findings/effects';
import { type LayoutRisk, layoutRisks } from '../../../common/findings/layoutRisks';
import { noChange } from '../../../views/description/forecast';
import { unreachableBroker } from '../../../views/description/reach';
import { diagnose } from '../diagnosis/diagnosis';
import { pendingNotes } from '../diagnosis/pendingNotes';
import type { Symptom } from '../diagnosis/symptoms';
import { comingSymptom, partitionSymptom, partitionSymptomKinds } from '../diagnosis/symptoms';
import { rankOf, troubleOf } from '../diagnosis/troubles';
import { ExampleCluster } from '../glossary/exampleCluster';
import { settingSummary } from '../glossary/settings';
import type { ExplainOptions } from '../options';
import { outlookOf } from '../outlook';
import { idleWatermarkNotes, lossNotes, openTransactionNotes } from '../partition/partitionNotes';
import { retentionOf } from '../partition/retention';
import { ExplainPrinter } from '../printer';
import { unreachableLeader } from './broker';
import { worstAmong } from './clusterSymptoms';
import { displacedLeaders } from './displacedLeaders';
import { automaticCreation, deletionText } from './topicOrigin';
import { maxExplained, printTopic, type TopicAnswer } from './topicPage';

/** Explains a topic that exists: its settings, its problems, its replicas and its records. */
export async function explainTopic(
  context: CliContext,
  name: string,
  { format, all = false, lang = userLanguage(context) }: ExplainOptions,
): Promise<void> {
  const printer = await ExplainPrinter.open(context, lang);
  const isShort = format !== 'json' && !all;
  const isOfTopic = ({ topic }: Partition): boolean => topic === name;
  const outlook = format === 'json' ? noChange : await outlookOf(context, { hasTopic: (topic) => topic === name });
  const symptomsIn = (view: StoredCluster): readonly Symptom[] => {
    const partitions = view.partitions(view.topic(name)!);
    const symptoms = partitionSymptom(view, partitions);
    return symptoms.length > 0 ? symptoms : comingSymptom(view, outlook, partitions);
  };
  const diagnoses = await diagnose(context, symptomsIn, {
    format,
    worstOf: format === 'json' ? undefined : worstAmong(isOfTopic),
  });
  const displaced = await displacedLeaders(context, isOfTopic, !isShort || diagnoses.length === 0, format);
  context.open().read((view) => {
    const cluster = new ExampleCluster(view.profile, view);
    const summaryOf = (setting: string) =>
      settingSummary(context.packageFolder, cluster, setting, format === 'json' ? 'en' : lang);
    const facts = inspectTopic(view, view.topic(name)!, summaryOf);
    const answer: TopicAnswer = {
      ...facts,
      notes: [...facts.notes, ...pendingNotes(view, diagnoses)],
      diagnoses,
      ...(displaced && { displacedLeaders: displaced }),
    };
    if (format === 'json') printEnvelope(context.print, 'explain', inEnglish(answer));
    else printTopic(printer, view, answer, outlook, all);
  });
}

function inspectTopic(
  view: StoredCluster,
  topic: Topic,
  summaryOf: (setting: string) => Phrase,
): Omit<TopicAnswer, 'diagnoses'> {
  const partitions = view.partitions(topic);
  const withLogs = view.partitionIdsWithLogs();
  const written = partitions.filter(({ partition }) => withLogs.has(`${topic.topicId}-${partition}`));
  const troubled = partitions
    .filter((each) => troubleOf(view, each))
    .sort(byRules((each) => rankOf(troubleOf(view, each))));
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
    risks: [...layoutRisks(view, partitions), ...addressRisks(view, partitions)],
    records: written.map((each) => ({ partition: partitionText(each), ...retentionOf(view, each) })),
  };
}

function problemsOf(view: StoredCluster, partition: Partition): readonly Phrase[] {
  // A deletion stops the replicas on purpose, so they are not behind.
  if (view.topic(partition.topic)!.deleting) return [deletionText(partition.topic)];
  const kinds = partitionSymptomKinds.filter((kind) => kind !== 'no-leader');
  return kinds.flatMap((kind) => partitionSymptom(view, [partition], [kind])).flatMap((each) => each.factsIn(view));
}

/** The partitions that a broker would take over although clients cannot reach it. */
function addressRisks(view: StoredCluster, partitions: readonly Partition[]): readonly LayoutRisk[] {
  const successorOf = ({ leader, replicas, isr }: Partition) =>
    replicas.find((id) => id !== leader && isr.includes(id));
  return [...groupBy(partitions, successorOf)].flatMap(([id, group]): LayoutRisk[] => {
    // Without heartbeats, the broker soon leaves the ISR, and another one takes over.
    const successor = id === undefined ? undefined : view.node(id);
    const [reason] = successor && isHeartbeating(successor) ? unreachableBroker(view, successor.id) : [];
    if (!reason) return [];
    const names = group.map(partitionText);
    const text: Phrase = [
      '{0} After a stop of the leader, broker {2} leads {1}, and writes fail.',
      reason,
      nameList(names),
      id!,
    ];
    return [{ kind: 'unreachable-successor', partitions: names, text }];
  });
}
