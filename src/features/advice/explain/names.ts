import { parsePartitionName, partitionText } from '../../../base/protocol/topicPartition';
import { printEnvelope } from '../../../base/text/envelope';
import { isKorean, nameInKoreanQuery } from '../../../base/text/korean/queries';
import { english, type Phrase } from '../../../base/text/phrase';
import { fileSystem } from '../../../host/host';
import { isBelowMinIsr } from '../../../sim/log/replication';
import { findPartition } from '../../../sim/model/findPartition';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { existingPartition } from '../../../sim/operations/operation';
import { pathExists } from '../../../storage/store/clusterFile';
import { currentActivity } from '../../common/activity/current';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { withOtherFolders } from '../../common/command/hints/noCluster';
import { explainCommand, suggested } from '../../common/command/hints/suggestedCommand';
import { userLanguage } from '../../common/command/language';
import { inEnglish } from '../../common/command/printing/claimData';
import { scopeOfPartition } from '../../views/description/description';
import { noChange } from '../../views/description/forecast';
import { explainBroker } from './cluster/brokerPage';
import { explainCluster } from './cluster/clusterPage';
import { displacedLeaders } from './cluster/displacedLeaders';
import { explainGroup, findGroup } from './cluster/group';
import { explainTopic } from './cluster/topic';
import { coordinatorSymptom } from './diagnosis/symptoms';
import { configNames } from './glossary/configFacts';
import { findName, findTerms, readTable, similarTerms, termMatcher } from './glossary/entries';
import { ExampleCluster } from './glossary/exampleCluster';
import { protectionFor } from './glossary/prevention';
import { clientSettings } from './glossary/readers';
import { KoreanSearch } from './glossary/search';
import { settingPages } from './glossary/settings';
import { printTerm, type TermAnswer, termAnswer } from './glossary/termPage';
import { explainLine, isKnownLine } from './logLines/lines';
import type { ExplainOptions, PlanKind } from './options';
import { outlookOf } from './outlook';
import { explainPartition } from './partition/partition';
import { printPartition } from './partition/partitionPage';
import { ExplainPrinter } from './printer';
import { moreReplicas, replicaReplacement, underMinimumLike } from './repairs/reassignmentPlans';

interface NameOptions extends ExplainOptions {
  labThatTeaches(packageFolder: string, meansTerm: (spelling: string) => boolean, language: string): TermAnswer['lab'];
}

/** Matches names such as orders-0, the format that parsePartitionName parses. */
const looksLikePartition = /^.+-\d{1,9}$/;

/**
 * `kafka-lab explain`: explains a line that a tool printed, or a name. With neither, it explains the cluster.
 * @returns an error message if the command line is wrong
 */
export async function explain(context: CliContext, name: string, options: NameOptions): Promise<string | undefined> {
  if (options.plan) return printPlan(context, name, options.plan);
  if (options.line !== undefined) return explainLine(context, options.line, options);
  if (name !== '') return explainSubject(context, subjectOf(name), options);
  refuseIfClusterIsHidden();
  requireCluster(context);
  await explainCluster(context, options);
  return undefined;
}

/** `--plan`: the content of plan.json for a fix whose plan is too long for the screen. */
function printPlan(context: CliContext, name: string, kind: PlanKind): undefined {
  refuseIfClusterIsHidden();
  requireCluster(context);
  if (!looksLikePartition.test(name)) throw new CliRefusal(['--plan needs a partition, such as orders-0']);
  const repair = context.open().read((view) => {
    const partition = existingPartition(view, parsePartitionName(name)!);
    if (kind === 'replace-replicas') return replicaReplacement(view, partition);
    return isBelowMinIsr(view, partition) ? moreReplicas(view, underMinimumLike(view, partition)) : undefined;
  });
  if (!repair?.plan) throw new CliRefusal(['{0} has no such fix now. See: {1}', name, explainCommand(name)]);
  context.print(repair.plan);
}

/** The usual advice, `kafka-lab init`, would make a healthy cluster with nothing to explain. */
function requireCluster(context: CliContext): void {
  if (pathExists(context.path)) return;
  throw new CliRefusal(
    withOtherFolders(context, [
      'There is no cluster here. To explain an error of another cluster: {0}',
      suggested`kafka-lab explain --line ${'ITS MESSAGE'}`,
    ]),
  );
}

function refuseIfClusterIsHidden(): void {
  const { closedViews } = currentActivity();
  if (closedViews) throw new CliRefusal(closedViews.explain);
}

