import { illegalArgument, type JavaException } from '../../../base/jvm/exception';
import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, integer, long, text, withConditions } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { classLoadingException } from '../namedClass';

const commonOptions = [
  ...defaultOptions,
  text('compression-codec', 'compression-codec', 'none, gzip, snappy, lz4 or zstd; gzip without a value.', {
    required: false,
  }),
  long('max-block-ms', 'max block on send', 'Maximum time that sending blocks.', { defaultValue: 60000 }),
  long('max-memory-bytes', 'total memory in bytes', 'Memory for unsent records (buffer.memory).', {
    defaultValue: 33554432,
  }),
  integer('message-send-max-retries', '', 'Maximum number of retries (retries).', { defaultValue: 3 }),
  long('metadata-expiry-ms', 'metadata expiration interval', 'How long metadata stays valid (metadata.max.age.ms).', {
    defaultValue: 300000,
  }),
  text('producer-property', 'producer_prop', 'A configuration of the producer, as key=value.'),
  text('producer.config', 'config file', 'Properties file for the producer.'),
  text('property', 'prop', 'A property of the reader, such as parse.key=true or key.separator=:.'),
  integer('request-timeout-ms', 'request timeout ms', 'Maximum time to wait for a response.', { defaultValue: 1500 }),
  integer('socket-buffer-size', 'size', 'Bytes of the send buffer (send.buffer.bytes).', { defaultValue: 102400 }),
  flag('sync', 'Send records one at a time.'),
  text('topic', 'topic', 'REQUIRED: the topic to write to.'),
] as const;

const scalaReader = 'kafka.tools.ConsoleProducer$LineMessageReader';
const javaReader = 'org.apache.kafka.tools.LineMessageReader';

const serverPlaceholder = 'server to connect to';
const brokersHelp = 'REQUIRED: brokers to connect to.';
// Each of these pairs is the placeholder for an option's value in the usage text, and the option's description.
const acks = ['request required acks', 'How many replicas must have a record: 0, 1 or all (acks).'] as const;
const reader = ['reader_class', 'Class that reads records from standard input.'] as const;
const batch = ['size', 'Bytes of a batch (batch.size).'] as const;
const memory = ['memory in bytes per partition', 'Bytes of a batch (batch.size).'] as const;
const backoffHelp = 'Pause before a retry.';
const linger = ['timeout_ms', 'Maximum time to wait for a full batch (linger.ms).'] as const;

/** Options that the tool has in this form up to 3.9. They include the old `--broker-list`. */
const brokerListOptions = [
  withConditions({ requiredUnless: 'broker-list' }, text('bootstrap-server', serverPlaceholder, brokersHelp)),
  text('broker-list', 'broker-list', 'DEPRECATED: use --bootstrap-server.'),
  text('line-reader', ...reader, { defaultValue: scalaReader }),
] as const;

/** Options in the form that they have since 3.x. In 2.8 they are missing, or have another type or default. */
const optionsSince3 = [
  integer('batch-size', ...batch, { defaultValue: 16384 }),
  integer('max-partition-memory-bytes', ...memory, { defaultValue: 16384 }),
  text('reader-config', 'config file', 'Properties file for the reader.'),
  text('request-required-acks', ...acks, { defaultValue: '-1' }),
  long('retry-backoff-ms', '', backoffHelp, { defaultValue: 100 }),
  long('timeout', ...linger, { defaultValue: 1000 }),
] as const;

const optionsSince4 = [
  ...commonOptions,
  ...optionsSince3,
  text('bootstrap-server', serverPlaceholder, brokersHelp),
  text('line-reader', ...reader, { defaultValue: javaReader }),
] as const;

export const consoleProducerOptions = byRelease({
  '2.8': [
    ...commonOptions,
    ...brokerListOptions,
    integer('batch-size', 'size', 'Does nothing; see --max-partition-memory-bytes.', { defaultValue: 200 }),
    long('max-partition-memory-bytes', ...memory, { defaultValue: 16384 }),
    text('request-required-acks', ...acks, { defaultValue: '1' }),
    integer('retry-backoff-ms', '', backoffHelp, { defaultValue: 100 }),
    integer('timeout', ...linger, { defaultValue: 1000 }),
  ],
  '3.9': [...commonOptions, ...brokerListOptions, ...optionsSince3],
  '4.1': optionsSince4,
  '4.3': [
    ...optionsSince4,
    text('command-config', 'config file', 'Properties file for the producer.'),
    text('command-property', 'producer_prop', 'A configuration of the producer, as key=value.'),
    text('reader-property', 'prop', 'A property of the reader, such as parse.key=true or key.separator=:.'),
  ],
});

interface ConsoleProducerVersion {
  /** The only class that --line-reader accepts. Custom classes cannot be loaded. */
  readonly readerClass: string;
  /** The exception for a class that exists but cannot read records. */
  readonly wrongReaderException: (className: string) => JavaException & { readonly message: string };
  /** --batch-size sets the size of batches. In 2.8 it has no effect. */
  readonly usesBatchSize: boolean;
  /** The tool has --command-config, --command-property and --reader-property. Their old names work with a warning. */
  readonly hasNewOptionNames: boolean;
  /** The tool accepts --broker-list for --bootstrap-server. */
  readonly hasBrokerList: boolean;
  /** Messages of the line reader: short, or with the name of the missing part. */
  readonly readerMessageStyle: 'short' | 'detailed';
  /** An error while reading becomes a KafkaException. */
  readonly wrapsReaderExceptions: boolean;
  /**
   * A shutdown hook closes the producer. So records are sent even if the user stops the tool, and after an exception is
   * printed.
   */
  readonly closesInShutdownHook: boolean;
}

export const versions = factsByRelease<ConsoleProducerVersion>({
  '2.8': {
    readerClass: scalaReader,
    wrongReaderException: (className) => classLoadingException(className, 'kafka.common.MessageReader'),
    usesBatchSize: false,
    hasNewOptionNames: false,
    hasBrokerList: true,
    readerMessageStyle: 'short',
    wrapsReaderExceptions: false,
    closesInShutdownHook: true,
  },
  '3.9': {
    wrongReaderException: () => illegalArgument('the reader must extend org.apache.kafka.tools.api.RecordReader'),
    usesBatchSize: true,
    readerMessageStyle: 'detailed',
    closesInShutdownHook: false,
  },
  '4.1': {
    readerClass: javaReader,
    wrongReaderException: () =>
      illegalArgument('The reader must implement org.apache.kafka.tools.api.RecordReader interface'),
    wrapsReaderExceptions: true,
    closesInShutdownHook: true,
    hasBrokerList: false,
  },
  '4.3': { hasNewOptionNames: true },
});

export const syntax: ToolSyntax = {
  grammar: (release) => consoleProducerOptions[release],
  effect: 'changes',
  targets: ['topic'],
  synonyms: {
    'broker-list': 'bootstrap-server',
    'producer-property': 'command-property',
    'producer.config': 'command-config',
    property: 'reader-property',
    'request-required-acks': 'acks',
  },
  isEndless: true,
  prints: 'nothing',
};
