import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, integer, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import type { ElectionFileTexts } from '../electionFile';

const commonOptions = [
  ...defaultOptions,
  text('admin.config', 'config file', 'Properties file for the admin client.'),
  flag('all-topic-partitions', 'Elect a leader for every partition that needs one.'),
  text('bootstrap-server', 'host:port', 'REQUIRED: brokers to connect to.'),
  text(
    'election-type',
    'election type',
    'REQUIRED: "preferred" elects the first replica. "unclean" may elect a replica outside the ISR.',
    {
      oneOf: ['PREFERRED', 'UNCLEAN'],
    },
  ),
  integer('partition', 'partition id', 'The partition of --topic.'),
  text('path-to-json-file', 'Path to JSON file', 'JSON file with the partitions of the election.'),
  text('topic', 'topic name', 'The topic of --partition.'),
] as const;

const commandConfigOption = text('command-config', 'Config file', 'Properties file for the admin client.');

export type OptionName = (typeof commonOptions)[number]['name'] | typeof commandConfigOption.name;

export const leaderElectionOptions = byRelease({
  '2.8': commonOptions,
  '4.3': [...commonOptions, commandConfigOption],
});

interface LeaderElectionVersion {
  /** The errors for a bad file in --path-to-json-file: their texts, and whether a RuntimeException wraps them. */
  readonly fileTexts: ElectionFileTexts;
  /** The real tool is written in Scala. Later releases have it in Java. */
  readonly isScala: boolean;
  /** The required options, in the order in which the tool lists missing ones. */
  readonly requiredOptions: readonly ('bootstrap-server' | 'election-type')[];
  /** The tool accepts --admin.config for --command-config, with a warning. */
  readonly deprecatesAdminConfig: boolean;
  /** The timeouts in the properties file replace the tool's own. */
  readonly usesConfiguredTimeout: boolean;
}

const javaFileTexts: ElectionFileTexts = {
  invalidJson: 'Replica election data is empty',
  noPartitions: 'Replica election data is missing "partitions" field',
  duplicates: (partitions) => `Replica election data contains duplicate partitions: [${partitions.join(', ')}]`,
  wrapsReadErrorsInRuntimeException: true,
  jsonErrorWording: 'java',
};

/** The behaviour of kafka-leader-election by release. A release lists only what differs from the one before it. */
export const versions = factsByRelease<LeaderElectionVersion>({
  '2.8': {
    fileTexts: {
      ...javaFileTexts,
      duplicates: (partitions) => `Replica election data contains duplicate partitions: ${partitions.join()}`,
      wrapsReadErrorsInRuntimeException: false,
      jsonErrorWording: 'scala',
    },
    isScala: true,
    requiredOptions: ['election-type', 'bootstrap-server'],
    deprecatesAdminConfig: false,
    usesConfiguredTimeout: false,
  },
  '3.9': {
    fileTexts: javaFileTexts,
    isScala: false,
    requiredOptions: ['bootstrap-server', 'election-type'],
    usesConfiguredTimeout: true,
  },
  '4.3': { deprecatesAdminConfig: true },
});

export const syntax: ToolSyntax = {
  grammar: (release) => leaderElectionOptions[release],
  effect: 'changes',
  targets: ['topic', 'partition', 'election-type'],
  synonyms: { 'admin.config': 'command-config' },
};