/** The name in a question ("what is the ISR?", "ISR이란") or in a setting with its value ("retention.ms=1000"). */
function subjectOf(text: string): string {
  const patterns = [/^what(?:'s| is| are) (?:an? |the )?(.+?)\??$/i, /^([a-z][\w.]+)=\S*$/];
  const name = isKorean(text) ? nameInKoreanQuery(text) : text;
  return patterns.map((pattern) => pattern.exec(name)?.[1]).find(Boolean) ?? name;
}

/** A topic may share its name with a group or a term. Then the text explains both, and "topic NAME" only the topic. */
async function explainSubject(context: CliContext, name: string, options: NameOptions): Promise<string | undefined> {
  // The escapes spell 토픽, which is "topic" in Korean.
  const topic = /^(?:topic|\ud1a0\ud53d) (\S+)$/i.exec(name)?.[1] ?? name;
  if (!ExampleCluster.use(context, (cluster) => cluster.hasTopic(topic))) return explainName(context, name, options);
  const isShared = () =>
    findTerms(readTable(context.packageFolder, 'words'), name).length > 0 ||
    findGroup(context, name) !== undefined ||
    isSettingName(context, name) ||
    (looksLikePartition.test(name) && partitionExists(context, name));
  if (topic === name && isShared()) {
    await explainName(context, name, options);
    if (options.format === 'json') return undefined;
    context.out('');
  }
  await explainTopic(context, topic, options);
  return undefined;
}

function isSettingName(context: CliContext, name: string): boolean {
  return ExampleCluster.use(context, ({ profile }) => findName(configNames(profile.id), name) !== undefined);
}

/**
 * Explains `name` as the first of these that matches: a broker, a partition, a term, a group, a configuration, or a
 * line that a tool printed.
 * @returns an error message if the name is unknown
 * @throws CliRefusal if the partition does not exist
 */
async function explainName(context: CliContext, name: string, options: NameOptions): Promise<string | undefined> {
  const brokerId = /^broker (\d{1,10})$/i.exec(name)?.[1];
  const isPartition = looksLikePartition.test(name) && partitionExists(context, name);
  if (brokerId !== undefined || isPartition) refuseIfClusterIsHidden();
  if (brokerId !== undefined) {
    requireCluster(context);
    await explainBroker(context, Number(brokerId), options);
    return undefined;
  }
  if (isPartition) {
    await showPartition(context, name, options);
    return undefined;
  }
  const language = options.lang ?? userLanguage(context);
  const printer = await ExplainPrinter.open(context, language);
  const { translate } = printer;
  const glossary = readTable(context.packageFolder, 'words');
  if (findTerms(glossary, name).length === 0) {
    const group = findGroup(context, name);
    if (group) {
      refuseIfClusterIsHidden();
      await explainGroup(context, group, options);
      return undefined;
    }
    if (!isSettingName(context, name) && isKnownLine(context.packageFolder, name))
      return explainLine(context, name, options);
  }
  // `cluster` is the user's cluster. If there is none, it has the defaults of `kafka-lab init`.
  return ExampleCluster.use(context, (cluster) => {
    const settingNames = () => {
      const clientConfigs = clientSettings(readTable(context.packageFolder, 'settings'), cluster.profile.toolVersion);
      return new Set([...configNames(cluster.profile.id), ...clientConfigs.keys()]);
    };
    const isTerm = findTerms(glossary, name).length > 0;
    const isQuestion = !isTerm && (isKorean(name) || name.includes(' '));
    const protection = isQuestion ? protectionFor(context.packageFolder, name) : undefined;
    const needsSearch = isKorean(name) && !isTerm && !protection;
    const korean = needsSearch ? new KoreanSearch(context.packageFolder, glossary, settingNames()) : undefined;
    const nearest = korean?.search(name);
    const subject = protection ?? nearest?.names[0] ?? name;
    const found = findTerms(glossary, subject);
    const pages = settingPages(context.packageFolder, cluster, subject, language);
    if (found.length === 0 && pages.length === 0) {
      if (looksLikePartition.test(name)) {
        requireCluster(context);
        // The partition does not exist, so this call throws a CliRefusal with the reason.
        existingPartition(context.open().view, parsePartitionName(name)!);
      }
      const misspelled = similarTerms(glossary, settingNames(), name);
      const suggestions = misspelled.length > 0 ? misspelled : (korean?.namesWithWordOf(name) ?? []);
      if (suggestions.length === 0) refuseIfClusterIsHidden();
      const unknown: Phrase = [
        '{0} is not a partition such as orders-0, a group, a setting, an error or a term that kafka-lab knows',
        name,
      ];
      if (suggestions.length > 0) return translate(['{0}. Did you mean: {1}?', unknown, suggestions.join(', ')]);
      // A group without a coordinator leaves no trace.
      const view = cluster.exists && context.open().view;
      const facts = view ? coordinatorSymptom(view, offsetsTopic, name).flatMap((each) => each.factsIn(view)) : [];
      if (facts.length === 0) return translate(unknown);
      return translate(['{0}. A group with this name cannot join now. {1}', unknown, facts.map(translate).join(' ')]);
    }
    const term = found[0] && {
      ...termAnswer(found, cluster, language),
      lab: options.labThatTeaches(context.packageFolder, termMatcher(found[0]), language),
    };
    if (options.format === 'json') {
      printEnvelope(context.print, 'explain', Object.assign({ word: term }, ...pages.map(({ data }) => data)));
      return undefined;
    }
    if (nearest && !nearest.isExact) {
      printer.printText(['The nearest terms: {0}', nearest.names.join(', ')]);
      printer.printBlankLine();
    }
    if (term) printTerm(printer, term, cluster);
    for (const [index, page] of pages.entries()) {
      if (term || index > 0) printer.printBlankLine();
      page.print(printer);
    }
    return undefined;
  });
}

async function showPartition(context: CliContext, name: string, options: ExplainOptions): Promise<void> {
  const { format, lang, all: isWhole = false } = options;
  const printer = await ExplainPrinter.open(context, lang);
  const translate = format === 'json' ? english : printer.translate;
  const partition = parsePartitionName(name)!;
  const outlook = format === 'json' ? noChange : await outlookOf(context, scopeOfPartition(partition));
  const answer = await explainPartition(context, partition, translate, { ...options, forecast: outlook });
  if (format === 'json') return printEnvelope(context.print, 'explain', inEnglish(answer));
  const needsTrials = isWhole || answer.diagnoses.length === 0;
  const displaced =
    answer.preferred && (await displacedLeaders(context, (each) => partitionText(each) === name, needsTrials, format));
  return context.open().read((view) => printPartition(printer, view, answer, { isWhole, displaced, outlook }));
}

function partitionExists(context: CliContext, name: string): boolean {
  return (
    fileSystem().exists(context.path) &&
    context.open().read((view) => findPartition(view, parsePartitionName(name)!) !== undefined)
  );
}
