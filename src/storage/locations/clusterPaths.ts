import { fixedCommand } from '../../base/text/phrase';
import { unlessFailed } from '../../base/unlessFailed';
import { keepDamaged } from '../../host/files/damagedFiles';
import { ClusterFileError, withFileErrors } from '../../host/files/fileErrors';
import { requireTrusted } from '../../host/files/ownership';
import { isLabScratchFolder } from '../../host/files/scratchFolder';
import { replaceText } from '../../host/files/wholeText';
import { fileSystem } from '../../host/host';
import type { SystemError } from '../../host/interfaces/files';
import { basename, dirname, join } from '../../host/paths';
import { absolutePath, ambientVariable, commandListener } from '../../host/process/commandState';
import { pathExists } from '../store/clusterFile';

/**
 * The name of the folder with the cluster's file. Without KAFKA_LAB_HOME, commands search for this folder in the
 * working directory and then in its parents.
 */
export const homeFolderName = '.kafka-lab';
/** The folder beside the user's own cluster that has a subfolder for each started lab. */
export const labsFolderName = 'labs';
/** The files beside a cluster that remember the real directories of `kafka-storage format` begin with this. */
export const formatReceiptPrefix = '.format-receipt-';

const fileName = 'cluster.db';

export function clusterFileIn(home: string): string {
  return join(home, fileName);
}

/** Running servers keep their files in this folder. It exists only while one runs. */
export const foregroundFolderOf = (clusterPath: string): string => join(dirname(clusterPath), 'foreground');

/** Whether an entry of a cluster's folder belongs to the cluster: its file, journals, drafts, snapshots or servers. */
export function isPartOfCluster(name: string): boolean {
  return /^(?:cluster\.db[\w.-]*|\.new-\d+[\w.-]*|snapshots|foreground)$/.test(name);
}

/** The paths of the cluster's file. If the folder has an active lab, a path names the file of that lab's cluster. */
export interface ClusterPaths {
  /** The file that commands use. Like git, they also search the parent folders. The fallback is `ownPath`. */
  readonly path: string;
  /** The file that init creates: in KAFKA_LAB_HOME, or in .kafka-lab in the working directory. */
  readonly ownPath: string;
}

/** The paths for the working directory or KAFKA_LAB_HOME. They are computed at each access. */
export const currentPaths: ClusterPaths = {
  get path() {
    return activeClusterIn(clusterHome());
  },
  get ownPath() {
    return activeClusterIn(homeInUse(initHome()));
  },
};

/**
 * The folder of the user's own cluster. A lab (an exercise) has a separate cluster in a subfolder. This function never
 * returns that subfolder, even while a lab is active. While a link is open, it returns the link's folder, which has its
 * own cluster, labs and drills.
 */
export function clusterHome(): string {
  return homeInUse(baseHome());
}

/** Like `clusterHome`, but it ignores an open link. */
export function baseHome(): string {
  const initFolder = initHome();
  if (ambientVariable('KAFKA_LAB_HOME')) return initFolder;
  for (let folder = dirname(initFolder); ; folder = dirname(folder)) {
    const home = join(folder, homeFolderName);
    if (mayExist(clusterFileIn(home)) || activeLab(home) !== undefined || activeLink(home) !== undefined) return home;
    if (folder === dirname(folder) || isLabScratchFolder(folder)) return initFolder;
  }
}

const activeLabFile = 'active-lab';

/** Whether a text is a valid lab id, which is also a file and folder name. */
export const isLabId = (text: string): boolean => /^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(text);

/** The id of the folder's active lab. Commands use that lab's cluster. */
export function activeLab(home: string): string | undefined {
  const text = textIn(home, activeLabFile);
  if (text === undefined) return undefined;
  const id = text.trim();
  const isWhole = isLabId(id) && (text.endsWith('\n') || mayExist(labFolder(home, id)));
  return isWhole
    ? id
    : (unlessFailed(() => recoverActiveLab(home, id.replace(/^\0+$/, ''))) ?? idIn(home, activeLabFile));
}

/**
 * Takes the lesson that was changed last in place of a wiped or cut id. Otherwise commands would use the user's own
 * cluster without a word. @param start what is left of the id
 */
function recoverActiveLab(home: string, start: string): string | undefined {
  const changedMs = (id: string) => fileSystem().status(labFolder(home, id)).mtimeMs;
  const [id] = startedLabIds(home)
    .filter((each) => each.startsWith(start))
    .sort((one, other) => changedMs(other) - changedMs(one));
  const warn = commandListener()?.warn;
  if (id === undefined || !warn) return id;
  requireTrusted(clusterFileIn(home));
  const message = keepDamaged(join(home, activeLabFile));
  setActiveLab(home, id);
  warn(message);
  return id;
}

