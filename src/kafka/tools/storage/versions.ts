import { factsByRelease } from '../../../base/profiles/releases';
import type { ArgparseArgument, ArgparseCommand, ArgparseParser } from '../../parsing/argparseParser';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const config = { flags: ['--config', '-c'], required: true, help: 'server.properties of the node.' } as const;
const clusterId = { flags: ['--cluster-id', '-t'], required: true, help: 'Id of the cluster.' } as const;
const info: ArgparseCommand = { name: 'info', help: 'Show the log directories of this node.', arguments: [config] };
const randomUuid: ArgparseCommand = { name: 'random-uuid', help: 'Print a random id.', arguments: [] };
const releaseVersion = {
  flags: ['--release-version', '-r'],
  help: 'Release whose default feature levels are used.',
} as const;
const feature = {
  flags: ['--feature', '-f'],
  action: 'append',
  help: 'A feature and its level, such as kraft.version=1.',
} as const;

const noHelpText = '';

/** @param ignoreFormattedHelp the help text of --ignore-formatted */
function formatCommand(
  ignoreFormattedHelp: string,
  otherArguments: ArgparseCommand['arguments'],
  scram: readonly ArgparseArgument[],
): ArgparseCommand {
  return {
    name: 'format',
    help: 'Format the log directories of this node.',
    arguments: [
      config,
      clusterId,
      ...scram,
      { flags: ['--ignore-formatted', '-g'], action: 'store-true', help: ignoreFormattedHelp },
      ...otherArguments,
    ],
  };
}

const formatCommandSince39 = (ignoreFormattedHelp: string): ArgparseCommand => {
  const scram: ArgparseArgument = {
    flags: ['--add-scram', '-S'],
    action: 'append',
    help: 'An initial SCRAM credential.',
  };
  return formatCommand(
    ignoreFormattedHelp,
    [
      releaseVersion,
      feature,
      {
        exclusive: true,
        arguments: [
          { flags: ['--standalone', '-s'], action: 'store-true', help: 'Start a dynamic quorum with only this node.' },
          { flags: ['--no-initial-controllers', '-N'], action: 'store-true', help: 'Do not name initial controllers.' },
          { flags: ['--initial-controllers', '-I'], help: 'The initial controllers, as id@host:port:directory.' },
        ],
      },
    ],
    [scram],
  );
};

/** With `defaultHelp`, the help of an option ends with "(default: x)". */
function parserOf(commands: readonly ArgparseCommand[], { defaultHelp = false } = {}): ArgparseParser {
  return {
    ...(defaultHelp ? { defaultHelp } : {}),
    description: 'Prepares the storage of a node.',
    arguments: [],
    commands: { parsers: commands },
  };
}

interface StorageVersion {
  readonly parser: ArgparseParser;
  readonly exitCodeAfterHelp: 0 | 1;
  /**
   * KRaft is no longer a preview (since 3.3). The tool checks the node's configuration. `format` prints the
   * metadata.version, and accepts a cluster id that is not a Uuid.
   */
  readonly isKraftStable: boolean;
  /** `format` prints the first records of the metadata log. */
  readonly printsBootstrapMetadata: boolean;
  /**
   * The text after "Version X is not a valid version", the error for an unknown --release-version. Undefined if the
   * release has another error, which lists all known versions.
   */
  readonly versionRangeText: string | undefined;
  /** `feature-dependencies` prints an error for a feature without a level. If false, it throws scala.MatchError. */
  readonly checksFeatureFormat: boolean;
  /** Required configurations of a node, in the order of the checks. */
  readonly requiredConfigs: readonly string[];
  /** KafkaConfig warns if a node that is only a broker sets num.partitions. */
  readonly numPartitionsWarning: string | undefined;
  /** Features that `format` accepts although the release's brokers do not support them. */
  readonly extraFeatures: readonly string[];
}

/** Each release lists only the fields that differ from the previous release. */
export const versions = factsByRelease<StorageVersion>({
  '2.8': {
    parser: parserOf([info, formatCommand(noHelpText, /* otherArguments */ [], /* scram */ []), randomUuid], {
      defaultHelp: true,
    }),
    exitCodeAfterHelp: 1,
    isKraftStable: false,
    printsBootstrapMetadata: false,
    versionRangeText: '',
    checksFeatureFormat: false,
    requiredConfigs: [],
    numPartitionsWarning: undefined,
    extraFeatures: [],
  },
  '3.3': { isKraftStable: true },
  '3.9': {
    parser: parserOf([info, formatCommandSince39(noHelpText), randomUuid]),
    exitCodeAfterHelp: 0,
    extraFeatures: ['transaction.version'],
  },
  '4.1': {
    parser: parserOf([
      info,
      formatCommandSince39('Skip directories that are formatted.'),
      { name: 'version-mapping', help: 'Show the default feature levels of a release.', arguments: [releaseVersion] },
      {
        name: 'feature-dependencies',
        help: 'Show the dependencies of feature levels.',
        arguments: [{ ...feature, required: true }],
      },
      randomUuid,
    ]),
    extraFeatures: [],
    requiredConfigs: ['process.roles', 'node.id'],
    versionRangeText: '. The minimum version is 3.3-IV3 and the maximum version is 4.2-IV1',
  },
  '4.3': {
    requiredConfigs: ['process.roles', 'node.id', 'controller.listener.names'],
    numPartitionsWarning:
      'num.partitions is defined in the broker role. This configuration will be ignored in 5.0. Please set ' +
      'num.partitions in the controller role instead.',
    printsBootstrapMetadata: true,
    checksFeatureFormat: true,
    versionRangeText: undefined,
  },
  '4.4': {
    numPartitionsWarning:
      'num.partitions is defined in broker. It should be defined in the controller role. This configuration will be ' +
      'ignored in the broker role in 5.0.',
  },
});

/** The first metadata.version that can store the users of --add-scram. */
export const firstScramVersion = '3.5-IV2';

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].parser,
  actions: {
    info: 'reads',
    'random-uuid': 'reads',
    'version-mapping': 'reads',
    'feature-dependencies': 'reads',
    format: 'changes',
  },
  effect: 'reads',
};
