import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { compactCluster } from '../features/operations/setup/compact';
import { example } from './help';

/** `kafka-lab compact`: rewrites the cluster's file without its unused space and without the data for undo. */
export function addCompactCommand(program: Command, context: CliContext): void {
  program
    .command('compact')
    .purpose('changes')
    .description("shrink the cluster's file; you cannot undo earlier commands afterwards")
    .addHelpText('after', example('kafka-lab compact'))
    .action(() => compactCluster(context));
}
