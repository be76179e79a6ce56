import type { Phrase } from '../../../../base/text/phrase';
import { optionValue } from '../../../../base/typedCall';
import { whyClusterUntrusted } from '../../../../host/files/ownership';
import { pathExists } from '../../../../storage/store/clusterFile';
import { activityIn, currentActivity } from '../../activity/current';
import { type CliContext, CliRefusal } from '../context';
import { readCall } from './readCall';

/**
 * Returns the path for a new cluster, which is that of the working directory. Commands can use a cluster of a parent
 * folder, but they must not replace it.
 * @throws CliRefusal if --force may mean a trusted cluster of a parent folder
 */
export function newClusterPath({ path, ownPath, home, argv }: CliContext): string {
  if (path === ownPath || optionValue(readCall(['kafka-lab', ...argv])!, 'force') === undefined) return ownPath;
  if (activityIn(home).clusterId !== undefined || whyClusterUntrusted(path, home) !== undefined) return ownPath;
  throw new CliRefusal([
    '{0}. Replace it from there, or leave out --force to make another one here',
    inParentFolder(path),
  ]);
}

/** @throws CliRefusal if a new cluster would replace the cluster of the active lab */
export function requireNoLabHere({ path, ownPath, home }: CliContext): void {
  if (path !== ownPath || activityIn(home).clusterId === undefined || !pathExists(path)) return;
  throw new CliRefusal([
    'There is a cluster already: {0}. It belongs to the active lab. To create your own, first run: kafka-lab lab quit',
    path,
  ]);
}

/** A view that was opened before a drill must not show its cause. @throws CliRefusal during a drill or a round */
export function requireOpenViews(): void {
  const { closedViews } = currentActivity();
  if (closedViews) throw new CliRefusal(closedViews.view);
}

/** @throws CliRefusal if the cluster is in a parent folder. The user must remove it from that folder */
export function requireLocalCluster({ path, ownPath }: CliContext): void {
  if (path !== ownPath) throw new CliRefusal(['{0}. Remove it from there', inParentFolder(path)]);
}

function inParentFolder(path: string): Phrase {
  return ['This folder uses the cluster of a parent folder: {0}', path];
}
