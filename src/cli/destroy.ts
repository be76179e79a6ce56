import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { activeLab } from '../runtime/clusterPaths';
import { removeCluster, removeEmptyHome, requireRemovable } from '../runtime/removeCluster';
import { ShellHistory } from '../runtime/shellHistory';
import { removeSnapshots, snapshotsOf } from '../runtime/snapshots';
import { withFileErrors } from '../store/fileErrors';
import { countText } from '../text/countText';
import { confirm } from './ask';
import { requireLocalCluster } from './clusterPath';
import { type CliContext, CliRefusal } from './context';
import { linkFolderName, removeLinks } from './env';
import { example } from './format';

/** `kafka-lab destroy`: removes the cluster's file, and the files that env and init made beside it. */
export function addDestroyCommand(program: Command, context: CliContext): void {
  program
    .command('destroy')
    .description('delete the cluster and its snapshots')
    .option('--yes', 'do not ask')
    .addHelpText('after', example('kafka-lab destroy --yes'))
    .action(async (options: { yes?: boolean }) => {
      const { path, home } = context;
      if (activeLab(home) !== undefined)
        throw new CliRefusal(
          'A lab is active, and would go on without its cluster. Leave it first: kafka-lab lab quit',
        );
      requireRemovable(path);
      requireLocalCluster(context);
      const snapshotCount = snapshotsOf(path).length;
      const description = snapshotCount === 0 ? path : `${path} with its ${countText(snapshotCount, 'snapshot')}`;
      if (!options.yes) {
        if (!context.canAsk)
          throw new CliRefusal(`This removes ${description} for good. To do so: kafka-lab destroy --yes`);
        if (!(await confirm(context, `Remove ${description} for good?`))) throw new CliRefusal('Nothing was removed.');
      }
      removeCluster(path);
      removeSnapshots(path);
      withFileErrors(path, 'written', () => new ShellHistory(home).remove());
      withFileErrors(path, 'written', () => removeLinks(join(dirname(path), linkFolderName), context));
      removeEmptyHome(path);
      context.out(`Removed ${description}`);
    });
}
