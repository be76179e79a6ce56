import type { Message } from '../../../base/text/phrase';
import { noLeader } from '../../../sim/model/cluster';
import { isNodeId } from '../../../sim/model/nodeIds';
import type { EntryParser, Output } from './entryParser';
import type { SavedCluster } from './savedCluster';
import type { SavedCommand } from './savedCommand';
import { parseConfigs } from './topicParser';

/** The entity that settings belong to, such as the type "topic" with the name "orders". */
interface ConfigEntity {
  readonly type: string;
  /** Undefined for the defaults of all entities of this type. */
  readonly name?: string | undefined;
}

/** The value that a setting has from one source, such as STATIC_BROKER_CONFIG. */
interface Synonym {
  readonly source: string;
  readonly key: string;
  readonly value: string;
}

/** The settings of one entity in the output of `kafka-configs --describe`. */
interface Section extends ConfigEntity {
  readonly location: Message;
  /** Whether the command had --all. Without it, the tool prints only dynamic settings. */
  readonly isAll: boolean;
  /** The synonyms of each setting. The first one is in effect. */
  readonly settings: Map<string, readonly Synonym[]>;
}

/** The source at the start of each synonym, such as "STATIC_BROKER_CONFIG:". */
const sourcePrefix = /(?:^|,\s*)((?:DYNAMIC|STATIC|DEFAULT)_(?:[A-Z]+_)*CONFIG):/;

/** --all prints these in every release, and the simulation depends on them. If one is missing, lines were removed. */
const alwaysPrinted: Readonly<Record<string, readonly string[]>> = {
  topic: ['min.insync.replicas', 'unclean.leader.election.enable'],
  broker: [
    'min.insync.replicas',
    'unclean.leader.election.enable',
    'broker.rack',
    'controlled.shutdown.enable',
    'message.max.bytes',
    'replica.lag.time.max.ms',
  ],
};

/** Parsers for the output of `kafka-configs --describe`: a heading for each entity, and a line for each setting. */
export function configParsers(output: Output): readonly EntryParser[] {
  const { cluster, command } = output;
  const sections: Section[] = [];
  output.atEnd.push(() => {
    // The tool prints the heading before it asks the broker.
    if (output.hasFailed && sections.at(-1)?.settings.size === 0) sections.pop();
    for (const section of sections) addSection(output, section);
  });
  const heading: EntryParser = {
    isFirstLine: (line) => /^\s*(?:(?:All|Dynamic|Default) configs? for \S|Configs for broker \d+ are:)/.test(line),
    read(lines) {
      const found = headingOf(lines.join(' ').trim()) ?? headingOf(lines.join('').trim());
      return found && ((location) => sections.push({ ...found, location, settings: new Map() }));
    },
    expected: ['a heading of {0}, such as: {1}', 'kafka-configs --describe', 'All configs for topic orders are:'],
  };
  const setting: EntryParser = {
    isFirstLine: (line) =>
      /^\s*(?!synonyms=|sensitive=)[a-z][\w.-]*=.*\ssensitive=/.test(line) ||
      (sections.length > 0 && /^ {2}[a-z][\w.-]*=/.test(line)),
    read(lines) {
      const found = /^([\w.-]+)=.*sensitive=(true|false)\s*synonyms=\{(.*)\}$/.exec(lines.join('').trim());
      if (!found) return undefined;
      const [, key, isSensitive, synonyms] = found;
      return (location) => {
        const entity = sections.length === 0 ? entityOf(command) : undefined;
        if (entity) sections.push({ ...entity, location, isAll: command.options.has('--all'), settings: new Map() });
        const section = sections.at(-1);
        if (isSensitive === 'true') cluster.hiddenNames.add(key!);
        // A setting that comes twice belongs to another entity, whose heading was removed.
        if (!section || section.settings.has(key!)) cluster.unreadLines.push(location);
        else section.settings.set(key!, isSensitive === 'true' ? [] : parseSynonyms(synonyms!));
      };
    },
    expected: [
      'a setting of kafka-configs --describe, such as: {0}',
      'retention.ms=1000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=1000}',
    ],
  };
  return [heading, setting, zooKeeperParser(output)];
}

