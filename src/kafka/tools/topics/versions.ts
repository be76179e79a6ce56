import { javaStringHash } from '../../../base/jvm/hashOrder';
import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, integer, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const commonOptions = [
  ...defaultOptions,
  flag('alter', 'Change how many partitions a topic has.'),
  flag('at-min-isr-partitions', 'Describe only partitions with exactly min.insync.replicas replicas in sync.'),
  text('bootstrap-server', 'server to connect to', 'A broker to connect to.'),
  text('command-config', 'command config property file', 'Properties file for the admin client.'),
  text('config', 'name=value', 'A configuration of the new topic; may be repeated.'),
  flag('create', 'Create a topic.'),
  flag('delete', 'Delete a topic.'),
  text('delete-config', 'name', 'A configuration to remove from the topic.'),
  flag('describe', 'Show details of topics.'),
  flag('exclude-internal', 'Exclude internal topics from a list or a description.'),
  flag('if-exists', 'Do nothing when the topic to alter, delete or describe is missing.'),
  flag('if-not-exists', 'Do nothing when the topic to create exists.'),
  flag('list', 'List topics.'),
  integer(
    'partitions',
    '# of partitions',
    'Number of partitions. Adding partitions changes which partition a key goes to.',
  ),
  text(
    'replica-assignment',
    'broker_id_for_part1_replica1 : broker_id_for_part1_replica2 , broker_id_for_part2_replica1 : ' +
      'broker_id_for_part2_replica2 , ...',
    'The brokers of each partition. The first one is the preferred leader.',
  ),
  integer('replication-factor', 'replication factor', 'Replicas of each partition.'),
  text('topic', 'topic', 'The topic; a regular expression, except when creating.'),
  flag('topics-with-overrides', 'Describe only topics that override configurations.'),
  flag('unavailable-partitions', 'Describe only partitions without an available leader.'),
  flag('under-min-isr-partitions', 'Describe only partitions with fewer than min.insync.replicas replicas in sync.'),
  flag('under-replicated-partitions', 'Describe only partitions with replicas out of sync.'),
] as const;

const javaToolOptions = [...commonOptions, text('topic-id', 'topic-id', 'Id of the topic to describe.')] as const;

const scalaToolOptions = [
  ...commonOptions,
  flag('disable-rack-aware', 'Ignore racks when placing replicas.'),
  flag('force', 'Does nothing; kept for old scripts.'),
  text('zookeeper', 'hosts', 'DEPRECATED: connect to ZooKeeper directly.'),
] as const;

const responseLimitHelp = 'Maximum number of partitions in one response.';
/** Option of --describe: the maximum number of partitions per response. */
export const responseLimitOption = 'partition-size-limit-per-response';

export type OptionName =
  | (typeof javaToolOptions | typeof scalaToolOptions)[number]['name']
  | typeof responseLimitOption;
export const topicsOptions = byRelease({
  '2.8': scalaToolOptions,
  '3.9': [
    ...javaToolOptions,
    integer(responseLimitOption, 'maximum number of partitions in one response.', responseLimitHelp),
  ],
  '4.1': [
    ...javaToolOptions,
    integer(responseLimitOption, 'maximum number of partitions per response', responseLimitHelp),
  ],
});

export interface TopicsVersion {
  /** The old Scala tool, which can use ZooKeeper directly. Its argument checks differ from the Java tool's. */
  readonly supportsZooKeeper: boolean;
  /**
   * The tool still treats --delete-config as a supported option. But it refuses this option together with
   * --bootstrap-server, so a release without --zookeeper always refuses it. If false, the tool only prints a warning.
   */
  readonly checksDeleteConfig: boolean;
  /** The hint to use kafka-configs, in the error about --alter with --config. */
  readonly configHint: string;
  /**
   * If --replica-assignment has only commas, the tool requests a topic without partitions. If false, the tool ignores
   * such a value.
   */
  readonly keepsEmptyAssignment: boolean;
  /** An empty --topic matches nothing, but is not reported as a missing topic. */
  readonly ignoresEmptyTopic: boolean;
  /** The class name in the tool's log lines. */
  readonly logger: string;
  /** --describe has columns for eligible leader replicas (KIP-966), even if none are known. */
  readonly hasElrColumns: boolean;
  /** A missing topic's name in error messages. 3.9 prints it as an Optional. */
  readonly missingTopicText: (name: string) => string;
  /** Formats a partition's brokers in the error about different replication factors. */
  readonly brokerListText: (brokers: readonly number[]) => string;
}

/** Each release lists only the fields that differ from the previous release. */
export const versions = factsByRelease<TopicsVersion>({
  '2.8': {
    supportsZooKeeper: true,
    checksDeleteConfig: true,
    configHint: ' (the kafka-configs CLI supports altering topic configs with a --bootstrap-server option)',
    keepsEmptyAssignment: true,
    ignoresEmptyTopic: false,
    logger: 'kafka.admin.TopicCommand$',
    hasElrColumns: false,
    missingTopicText: (name) => name,
    // Scala prints an array as its type and a hash, which is random in the real tool. The constants below have no
    // meaning. They only give a repeatable number with seven hexadecimal digits.
    brokerListText: (brokers) =>
      `[I@${(Math.imul(javaStringHash(brokers.join(',')), 0x9e3779b1) >>> 4).toString(16).padStart(7, '1')}`,
  },
  '3.9': {
    supportsZooKeeper: false,
    keepsEmptyAssignment: false,
    ignoresEmptyTopic: true,
    logger: 'org.apache.kafka.tools.TopicCommand',
    hasElrColumns: true,
    missingTopicText: (name) => `Optional[${name}]`,
    brokerListText: (brokers) => `[${brokers.join(', ')}]`,
  },
  '4.1': {
    checksDeleteConfig: false,
    configHint: ' (To alter topic configurations, the kafka-configs tool can be used.)',
    missingTopicText: (name) => name,
  },
});

export const syntax: ToolSyntax = {
  grammar: (release) => topicsOptions[release],
  actions: { list: 'reads', describe: 'reads', create: 'changes', alter: 'changes', delete: 'changes' },
  effect: 'reads',
  targets: ['topic'],
};
