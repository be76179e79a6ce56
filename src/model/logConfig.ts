import type { ClusterView } from './turn';

/** Long.MAX_VALUE, which means no limit. */
const longMax = 2n ** 63n - 1n;
const ms = { hours: 3_600_000, minutes: 60_000, ms: 1 } as const;

/** A topic's configuration: its names on a broker, each with the factor of its unit, and the default. */
interface Definition {
  readonly broker: readonly (readonly [name: string, factor: number])[];
  readonly fallback: string;
}

const plain = (name: string, fallback: string): Definition => ({ broker: [[name, 1]], fallback });

/** The configurations that control log segments. The defaults are the same in all releases. */
const definitions = {
  'cleanup.policy': plain('log.cleanup.policy', 'delete'),
  'compression.type': plain('compression.type', 'producer'),
  'message.timestamp.type': plain('log.message.timestamp.type', 'CreateTime'),
  'message.timestamp.before.max.ms': plain('log.message.timestamp.before.max.ms', String(longMax)),
  'message.timestamp.after.max.ms': plain('log.message.timestamp.after.max.ms', String(longMax)),
  'message.timestamp.difference.max.ms': plain('log.message.timestamp.difference.max.ms', String(longMax)),
  'segment.bytes': plain('log.segment.bytes', String(2 ** 30)),
  'segment.ms': {
    broker: [
      ['log.roll.ms', ms.ms],
      ['log.roll.hours', ms.hours],
    ],
    fallback: String(168 * ms.hours),
  },
  'segment.jitter.ms': {
    broker: [
      ['log.roll.jitter.ms', ms.ms],
      ['log.roll.jitter.hours', ms.hours],
    ],
    fallback: '0',
  },
  'index.interval.bytes': plain('log.index.interval.bytes', '4096'),
  'retention.ms': {
    broker: [
      ['log.retention.ms', ms.ms],
      ['log.retention.minutes', ms.minutes],
      ['log.retention.hours', ms.hours],
    ],
    fallback: String(168 * ms.hours),
  },
  'retention.bytes': plain('log.retention.bytes', '-1'),
  'min.cleanable.dirty.ratio': plain('log.cleaner.min.cleanable.ratio', '0.5'),
  'min.compaction.lag.ms': plain('log.cleaner.min.compaction.lag.ms', '0'),
  'max.compaction.lag.ms': plain('log.cleaner.max.compaction.lag.ms', '9223372036854775807'),
  'delete.retention.ms': plain('log.cleaner.delete.retention.ms', '86400000'),
} satisfies Readonly<Record<string, Definition>>;

/** A configuration that controls a log's segments. */
export type LogConfigName = keyof typeof definitions;

/**
 * The configurations of a topic's logs on one broker (org.apache.kafka.storage.internals.log.LogConfig). The topic's
 * own value overrides the broker's. Times in ms, sizes in bytes.
 */
export class LogConfig {
  private readonly topicConfigs: ReadonlyMap<string, string>;
  /** The sources of the broker's values, highest priority first. Read only if the topic lacks a value. */
  private layers: readonly ((name: string) => string | undefined)[] | undefined;

  constructor(
    private readonly view: ClusterView,
    topic: string,
    private readonly brokerId: number,
  ) {
    this.topicConfigs = view.configs('topic', topic);
  }

  /** The value as text. */
  text(name: LogConfigName): string {
    const topicValue = this.topicConfigs.get(name);
    if (topicValue !== undefined) return topicValue;
    const { broker, fallback }: Definition = definitions[name];
    for (const layer of (this.layers ??= this.readLayers()))
      for (const [brokerName, factor] of broker) {
        const value = layer(brokerName);
        if (value !== undefined) return factor === 1 ? value : String(Number(value) * factor);
      }
    return fallback;
  }

  private readLayers(): readonly ((name: string) => string | undefined)[] {
    const brokerConfigs = this.view.configs('broker', String(this.brokerId));
    const clusterDefaults = this.view.configs('broker', '');
    const file = this.view.node(this.brokerId)?.properties ?? {};
    const { defaults } = this.view.profile;
    return [
      (name) => brokerConfigs.get(name),
      (name) => clusterDefaults.get(name),
      (name) => file[name],
      (name) => defaults[name],
    ];
  }

  number(name: LogConfigName): number {
    return Number(this.text(name));
  }

  /** Whether cleanup.policy includes `delete`, so that old segments are deleted. */
  get isDeleted(): boolean {
    return this.policy.includes('delete');
  }

  /** The cleaner keeps the last value of each key. */
  get isCompacted(): boolean {
    return this.policy.includes('compact');
  }

  private get policy(): readonly string[] {
    return this.text('cleanup.policy')
      .split(',')
      .map((each) => each.trim());
  }
}
