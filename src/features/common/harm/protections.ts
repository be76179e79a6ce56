import type { Phrase } from '../../../base/text/phrase';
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

interface Protection {
  /** Undefined for a node's own setting, and for its default for new topics. */
  readonly topic: string | undefined;
  readonly nodeId: number;
  readonly setting: RiskySettingName;
  readonly value: string;
}

/** The values of all settings of `settingRisks` at one moment. They stay valid after the cluster has changed. */
export type Protections = ReadonlyMap<string, Protection>;

export function protectionsOf(view: ClusterView): Protections {
  const protections = new Map<string, Protection>();
  const topics = [...view.topics().map(({ name }) => name), undefined];
  for (const node of view.nodes()) {
    for (const setting of riskySettingNames) {
      const isOfTopic = settingRisks[setting].owner === 'topic';
      // Of a topic's settings, a separate controller reads only this one.
      if (isOfTopic && !isBroker(node) && setting !== uncleanElection) continue;
      for (const topic of isOfTopic ? topics : [undefined]) {
        const value = protectionOn(view, topic ?? newTopic, node.id, setting);
        protections.set(`${topic ?? newTopic} ${node.id} ${setting}`, { topic, nodeId: node.id, setting, value });
      }
    }
  }
  return protections;
}

export interface WeakerProtection extends Protection {
  readonly oldValue: string;
  /** Such as "orders is less safe: its min.insync.replicas is 1 instead of 2". */
  readonly what: Phrase;
}

/**
 * The settings that are weaker in the second state of a cluster. A topic has each setting once, with the first node on
 * which it is weaker. A topic or a node that only one state has does not count.
 */
export function weakerProtections(before: Protections, after: Protections): readonly WeakerProtection[] {
  const found = new Map<string, WeakerProtection>();
  for (const [place, protection] of after) {
    const { topic, nodeId, setting, value } = protection;
    const oldValue = before.get(place)?.value;
    const key = topic === undefined ? place : `${topic} ${setting}`;
    if (oldValue === undefined || found.has(key) || !weakens(setting, oldValue, value)) continue;
    const what = weakerSettingPhrase(topic ?? ['node {0}', nodeId], setting, oldValue, value);
    found.set(key, { ...protection, oldValue, what });
  }
  return [...found.values()];
}

export function weakerSettingPhrase(owner: Phrase, setting: RiskySettingName, old: string, now: string): Phrase {
  return ['{0} is less safe: its {1} is {2} instead of {3}', owner, setting, now, old === '' ? ['none'] : old];
}
