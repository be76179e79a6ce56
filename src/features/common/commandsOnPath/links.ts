import { type Phrase, phraseOf } from '../../../base/text/phrase';
import { escapeControls } from '../../../base/text/visible';
import { currentUser, whyCommandsUntrusted } from '../../../host/files/ownership';
import { fileSystem } from '../../../host/host';
import { dirname, join } from '../../../host/paths';
import { toolNames, tools } from '../../../kafka/tools/registry';
import { makeFolder, removeEmptyFolder } from '../../../storage/files/createCluster';
import { pathExists } from '../../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../command/context';
import { pathShells, usesScripts } from './userShell';
import { removeScripts } from './windowsScripts';

export const linkNames: readonly string[] = ['kafka-lab', ...toolNames].flatMap((name) => [name, `${name}.sh`]);

/** Name of the folder with the links. It is in `userFolder` (~/.local/share/kafka-lab) or beside the cluster's file. */
export const linkFolderName = 'path';

/** Creates a folder for the PATH with two links for each tool, NAME and NAME.sh, and returns its path. */
export function linkFolder(context: CliContext): string {
  return fillFirstFolder(folderCandidates(context), (folder) => {
    if (folder.includes(':')) throw new CliRefusal(['{0} contains a colon, so it cannot be on the PATH', folder]);
    const user = currentUser();
    // Users who can change the launcher could already run any code. So they may also own the links in the package.
    // If `programFile` is set, `whyCommandsUntrusted` trusts the users who can change that file.
    const isInPackage = folder === folderCandidates(context)[0];
    const trustedUser = user && isInPackage ? { ...user, programFile: fileSystem().status(launcherOf(context)) } : user;
    const reason = whyCommandsUntrusted(folder, trustedUser);
    if (reason !== undefined) throw new CliRefusal(reason);
    writeLinks(folder, context);
  });
}

/** The places for the commands, best first: in the package, in `userFolder`, and beside the cluster's file. */
export function folderCandidates(
  context: Pick<CliContext, 'packageFolder' | 'userFolder' | 'path'>,
): readonly string[] {
  return [join(context.packageFolder, 'dist'), context.userFolder, dirname(context.path)]
    .filter((parent) => parent !== undefined)
    .map((parent) => join(parent, linkFolderName));
}

/** Returns the first folder for which `fill` does not throw. */
export function fillFirstFolder(candidates: readonly string[], fill: (folder: string) => void): string {
  let problem: Phrase = '';
  for (const folder of candidates) {
    try {
      if (escapeControls(folder) !== folder) throw new CliRefusal(['{0} contains control characters', folder]);
      fill(folder);
      return folder;
    } catch (error) {
      problem = phraseOf(error);
    }
  }
  throw new CliRefusal(['Cannot make a folder of links: {0}. Set KAFKA_LAB_HOME to a writable folder', problem]);
}

/** The file that starts kafka-lab, and every tool. */
export function launcherOf(context: CliContext): string {
  const launcher = join(context.packageFolder, 'bin', 'kafka-lab.cjs');
  if (usesScripts() || !fileSystem().exists(launcher)) return launcher;
  // In a package that was packed on Windows, only the launchers in dist are executable.
  const isExecutable = (fileSystem().status(launcher).mode & 0o111) !== 0;
  return isExecutable ? launcher : join(context.packageFolder, 'dist', 'bin', 'kafka-lab.cjs');
}

/** Removes the links to this installation from a folder, and the folder if it is then empty. */
export function removeLinks(folder: string, context: CliContext): void {
  const launcher = launcherOf(context);
  if (usesScripts()) {
    for (const shell of pathShells) removeScripts(join(folder, shell), shell, launcher);
    removeEmptyFolder(folder);
    return;
  }
  const ownLinks = linkNames.filter((name) => pointsTo(join(folder, name), launcher));
  for (const name of ownLinks) fileSystem().removeIfExists(join(folder, name));
  if (ownLinks.length > 0) removeEmptyFolder(folder);
}

/** Creates or updates the links. Another process may create the same link at the same time, which is not an error. */
export function writeLinks(folder: string, context: CliContext, names: readonly string[] = linkNames): void {
  const target = launcherOf(context);
  makeFolder(folder);
  const foreignFile = names.map((name) => join(folder, name)).find((path) => pathExists(path) && !isOwnLink(path));
  if (foreignFile !== undefined)
    throw new CliRefusal(['{0} is not a link that kafka-lab made: move it away', foreignFile]);
  for (const name of names) {
    const link = join(folder, name);
    if (pointsTo(link, target)) continue;
    if (isOwnLink(link)) fileSystem().removeIfExists(link);
    try {
      fileSystem().makeLink(target, link);
    } catch (error) {
      if (!pointsTo(link, target)) throw error;
    }
  }
}

function pointsTo(link: string, target: string): boolean {
  return isLink(link) && fileSystem().readLink(link) === target;
}

/** Whether the path is a link to kafka-lab: to this installation, to its former path, or to another one. */
export function isOwnLink(path: string): boolean {
  const ending = join('/', 'bin', 'kafka-lab.cjs');
  return isLink(path) && fileSystem().readLink(path).endsWith(ending);
}

function isLink(path: string): boolean {
  return fileSystem().entryIfExists(path)?.isSymbolicLink() === true;
}

export const commandNames: readonly string[] = ['kafka-lab', ...Object.keys(tools)];
