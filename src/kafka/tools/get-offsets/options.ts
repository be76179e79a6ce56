import { wrappedIn } from '../../../base/jvm/exception';
import { javaIntMax, parseJavaInt, parseJavaLong } from '../../../base/jvm/numbers';
import { topicFilter } from '../../../base/jvm/topicFilter';
import { offsetTimestamps, type SpecialOffset } from '../../../base/protocol/fields';
import type { OffsetSpec } from '../../clients/admin/records';
import { type CommandLine, parseCommandLine } from '../../parsing/commandLine';
import { javaSplit } from '../../parsing/javaSplit';
import type { ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile, ToolVersion } from '../../parsing/toolVersion';
import { readInt, requirePorts, requireServers } from '../optionChecks';
import { getOffsetsOptions, versions } from './versions';

/**
 * Selects partitions. 2.8 accepts one topic name. Later releases accept several rules, and a partition must match one
 * of them.
 */
export type OffsetsFilter =
  | { readonly kind: 'topic'; readonly topic: string; readonly partitions: readonly number[] }
  | { readonly kind: 'rules'; readonly rules: readonly OffsetsRule[] };

/** A rule that selects partitions of some topics (TopicPartitionFilter). */
export interface OffsetsRule {
  /**
   * Regular expression for the whole name. It may also be a list with "," or "|" between the names
   * (TopicFilter.IncludeList).
   */
  readonly topics: string;
  /** Partition numbers (an empty list means all), or a range that excludes `to`. */
  readonly partitions:
    | { readonly kind: 'ids'; readonly ids: readonly number[] }
    | { readonly kind: 'range'; readonly from: number; readonly to: number };
}

export interface GetOffsetsOptions {
  readonly bootstrapServer: string;
  readonly commandConfig: string | undefined;
  readonly filter: OffsetsFilter;
  /** The requested offset: a special one, or the first offset at or after a timestamp in ms. */
  readonly time: OffsetSpec;
  readonly excludeInternalTopics: boolean;
}

type OptionName = (typeof getOffsetsOptions)[ToolVersion][number]['name'];
type Line = CommandLine<OptionName>;

/** The tool prints only the message of this exception. */
export const terseException = 'org.apache.kafka.tools.TerseException';

/** Names of the special offsets, in the order of their numbers: 'latest' (-1), 'earliest' (-2) and so on. */
const specialOffsets = Object.keys(offsetTimestamps) as readonly SpecialOffset[];

/** Converts -1, -2 and so on to the special offsets that the release knows. Any other number stays a timestamp. */
function offsetSpecOf(timestamp: number, version: ToolVersion): OffsetSpec {
  return specialOffsets.slice(0, versions[version].specialOffsetCount)[-timestamp - 1] ?? timestamp;
}

/** Reads --time (GetOffsetShell.parseOffsetSpec). */
function readTime(line: Line): OffsetSpec {
  const text = line.text('time')!;
  const { specialOffsetCount, specialOffsetsText } = versions[line.version];
  const special = specialOffsets.slice(0, specialOffsetCount).find((name) => name === text);
  if (special !== undefined) return special;
  const timestamp = parseJavaLong(text);
  if (timestamp.ok) return offsetSpecOf(Number(timestamp.value), line.version);
  return line.fail(
    terseException,
    `Malformed time argument ${text}. Please use ${specialOffsetsText}, or a specified long format timestamp`,
  );
}

/** Reads "topic:3", "topic:2-5", "topic:2-", "topic:-5", ":3" or "topic" (GetOffsetShell.parseRuleSpec). */
function readRule(line: Line, spec: string): OffsetsRule {
  const match = /^([^:,]*)(?::(?:([0-9]*)|([0-9]*)-([0-9]*)))?$/.exec(spec);
  if (match === null)
    return line.failWith(
      wrappedIn('java.lang.RuntimeException', {
        exception: terseException,
        message: `Invalid rule specification: ${spec}`,
      }),
    );
  const [, topics, id, from, to] = match;
  const number = (digits: string) => readInt(line, digits);
  return {
    topics: topics || '.*',
    partitions: id
      ? { kind: 'ids', ids: [number(id)] }
      : { kind: 'range', from: from ? number(from) : 0, to: to ? number(to) : javaIntMax },
  };
}