function textIn(home: string, file: string): string | undefined {
  return unlessFailed(() => {
    const path = join(home, file);
    // Most folders have no lab, and the exception of a missing file would delay every command.
    return mayExist(path) ? fileSystem().readText(path) : undefined;
  });
}

function idIn(home: string, file: string): string | undefined {
  const text = textIn(home, file)?.trim();
  return text !== undefined && isLabId(text) ? text : undefined;
}

/** Makes a lab the active one, or returns to the user's own cluster. @throws ClusterFileError */
export function setActiveLab(home: string, id: string | undefined): void {
  writeId(home, activeLabFile, id);
}

/** The folder beside the user's own cluster that has a subfolder for each opened link. */
export const linksFolderName = 'opened';
const activeLinkFile = 'active-link';

/** The name of the opened link whose folder the commands use instead of `base`. */
export function activeLink(base: string): string | undefined {
  return idIn(base, activeLinkFile);
}

/** Lets commands use the folder of an opened link, or returns to the user's own work. @throws ClusterFileError */
export function setActiveLink(base: string, name: string | undefined): void {
  writeId(base, activeLinkFile, name);
}

export function linkHome(base: string, name: string): string {
  return join(base, linksFolderName, name);
}

/** Whether a text has the form of the name of an opened link. */
export const isLinkName = (text: string): boolean => /^link-[0-9a-f]{8}$/.test(text);

/** The names of the opened links, sorted. @throws ClusterFileError */
export function openedLinkNames(base: string): readonly string[] {
  const folder = join(base, linksFolderName);
  if (!mayExist(folder)) return [];
  return withFileErrors(folder, 'read', () => fileSystem().list(folder).filter(isLinkName).sort());
}

/** The folder of the open link, or else `base`. */
export function homeInUse(base: string): string {
  const name = activeLink(base);
  return name === undefined ? base : linkHome(base, name);
}

function writeId(home: string, file: string, id: string | undefined): void {
  const path = join(home, file);
  requireTrusted(clusterFileIn(home));
  if (pathExists(path) && fileSystem().status(path).size > 0 && idIn(home, file) === undefined)
    throw new ClusterFileError(['{0} is not a file of kafka-lab. Move it away, then try again', path]);
  withFileErrors(path, 'written', () =>
    id === undefined ? fileSystem().removeIfExists(path) : replaceText(path, `${id}\n`),
  );
}

/** The folder that contains a cluster's file. For the active lab or link, it is the user's own folder. */
export function homeOf(clusterFile: string): string {
  const folder = dirname(clusterFile);
  const grandparent = dirname(dirname(folder));
  const home = activeClusterIn(grandparent) === clusterFile ? grandparent : folder;
  const base = dirname(dirname(home));
  return basename(dirname(home)) === linksFolderName && homeInUse(base) === home ? base : home;
}

/**
 * The folder with a lab's cluster, its text and the learner's progress.
 * @throws ClusterFileError for an invalid lab id
 */
export function labFolder(home: string, id: string): string {
  if (!isLabId(id))
    throw new ClusterFileError(['There is no lab {0}. See the labs: {1}', id, fixedCommand`kafka-lab lab list`]);
  return join(home, labsFolderName, id);
}

/** The ids of the labs that have a folder in `home`, sorted. @throws ClusterFileError */
export function startedLabIds(home: string): readonly string[] {
  const folder = join(home, labsFolderName);
  if (!mayExist(folder)) return [];
  return withFileErrors(folder, 'read', () => fileSystem().list(folder).filter(isLabId).sort());
}

function activeClusterIn(home: string): string {
  const id = activeLab(home);
  return clusterFileIn(id === undefined ? home : labFolder(home, id));
}

/** Where `kafka-lab init` creates a cluster. */
function initHome(): string {
  return absolutePath(ambientVariable('KAFKA_LAB_HOME') || homeFolderName);
}

/** False if the file certainly does not exist. If `stat` fails for another reason, opening the file reports it. */
function mayExist(path: string): boolean {
  try {
    return fileSystem().statusIfExists(path) !== undefined;
  } catch (error) {
    return (error as SystemError).code !== 'ENOTDIR';
  }
}

/** The home that commands use only because they have found it in a parent folder. */
export function homeOfParentFolder(): string | undefined {
  if (ambientVariable('KAFKA_LAB_HOME')) return undefined;
  // The command itself reports a working directory that was deleted.
  return unlessFailed(() => {
    const home = baseHome();
    return home === absolutePath(homeFolderName) ? undefined : home;
  });
}