function headingOf(text: string): Pick<Section, 'type' | 'name' | 'isAll'> | undefined {
  const defaults = /^Default configs? for (\S+?)s in the cluster are:$/.exec(text);
  if (defaults) return { type: defaults[1]!, isAll: false };
  const [, kind, type, name] = /^(All c|Dynamic c|C)onfigs for (\S+) (\S+) are:$/.exec(text) ?? [];
  if (type === undefined || (type === 'broker' && !isNodeId(name!))) return undefined;
  return { type, name, isAll: kind === 'All c' };
}

/** The one entity that a command describes. It replaces a heading that grep has removed. */
function entityOf({ tool, options }: SavedCommand): ConfigEntity | undefined {
  if (tool !== 'kafka-configs') return undefined;
  const nameOf = (type: string) =>
    options.get(`--${type}`) ??
    (options.get('--entity-type') === `${type}s` ? options.get('--entity-name') : undefined);
  const [topic = '', broker = ''] = [nameOf('topic'), nameOf('broker')];
  if (/^[\w.-]+$/.test(topic)) return { type: 'topic', name: topic };
  if (isNodeId(broker)) return { type: 'broker', name: broker };
  const isDefault = options.get('--entity-type') === 'brokers' && options.has('--entity-default');
  return isDefault || options.has('--broker-defaults') ? { type: 'broker' } : undefined;
}

function parseSynonyms(text: string): readonly Synonym[] {
  const [, ...parts] = text.split(sourcePrefix);
  const synonyms: Synonym[] = [];
  for (let index = 0; index < parts.length; index += 2) {
    const pair = parts[index + 1]!.trim();
    const at = pair.indexOf('=');
    synonyms.push({ source: parts[index]!, key: pair.slice(0, at), value: pair.slice(at + 1) });
  }
  return synonyms;
}

function addSection(output: Output, section: Section): void {
  const { cluster, command } = output;
  const { type, name, isAll, settings } = section;
  if (type !== 'topic' && type !== 'broker') return;
  const isPartial = command.filter !== undefined || (isAll && alwaysPrinted[type]!.some((key) => !settings.has(key)));
  if (name !== undefined && type === 'broker') startBroker(cluster, section, isPartial);
  if (name !== undefined && type === 'topic') {
    if (!isPartial) cluster.topicConfigs.set(name, new Map());
    output.afterAllTexts.push(() => addToTopic(cluster, section, isPartial));
  }
  for (const [settingName, synonyms] of settings) {
    cluster.settingNames.add(settingName);
    for (const { source, key, value } of synonyms) addSetting(cluster, section, source, key, value);
  }
}

/** Removes the settings of a broker that a new section replaces. */
function startBroker(cluster: SavedCluster, { name, isAll, settings }: Section, isPartial: boolean): void {
  const id = Number(name);
  const broker = cluster.brokers.get(id) ?? { dynamicConfigs: new Map<string, string>() };
  cluster.brokers.set(id, broker);
  if (!isPartial) broker.dynamicConfigs.clear();
  // Only --all prints server.properties. The tool prints the heading also if the broker does not answer.
  if (!isAll || settings.size === 0 || (isPartial && broker.staticConfigs)) return;
  broker.staticConfigs = new Map();
  broker.printedNames = new Set(settings.keys());
  if (isPartial) cluster.brokersWithPartialConfigs.add(id);
  else cluster.brokersWithPartialConfigs.delete(id);
}

