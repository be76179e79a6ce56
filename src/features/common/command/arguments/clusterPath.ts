import { fixedCommand } from '../../../../base/text/phrase';
import { pathExists } from '../../../../storage/store/clusterFile';
import { activityIn, currentActivity } from '../../activity/current';
import { type CliContext, CliRefusal } from '../context';

/** @throws CliRefusal if a new cluster would replace the cluster of the active lab */
export function requireNoLabHere({ path, ownPath, home }: CliContext): void {
  if (path !== ownPath || activityIn(home).clusterId === undefined || !pathExists(path)) return;
  throw new CliRefusal([
    'There is a cluster already: {0}. It belongs to the active lab. To create your own, first run: {1}',
    path,
    fixedCommand`kafka-lab lab quit`,
  ]);
}

/** A view that was opened before a drill must not show its cause. @throws CliRefusal during a drill or a round */
export function requireOpenViews(): void {
  const { closedViews } = currentActivity();
  if (closedViews) throw new CliRefusal(closedViews.view);
}

/** @throws CliRefusal if the cluster is in a parent folder. The user must remove it from that folder */
export function requireLocalCluster({ path, ownPath }: CliContext): void {
  if (path !== ownPath)
    throw new CliRefusal(['{0}. Remove it from there', ['This folder uses the cluster of a parent folder: {0}', path]]);
}
