import type { Phrase } from '../../../base/text/phrase';
import type { ClusterNode } from '../../../sim/model/cluster';
import { brokerConfigText } from '../../../sim/model/effectiveConfig';
import { isBroker } from '../../../sim/model/liveness';
import { type ConfigSource, isLogConfig, LogConfig } from '../../../sim/model/logConfig';
import type { ClusterView } from '../../../sim/model/turn';
import { type RiskySettingName, riskySettingNames, settingRisks, uncleanElection, weakens } from './settingRisks';

/** No topic has this name, so it has the settings that a new topic would get. */
export const newTopic = '';

/** The names of a topic's defaults on a broker, if they differ and `LogConfig` does not know them. */
const brokerNames: Readonly<Partial<Record<RiskySettingName, string>>> = {
  'max.message.bytes': 'message.max.bytes',
  'local.retention.ms': 'log.local.retention.ms',
  'local.retention.bytes': 'log.local.retention.bytes',
};

/** The value that applies to a topic on one node. It is '' if nothing sets it. */
export function protectionOn(configs: ConfigSource, topic: string, id: number, setting: RiskySettingName): string {
  if (isLogConfig(setting)) return new LogConfig(configs, topic, id).text(setting);
  const node = { id, properties: configs.node(id)?.properties ?? {} };
  const own = configs.configs('topic', topic).get(setting);
  return own ?? brokerConfigText(configs, node, brokerNames[setting] ?? setting) ?? '';
}

type Values = ReadonlyMap<string, string>;

/** The settings of `settingRisks` at one moment. They stay valid after the cluster has changed. */
export interface Protections {
  /** The values that each topic sets itself. */
  readonly topics: ReadonlyMap<string, Values>;
  /** Each node's own settings, and its defaults for topics. */
  readonly nodes: ReadonlyMap<number, Values>;
}

export function protectionsOf(view: ClusterView): Protections {
  const valuesOf = (node: ClusterNode): Values => {
    // Of a topic's settings, a separate controller reads only one.
    const names = riskySettingNames.filter(
      (name) => isBroker(node) || settingRisks[name].owner === 'node' || name === uncleanElection,
    );
    return new Map(names.map((name) => [name, protectionOn(view, newTopic, node.id, name)]));
  };
  return {
    topics: new Map(view.topics().map(({ name }) => [name, new Map(view.configs('topic', name))])),
    nodes: new Map(view.nodes().map((node) => [node.id, valuesOf(node)])),
  };
}

export interface WeakerProtection {
  /** Undefined for a node's own setting, and for its default for new topics. */
  readonly topic: string | undefined;
  readonly nodeId: number;
  readonly setting: RiskySettingName;
  /** Such as "orders is less safe: its min.insync.replicas is 1 instead of 2". */
  readonly what: Phrase;
}

/**
 * The settings that are weaker in the second state of a cluster. A topic has each setting once, with the first node on
 * which it is weaker. A topic or a node that only one state has does not count.
 */
export function weakerProtections(before: Protections, after: Protections): readonly WeakerProtection[] {
  const compare = (
    topic: string | undefined,
    nodeId: number,
    setting: RiskySettingName,
  ): WeakerProtection | undefined => {
    const [old, now] = [valueIn(before, topic, nodeId, setting), valueIn(after, topic, nodeId, setting)];
    if (old === undefined || now === undefined || old === now || !weakens(setting, old, now)) return undefined;
    return { topic, nodeId, setting, what: weakerSettingPhrase(topic ?? ['node {0}', nodeId], setting, old, now) };
  };
  const nodeIds = [...after.nodes.keys()];
  const topicSettings = riskySettingNames.filter((name) => settingRisks[name].owner === 'topic');
  const found: (WeakerProtection | undefined)[] = [];
  for (const topic of after.topics.keys()) {
    if (!before.topics.has(topic)) continue;
    for (const setting of topicSettings) found.push(nodeIds.map((id) => compare(topic, id, setting)).find(Boolean));
  }
  for (const id of nodeIds) found.push(...riskySettingNames.map((setting) => compare(undefined, id, setting)));
  return found.filter((each) => each !== undefined);
}

/** Undefined if the state has no such node, or the node does not read this setting. */
export function valueIn(
  { topics, nodes }: Protections,
  topic: string | undefined,
  nodeId: number,
  setting: RiskySettingName,
): string | undefined {
  const ofNode = nodes.get(nodeId)?.get(setting);
  return ofNode === undefined ? undefined : (topics.get(topic ?? newTopic)?.get(setting) ?? ofNode);
}

export function weakerSettingPhrase(owner: Phrase, setting: RiskySettingName, old: string, now: string): Phrase {
  return ['{0} is less safe: its {1} is {2} instead of {3}', owner, setting, now, old === '' ? ['none'] : old];
}