/** Adds the values that are in effect for a topic, if no other line of the text has them. */
function addToTopic(cluster: SavedCluster, { name, settings, location }: Section, isPartial: boolean): void {
  const topic = cluster.topics.get(name!);
  cluster.mentionedTopics.add(name!);
  if (!topic || (topic.nonDefaultConfigs && !isPartial)) return;
  const inEffect = [...settings].filter(([, [first]]) => first !== undefined && first.source !== 'DEFAULT_CONFIG');
  const values = inEffect.map(([key, [first]]) => [key, first!.value] as const);
  if (topic.nonDefaultConfigs) {
    cluster.topics.set(name!, { ...topic, nonDefaultConfigs: new Map([...topic.nonDefaultConfigs, ...values]) });
    return;
  }
  const known = cluster.topicConfigs.get(name!);
  const hasBrokerConfigs = [...cluster.brokers.values()].some(({ staticConfigs }) => staticConfigs);
  // A part of the settings must not look like all of them.
  if (!known && (hasBrokerConfigs || values.length === 0)) cluster.unreadLines.push(location);
  else if (!hasBrokerConfigs) cluster.topicConfigs.set(name!, new Map([...(known ?? []), ...values]));
}

/** Stores the value that a setting has from one source, such as STATIC_BROKER_CONFIG. */
export function addSetting(
  cluster: SavedCluster,
  { type, name }: ConfigEntity,
  source: string,
  key: string,
  value: string,
): void {
  if (source === 'DYNAMIC_TOPIC_CONFIG' && type === 'topic') cluster.topicConfigs.get(name!)?.set(key, value);
  if (source === 'DYNAMIC_DEFAULT_BROKER_CONFIG') cluster.defaultConfigs.set(key, value);
  if (type !== 'broker' || name === undefined) return;
  const broker = cluster.brokers.get(Number(name));
  if (source === 'DYNAMIC_BROKER_CONFIG') broker?.dynamicConfigs.set(key, value);
  if (source === 'STATIC_BROKER_CONFIG') broker?.staticConfigs?.set(key, value);
}

/** The output of `kafka-configs --zookeeper`, which has all settings of an entity in one line. */
function zooKeeperParser({ cluster, afterAllTexts }: Output): EntryParser {
  return {
    isFirstLine: (line) => /^\s*Configs for \S/.test(line),
    read(lines) {
      const [, type, name, text] = /^\s*Configs for ([\w-]+?)s?[ :]'?([^\s']+)'? ?are(.*)$/.exec(lines.join('')) ?? [];
      const isDefault = name === '<default>' || (type === 'default' && name!.startsWith('broker'));
      // The settings of users and clients are not copied.
      if (/^\s*Configs for (?:default )?(?:user|client|ip)/.test(lines[0]!))
        return lines.length === 1 ? () => undefined : undefined;
      const configs = text === undefined ? undefined : parseConfigs(text.trim());
      if (!configs || !(type === 'topic' || isDefault || isNodeId(name!))) return undefined;
      return (location) => {
        if (type === 'topic') cluster.topicConfigs.set(name!, new Map(configs));
        else if (isDefault) for (const [key, value] of configs) cluster.defaultConfigs.set(key, value);
        else afterAllTexts.push(() => addStoredConfigs(cluster, Number(name), configs, location));
      };
    },
    expected: [
      'settings of kafka-configs --describe, such as: {0}',
      "Configs for topic 'orders' are retention.ms=1000",
    ],
  };
}

/** ZooKeeper also has the settings of dead brokers, so such a line does not show that its broker runs. */
function addStoredConfigs(cluster: SavedCluster, id: number, configs: ReadonlyMap<string, string>, location: Message) {
  const isInSync = () =>
    [...cluster.topics.values()].some(({ partitions }) =>
      [...partitions.values()].some(({ leader, isr }) => leader !== noLeader && isr.includes(id)),
    );
  const broker = cluster.brokers.get(id);
  if (broker || isInSync()) cluster.brokers.set(id, { ...broker, dynamicConfigs: new Map(configs) });
  else if (configs.size > 0) cluster.unreadLines.push(location);
}
