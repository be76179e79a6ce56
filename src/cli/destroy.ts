import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { activeLab } from '../runtime/clusterPlace';
import { removeCluster, removeEmptyHome, requireRemovable } from '../runtime/removeCluster';
import { ShellHistory } from '../runtime/shellHistory';
import { removeSnapshots, snapshotsOf } from '../runtime/snapshots';
import { onDisk } from '../store/fileErrors';
import { countText } from '../text/countText';
import { confirm } from './ask';
import { type CliContext, CliRefusal } from './context';
import { linkFolderName, removeLinks } from './env';
import { example } from './format';
import { requireOwnPlace } from './place';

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
      requireOwnPlace(context);
      const kept = snapshotsOf(path).length;
      const all = kept === 0 ? path : `${path} with its ${countText(kept, 'snapshot')}`;
      if (!options.yes) {
        if (!context.canAsk) throw new CliRefusal(`This removes ${all} for good. To do so: kafka-lab destroy --yes`);
        if (!(await confirm(context, `Remove ${all} for good?`))) throw new CliRefusal('Nothing was removed.');
      }
      removeCluster(path);
      removeSnapshots(path);
      onDisk(path, 'written', () => new ShellHistory(home).remove());
      onDisk(path, 'written', () => removeLinks(join(dirname(path), linkFolderName), context));
      removeEmptyHome(path);
      context.out(`Removed ${all}`);
    });
}
