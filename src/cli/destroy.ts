import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { destroyCluster } from '../features/operations/setup/destroy';
import { example } from './help';

/** `kafka-lab destroy`: removes the cluster, its snapshots, the shell history, and `kafka-lab env`'s links to tools. */
export function addDestroyCommand(program: Command, context: CliContext): void {
  program
    .command('destroy')
    .purpose('changes')
    .description('delete the cluster and its snapshots')
    .option('--yes', 'do not ask for confirmation')
    .addHelpText('after', example('kafka-lab destroy --yes'))
    .action((options: { yes?: boolean }) => destroyCluster(context, options));
}
