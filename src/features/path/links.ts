import { type Phrase, phraseOf } from '../../base/text/phrase';
import { shellQuote, shellText } from '../../base/text/shell';
import { escapeControls } from '../../base/text/visible';
import { currentUser, whyCommandsUntrusted } from '../../host/files/ownership';
import { fileSystem } from '../../host/host';
import { dirname, join } from '../../host/paths';
import { absolutePath } from '../../host/process/commandState';
import { toolNames, tools } from '../../kafka/tools/registry';
import { makeFolder, removeEmptyFolder } from '../../storage/files/createCluster';
import { pathExists } from '../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../command/context';
import { requireInstalledTool } from '../command/installedTool';
import { localized } from '../command/language';

const linkNames = ['kafka-lab', ...toolNames].flatMap((name) => [name, `${name}.sh`]);

/** `kafka-lab env` */
export function printEnv(context: CliContext, { bin }: { readonly bin?: string }): void {
  requireInstalledTool('env');
  if (bin !== undefined) {
    createBinFolder(bin, context);
    return;
  }
  const folder = shellQuote(linkFolder(context));
  context.out(`case ":$PATH:" in *:${folder}:*) ;; *) PATH=${folder}:"$PATH"; export PATH ;; esac`);
  const commands = [pathCommand(context), 'eval "$(kafka-lab completion bash)"'];
  context.out(localized(context, ['# Run it with: {0}    Tab for all commands: {1}', ...commands]));
}

/** The shell line that puts the commands on the PATH. It works in every folder, however kafka-lab was installed. */
export function pathCommand(context: CliContext): string {
  return `eval "$(${shellText([launcherOf(context), 'env'])})"`;
}

/** `env --bin`. Other files in the folder are kept. */
function createBinFolder(folder: string, context: CliContext): void {
  writeLinks(absolutePath(folder), launcherOf(context));
  context.out(
    localized(context, [
      "{0} has all commands now, like Kafka's bin folder. Try: cd {1} && ./kafka-topics.sh",
      folder,
      shellQuote(folder),
    ]),
  );
}

/** Name of the folder with the links. It is in `userFolder` (~/.local/share/kafka-lab) or beside the cluster's file. */
export const linkFolderName = 'path';

/**
 * Creates a folder for the PATH with two links for each tool, NAME and NAME.sh, and returns its path. It tries three
 * places in order: the package, `userFolder`, and the folder of the cluster's file.
 */
export function linkFolder(context: CliContext): string {
  const launcher = launcherOf(context);
  const user = currentUser();
  // Users who can change the launcher could already run any code. So they may also own the links in the package.
  // If `programFile` is set, `whyCommandsUntrusted` trusts the users who can change that file.
  const packageUser = () => user && { ...user, programFile: fileSystem().status(launcher) };
  const candidates = [
    { folder: join(context.packageFolder, 'dist', 'path'), trustedUser: packageUser },
    ...(context.userFolder === undefined
      ? []
      : [{ folder: join(context.userFolder, linkFolderName), trustedUser: () => user }]),
    { folder: join(dirname(context.path), linkFolderName), trustedUser: () => user },
  ];
  let problem: Phrase = '';
  for (const { folder, trustedUser } of candidates) {
    try {
      if (folder.includes(':')) throw new CliRefusal(['{0} contains a colon, so it cannot be on the PATH', folder]);
      if (escapeControls(folder) !== folder) throw new CliRefusal(['{0} contains control characters', folder]);
      const reason = whyCommandsUntrusted(folder, trustedUser());
      if (reason !== undefined) throw new CliRefusal(reason);
      writeLinks(folder, launcher);
      return folder;
    } catch (error) {
      problem = phraseOf(error);
    }
  }
  throw new CliRefusal(['Cannot make a folder of links: {0}. Set KAFKA_LAB_HOME to a writable folder', problem]);
}

/** The file that starts kafka-lab, and every tool. */
export function launcherOf(context: CliContext): string {
  return join(context.packageFolder, 'bin', 'kafka-lab.cjs');
}

/** Removes the links to this installation from a folder, and the folder if it is then empty. */
export function removeLinks(folder: string, context: CliContext): void {
  const ownLinks = linkNames.filter((name) => pointsTo(join(folder, name), launcherOf(context)));
  for (const name of ownLinks) fileSystem().removeIfExists(join(folder, name));
  if (ownLinks.length > 0) removeEmptyFolder(folder);
}

/** Creates or updates the links. Another process may create the same link at the same time, which is not an error. */
function writeLinks(folder: string, target: string): void {
  makeFolder(folder);
  const foreignFile = linkNames.map((name) => join(folder, name)).find((path) => pathExists(path) && !isOwnLink(path));
  if (foreignFile !== undefined)
    throw new CliRefusal(['{0} is not a link that kafka-lab made: move it away', foreignFile]);
  for (const name of linkNames) {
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
function isOwnLink(path: string): boolean {
  const ending = join('/', 'bin', 'kafka-lab.cjs');
  return isLink(path) && fileSystem().readLink(path).endsWith(ending);
}

function isLink(path: string): boolean {
  return fileSystem().entryIfExists(path)?.isSymbolicLink() === true;
}

/** The names of all commands of the package. */
export const commandNames: readonly string[] = ['kafka-lab', ...Object.keys(tools)];
