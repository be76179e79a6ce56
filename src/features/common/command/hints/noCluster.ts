import { fixedCommand, type Message } from '../../../../base/text/phrase';
import { unlessFailed } from '../../../../base/unlessFailed';
import { join } from '../../../../host/paths';
import { clusterFileIn, clusterHome, homeFolderName, labsFolderName } from '../../../../storage/locations/clusterPaths';
import { practiceFile } from '../../../../storage/locations/practiceFolder';
import { recentFolders, withRecentFolders } from '../../../../storage/locations/userFolder';
import { pathExists } from '../../../../storage/store/clusterFile';
import type { CliContext } from '../context';
import { localized } from '../language';

/** In a folder without a cluster, adds the folders of the user's clusters and labs to a message. */
export function withOtherFolders({ path, streams }: CliContext, message: Message): Message {
  if (pathExists(path)) return message;
  return streams.isTerminal(2) ? withWayBack(message) : withRecentFolders(message);
}

/** Adds the way to the user's latest work to a message for a terminal. That work may be in this very folder. */
export function withWayBack(message: Message): Message {
  const home = unlessFailed(clusterHome);
  const latestHome = recentFolders()
    .map((folder) => join(folder, homeFolderName))
    .find((each) => pathExists(clusterFileIn(each)) || pathExists(join(each, labsFolderName)));
  if (home === undefined || home !== latestHome) return withRecentFolders(message, true);
  return pathExists(practiceFile(home))
    ? ['{0}. Back to your practice: {1}', message, fixedCommand`kafka-lab practice`]
    : ['{0}. Back to your labs: {1}', message, fixedCommand`kafka-lab lab list`];
}

/**
 * For commands that also succeed without a cluster: names the folders of the user's clusters and labs on standard
 * error. Prints nothing if there is a cluster here, or none elsewhere.
 */
export function printOtherFolders(context: CliContext, noCluster: Message = ['There is no cluster here']): void {
  const message = withOtherFolders(context, noCluster);
  if (message !== noCluster) context.err(localized(context, message));
}
