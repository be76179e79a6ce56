import { parseArgparseTool } from '../../parsing/argparseTool';
import type { ReadFile } from '../../parsing/optionsReader';
import type { BootstrapOptions, ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile } from '../../parsing/toolVersion';
import { warnOfRenamedOption } from '../optionChecks';
import { versions } from './versions';

export interface ClusterOptions extends BootstrapOptions {
  readonly command: 'cluster-id' | 'unregister' | 'unregister-controller' | 'list-endpoints' | 'api-versions';
  /** The broker to unregister. 2.8 does not require it. */
  readonly brokerId: number | undefined;
  readonly includeFencedBrokers: boolean;
}

/**
 * Reads the arguments of kafka-cluster (ClusterTool). It also reads the properties file, which may contain the
 * bootstrap servers in 2.8.
 */
export function parseClusterOptions(
  argv: readonly string[],
  profile: ToolProfile,
  readFile: ReadFile,
): ParseOutcome<ClusterOptions> {
  const { parser, configIsDeprecated } = versions[profile.toolVersion];
  return parseArgparseTool<ClusterOptions>(argv, {
    prog: 'kafka-cluster',
    parser,
    exitCodeAfterHelp: 1,
    read: (line) => {
      if (line.has('config') && line.has('command-config')) {
        line.fail(
          'net.sourceforge.argparse4j.inf.ArgumentParserException',
          '--config and --command-config cannot be specified together.',
        );
      }
      if (line.has('config') && configIsDeprecated) warnOfRenamedOption(line, 'config', 'command-config');
      const commandConfig = line.text('config') ?? line.text('command-config');
      const bootstrapController = line.text('bootstrap-controller');
      const bootstrapServer =
        line.text('bootstrap-server') ?? line.loadProperties(commandConfig, readFile).get('bootstrap.servers');
      if (bootstrapServer === undefined && bootstrapController === undefined)
        line.exitWithMessage('Please specify --bootstrap-server.');
      const includeFencedBrokers = line.has('include-fenced-brokers');
      if (includeFencedBrokers && bootstrapController !== undefined) {
        line.illegalArgument('The option --include-fenced-brokers is only supported with --bootstrap-server option');
      }
      return {
        command: line.command as ClusterOptions['command'],
        bootstrapServer,
        bootstrapController,
        commandConfig,
        brokerId: line.number('id'),
        includeFencedBrokers,
      };
    },
  });
}
