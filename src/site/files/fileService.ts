import { equalBytes } from '../../base/bytes';
import type { Result } from '../../base/result';
import { type Phrase, PhraseError } from '../../base/text/phrase';
import { rewrittenText } from '../../base/text/rewrittenText';
import { charactersOf, userText } from '../../base/text/userText';
import { unlessFailed } from '../../base/unlessFailed';
import { activityIn, currentActivity } from '../../features/common/activity/current';
import { homeFolder } from '../../host/browser/browserHost';
import { withFileErrors } from '../../host/files/fileErrors';
import { inScratchFolder } from '../../host/files/scratchFolder';
import { fileSystem } from '../../host/host';
import { basename, dirname, join } from '../../host/paths';
import { absolutePath, currentCommand } from '../../host/process/commandState';
import { snapshotsOf } from '../../storage/files/snapshots';
import { replaceUserFile } from '../../storage/files/userFile';
import { activeLink, baseHome, clusterFileIn } from '../../storage/locations/clusterPaths';
import { asCommand, type Place, runUnseen } from '../worker/serviceCommand';
import { type FileKind, fileKindOf } from './fileKinds';

export interface UserFile {
  readonly path: string;
  /** The path from the user's folder. */
  readonly name: string;
  /** The path for a command in the terminal. */
  readonly argument: string;
  readonly size: number;
  readonly changedMs: number;
  readonly kind: FileKind;
}

/** The commands that keep the user's work before another cluster replaces the present one. */
export interface Safeguard {
  readonly commands: readonly (readonly string[])[];
  /** Undefined if the user has no cluster of their own. */
  readonly snapshot: string | undefined;
  readonly leavesLink: boolean;
  readonly leavesLab: boolean;
}

type Answer<T> = Promise<Result<T, Phrase>>;

/** The engine's service `files`. */
export class FileService {
  /** The files below the user's folder, newest first. The only hidden folder that counts is the active lab's own. */
  list(place: Place): Answer<readonly UserFile[]> {
    return asCommand(place, () => {
      const { ownFolder } = currentActivity();
      const ofLab = ownFolder === undefined || isListed(ownFolder) ? [] : filesDirectlyIn(ownFolder);
      return newestFirst([...visibleFilesIn(homeFolder), ...ofLab]);
    });
  }

  /** The file that was written last, also if the terminal is in a folder that `list` leaves out. */
  newest(place: Place): Answer<UserFile | undefined> {
    return asCommand(
      place,
      () => newestFirst([...visibleFilesIn(homeFolder), ...filesDirectlyIn(currentCommand().folder)])[0],
    );
  }

  /** A folder that the page does not save, if commands at this place write there, and the command that leaves it. */
  unsavedPlace(place: Place): Answer<{ readonly path: string; readonly wayBack: string } | undefined> {
    return asCommand(place, () => {
      const { folder, environment } = currentCommand();
      const variables = ['KAFKA_LAB_HOME', 'XDG_DATA_HOME'].filter((name) => environment[name]);
      if (!isSaved(folder)) return { path: folder, wayBack: `cd ${homeFolder}` };
      const name = variables.find((each) => !isSaved(absolutePath(environment[each]!)));
      return name === undefined ? undefined : { path: environment[name]!, wayBack: `unset ${name}` };
    });
  }

  read(place: Place, path: string): Answer<Uint8Array> {
    return asCommand(place, () => read(path));
  }

  readText(place: Place, path: string): Answer<string> {
    return asCommand(place, () => userText(read(path), path));
  }

  /**
   * Replaces the text of a file, and keeps its line ends.
   * @param expected the text that the user has edited. If the file has another one by now, nothing is written
   */
  writeText(place: Place, path: string, text: string, expected?: string): Answer<'written' | 'changed'> {
    return asCommand(place, () => {
      const bytes = fileSystem().exists(path) ? read(path) : undefined;
      if (bytes && expected !== undefined && userText(bytes, path) !== expected) return 'changed';
      const before = bytes ? charactersOf(bytes, path) : '';
      withFileErrors(path, 'written', () => replaceUserFile(path, rewrittenText(before, text), 'user'));
      return 'written';
    });
  }

