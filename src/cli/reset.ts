import type { Command } from 'commander';
import { resetCluster } from '../runtime/resetCluster';
import { confirm } from './ask';
import { type CliContext, CliRefusal } from './context';
import { example } from './format';

/** `kafka-lab reset`: restores the cluster as it was after `init` or `import`. */
export function addResetCommand(program: Command, context: CliContext): void {
  program
    .command('reset')
    .description('return to the cluster that init or import made; everything after it is gone')
    .option('--yes', 'do not ask')
    .addHelpText('after', example('kafka-lab reset --yes'))
    .action(async ({ yes }: { readonly yes?: boolean }) => {
      const { path } = context;
      if (!yes) {
        if (!context.canAsk)
          throw new CliRefusal(`This takes out of ${path} all that happened since. To do so: kafka-lab reset --yes`);
        if (!(await confirm(context, `Put ${path} back to how it was made?`)))
          throw new CliRefusal('Nothing was changed.');
      }
      resetCluster(path, context.wallClock);
      context.out('The cluster is as it was made');
    });
}
