import type { AddEntry, EntryParser } from './entryParser';
import type { SavedCluster } from './savedCluster';
import { parseConfigs } from './topicParser';

/** The entity that settings belong to, such as the type "topic" with the name "orders". */
interface ConfigEntity {
  readonly type: string;
  /** Undefined for the defaults of all entities of this type. */
  readonly name?: string | undefined;
}

/** The source at the start of each synonym, such as "STATIC_BROKER_CONFIG:". */
const sourcePrefix = /(?:^|,\s*)((?:DYNAMIC|STATIC|DEFAULT)_(?:[A-Z]+_)*CONFIG):/;

/**
 * Parsers for the output of `kafka-configs --describe`: a heading for each topic or broker, and a line for each
 * setting. `read` returns a function that adds the parsed data to the SavedCluster, or undefined if it cannot parse the
 * lines. The error message then shows the text in `expected`.
 */
export function configParsers(): readonly EntryParser[] {
  /** The entity of the last heading. The following settings belong to it. */
  let entity: ConfigEntity = { type: '' };
  const heading: EntryParser = {
    isFirstLine: (line) => /^\s*(?:All|Dynamic|Default) configs for \S/.test(line),
    read(lines) {
      const text = lines.join(' ').trim();
      const defaults = /^Default configs for (\S+?)s in the cluster are:$/.exec(text);
      const [, kind, type, name] = /^(All|Dynamic) configs for (\S+) (\S+) are:$/.exec(text) ?? [];
      if (!defaults && type === undefined) return undefined;
      if (type === 'broker' && !/^\d{1,9}$/.test(name!)) return undefined;
      return (cluster) => {
        entity = defaults ? { type: defaults[1]! } : { type: type!, name };
        if (entity.name === undefined) return;
        if (type === 'topic') cluster.topicConfigs.set(entity.name, new Map());
        if (type !== 'broker') return;
        const savedBroker = cluster.brokers.get(Number(name));
        // Only the output of --all has all settings of server.properties. Without --all, keep the ones read earlier.
        const staticConfigs = kind === 'All' ? new Map<string, string>() : savedBroker?.staticConfigs;
        cluster.brokers.set(Number(name), {
          dynamicConfigs: new Map(),
          ...(staticConfigs && { staticConfigs }),
        });
      };
    },
    expected: ['a heading of {0}, such as: {1}', 'kafka-configs --describe', 'All configs for topic orders are:'],
  };
  const setting: EntryParser = {
    isFirstLine: (line) => /^\s*(?!synonyms=|sensitive=)[a-z][\w.-]*=.*\ssensitive=|^ {2}[a-z][\w.-]*=/.test(line),
    read(lines) {
      const found = /^\s*([\w.-]+)=(.*?)\s*sensitive=(true|false)\s*synonyms=\{(.*)\}\s*$/.exec(lines.join(''));
      if (!found) return undefined;
      const [, key, , isSensitive, synonyms] = found;
      return (cluster) => {
        // The names of the settings help to identify the cluster's Kafka release.
        if (entity.type === 'topic' || entity.type === 'broker') cluster.settingNames.add(key!);
        if (isSensitive === 'false') addSynonyms(cluster, entity, synonyms!);
      };
    },
    expected: [
      'a setting of kafka-configs --describe, such as: {0}',
      'retention.ms=1000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=1000}',
    ],
  };
  return [heading, setting, legacyParser];
}

/** Stores the synonyms of a setting: its value from each source that sets it. */
function addSynonyms(cluster: SavedCluster, entity: ConfigEntity, synonyms: string): void {
  const [, ...parts] = synonyms.split(sourcePrefix);
  for (let index = 0; index < parts.length; index += 2) {
    const [source, text] = [parts[index]!, parts[index + 1]!.trim()];
    const [key, value] = [text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1)];
    addSetting(cluster, entity, source, key, value);
  }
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

/** The output of `kafka-configs --zookeeper`, which has all settings of a topic or broker in one line. */
const legacyParser: EntryParser = {
  isFirstLine: (line) => /^\s*Configs for \S/.test(line),
  read(lines): AddEntry | undefined {
    const [, type, name, text] = /^\s*Configs for (\w+?)s? '?([^\s']+)'? are\s*(.*)$/.exec(lines.join('')) ?? [];
    const configs = text === undefined ? undefined : parseConfigs(text.trim());
    if (!configs || (type === 'broker' && !/^\d{1,9}$/.test(name!))) return undefined;
    return (cluster) => {
      if (type === 'topic') cluster.topicConfigs.set(name!, new Map(configs));
      if (type === 'broker') cluster.brokers.set(Number(name), { dynamicConfigs: new Map(configs) });
    };
  },
  expected: ['settings of kafka-configs --describe, such as: {0}', "Configs for topic 'orders' are retention.ms=1000"],
};
