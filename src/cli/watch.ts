import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { watchCluster } from '../features/views/watch/watch';
import { example } from './help';

/** `kafka-lab watch`: shows the cluster on the whole screen, and follows its changes. */
export function addWatchCommand(program: Command, context: CliContext): void {
  program
    .command('watch')
    .purpose('reads')
    .description('show the status in a second terminal and follow every change')
    .addHelpText('after', example('kafka-lab watch'))
    .action(() => watchCluster(context));
}
