import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, integer, long, text, withConditions } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const commonOptions = [
  ...defaultOptions,
  text('topic', 'topic', 'REQUIRED: the topic to read.'),
  integer('fetch-size', 'size', 'Maximum bytes per partition in a fetch (max.partition.fetch.bytes).', {
    defaultValue: 1048576,
  }),
  flag('from-latest', 'A group without offsets starts at the end.'),
  integer('socket-buffer-size', 'size', 'Bytes of the receive buffer (receive.buffer.bytes).', {
    defaultValue: 2097152,
  }),
  text('consumer.config', 'config file', 'Properties file for the consumer.'),
  flag('print-metrics', "Print the consumer's metrics at the end."),
  flag('show-detailed-stats', 'Report each interval instead of the total.'),
  long('timeout', 'milliseconds', 'Maximum time to wait for the next records.', {
    // The option may be given without a value.
    required: false,
    defaultValue: 10000,
  }),
  long('messages', 'count', 'REQUIRED: how many records to read.'),
  text('date-format', 'date format', 'Format of times (SimpleDateFormat).', {
    defaultValue: 'yyyy-MM-dd HH:mm:ss:SSS',
  }),
  flag('hide-header', 'Do not print the column names.'),
] as const;

const intervalArgs = [
  'reporting-interval',
  'interval_ms',
  'Milliseconds between reports.',
  { defaultValue: 5000 },
] as const;
const bootstrapArgs = ['bootstrap-server', 'server to connect to', 'REQUIRED: brokers to connect to.'] as const;
const groupOption = (defaultValue: string) => text('group', 'gid', 'The consumer group.', { defaultValue });

/** Options up to 3.9, with `--broker-list` and threads. */
const earlyOptions = [
  ...commonOptions,
  text('broker-list', 'broker-list', 'DEPRECATED: use --bootstrap-server.'),
  withConditions({ requiredUnless: 'broker-list' }, text(...bootstrapArgs)),
  integer('threads', 'count', 'DEPRECATED: does nothing.', { defaultValue: 10 }),
  integer('num-fetch-threads', 'count', 'DEPRECATED: does nothing.', { defaultValue: 1 }),
] as const;

const optionsSince41 = (randomGroup: string) => [
  ...commonOptions,
  text(...bootstrapArgs),
  long(...intervalArgs),
  groupOption(randomGroup),
];

/**
 * Options of kafka-consumer-perf-test by release.
 * @param randomGroup a random group name, which differs in each run
 */
export const consumerPerfTestOptions = byRelease({
  '2.8': (randomGroup: string) => [...earlyOptions, integer(...intervalArgs), groupOption(randomGroup)],
  '3.9': (randomGroup: string) => [...earlyOptions, long(...intervalArgs), groupOption(randomGroup)],
  '4.1': optionsSince41,
  '4.3': (randomGroup: string) => [
    ...optionsSince41(randomGroup),
    text('include', 'Java regex (String)', 'Topics to read, as a regular expression.'),
    text('command-property', 'prop1=val1', 'A configuration of the consumer, as key=value.'),
    text('command-config', 'config file', 'Properties file for the consumer.'),
    long('num-records', 'count', 'REQUIRED: how many records to read.'),
  ],
});

interface ConsumerPerfTestVersion {
  /** Options have new names, such as --num-records for --messages. The old ones still work, with a warning. */
  readonly hasNewOptionNames: boolean;
  readonly recordNoun: 'messages' | 'records';
  /** The first line of the help text. */
  readonly about: string;
  /** The consumer has a client id even if its properties have no client.id. */
  readonly setsDefaultClientId: boolean;
  readonly checksIntervalFirst: boolean;
}

const about = 'This tool is used to verify the consumer performance.';

export const versions = factsByRelease<ConsumerPerfTestVersion>({
  '2.8': {
    hasNewOptionNames: false,
    recordNoun: 'messages',
    about: 'This tool helps in performance test for the full zookeeper consumer',
    setsDefaultClientId: false,
    checksIntervalFirst: true,
  },
  '3.9': { about, setsDefaultClientId: true, checksIntervalFirst: false },
  '4.3': { hasNewOptionNames: true, recordNoun: 'records' },
});

export const syntax: ToolSyntax = {
  grammar: (release) => consumerPerfTestOptions[release](''),
  // It commits offsets, also for its default group.
  effect: 'changes',
  targets: ['topic', 'group'],
  synonyms: { 'broker-list': 'bootstrap-server', 'consumer.config': 'command-config', messages: 'num-records' },
  isEndless: true,
};
