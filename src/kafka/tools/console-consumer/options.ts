import type { JavaException } from '../../../base/jvm/exception';
import { javaHashMapOrder } from '../../../base/jvm/hashOrder';
import { javaLongMax, parseJavaLong } from '../../../base/jvm/numbers';
import { ok, type Result } from '../../../base/result';
import { type CommandLine, parseCommandLine } from '../../parsing/commandLine';
import { type Properties, parseKeyValues } from '../../parsing/keyValues';
import type { ReadFile } from '../../parsing/optionsReader';
import type { ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile, ToolVersion } from '../../parsing/toolVersion';
import { classLoadingException } from '../namedClass';
import { deserializerInterface, deserializerNamed } from './deserializers';
import { consoleConsumerOptions, versions } from './versions';

type OptionName = (typeof consoleConsumerOptions)[ToolVersion][number]['name'];
type Line = CommandLine<OptionName>;

/** The interface that the class of `--formatter` must implement. */
const formatterInterface = 'org.apache.kafka.common.MessageFormatter';

export interface ConsoleConsumerOptions {
  readonly bootstrapServer: string;
  /**
   * The user gives exactly one of `topic` and `include`. The other one has the value undefined. Instead of a value, a
   * field can hold an exception that the tool throws later.
   */
  readonly topic: Result<string | undefined, JavaException>;
  readonly include: Result<string | undefined, JavaException>;
  readonly partition: number | undefined;
  readonly offset: 'earliest' | 'latest' | number;
  /** -1 means no limit. */
  readonly maxMessages: Result<number, JavaException>;
  /** How long to wait for a record, ms. Undefined means no limit. */
  readonly timeoutMs: number | undefined;
  readonly enableSystestEvents: boolean;
  /** --skip-message-on-error: continue after a record that the formatter cannot print. */
  readonly skipsUnprintable: boolean;
  readonly formatter: string;
  /** Merged from the formatter's file and the command line. */
  readonly formatterProperties: Properties;
  /** Merged from --consumer.config, --consumer-property and other options. Without group.id, the group is random. */
  readonly consumerProperties: Properties;
}

function readPartition(line: Line): number | undefined {
  const partition = line.has('partition') ? line.number('partition') : undefined;
  if (partition !== undefined) {
    if (!line.has('topic')) line.exitWithUsage('The topic is required when partition is specified.');
    if (line.countGiven('from-beginning', 'offset') === 2)
      line.exitWithUsage('Options from-beginning and offset cannot be specified together.');
  } else if (line.has('offset')) {
    line.exitWithUsage('The partition is required when offset is specified.');
  }
  return partition;
}

function readOffset(line: Line): ConsoleConsumerOptions['offset'] {
  if (!line.has('offset')) return line.has('from-beginning') ? 'earliest' : 'latest';
  const text = line.text('offset')!;
  const lower = text.toLowerCase();
  if (lower === 'earliest' || lower === 'latest') return lower;
  const offset = parseJavaLong(text);
  if (offset.ok && offset.value >= 0) return Number(offset.value);
  // The tool of 2.8, which is written in Scala, prints the value in lower case.
  const shown = versions[line.version].isScala ? lower : text;
  return line.exitWithUsage(
    `The provided offset value '${shown}' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long.`,
  );
}

/**
 * Reads the group's name from --group, the properties file and the properties on the command line. All must agree.
 * @param order sorts different names for the error message
 */
function readGroup(
  line: Line,
  file: Properties,
  overrides: Properties,
  order: (groups: readonly string[]) => readonly string[],
): string | undefined {
  const groupIds = [line.text('group'), file.get('group.id'), overrides.get('group.id')].filter(
    (group) => group !== undefined,
  );
  const groups = order([...new Set(groupIds)]);
  if (groups.length > 1) {
    line.exitWithUsage(
      "The group ids provided in different places (directly using '--group', via '--consumer-property', or via " +
        "'--consumer.config') do not match. " +
        `Detected group ids: ${groups.map((group) => `'${group}'`).join(', ')}`,
    );
  }
  if (groups.length > 0 && line.has('partition'))
    line.exitWithUsage('Options group and partition cannot be specified together.');
  return groups[0];
}

