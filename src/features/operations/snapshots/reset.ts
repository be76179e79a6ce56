import { fixedCommand } from '../../../base/text/phrase';
import { resetCluster } from '../../../storage/files/resetCluster';
import { requireCluster } from '../../../storage/store/clusterFile';
import { renewMarkers } from '../../common/command/cluster/markedDirs';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { localized } from '../../common/command/language';
import { confirm } from '../../common/command/printing/ask';
import { createPlannedCluster } from '../../otherClusters/compose/applyProject';

/** `kafka-lab reset` */
export async function resetToStart(context: CliContext, { yes }: { readonly yes?: boolean }): Promise<void> {
  const { path } = context;
  if (!yes) {
    requireCluster(path);
    if (!context.isInteractive)
      throw new CliRefusal([
        'This discards all changes to {0} since init or import. To confirm: {1}',
        path,
        fixedCommand`kafka-lab reset --yes`,
      ]);
    if (!(await confirm(context, ['Reset {0} to its initial state?', path])))
      throw new CliRefusal(['Nothing was changed.']);
  }
  resetCluster(path, context.wallClock, (plan) =>
    createPlannedCluster(path, plan, context.wallClock, /* mayReplace */ true),
  );
  renewMarkers(context);
  context.out(localized(context, ['The cluster is in its initial state again']));
}
