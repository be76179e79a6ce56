import { translationOf, translatorFor } from '../../../../base/text/language';
import { joinPhrases, nodePhrase, type Phrase } from '../../../../base/text/phrase';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { nameList } from '../../../common/findings/effects';
import type { ExplainPrinter, Row } from '../printer';
import type { ConfigFacts, Scope, UpdateMode } from './configFacts';
import { entryForProfile, type Term } from './entries';
import type { ExampleCluster } from './exampleCluster';
import { readerRow, type SettingsOfKafkaClass } from './readers';

/** The answer about a term, also for `--format json`. */
export interface TermAnswer {
  /** The term's main name, such as "isr". */
  readonly word: string;
  readonly title: string;
  readonly text: string;
  /** Example commands for this cluster. Empty if the cluster's release does not have the feature. */
  readonly see: readonly string[];
  /** Related terms. */
  readonly more: readonly string[];
  /** The lab that teaches the term. */
  readonly lab?: { readonly id: string; readonly title: string } | undefined;
  /** A profile that has the feature. Set only if this cluster's profile does not have it. */
  readonly seenIn?: string;
}

/** The answer about a term. `entries` are the explanations of this one term for different profiles. */
export function termAnswer(entries: readonly Term[], cluster: ExampleCluster, language: string): TermAnswer {
  const entry = entryForProfile(entries, cluster.profile.id)!;
  const { title, text } = translationOf(entry, language) ?? entry;
  const isInRelease = entry.profiles?.includes(cluster.profile.id) ?? true;
  return {
    word: entry.word,
    title,
    text: cluster.fillValues(text, translatorFor(language)),
    see: isInRelease ? cluster.demonstration(entry.see) : [],
    more: entry.more,
    ...(!isInRelease && { seenIn: entry.profiles!.at(-1)! }),
  };
}

export function printTerm(
  printer: ExplainPrinter,
  { title, text, see, more, lab, seenIn }: TermAnswer,
  cluster: ExampleCluster,
): void {
  printer.printHeading(title);
  printer.printMarkdown(text);
  if (seenIn !== undefined)
    printer.printMarkdown([
      'This cluster runs Kafka {0}, which does not have this. To see it: {1}',
      cluster.profile.kafkaVersion,
      suggested`kafka-lab init --profile ${seenIn}`,
    ]);
  if (see.length > 0) {
    printer.printHeading(['See it:']);
    printer.printCommands(see);
  }
  if (cluster.isHidden)
    printer.printMarkdown(["During a drill, this text has Kafka's defaults, not the cluster's values."]);
  else if (lab)
    printer.printMarkdown(['Practise it in the lab "{0}": {1}', lab.title, suggested`kafka-lab lab start ${lab.id}`]);
  if (more.length > 0) printer.printMarkdown(['More: {0}', more.join(', ')]);
}

/** The value of a configuration for the brokers and topics of this cluster. Passwords are not shown. */
export function clusterValue({ name, places }: ConfigFacts, cluster: ExampleCluster): string | undefined {
  const isShown = places.some(({ scope, type }) => (scope === 'broker' || scope === 'topic') && type !== 'PASSWORD');
  if (!isShown || cluster.isHidden) return undefined;
  if (cluster.overrulingController(name)) return cluster.value(name);
  return cluster.majorityValue(name) ?? cluster.brokerValues(name)[0]?.[1] ?? cluster.value(name);
}

/** The values that differ from `clusterValue`, each with the brokers or the topics that have it. */
export function valuesInUse(facts: ConfigFacts, cluster: ExampleCluster) {
  const usual = clusterValue(facts, cluster);
  const others = (pairs: readonly (readonly [owner: string, value: string])[], leftOut: string | undefined) => {
    const values = [...new Set(pairs.map(([, value]) => value))].filter(
      (value) => usual !== undefined && value !== leftOut,
    );
    return values.map((value) => ({ value, names: pairs.filter((pair) => pair[1] === value).map(([owner]) => owner) }));
  };
  const topicSetting = facts.places.some(({ scope }) => scope === 'topic') ? facts.name : facts.standsInFor[0];
  const brokers = others(cluster.brokerValues(facts.name), usual);
  // A topic's own value also holds on a broker with another value.
  const topics = others(topicSetting ? cluster.topicValues(topicSetting) : [], brokers.length > 0 ? undefined : usual);
  return { brokers, topicSetting, topics };
}

