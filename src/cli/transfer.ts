import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { exportLabOrCluster, importLabOrCluster } from '../features/course/labs/commands/transfer';
import type { ForceOption } from '../features/operations/snapshots/transfer';
import { example } from './help';

/** `kafka-lab export`: writes the cluster, or the active lab, to one file. */
export function addExportCommand(program: Command, context: CliContext): void {
  program
    .command('export')
    .purpose('reads')
    .argument('<file>', 'the new file')
    .description('write the whole cluster, or the active lab, into a file')
    .option('--script', 'write the commands that have made the cluster, as a script that is also a test')
    .option('--force', 'replace an earlier export; other files are never replaced')
    .addHelpText('after', example('kafka-lab export broken.klab', 'kafka-lab export --script broken.sh'))
    .action(async (file: string, options: ForceOption & { readonly script?: boolean }) =>
      options.script
        ? (await import('../features/waysIn/scripts/exportScript')).exportScript(context, file, options.force === true)
        : exportLabOrCluster(context, file, options),
    );
}

/** `kafka-lab import`: reads an exported cluster, or an exported lab in progress. */
export function addImportCommand(program: Command, context: CliContext): void {
  program
    .command('import')
    .purpose('changes')
    .argument('<file>', 'a file that kafka-lab export wrote')
    .description('load an exported cluster into this folder, or continue an exported lab')
    .option('--force', 'replace the existing cluster')
    .addHelpText('after', example('kafka-lab export broken.klab', 'kafka-lab import --force broken.klab'))
    .action((file: string, options: ForceOption) => importLabOrCluster(context, file, options));
}
