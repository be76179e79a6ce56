import type { ArgparseError } from '../../parsing/argparseError';
import { type ArgparseCommandLine, parseArgparseTool } from '../../parsing/argparseTool';
import { parseCommandLine } from '../../parsing/commandLine';
import type { BootstrapOptions, OutputLine, ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile } from '../../parsing/toolVersion';
import { joptOptions, versions } from './versions';

export type FeaturesOptions = BootstrapOptions &
  (
    | { readonly command: 'describe'; readonly nodeId: number | undefined }
    | { readonly command: 'upgrade-all' | 'downgrade-all' }
    | {
        readonly command: 'upgrade' | 'downgrade' | 'disable';
        /** --metadata: the new metadata.version, such as "3.3-IV3". */
        readonly metadata: string | undefined;
        readonly releaseVersion: string | undefined;
        /** As the user typed them: "metadata.version=5", or only a name for `disable`. */
        readonly features: readonly string[];
        readonly unsafe: boolean;
        readonly dryRun: boolean;
      }
    | { readonly command: 'version-mapping'; readonly releaseVersion: string | undefined }
    | { readonly command: 'feature-dependencies'; readonly features: readonly string[] }
  );

/** Reads the arguments in 2.8, which uses joptsimple (FeatureCommand.checkArgs). */
function parseWithJopt(argv: readonly string[], profile: ToolProfile): ParseOutcome<FeaturesOptions> {
  return parseCommandLine(argv, profile, {
    options: joptOptions,
    read: (line): FeaturesOptions => {
      line.exitIfHelpOrVersion('This tool describes and updates finalized features.');
      const actions = ['describe', 'upgrade-all', 'downgrade-all'] as const;
      if (line.countGiven(...actions) !== 1) {
        line.exitWithUsage('Command must include exactly one action: --describe, --upgrade-all, --downgrade-all.');
      }
      line.require('bootstrap-server');
      const command = actions.find((action) => line.has(action))!;
      if (line.has('dry-run') && command === 'describe') {
        line.exitWithUsage(
          'Command can contain --dry-run option only when either --upgrade-all or --downgrade-all actions are ' +
            'provided.',
        );
      }
      const commandConfig = line.text('command-config');
      const connection = {
        bootstrapServer: line.text('bootstrap-server'),
        bootstrapController: undefined,
        commandConfig,
      };
      return command === 'describe' ? { ...connection, command, nodeId: undefined } : { ...connection, command };
    },
  });
}

function readArgparse(line: ArgparseCommandLine<FeaturesOptions>): FeaturesOptions {
  const connection = {
    bootstrapServer: line.text('bootstrap-server'),
    bootstrapController: line.text('bootstrap-controller'),
    commandConfig: line.text('command-config'),
  };
  const features = line.texts('feature') ?? [];
  const releaseVersion = line.text('release-version');
  if (line.command === 'version-mapping') return { ...connection, command: line.command, releaseVersion };
  if (line.command === 'feature-dependencies') return { ...connection, command: line.command, features };
  if (connection.bootstrapServer === undefined && connection.bootstrapController === undefined) {
    line.exitWithParserError('You must specify either --bootstrap-controller or --bootstrap-server.');
  }
  if (line.command === 'describe') return { ...connection, command: line.command, nodeId: line.number('node-id') };
  return {
    ...connection,
    command: line.command as 'upgrade' | 'downgrade' | 'disable',
    metadata: line.text('metadata'),
    releaseVersion,
    features,
    unsafe: line.has('unsafe'),
    dryRun: line.has('dry-run'),
  };
}

const programName = 'kafka-features';

/** An error as one line, without the usage text and without a line end (`unterminated`). */
function shortError({ message }: ArgparseError): readonly OutputLine[] {
  return [{ stream: 'stderr', text: `Command line error: ${message}. Type --help for help.`, unterminated: true }];
}

/** Reads the arguments of kafka-features (FeatureCommand), which changed its parser after 2.8. */
export function parseFeaturesOptions(argv: readonly string[], profile: ToolProfile): ParseOutcome<FeaturesOptions> {
  const { parser, exitCodeAfterHelp, shortensErrors } = versions[profile.toolVersion];
  if (!parser) return parseWithJopt(argv, profile);
  const errorFormat = shortensErrors ? { showError: shortError } : {};
  return parseArgparseTool(argv, { prog: programName, parser, exitCodeAfterHelp, ...errorFormat, read: readArgparse });
}