  /** Adds a file to the terminal's folder. If another file has this name, the new one gets a number by default. */
  add(place: Place, name: string, content: Uint8Array, ifTaken?: 'refuse'): Answer<UserFile> {
    return asCommand(place, () => {
      if (!/^[^./][^/]*$/.test(name))
        throw new PhraseError(['The name of a file cannot be empty, begin with a dot or contain a slash.']);
      const folder = isListed(currentCommand().folder) ? currentCommand().folder : homeFolder;
      for (let number = 1; ; number++) {
        const path = join(folder, number === 1 ? name : name.replace(/\.|$/, `-${number}$&`));
        const existing = fileSystem().entryIfExists(path);
        if (!existing) write(path, content);
        if (!existing || (existing.isFile() && equalBytes(read(path), content))) return userFile(path);
        if (ifTaken === 'refuse') throw new PhraseError(['There is a file {0} already. Choose another name.', name]);
      }
    });
  }

  remove(place: Place, path: string): Answer<void> {
    return asCommand(place, () => withFileErrors(path, 'written', () => fileSystem().removeIfExists(path)));
  }

  /** The result of `kafka-lab export`. It leaves no file behind, so it also works if the storage is full. */
  exported(place: Place, language: string): Answer<{ readonly name: string; readonly content: Uint8Array }> {
    return asCommand(place, ({ home }) =>
      inScratchFolder('export', async (folder) => {
        const name = `${activityIn(home).labId ?? 'cluster'}.klab`;
        await runUnseen(['kafka-lab', 'export', join(folder, name)], language);
        return { name, content: read(join(folder, name)) };
      }),
    );
  }

  safeguard(place: Place): Answer<Safeguard> {
    return asCommand(place, () => {
      const home = baseHome();
      const { leaveFirst } = currentActivity();
      if (leaveFirst) throw new PhraseError(leaveFirst);
      const leavesLink = activeLink(home) !== undefined;
      const leavesLab = activityIn(home).clusterId !== undefined;
      const snapshot = fileSystem().exists(clusterFileIn(home)) ? newSnapshotName(clusterFileIn(home)) : undefined;
      const commands: string[][] = [];
      if (leavesLink) commands.push(['kafka-lab', 'open', '--back']);
      if (leavesLab) commands.push(['kafka-lab', 'lab', 'quit']);
      if (snapshot !== undefined) commands.push(['kafka-lab', 'snapshot', 'save', snapshot]);
      return { commands, snapshot, leavesLink, leavesLab };
    });
  }
}

function isListed(folder: string): boolean {
  return folder.startsWith(`${homeFolder}/`) && !folder.includes('/.');
}

function visibleFilesIn(folder: string): readonly string[] {
  const paths: string[] = [];
  for (const name of fileSystem().list(folder)) {
    if (name.startsWith('.')) continue;
    const entry = fileSystem().entryIfExists(join(folder, name));
    if (entry?.isDirectory()) paths.push(...visibleFilesIn(join(folder, name)));
    else if (entry?.isFile()) paths.push(join(folder, name));
  }
  return paths;
}

function filesDirectlyIn(folder: string): readonly string[] {
  const names = unlessFailed(() => fileSystem().list(folder)) ?? [];
  const paths = names.filter((name) => !name.startsWith('.')).map((name) => join(folder, name));
  return paths.filter((path) => fileSystem().entryIfExists(path)?.isFile());
}

function newestFirst(paths: readonly string[]): readonly UserFile[] {
  return paths.map(userFile).sort((one, other) => other.changedMs - one.changedMs);
}

function userFile(path: string): UserFile {
  const { size, mtimeMs } = fileSystem().status(path);
  const name = basename(path);
  // A command would read a name with a hyphen at its beginning as an option.
  const argument = path === absolutePath(name) && !name.startsWith('-') ? name : path;
  const shownName = path.startsWith(`${homeFolder}/`) ? path.slice(homeFolder.length + 1) : path;
  return { path, name: shownName, argument, size, changedMs: mtimeMs, kind: fileKindOf(path) };
}

function newSnapshotName(clusterPath: string): string {
  const names = new Set(snapshotsOf(clusterPath).map(({ name }) => name));
  let number = 1;
  while (names.has(`before-${number}`)) number++;
  return `before-${number}`;
}

function read(path: string): Uint8Array {
  return withFileErrors(path, 'read', () => fileSystem().read(path));
}

function write(path: string, content: Uint8Array): void {
  withFileErrors(path, 'written', () => fileSystem().write(path, content));
}

/** Whether a path is in the user's folder, also after its symbolic links are followed. */
function isSaved(path: string): boolean {
  if (!fileSystem().exists(path)) return isSaved(dirname(path));
  return `${fileSystem().realPath(path)}/`.startsWith(`${homeFolder}/`);
}