/** A broker reads these itself when it creates a topic for a client. */
const sizesOfNewTopics = ['default.replication.factor', 'num.partitions'];

const scopeTexts = {
  topic: 'a topic',
  broker: 'brokers',
  group: 'a consumer group',
  'client-metrics': 'client metrics',
  user: "a user's quota",
  client: "a client's quota",
  ip: "an address's quota",
} as const satisfies Readonly<Record<Scope, string>>;
const updateModeTexts = {
  dynamic: 'you can change it without a restart, for all brokers or for one',
  'dynamic-per-broker': 'you can change it without a restart, for one broker at a time',
  'dynamic-cluster-wide': 'you can change it without a restart, but with the ELR only for all brokers together',
  restart: 'in server.properties; the node reads it when it starts',
} as const satisfies Readonly<Record<UpdateMode | 'dynamic-cluster-wide', string>>;

/**
 * The facts about a configuration. The row "Here" shows its value in this cluster.
 * @param reader the Kafka class that reads the configuration
 */
export function configRows(
  printer: ExplainPrinter,
  facts: ConfigFacts,
  cluster: ExampleCluster,
  reader: SettingsOfKafkaClass | undefined,
): readonly Row[] {
  const { name, places, standsInFor } = facts;
  const emptyText = places.some(({ defaultValue }) => defaultValue === null) ? printer.translate(['none']) : '""';
  const valueText = (text: string | null | undefined) => text || emptyText;
  const values = [...new Set(places.map(({ defaultValue }) => valueText(defaultValue)))];
  const rows: Row[] = [{ label: ['Default'], text: values.join(' / '), isPlainText: true }];
  const value = clusterValue(facts, cluster);
  const { brokers, topicSetting, topics } = valuesInUse(facts, cluster);
  const usual = valueText(value);
  const owners = cluster.brokerValues(name).flatMap(([id, own]) => (own === value ? id : []));
  const shared: Phrase = topics.length > 0 ? ["{0} (the brokers' value)", usual] : usual;
  const isShared = owners.length === 0 || cluster.majorityValue(name) !== undefined;
  const controller = cluster.overrulingController(name);
  const ofBrokers: Phrase = isShared ? shared : ['{0} on broker {1}', usual, nameList(owners)];
  const here: readonly Phrase[] = [
    controller
      ? ['{0} on {1}, which decides as the controller', usual, nodePhrase(controller.role, controller.id)]
      : ofBrokers,
    ...brokers.map((each): Phrase => {
      const text: Phrase = ['{0} on broker {1}', valueText(each.value), nameList(each.names)];
      return controller && sizesOfNewTopics.includes(name)
        ? ['{0}, only for topics that are created automatically', text]
        : text;
    }),
    ...topics.map((each): Phrase => ['{0} for topic {1}', `${topicSetting}=${each.value}`, nameList(each.names)]),
  ];
  for (const text of value === undefined ? [] : here) rows.push({ label: ['Here'], text, isPlainText: true });
  for (const { scope, change, fallsBackTo } of places) {
    const updateMode =
      change === 'dynamic' && !cluster.acceptsValueForOneBroker(name) ? 'dynamic-cluster-wide' : change;
    const details: readonly Phrase[] = [
      ...(updateMode ? [[updateModeTexts[updateMode]] as const] : []),
      ...(fallsBackTo !== undefined && fallsBackTo !== name
        ? [["if it is not set, the brokers' {0} applies", fallsBackTo] as const]
        : []),
      ...(scope === 'broker' && standsInFor.length > 0
        ? [['it applies to topics that do not set {0}', standsInFor.join(', ')] as const]
        : []),
    ];
    rows.push({ label: ['Scope'], text: joinPhrases([[scopeTexts[scope]], ...details])! });
  }
  if (reader) rows.push(readerRow(reader));
  return rows;
}
