import type { Message } from '../../../base/text/phrase';
import { withRecentFolders } from '../../../storage/locations/userFolder';
import { pathExists } from '../../../storage/store/clusterFile';
import type { CliContext } from './context';
import { localized } from './language';

/** In a folder without a cluster, adds the folders of the user's clusters and labs to a message. */
export function withOtherFolders({ path, streams }: CliContext, message: Message): Message {
  return pathExists(path) ? message : withRecentFolders(message, streams.isTerminal(2));
}

/**
 * For commands that also succeed without a cluster: names the folders of the user's clusters and labs on standard
 * error. Prints nothing if there is a cluster here, or none elsewhere.
 */
export function printOtherFolders(context: CliContext, noCluster: Message = ['There is no cluster here']): void {
  const message = withOtherFolders(context, noCluster);
  if (message !== noCluster) context.err(localized(context, message));
}