function readPartitions(line: Line, refuse: (message: string) => never): readonly number[] {
  const text = line.text('partitions');
  if (!text) return [];
  return javaSplit(text, ',').map((piece) => {
    const id = parseJavaInt(piece);
    return id.ok
      ? id.value
      : refuse(`--partitions expects a comma separated list of numeric partition ids, but received: ${text}`);
  });
}

/** Reads the options like GetOffsetShell.main of 2.8, which has neither --help nor --version. */
function readScalaOptions(line: Line): GetOffsetsOptions {
  if (line.argv.length === 0) line.exitWithUsage('An interactive shell for getting topic offsets.');
  line.require('broker-list', 'topic');
  const bootstrapServer = line.text('broker-list')!;
  const errorMessageSuffix = ' '; // The real tool ends its message about a missing port with a space.
  requirePorts(line, bootstrapServer, errorMessageSuffix);
  const topic = line.text('topic')!;
  const partitions = readPartitions(line, (message) => {
    line.print(message, 'stderr');
    return line.exit(1);
  });
  const time = offsetSpecOf(line.number('time')!, line.version);
  return {
    bootstrapServer,
    commandConfig: undefined,
    filter: { kind: 'topic', topic, partitions },
    time,
    excludeInternalTopics: false,
  };
}

/** Reads the options like GetOffsetShellOptions and fetchOffsets since 3.x. */
function readJavaOptions(line: Line): GetOffsetsOptions {
  const about = 'An interactive shell for getting topic-partition offsets.';
  if (line.argv.length === 0) line.exitWithUsage(about);
  line.exitIfHelpOrVersion(about);
  if (!line.has('broker-list')) line.require('bootstrap-server');
  const bootstrapServer = line.text(line.has('bootstrap-server') ? 'bootstrap-server' : 'broker-list')!;
  requireServers(line, bootstrapServer);
  line.endOptionChecks(); // Later exceptions count as errors of the tool's work, not of its options.
  if (line.has('topic-partitions') && line.countGiven('topic', 'partitions') > 0) {
    line.fail(terseException, '--topic-partitions cannot be used with --topic or --partitions');
  }
  const time = readTime(line);
  const topics = line.text('topic') ?? '.*';
  const refuse = (message: string): never => {
    // The tool compiles the pattern before it reads the partitions.
    const filter = topicFilter(topics);
    return filter.ok ? line.fail(terseException, message) : line.failWith(filter.error);
  };
  const rules: readonly OffsetsRule[] = line.has('topic-partitions')
    ? javaSplit(line.text('topic-partitions')!, ',').map((spec) => readRule(line, spec))
    : [{ topics, partitions: { kind: 'ids', ids: readPartitions(line, refuse) } }];
  return {
    bootstrapServer,
    commandConfig: line.text('command-config'),
    filter: { kind: 'rules', rules },
    time,
    excludeInternalTopics: line.has('exclude-internal-topics'),
  };
}

/** Reads the arguments of kafka-get-offsets (GetOffsetShell). */
export function parseGetOffsetsOptions(argv: readonly string[], profile: ToolProfile): ParseOutcome<GetOffsetsOptions> {
  // For an empty command line, the tool prints its usage text before joptsimple checks required options. So in that
  // case the options are passed without their `conditions`, which say that an option is required.
  const options: readonly (typeof getOffsetsOptions)[ToolVersion][number][] = getOffsetsOptions[profile.toolVersion];
  const { isScala } = versions[profile.toolVersion];
  const convertsParserExceptions = !isScala && argv.length > 0;
  return parseCommandLine<OptionName, GetOffsetsOptions>(argv, profile, {
    options: argv.length > 0 ? options : options.map(({ conditions: _, ...option }) => option),
    ...(convertsParserExceptions ? { onParserException: { exception: terseException } } : {}),
    read: isScala ? readScalaOptions : readJavaOptions,
  });
}
