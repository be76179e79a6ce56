import type { Phrase } from '../../../../base/text/phrase';
import { whyClusterUntrusted } from '../../../../host/files/ownership';
import { pathExists } from '../../../../storage/store/clusterFile';
import { activityIn, currentActivity } from '../../activity/current';
import { type CliContext, CliRefusal } from '../context';
import { usesWindowsShell } from '../hints/shownCommands';

/**
 * Returns the path for a new cluster. Commands can use a cluster of a parent folder, but they must not replace it.
 * If the cluster of the parent folder belongs to a lab or to another user, it is ignored.
 * - `path` is the file of the cluster that commands use here.
 * - `ownPath` is the path for a cluster of the working directory itself.
 * - `home` is the folder that contains `path`, such as .kafka-lab.
 * @throws CliRefusal if commands here use a trusted cluster of a parent folder
 */
export function newClusterPath({ path, ownPath, home }: CliContext): string {
  if (path === ownPath || activityIn(home).clusterId !== undefined || whyClusterUntrusted(path, home) !== undefined)
    return ownPath;
  if (usesWindowsShell())
    throw new CliRefusal([
      '{0}. Replace it from there, or set the variable KAFKA_LAB_HOME to .kafka-lab to create another one here',
      inParentFolder(path),
    ]);
  throw new CliRefusal([
    '{0}. Replace it from there, or make another one here: KAFKA_LAB_HOME=.kafka-lab kafka-lab init',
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
