import { type NumberSetting, parseSetting, type SettingValue, settingValue } from '../../base/profiles/settingValues';
import type { ClusterNode } from './cluster';
import type { ClusterView } from './turn';

/** Long.MAX_VALUE, which means no limit. */
const longMax = 2n ** 63n - 1n;
const msPer = { hours: 3_600_000, minutes: 60_000, ms: 1 } as const;

/** How a topic configuration gets its value if the topic does not set it. */
interface Definition {
  /** The broker configurations, highest priority first. `factor` converts a value into the topic's unit. */
  readonly brokerSynonyms: readonly (readonly [name: string, factor: number])[];
  readonly defaultValue: string;
}

const withBrokerConfig = (name: string, defaultValue: string): Definition => ({
  brokerSynonyms: [[name, 1]],
  defaultValue,
});

/** The topic configurations that logs use. A value in `profile.defaults` overrides `defaultValue`. */
const definitions = {
  'cleanup.policy': withBrokerConfig('log.cleanup.policy', 'delete'),
  'compression.type': withBrokerConfig('compression.type', 'producer'),
  'message.timestamp.type': withBrokerConfig('log.message.timestamp.type', 'CreateTime'),
  'message.timestamp.before.max.ms': withBrokerConfig('log.message.timestamp.before.max.ms', String(longMax)),
  'message.timestamp.after.max.ms': withBrokerConfig('log.message.timestamp.after.max.ms', String(longMax)),
  'message.timestamp.difference.max.ms': withBrokerConfig('log.message.timestamp.difference.max.ms', String(longMax)),
  'segment.bytes': withBrokerConfig('log.segment.bytes', String(2 ** 30)),
  'segment.ms': {
    brokerSynonyms: [
      ['log.roll.ms', msPer.ms],
      ['log.roll.hours', msPer.hours],
    ],
    defaultValue: String(168 * msPer.hours),
  },
  'segment.jitter.ms': {
    brokerSynonyms: [
      ['log.roll.jitter.ms', msPer.ms],
      ['log.roll.jitter.hours', msPer.hours],
    ],
    defaultValue: '0',
  },
  'flush.messages': withBrokerConfig('log.flush.interval.messages', String(longMax)),
  'flush.ms': {
    brokerSynonyms: [
      ['log.flush.interval.ms', msPer.ms],
      ['log.flush.scheduler.interval.ms', msPer.ms],
    ],
    defaultValue: String(longMax),
  },
  'index.interval.bytes': withBrokerConfig('log.index.interval.bytes', '4096'),
  'segment.index.bytes': withBrokerConfig('log.index.size.max.bytes', '10485760'),
  'retention.ms': {
    brokerSynonyms: [
      ['log.retention.ms', msPer.ms],
      ['log.retention.minutes', msPer.minutes],
      ['log.retention.hours', msPer.hours],
    ],
    defaultValue: String(168 * msPer.hours),
  },
  'retention.bytes': withBrokerConfig('log.retention.bytes', '-1'),
  'min.cleanable.dirty.ratio': withBrokerConfig('log.cleaner.min.cleanable.ratio', '0.5'),
  'min.compaction.lag.ms': withBrokerConfig('log.cleaner.min.compaction.lag.ms', '0'),
  'max.compaction.lag.ms': withBrokerConfig('log.cleaner.max.compaction.lag.ms', String(longMax)),
  'delete.retention.ms': withBrokerConfig('log.cleaner.delete.retention.ms', '86400000'),
} satisfies Readonly<Record<string, Definition>>;

export type LogConfigName = keyof typeof definitions;

export const isLogConfig = (name: string): name is LogConfigName => Object.hasOwn(definitions, name);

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
    const { brokerSynonyms, defaultValue }: Definition = definitions[name];
    this.layers ??= this.readLayers();
    for (const layer of this.layers) {
      for (const [brokerConfigName, factor] of brokerSynonyms) {
        const value = layer(brokerConfigName);
        if (value !== undefined) return factor === 1 ? value : String(parseSetting.number(value) * factor);
      }
    }
    return defaultValue;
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
