import { mkdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { homeFolderName } from './clusterPaths';
import { replaceText } from './wholeText';

const maxRecentFolders = 5;

/** The user's folder for kafka-lab (XDG base directory specification). */
export function userFolder(): string {
  return join(process.env.XDG_DATA_HOME || join(homedir(), '.local', 'share'), 'kafka-lab');
}

const listFile = (): string => join(userFolder(), 'clusters');

/**
 * Folders of the clusters that the user worked with last, newest first. A cluster selected by KAFKA_LAB_HOME is not
 * listed.
 */
export function recentFolders(): readonly string[] {
  try {
    return readFileSync(listFile(), 'utf8').split('\n').filter(Boolean);
  } catch {
    return [];
  }
}

/**
 * Puts the folder that contains a cluster's `.kafka-lab` first in `recentFolders`.
 * @param findHome returns the path of `.kafka-lab`, or undefined if there is no cluster
 */
export function rememberCluster(findHome: () => string | undefined): void {
  if (process.env.KAFKA_LAB_HOME) return;
  try {
    const home = findHome();
    if (!home?.endsWith(homeFolderName)) return;
    const folder = dirname(home);
    const known = recentFolders();
    if (known[0] === folder || folder.includes('\n')) return;
    mkdirSync(userFolder(), { recursive: true });
    replaceText(listFile(), [folder, ...known.filter((each) => each !== folder)].slice(0, maxRecentFolders).join('\n'));
  } catch {
    // An error does not matter, because the list only helps to find clusters.
  }
}