function mergeConsumerProperties(
  line: Line,
  file: Properties,
  overrides: Properties,
  group: string | undefined,
): Map<string, string> {
  const properties = new Map(file);
  if (group !== undefined) properties.set('group.id', group);
  else if (!properties.has('enable.auto.commit')) properties.set('enable.auto.commit', 'false');
  for (const [key, value] of overrides) properties.set(key, value);
  const reset = properties.get('auto.offset.reset');
  if (line.has('from-beginning') && reset !== undefined && reset !== 'earliest') {
    line.print(
      `Can't simultaneously specify --from-beginning and 'auto.offset.reset=${reset}', please remove one option`,
      'stderr',
    );
    line.exit(1);
  }
  if (reset === undefined) properties.set('auto.offset.reset', line.has('from-beginning') ? 'earliest' : 'latest');
  properties.set('bootstrap.servers', line.text('bootstrap-server')!);
  if (line.has('isolation-level') || !properties.has('isolation.level'))
    properties.set('isolation.level', line.text('isolation-level')!);
  return properties;
}

function readCommon(
  line: Line,
): Pick<ConsoleConsumerOptions, 'enableSystestEvents' | 'skipsUnprintable' | 'bootstrapServer' | 'topic'> {
  return {
    bootstrapServer: line.text('bootstrap-server')!,
    topic: line.deferError(() => line.text('topic')),
    enableSystestEvents: line.has('enable-systest-events'),
    skipsUnprintable: line.has('skip-message-on-error'),
  };
}

function readTimeout(line: Line): number | undefined {
  const timeoutMs = line.number('timeout-ms') ?? -1;
  return timeoutMs < 0 || timeoutMs >= Number(javaLongMax) ? undefined : timeoutMs;
}

/**
 * Reads the options like ConsoleConsumer.ConsumerConfig of 2.8, which reads most values before it checks their
 * combinations. Some values are read here only because reading them can fail.
 */
function readScalaOptions(line: Line, readFile: ReadFile): ConsoleConsumerOptions {
  const overrides = parseKeyValues(line.texts('consumer-property'));
  const file = line.loadProperties(line.text('consumer.config'), readFile);
  if (line.has('partition')) line.number('partition');
  const formatter = line.text('formatter')!;
  const refuse = ({ exception, message }: ReturnType<typeof classLoadingException>) => line.fail(exception, message);
  if (!versions[line.version].formatters.includes(formatter))
    refuse(classLoadingException(formatter, formatterInterface));
  const maxMessages = line.number('max-messages') ?? -1;
  const timeoutMs = readTimeout(line);
  line.text('bootstrap-server');
  const formatterProperties = new Map([...parseKeyValues(line.texts('property')), ...deserializerProperties(line)]);
  for (const [name, className] of formatterProperties)
    if (/^(?:key|value|headers)\.deserializer$/.test(name) && !deserializerNamed(className))
      refuse(classLoadingException(className, deserializerInterface));
  if (line.countGiven('topic', 'whitelist') !== 1) line.exitWithUsage('Exactly one of whitelist/topic is required.');
  line.text('topic');
  const include = line.text('whitelist');
  const partition = readPartition(line);
  const offset = readOffset(line);
  line.require('bootstrap-server');
  const group = readGroup(line, file, overrides, (groups) => groups);
  // The real tool starts its work here. It prints later exceptions differently from errors in the options.
  line.endOptionChecks();
  const consumerProperties = mergeConsumerProperties(line, file, overrides, group);
  return {
    ...readCommon(line),
    include: ok(include),
    partition,
    offset,
    maxMessages: ok(maxMessages),
    timeoutMs,
    formatter,
    formatterProperties,
    consumerProperties,
  };
}

