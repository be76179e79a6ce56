import { modeNames } from '../../../base/profiles/profiles';
import { fixedCommand } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { hasCurrentLayout, requireCluster } from '../../../storage/store/clusterFile';
import type { CliContext } from '../../common/command/context';
import { printWrapped } from '../../common/command/printing/output';
import { removeSpareCluster } from '../../common/command/scripts/testedScript';

/** Runs an `init --force`, and says if the new cluster has another release. Users take it for starting over. */
export async function notingChangedRelease(context: CliContext, init: () => Promise<void>): Promise<void> {
  const path = context.ownPath;
  // The spare cluster of a test is not the script's.
  removeSpareCluster(path);
  // `init` itself reports a file that it cannot replace, and an old file must not be migrated first.
  const profileNow = () =>
    unlessFailed(() => {
      requireCluster(path);
      return hasCurrentLayout(path) ? context.withCluster(path, ({ view }) => view.profile) : undefined;
    });
  const before = profileNow();
  await init();
  if (!before || before.id === profileNow()?.id) return;
  printWrapped(context, [
    'The release has changed. The old cluster had Kafka {0} ({1}): --profile {2}',
    before.kafkaVersion,
    modeNames[before.mode],
    before.id,
  ]);
  printWrapped(context, ['Next time, start over with the same release: {0}', fixedCommand`kafka-lab reset`]);
}
