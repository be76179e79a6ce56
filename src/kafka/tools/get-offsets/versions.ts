import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, integer, long, text, withConditions } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const addresses = 'HOST1:PORT1,...,HOST3:PORT3';
const servers = text('bootstrap-server', addresses, 'REQUIRED: brokers to connect to.');

const scalaToolOptions = [
  text('broker-list', 'hostname:port,...,hostname:port', 'REQUIRED: brokers to connect to.'),
  integer('max-wait-ms', 'ms', 'DEPRECATED AND IGNORED.', { defaultValue: 1000 }),
  integer('offsets', 'count', 'DEPRECATED AND IGNORED.', { defaultValue: 1 }),
  text('partitions', 'partition ids', 'Partitions, as 0,1,2. Default: all.', { defaultValue: '' }),
  long('time', 'timestamp/-1(latest)/-2(earliest)', 'Which offset: a timestamp, the end or the start.', {
    defaultValue: -1,
  }),
  text('topic', 'topic', 'REQUIRED: the topic.'),
] as const;

const javaToolOptions = [
  ...defaultOptions,
  text('command-config', 'config file', 'Properties file for the admin client.'),
  flag('exclude-internal-topics', 'Exclude internal topics.'),
  text('partitions', 'partition ids', 'Partitions, as 0,1,2. Default: all.'),
  text('topic', 'topic', 'Topics, as a regular expression. Default: all.'),
  text(
    'topic-partitions',
    'topic1:1,topic2:0-3,topic3,topic4:5-,topic5:-3',
    'Topics as regular expressions, each with a partition or a range.',
  ),
] as const;

const fiveSpecialOffsets =
  '-1 or latest / -2 or earliest / -3 or max-timestamp / -4 or earliest-local / -5 or latest-tiered';
const timeSyntax39 = `<timestamp> / ${fiveSpecialOffsets}` as const;
const timeSyntax43 = `${timeSyntax39} / -6 or earliest-pending-upload`;
const timeHelpAndDefault = [
  'Which offset: a named one, or the first one at or after a timestamp.',
  { defaultValue: 'latest' },
] as const;

export const getOffsetsOptions = byRelease({
  '2.8': scalaToolOptions,
  '3.9': [
    ...javaToolOptions,
    withConditions({ requiredUnless: 'broker-list' }, servers),
    text('broker-list', addresses, 'DEPRECATED: use --bootstrap-server.'),
    text('time', timeSyntax39, ...timeHelpAndDefault),
  ],
  '4.1': [...javaToolOptions, servers, text('time', timeSyntax39, ...timeHelpAndDefault)],
  '4.3': [...javaToolOptions, servers, text('time', timeSyntax43, ...timeHelpAndDefault)],
});

interface GetOffsetsVersion {
  /** The old Scala tool, with other options and checks. Only the Java tool turns parser errors into TerseException. */
  readonly isScala: boolean;
  /** The number of negative values of --time that the tool knows: -1 is "latest", -2 is "earliest", and so on. */
  readonly specialOffsetCount: number;
  /** The list of these values in the error about a malformed --time. Only the Java tool prints that error. */
  readonly specialOffsetsText: string;
}

/** Each release lists only the fields that differ from the previous release. */
export const versions = factsByRelease<GetOffsetsVersion>({
  '2.8': { isScala: true, specialOffsetCount: 2, specialOffsetsText: '' },
  '3.9': { isScala: false, specialOffsetCount: 5, specialOffsetsText: fiveSpecialOffsets },
  '4.3': { specialOffsetCount: 6, specialOffsetsText: `${fiveSpecialOffsets} / -6 or earliest-pending-upload` },
});

export const syntax: ToolSyntax = {
  grammar: (release) => getOffsetsOptions[release],
  effect: 'reads',
  targets: ['topic'],
  synonyms: { 'broker-list': 'bootstrap-server' },
};