/** Reads the options like Kafka's ConsoleConsumerOptions since 3.x. `hasNewNames`: --command-config etc. exist. */
function readJavaOptions(line: Line, readFile: ReadFile, hasNewNames: boolean): ConsoleConsumerOptions {
  const readInclude = (): string | undefined => (line.has('include') ? line.text('include') : line.text('whitelist'));
  if (hasNewNames) {
    line.requireOneOf('topic', 'include');
  } else if ((line.text('topic') === undefined) === (readInclude() === undefined)) {
    const hint = line.has('whitelist')
      ? '--whitelist is DEPRECATED use --include instead; ignored if --include specified.'
      : '';
    line.exitWithUsage(`Exactly one of --include/--topic is required. ${hint}`);
  }
  const partition = readPartition(line);
  line.require('bootstrap-server');
  if (hasNewNames) {
    const renamed = [
      ['consumer-property', 'command-property'],
      ['consumer.config', 'command-config'],
    ] as const;
    for (const [oldName, newName] of renamed) {
      if (line.countGiven(oldName, newName) === 2)
        line.exitWithUsage(`Options --${oldName} and --${newName} cannot be specified together.`);
    }
    for (const [oldName, newName] of renamed) {
      if (line.has(oldName))
        line.print(
          `Option --${oldName} is deprecated and will be removed in a future version. Use --${newName} instead.`,
        );
    }
  }
  const file = line.loadProperties(
    line.text(line.has('consumer.config') ? 'consumer.config' : 'command-config'),
    readFile,
  );
  const overrides = parseKeyValues([...line.texts('consumer-property'), ...line.texts('command-property')]);
  const group = readGroup(line, file, overrides, javaHashMapOrder);
  const consumerProperties = mergeConsumerProperties(line, file, overrides, group);
  if (!consumerProperties.has('client.id')) consumerProperties.set('client.id', 'console-consumer');
  const offset = readOffset(line);
  const timeoutMs = readTimeout(line);
  const { formatter, formatterProperties } = line.withUsageOnError(() => readFormatter(line, readFile, hasNewNames));
  // The real tool starts its work here. It prints later exceptions differently from errors in the options.
  line.endOptionChecks();
  const include = line.deferError(readInclude);
  const maxMessages = line.deferError(() => line.number('max-messages') ?? -1);
  return {
    ...readCommon(line),
    include,
    partition,
    offset,
    maxMessages,
    timeoutMs,
    formatter,
    formatterProperties,
    consumerProperties,
  };
}

/** Reads the arguments of kafka-console-consumer (ConsumerConfig, ConsoleConsumerOptions). */
export function parseConsoleConsumerOptions(
  argv: readonly string[],
  profile: ToolProfile,
  readFile: ReadFile,
): ParseOutcome<ConsoleConsumerOptions> {
  return parseCommandLine<OptionName, ConsoleConsumerOptions>(argv, profile, {
    options: consoleConsumerOptions[profile.toolVersion],
    onParserException: 'usage',
    read: (line) => {
      line.exitIfHelpOrVersion('This tool helps to read data from Kafka topics and outputs it to standard output.');
      const { isScala, hasNewOptionNames } = versions[line.version];
      return isScala ? readScalaOptions(line, readFile) : readJavaOptions(line, readFile, hasNewOptionNames);
    },
  });
}

function deserializerProperties(line: Line): readonly (readonly [string, string])[] {
  return (['key-deserializer', 'value-deserializer'] as const).flatMap((name) => {
    const value = line.text(name);
    return value ? [[name.replace('-', '.'), value] as const] : [];
  });
}

/**
 * Reads the formatter's class and its properties (ConsoleConsumerOptions.buildFormatter).
 * @param hasNewOptionNames whether --property has the new name --formatter-property, as in 4.3
 */
function readFormatter(
  line: Line,
  readFile: ReadFile,
  hasNewOptionNames: boolean,
): { readonly formatter: string; readonly formatterProperties: Properties } {
  const className = line.text('formatter')!;
  const { movedFormatters } = versions[line.version];
  const newClassName = Object.hasOwn(movedFormatters, className) ? movedFormatters[className] : undefined;
  if (newClassName !== undefined) {
    line.print(
      `WARNING: ${className} is deprecated and will be removed in the next major release. Please use ` +
        `org.apache.kafka.tools.consumer.${newClassName} instead`,
      'stderr',
    );
  }
  // A deprecated class in kafka.tools no longer exists, so the tool uses the new class. A deprecated class in another
  // package still exists, so the tool uses it.
  const formatter =
    newClassName !== undefined && className.startsWith('kafka.tools.')
      ? `org.apache.kafka.tools.consumer.${newClassName}`
      : className;
  if (!versions[line.version].formatters.includes(formatter))
    line.exitWithoutClass(classLoadingException(formatter, formatterInterface));
  const hasBothOptions = line.countGiven('property', 'formatter-property') === 2;
  if (hasNewOptionNames && hasBothOptions) {
    line.exitWithUsage('Options --property and --formatter-property cannot be specified together.');
  }
  if (hasNewOptionNames && line.has('property')) {
    line.print(
      'Option --property is deprecated and will be removed in a future version. Use --formatter-property instead.',
    );
  }
  const formatterProperties = new Map([
    ...line.loadProperties(line.text('formatter-config'), readFile),
    ...deserializerProperties(line),
    ...parseKeyValues([...line.texts('property'), ...line.texts('formatter-property')]),
  ]);
  return { formatter, formatterProperties };
}
