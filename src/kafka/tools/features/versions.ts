import { factsByRelease } from '../../../base/profiles/releases';
import type { ArgparseCommand, ArgparseParser } from '../../parsing/argparseParser';
import { defaultOptions, flag, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { serverOrControllerGroup } from '../sharedOptions';

/** Options of kafka-features in 2.8, which uses joptsimple. */
export const joptOptions = [
  ...defaultOptions,
  text('bootstrap-server', 'server to connect to', 'REQUIRED: brokers to connect to.'),
  // `required: false` means that the option may be given without its argument.
  text('command-config', 'command config property file', 'Properties file for the admin client.', { required: false }),
  flag('describe', 'Show supported and finalized features.'),
  flag('downgrade-all', 'Downgrade all features to the levels that this tool knows.'),
  flag('dry-run', 'Validate a change without applying it.'),
  flag('upgrade-all', 'Upgrade all features to the levels that this tool knows.'),
] as const;

type Change = 'upgrade' | 'downgrade';
const dryRun = (change: Change) =>
  ({ flags: ['--dry-run'], action: 'store-true', help: `Validate this ${change}, but do not perform it.` }) as const;
const unsafe = (helpStart: string) =>
  ({
    flags: ['--unsafe'],
    action: 'store-true',
    help: `${helpStart} even if it may irreversibly destroy metadata.`,
  }) as const;
const feature = (change: Change) =>
  ({
    flags: ['--feature'],
    action: 'append',
    help: `A feature ${change} we should perform, in feature=level format. For example: \`metadata.version=5\`.`,
  }) as const;
const metadata = (change: Change, prefix = '') =>
  ({
    flags: ['--metadata'],
    help:
      `${prefix}The level to which we should ${change} the metadata. For example, ` +
      `${change === 'upgrade' ? '3.3-IV3' : '3.3-IV0'}.`,
  }) as const;
const releaseVersion = (help: string) => ({ flags: ['--release-version'], help }) as const;
const targetRelease = (verb: string) =>
  releaseVersion(
    `The release version to ${verb} all features to. For example, 3.9-IV0 will set metadata.version=21 and ` +
      'kraft.version=1. Use the version-mapping command to learn which features will be set for any given version.',
  );
const disable = {
  name: 'disable',
  help: 'Disable one or more feature flags. This is the same as downgrading the version to zero.',
  arguments: [
    { flags: ['--feature'], action: 'append', help: 'A feature flag to disable.' },
    unsafe('Disable this feature flag'),
    { flags: ['--dry-run'], action: 'store-true', help: 'Perform a dry-run of this disable operation.' },
  ],
} as const;

const upgradeHelp = 'Upgrade one or more feature flags.';
const unsafeDowngrade = unsafe('Perform this downgrade');

function parserOf(commands: readonly ArgparseCommand[], { connectionRequired = true } = {}): ArgparseParser {
  return {
    defaultHelp: true, // The help text of each argument ends in "(default: x)".
    description: 'This tool manages feature flags in Kafka.',
    arguments: [
      serverOrControllerGroup('KRaft quorum', { required: connectionRequired }),
      { flags: ['--command-config'], help: 'Property file containing configs to be passed to Admin Client.' },
    ],
    commands: { parsers: commands },
  };
}

const describeHelp = 'Describes the current active feature flags.';

const parserBefore41 = parserOf([
  { name: 'describe', help: describeHelp, arguments: [] },
  { name: 'upgrade', help: upgradeHelp, arguments: [metadata('upgrade'), feature('upgrade'), dryRun('upgrade')] },
  // The real tool also shows the help text of `upgrade` for `downgrade`.
  {
    name: 'downgrade',
    help: upgradeHelp,
    arguments: [metadata('downgrade'), feature('downgrade'), unsafeDowngrade, dryRun('downgrade')],
  },
  disable,
]);

const deprecated = 'DEPRECATED -- ';

const nodeId = {
  flags: ['--node-id'],
  type: 'Integer',
  help:
    'The node id to which the requests should be sent. If not specified, the requests will be sent to an ' +
    'arbitrary controller/broker.',
} as const;

/** The commands since 4.1. `latest` is the release's newest metadata.version. */
const laterCommands = (
  latest: string,
  downgradeHelp: string,
  describeArguments: ArgparseCommand['arguments'],
): readonly ArgparseCommand[] => [
  { name: 'describe', help: describeHelp, arguments: describeArguments },
  {
    name: 'upgrade',
    help: upgradeHelp,
    arguments: [metadata('upgrade', deprecated), targetRelease('update'), feature('upgrade'), dryRun('upgrade')],
  },
  {
    name: 'downgrade',
    help: downgradeHelp,
    arguments: [
      metadata('downgrade', deprecated),
      targetRelease('downgrade'),
      feature('downgrade'),
      unsafeDowngrade,
      dryRun('downgrade'),
    ],
  },
  disable,
  {
    name: 'version-mapping',
    help:
      'Look up the corresponding features for a given metadata version. Using the command with no ' +
      '--release-version  argument will return the mapping for the latest stable metadata version',
    arguments: [
      releaseVersion(
        'The release version to use for the corresponding feature mapping. The minimum is 3.3-IV3; the default is ' +
          latest,
      ),
    ],
  },
  {
    name: 'feature-dependencies',
    help:
      'Look up dependencies for a given feature version. If the feature is not known or the version not yet ' +
      'defined, an error is thrown. Multiple features can be specified.',
    arguments: [
      {
        flags: ['--feature'],
        action: 'append',
        required: true,
        help:
          'The feature and version to look up dependencies for, in feature=version format. For example: ' +
          '`metadata.version=5`.',
      },
    ],
  },
];

interface FeaturesVersion {
  /** Undefined if the tool uses joptsimple. */
  readonly parser: ArgparseParser | undefined;
  readonly exitCodeAfterHelp: 0 | 1;
  /** Errors are one line without the usage text. */
  readonly shortensErrors: boolean;
  /** --metadata works with a warning (since 4.0). */
  readonly deprecatesMetadata: boolean;
  /** The columns of `describe`. A column without a width is not padded. */
  readonly columns: { readonly widths: readonly number[]; readonly separator: string };
}

export const versions = factsByRelease<FeaturesVersion>({
  '2.8': {
    parser: undefined,
    exitCodeAfterHelp: 1,
    shortensErrors: false,
    deprecatesMetadata: false,
    columns: { widths: [], separator: '\t' },
  },
  '3.9': { parser: parserBefore41 },
  '4.0': { deprecatesMetadata: true },
  '4.1': { parser: parserOf(laterCommands('4.1-IV1', upgradeHelp, [])) },
  '4.3': {
    parser: parserOf(laterCommands('4.3-IV0', 'Downgrade one or more feature flags.', [nodeId]), {
      connectionRequired: false,
    }),
    exitCodeAfterHelp: 0,
    shortensErrors: true,
    columns: { widths: [40, 15, 15, 15], separator: '  ' },
  },
});

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].parser ?? joptOptions,
  actions: {
    describe: 'reads',
    'version-mapping': 'reads',
    'feature-dependencies': 'reads',
    upgrade: 'changes',
    downgrade: 'changes',
    disable: 'changes',
    'upgrade-all': 'changes',
    'downgrade-all': 'changes',
  },
  effect: 'reads',
  trialOption: 'dry-run',
};
