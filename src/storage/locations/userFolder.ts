import { fixedCommand, type Message } from '../../base/text/phrase';
import { shellQuote, windowsQuote } from '../../base/text/shell';
import { unlessFailed } from '../../base/unlessFailed';
import { replaceText } from '../../host/files/wholeText';
import { currentHost, fileSystem } from '../../host/host';
import { dirname, join } from '../../host/paths';
import { ambientVariable } from '../../host/process/commandState';
import { clusterFileIn, homeFolderName, labsFolderName } from './clusterPaths';

const maxRecentFolders = 10;

/** The user's folder for kafka-lab (XDG base directory specification, or LOCALAPPDATA on Windows). */
export function userFolder(): string {
  const { user, paths } = currentHost();
  const dataHome = ambientVariable('XDG_DATA_HOME') ?? '';
  // The specification says to ignore a relative path.
  if (paths.isAbsolute(dataHome)) return join(dataHome, 'kafka-lab');
  return join(user.dataFolder || join(user.homeFolder, '.local', 'share'), 'kafka-lab');
}

const listFile = (): string => join(userFolder(), 'clusters');

/**
 * Folders of the clusters and labs that the user worked with last, newest first. A cluster selected by KAFKA_LAB_HOME
 * is not listed.
 */
export function recentFolders(): readonly string[] {
  return unlessFailed(() => fileSystem().readText(listFile()).split('\n').filter(Boolean)) ?? [];
}

const hasCluster = (folder: string): boolean => fileSystem().exists(clusterFileIn(join(folder, homeFolderName)));
const hasLabs = (folder: string): boolean => fileSystem().exists(join(folder, homeFolderName, labsFolderName));

/**
 * Adds the folders of the user's clusters and labs to a message. Returns the same message if there are none.
 * @param isBrief for a terminal: only the way to the latest folder
 */
export function withRecentFolders(message: Message, isBrief = false): Message {
  // With this variable, the working directory selects no cluster, so `cd` would not help.
  if (ambientVariable('KAFKA_LAB_HOME')) return message;
  const folders = recentFolders();
  const [lastCluster, ...otherClusters] = folders.filter(hasCluster);
  const [lastLab, ...otherLabs] = folders.filter(hasLabs);
  const isForWindows = currentHost().shell.userShell === 'windows';
  const quote = isForWindows ? windowsQuote : shellQuote;
  const latest = folders.find((folder) => folder === lastCluster || folder === lastLab);
  if (isBrief && latest) return ['{0}. Back to your last work: cd {1}', message, quote(latest)];
  let text = message;
  if (lastCluster)
    text = ['{0}. Your last cluster is in {1}. Open it with: cd {2}', text, lastCluster, quote(lastCluster)];
  if (otherClusters.length > 0) text = ['{0}. Others are in: {1}', text, otherClusters.join(', ')];
  // PowerShell 5 has no &&.
  const labSentence = isForWindows
    ? '{0}. Your last lab is in {1}. Open it with cd {2}, and then run: {3}'
    : '{0}. Your last lab is in {1}. Open it with: cd {2} && {3}';
  if (lastLab) text = [labSentence, text, lastLab, quote(lastLab), fixedCommand`kafka-lab lab`];
  if (otherLabs.length > 0) text = ['{0}. Other labs are in: {1}', text, otherLabs.join(', ')];
  return text;
}

/**
 * Puts the folder that contains a cluster's `.kafka-lab` first in `recentFolders`.
 * @param findHome returns the path of `.kafka-lab`, or undefined if there is no cluster
 */
export function rememberCluster(findHome: () => string | undefined): void {
  if (ambientVariable('KAFKA_LAB_HOME')) return;
  // An error does not matter, because the list only helps to find clusters.
  unlessFailed(() => {
    const home = findHome();
    if (!home?.endsWith(homeFolderName)) return;
    const folder = dirname(home);
    const known = recentFolders();
    if (known[0] === folder || folder.includes('\n')) return;
    fileSystem().makeFolder(userFolder(), { recursive: true });
    const others = known.filter((each) => each !== folder && (hasCluster(each) || hasLabs(each)));
    replaceText(listFile(), [folder, ...others].slice(0, maxRecentFolders).join('\n'));
  });
}
