import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import type { CallOption } from '../../../base/typedCall';
import { defaultOptions, flag, integer, long, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const propertyHelp = 'A property of the formatter, such as print.key=true or key.separator=:.';
const consumerPropertyHelp = 'A configuration of the consumer, as key=value.';
const consumerConfigHelp = 'Properties file for the consumer.';

const commonOptions = [
  ...defaultOptions,
  text('bootstrap-server', 'server to connect to', 'REQUIRED: brokers to connect to.'),
  text('consumer-property', 'consumer_prop', consumerPropertyHelp),
  text('consumer.config', 'config file', consumerConfigHelp),
  flag('enable-systest-events', 'Print an event when the consumer stops.'),
  flag('from-beginning', 'Start with the earliest record, unless the group has an offset.'),
  text('group', 'consumer group id', 'The consumer group.'),
  text('isolation-level', '', 'read_committed to skip aborted and open transactions, or read_uncommitted.', {
    defaultValue: 'read_uncommitted',
  }),
  integer('max-messages', 'num_messages', 'Stop after this number of records.'),
  text('offset', 'consume offset', 'Offset to start at, or earliest, or latest.', { defaultValue: 'latest' }),
  integer('partition', 'partition', 'The partition to read. Without --offset, start at its end.'),
  text('property', 'prop', propertyHelp),
  flag('skip-message-on-error', 'Continue after a record that cannot be printed.'),
  text('topic', 'topic', 'The topic to read.'),
  text('value-deserializer', 'deserializer for values', 'Class that reads values.'),
] as const;

const keyDeserializerHelp = 'Class that reads keys.';
const formatterClass = ['class', 'Class that prints records.'] as const;
const timeout = ['timeout_ms', 'Stop if no record arrives for this many milliseconds.'] as const;

const optionsSince39 = [
  ...commonOptions,
  text('formatter', ...formatterClass, { defaultValue: 'org.apache.kafka.tools.consumer.DefaultMessageFormatter' }),
  text('formatter-config', 'config file', 'Properties file for the formatter.'),
  text('include', 'Java regex (String)', 'Regular expression of topics to read.'),
  long('timeout-ms', ...timeout),
] as const;

export const consoleConsumerOptions = byRelease({
  '2.8': [
    ...commonOptions,
    text('formatter', ...formatterClass, { defaultValue: 'kafka.tools.DefaultMessageFormatter' }),
    text('key-deserializer', 'deserializer for key', keyDeserializerHelp),
    integer('timeout-ms', ...timeout),
    text('whitelist', 'whitelist', 'Regular expression of topics to read.'),
  ],
  '3.9': [
    ...optionsSince39,
    text('key-deserializer', 'deserializer for key', keyDeserializerHelp),
    text('whitelist', 'Java regex (String)', 'DEPRECATED: use --include.'),
  ],
  '4.1': [...optionsSince39, text('key-deserializer', 'deserializer for key', keyDeserializerHelp)],
  '4.3': [
    ...optionsSince39,
    text('command-config', 'config file', consumerConfigHelp),
    text('command-property', 'consumer_prop', consumerPropertyHelp),
    text('formatter-property', 'prop', propertyHelp),
    text('key-deserializer', 'deserializer for keys', keyDeserializerHelp),
  ],
});

interface ConsoleConsumerVersion {
  /** The class name in the tool's log lines. */
  readonly logger: string;
  /** The tool is the old one written in Scala, which checks its options in a different order. */
  readonly isScala: boolean;
  /** --property and other options have new names. The old names still work, with a warning. */
  readonly hasNewOptionNames: boolean;
  /** The tool prints a hint about the new rebalance protocol. */
  readonly printsProtocolHint: boolean;
  /** Classes that `--formatter` accepts. */
  readonly formatters: readonly string[];
  /** Old class names of formatters that still work with a warning, each with the simple name of its new class. */
  readonly movedFormatters: Readonly<Record<string, string>>;
  /** The name of the version field in the keys that OffsetsMessageFormatter prints. Undefined if it prints no JSON. */
  readonly offsetKeyField: 'version' | 'type' | undefined;
  /** DefaultMessageFormatter can print leader epochs and delivery counts. */
  readonly canPrintEpochs: boolean;
}

const formattersSince39 = ['Default', 'Logging', 'NoOp', 'Offsets', 'GroupMetadata', 'TransactionLog'];

/** Each release lists only the fields that it changes. */
export const versions = factsByRelease<ConsoleConsumerVersion>({
  '2.8': {
    logger: 'kafka.tools.ConsoleConsumer$',
    isScala: true,
    hasNewOptionNames: false,
    printsProtocolHint: false,
    formatters: [
      ...['Default', 'Logging', 'NoOp', 'Checksum'].map((name) => `kafka.tools.${name}MessageFormatter`),
      'kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter',
      'kafka.coordinator.group.GroupMetadataManager$GroupMetadataMessageFormatter',
      'kafka.coordinator.transaction.TransactionLog$TransactionLogMessageFormatter',
    ],
    movedFormatters: {},
    offsetKeyField: undefined,
    canPrintEpochs: false,
  },
  '3.9': {
    logger: 'org.apache.kafka.tools.consumer.ConsoleConsumer',
    isScala: false,
    formatters: [
      ...formattersSince39.map((name) => `org.apache.kafka.tools.consumer.${name}MessageFormatter`),
      'kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter',
      'kafka.coordinator.group.GroupMetadataManager$GroupMetadataMessageFormatter',
      'kafka.coordinator.transaction.TransactionLog$TransactionLogMessageFormatter',
    ],
    // For a name in kafka.tools the tool uses the new class. For the other names it warns but keeps the old class.
    movedFormatters: {
      'kafka.tools.DefaultMessageFormatter': 'DefaultMessageFormatter',
      'kafka.tools.LoggingMessageFormatter': 'LoggingMessageFormatter',
      'kafka.tools.NoOpMessageFormatter': 'NoOpMessageFormatter',
      'kafka.coordinator.transaction.TransactionLog$TransactionLogMessageFormatter': 'TransactionLogMessageFormatter',
      'kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter': 'OffsetsMessageFormatter',
      'kafka.coordinator.group.GroupMetadataManager$GroupMetadataMessageFormatter': 'GroupMetadataMessageFormatter',
    },
    offsetKeyField: 'version',
  },
  '4.1': {
    formatters: [
      ...[...formattersSince39, 'ShareGroup'].map((name) => `org.apache.kafka.tools.consumer.${name}MessageFormatter`),
      'org.apache.kafka.tools.consumer.group.share.ShareGroupStateMessageFormatter',
    ],
    movedFormatters: {},
    offsetKeyField: 'type',
    canPrintEpochs: true,
  },
  '4.3': { hasNewOptionNames: true, printsProtocolHint: true },
});

/** A consumer commits offsets only for a group that the user names. A file of settings may name one. */
function mayNameGroup({ name, value }: CallOption): boolean {
  return (
    name === 'group' || name === 'command-config' || (name === 'command-property' && value.startsWith('group.id='))
  );
}

export const syntax: ToolSyntax = {
  grammar: (release) => consoleConsumerOptions[release],
  effect: (options) => (options.some(mayNameGroup) ? 'changes' : 'reads'),
  targets: ['topic', 'partition', 'group'],
  synonyms: {
    'consumer-property': 'command-property',
    'consumer.config': 'command-config',
    property: 'formatter-property',
    whitelist: 'include',
  },
  isEndless: true,
  prints: 'records',
};
