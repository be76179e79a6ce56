import { factsByRelease } from '../../../base/profiles/releases';
import { integer, long, text } from '../../parsing/argparseOption';
import type { ArgparseArgument, ArgparseParser } from '../../parsing/argparseParser';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const topic = text('--topic', 'TOPIC', 'topic to write to', { required: true });
const numRecords = long('--num-records', 'NUM-RECORDS', 'how many records to write', { required: true });
const delimiter = text('--payload-delimiter', 'PAYLOAD-DELIMITER', 'separator between the payloads in a file', {
  defaultValue: '\\n',
});
const throughput = text('--throughput', 'THROUGHPUT', 'records per second; -1 for no limit', { required: true });
const propertyPairs = { metavar: 'PROP-NAME=PROP-VALUE', many: true } as const; // `many`: one or more values.
const configFile = { metavar: 'CONFIG-FILE', help: 'properties file for the producer' } as const;
const printMetrics = { flags: ['--print-metrics'], action: 'store-true', help: 'print metrics at the end' } as const;
const configsHelp = 'configurations of the producer, as key=value';
const transactionalId = text('--transactional-id', 'TRANSACTIONAL-ID', 'id of the transactions');
const duration = long(
  '--transaction-duration-ms',
  'TRANSACTION-DURATION',
  'maximum time that a transaction stays open; 0 for no transactions',
);

const recordSize = integer('--record-size', 'RECORD-SIZE', 'bytes of a record');
const payloadFile = text('--payload-file', 'PAYLOAD-FILE', 'file to take payloads from');
const monotonic = {
  flags: ['--payload-monotonic'],
  action: 'store-true',
  help: 'use increasing numbers as payloads',
} as const;

function payloadGroup(...payloads: readonly ArgparseArgument[]) {
  return {
    exclusive: true,
    required: true,
    description: 'Exactly one of these options selects the payload.',
    arguments: payloads,
  } as const;
}

const allPayloads = payloadGroup(recordSize, payloadFile, monotonic);

function parserOf(...options: ArgparseParser['arguments']): ArgparseParser {
  // With `defaultHelp`, help texts end in "(default: x)".
  return { defaultHelp: true, description: 'Measures how fast records are written.', arguments: options };
}

function argumentsUpTo41(throughputType: 'Integer' | 'Double') {
  return [
    topic,
    numRecords,
    delimiter,
    { ...throughput, type: throughputType },
    { ...propertyPairs, flags: ['--producer-props'], help: configsHelp },
    { ...configFile, flags: ['--producer.config'] },
    printMetrics,
  ] as const;
}

const transactionArgumentsUpTo39 = [
  { ...transactionalId, defaultValue: 'performance-producer-default-transactional-id' },
  { ...duration, defaultValue: 0 },
] as const;

const arguments43: ArgparseParser['arguments'] = [
  text('--bootstrap-server', 'BOOTSTRAP-SERVER', 'brokers to connect to'),
  topic,
  numRecords,
  delimiter,
  { ...throughput, type: 'Double' },
  { ...propertyPairs, flags: ['--producer-props'], help: '(DEPRECATED) use --command-property' },
  { ...propertyPairs, flags: ['--command-property'], help: configsHelp },
  { ...configFile, flags: ['--producer.config'], help: '(DEPRECATED) use --command-config' },
  { ...configFile, flags: ['--command-config'] },
  printMetrics,
  transactionalId,
  duration,
  long('--warmup-records', 'WARMUP-RECORDS', 'number of warm-up records, which the steady state omits', {
    defaultValue: 0,
  }),
  long('--reporting-interval', 'INTERVAL-MS', 'milliseconds between reports', { defaultValue: 5000 }),
  allPayloads,
];

const keyArguments: readonly ArgparseArgument[] = [
  integer('--record-key-range', 'KEY-RANGE', 'number of different keys'),
  text('--key-distribution', 'KEY-DISTRIBUTION', 'no keys, keys in turn, or random keys', {
    choices: ['none', 'range', 'random'],
    defaultValue: 'none',
  }),
  long('--random-seed', 'RANDOM-SEED', 'seed of random keys and payloads', { defaultValue: 0 }),
];

interface PerfTestVersion {
  /** The program's name in the usage text. */
  readonly prog: string;
  readonly parser: ArgparseParser;
  /** The tool does not check that numbers are positive. Only --transaction-duration-ms turns transactions on. */
  readonly hasOldOptions: boolean;
  /**
   * The tool has --warmup-records, --command-property and --command-config. --producer-props and --producer.config
   * still work, with a warning.
   */
  readonly hasNewOptionNames: boolean;
  /** The noun in the line "Number of ... read", which the tool prints after it has read --payload-file. */
  readonly recordNoun: 'messages' | 'records';
  /** Decimals of the records per second in the last line. */
  readonly rateDecimals: number;
  /** The producer has a client id even if its properties have no client.id. */
  readonly setsDefaultClientId: boolean;
  /** The number of "sent" records includes those that failed. */
  readonly countsFailures: boolean;
}

/** The tool's behaviour by release. A release lists only what differs from the release before it. */
export const versions = factsByRelease<PerfTestVersion>({
  '2.8': {
    prog: 'producer-performance',
    parser: parserOf(
      ...argumentsUpTo41('Integer'),
      ...transactionArgumentsUpTo39,
      payloadGroup(recordSize, payloadFile),
    ),
    hasOldOptions: true,
    hasNewOptionNames: false,
    recordNoun: 'messages',
    rateDecimals: 6,
    setsDefaultClientId: false,
    countsFailures: true,
  },
  '3.9': {
    parser: parserOf(...argumentsUpTo41('Double'), ...transactionArgumentsUpTo39, allPayloads),
    setsDefaultClientId: true,
    countsFailures: false,
  },
  '4.1': {
    parser: parserOf(...argumentsUpTo41('Double'), transactionalId, duration, allPayloads),
    hasOldOptions: false,
    rateDecimals: 1,
  },
  '4.3': {
    prog: 'kafka-producer-perf-test',
    parser: parserOf(...arguments43),
    hasNewOptionNames: true,
    recordNoun: 'records',
    rateDecimals: 6,
  },
  '4.4': { parser: parserOf(...arguments43, ...keyArguments) },
});

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].parser,
  effect: 'changes',
  targets: ['topic'],
  synonyms: { 'producer-props': 'command-property', 'producer.config': 'command-config' },
  isEndless: true,
};
