import { countPhrase, fixedCommand, type Phrase } from '../../../base/text/phrase';
import { withFileErrors } from '../../../host/files/fileErrors';
import { dirname, join } from '../../../host/paths';
import { removeCluster, removeEmptyHome, requireRemovable } from '../../../storage/files/removeCluster';
import { ShellHistory } from '../../../storage/files/shellHistory';
import { removeSnapshots, snapshotsOf } from '../../../storage/files/snapshots';
import { activeLink, baseHome } from '../../../storage/locations/clusterPaths';
import { activityIn } from '../../common/activity/current';
import { requireLocalCluster } from '../../common/command/arguments/clusterPath';
import { mayHaveSecret } from '../../common/command/arguments/secretLines';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { localized } from '../../common/command/language';
import { confirm } from '../../common/command/printing/ask';
import { linkFolderName, removeLinks } from '../../common/commandsOnPath/links';

/** `kafka-lab destroy` */
export async function destroyCluster(context: CliContext, options: { yes?: boolean }): Promise<void> {
  const { path, home } = context; // The cluster's file, and the folder of the user's own cluster (.kafka-lab).
  if (activityIn(home).clusterId !== undefined)
    throw new CliRefusal([
      'A lab is active and needs its cluster. Leave the lab first: {0}',
      fixedCommand`kafka-lab lab quit`,
    ]);
  requireRemovable(path);
  requireLocalCluster(context);
  const snapshotCount = snapshotsOf(path).length;
  const description: Phrase =
    snapshotCount === 0 ? path : ['{0} with its {1}', path, countPhrase(snapshotCount, 'snapshot')];
  if (!options.yes) {
    if (!context.isInteractive)
      throw new CliRefusal([
        'This deletes {0} permanently. To confirm: {1}',
        description,
        fixedCommand`kafka-lab destroy --yes`,
      ]);
    if (!(await confirm(context, ['Delete {0} permanently?', description])))
      throw new CliRefusal(['Nothing was deleted.']);
  }
  removeCluster(path);
  removeSnapshots(path);
  withFileErrors(path, 'written', () => new ShellHistory(home, mayHaveSecret).remove());
  withFileErrors(path, 'written', () => removeLinks(join(dirname(path), linkFolderName), context));
  removeEmptyHome(path);
  context.out(localized(context, ['Deleted {0}', description]));
  if (activeLink(baseHome()) !== undefined)
    context.out(localized(context, ['Return to your own work: {0}', 'kafka-lab open --back']));
}
