import { configTable } from '../../base/profiles/configs/configDefinition';
import { topicConfigs39 } from '../../base/profiles/configs/topicConfigs39';
import { type NumberSetting, parseSetting, type SettingValue, settingValue } from '../../base/profiles/settingValues';
import type { ClusterNode } from './cluster';
import type { ClusterView } from './turn';

/** The topic configurations that logs use. */
const logConfigNames = [
  'cleanup.policy',
  'compression.type',
  'message.timestamp.type',
  'message.timestamp.before.max.ms',
  'message.timestamp.after.max.ms',
  'message.timestamp.difference.max.ms',
  'segment.bytes',
  'segment.ms',
  'segment.jitter.ms',
  'flush.messages',
  'flush.ms',
  'index.interval.bytes',
  'segment.index.bytes',
  'retention.ms',
  'retention.bytes',
  'min.cleanable.dirty.ratio',
  'min.compaction.lag.ms',
  'max.compaction.lag.ms',
  'delete.retention.ms',
] as const;

export type LogConfigName = (typeof logConfigNames)[number];

export const isLogConfig = (name: string): name is LogConfigName => logConfigNames.some((each) => each === name);

/** Only 3.9 defines all of these. If a later release has another default, it is in `profile.defaults`. */
const definitions = configTable(topicConfigs39());

const msPer = { hours: 3_600_000, minutes: 60_000, ms: 1 } as const;

/** The broker configurations with a lower priority than the definition's. `factor` converts a value into ms. */
const furtherSynonyms: { readonly [Name in LogConfigName]?: readonly (readonly [name: string, factor: number])[] } = {
  'segment.ms': [['log.roll.hours', msPer.hours]],
  'segment.jitter.ms': [['log.roll.jitter.hours', msPer.hours]],
  'flush.ms': [['log.flush.scheduler.interval.ms', msPer.ms]],
  'retention.ms': [
    ['log.retention.minutes', msPer.minutes],
    ['log.retention.hours', msPer.hours],
  ],
};

/** Where the settings of logs come from: the cluster's present state, or a reader of its history. */
export interface ConfigSource extends Pick<ClusterView, 'profile' | 'configs'> {
  node(id: number): Pick<ClusterNode, 'properties'> | undefined;
}

/** The time (ms) at which the log manager of a broker that started at `startMs` first runs its periodic tasks. */
export function firstLogTaskMs(properties: ClusterNode['properties'], startMs: number): number {
  return startMs + Number(properties['log.initial.task.delay.ms'] ?? 30_000);
}

/**
 * The configurations of a topic's logs on one broker (org.apache.kafka.storage.internals.log.LogConfig). The topic's
 * own value overrides the broker's. Times in ms, sizes in bytes.
 */
export class LogConfig {
  private readonly topicConfigs: ReadonlyMap<string, string>;
  /** The sources of the broker's values, highest priority first. They are loaded when the topic first lacks a value. */
  private layers: readonly ((name: string) => string | undefined)[] | undefined;

  constructor(
    private readonly view: ConfigSource,
    topic: string,
    private readonly brokerId: number,
  ) {
    this.topicConfigs = view.configs('topic', topic);
  }

  value<Name extends LogConfigName>(name: Name): SettingValue<Name> {
    return settingValue(name, this.text(name));
  }

  text(name: LogConfigName): string {
    const topicValue = this.topicConfigs.get(name);
    if (topicValue !== undefined) return topicValue;
    const { brokerConfigName, defaultValue } = definitions.get(name)!;
    this.layers ??= this.readLayers();
    for (const layer of this.layers) {
      const ownValue = layer(brokerConfigName!);
      if (ownValue !== undefined) return ownValue;
      for (const [synonym, factor] of furtherSynonyms[name] ?? []) {
        const value = layer(synonym);
        if (value !== undefined) return factor === 1 ? value : String(parseSetting.number(value) * factor);
      }
    }
    return defaultValue!;
  }

  private readLayers(): readonly ((name: string) => string | undefined)[] {
    const brokerConfigs = this.view.configs('broker', String(this.brokerId));
    const clusterDefaults = this.view.configs('broker', '');
    const serverProperties = this.view.node(this.brokerId)?.properties ?? {};
    const { defaults } = this.view.profile;
    return [
      (name) => brokerConfigs.get(name),
      (name) => clusterDefaults.get(name),
      (name) => serverProperties[name],
      (name) => defaults[name],
    ];
  }

  number(name: LogConfigName & NumberSetting): number {
    return parseSetting.number(this.text(name));
  }

  get hasDeletePolicy(): boolean {
    return this.value('cleanup.policy').includes('delete');
  }

  /** Whether the cleaner keeps only the last value of each key. */
  get isCompacted(): boolean {
    return this.value('cleanup.policy').includes('compact');
  }
}
