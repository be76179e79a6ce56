import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { resetToStart } from '../features/operations/snapshots/reset';
import { example } from './help';

/** `kafka-lab reset`: restores the cluster as it was after `init` or `import`. */
export function addResetCommand(program: Command, context: CliContext): void {
  program
    .command('reset')
    .purpose('changes')
    .description('return to the state after init or import; all later changes are lost')
    .option('--yes', 'do not ask for confirmation')
    .addHelpText('after', example('kafka-lab reset --yes'))
    .action((options: { readonly yes?: boolean }) => resetToStart(context, options));
}
