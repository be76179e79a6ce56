import { parseArgparseTool } from '../../parsing/argparseTool';
import type { BootstrapOptions, ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile } from '../../parsing/toolVersion';
import { versions } from './versions';

export type MetadataQuorumOptions = BootstrapOptions &
  (
    | {
        readonly command: 'describe';
        /** True for --status, false for --replication. */
        readonly status: boolean;
        readonly humanReadable: boolean;
      }
    | { readonly command: 'add-controller'; readonly dryRun: boolean }
    | {
        readonly command: 'remove-controller';
        readonly controllerId: number;
        /** As the user typed it. It may be invalid. */
        readonly controllerDirectoryId: string;
        readonly unregisters: boolean;
        readonly dryRun: boolean;
      }
  );

/** Reads the arguments of kafka-metadata-quorum (MetadataQuorumCommand). Some checks happen later in the command. */
export function parseMetadataQuorumOptions(
  argv: readonly string[],
  profile: ToolProfile,
): ParseOutcome<MetadataQuorumOptions> {
  return parseArgparseTool<MetadataQuorumOptions>(argv, {
    prog: 'kafka-metadata-quorum',
    parser: versions[profile.toolVersion].parser,
    exitCodeAfterHelp: 0,
    read: (line) => {
      const connection = {
        commandConfig: line.text('command-config'),
        bootstrapServer: line.text('bootstrap-server'),
        bootstrapController: line.text('bootstrap-controller'),
      };
      // Errors after this call count as errors of the command, not of its options.
      line.endOptionChecks();
      const dryRun = line.has('dry-run');
      switch (line.command) {
        case 'describe': {
          const [status, replication, humanReadable] = [
            line.has('status'),
            line.has('replication'),
            line.has('human-readable'),
          ];
          if (status && replication)
            line.exitWithMessage('Only one of --status or --replication should be specified with describe sub-command');
          if (!status && !replication)
            line.exitWithMessage('One of --status or --replication must be specified with describe sub-command');
          if (status && humanReadable)
            line.exitWithMessage('The option --human-readable is only supported along with --replication');
          return { ...connection, command: 'describe', status, humanReadable };
        }
        case 'add-controller':
          if (connection.commandConfig === undefined) {
            line.exitWithMessage(
              'You must supply the configuration file of the controller you are adding when using add-controller.',
            );
          }
          return { ...connection, command: 'add-controller', dryRun };
        default: {
          const controllerId = line.number('controller-id')!;
          if (controllerId < 0) line.exitWithMessage(`Invalid negative --controller-id: ${controllerId}`);
          return {
            ...connection,
            command: 'remove-controller',
            controllerId,
            controllerDirectoryId: line.text('controller-directory-id')!,
            unregisters: line.has('unregister'),
            dryRun,
          };
        }
      }
    },
  });
}
