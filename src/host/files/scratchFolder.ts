import { unlessFailed } from '../../base/unlessFailed';
import { currentHost, fileSystem } from '../host';
import type { SystemError } from '../interfaces/files';
import { basename, join } from '../paths';
import { currentCommand } from '../process/commandState';
import { ClusterFileError, DiskFullError, NoClusterError } from './fileErrors';
import { hasWriterEnded, ownWriterId, writerIdOf, writerIdPattern } from './writerId';

/**
 * Runs an action with a temporary folder, which is deleted afterwards. It is also deleted if the user ends the process.
 * A signal during synchronous work takes effect when that work is done.
 * @param purpose a word in the folder's name
 * @param action gets the folder's absolute path without symbolic links. After it has called `releaseSignals`, a signal
 * ends the process at once, and does not delete the folder
 * @throws ClusterFileError when the folder cannot be created, or its disk is full
 */
export async function inScratchFolder<T>(
  purpose: string,
  action: (folder: string, releaseSignals: () => Promise<void>) => Promise<T>,
): Promise<T> {
  removeAbandonedFolders(purpose);
  const { processes } = currentHost();
  let folder: string;
  const releaseSignals = currentCommand().ownsProcess
    ? processes.beforeSignalEnd(() => folder && removeScratchFolder(folder))
    : async () => undefined;
  try {
    folder = makeScratchFolder(`${purpose}-${ownWriterId()}`);
  } catch (error) {
    await releaseSignals();
    throw error;
  }
  try {
    return await action(folder, releaseSignals);
  } catch (error) {
    if (!isDiskFull(error, folder)) throw error;
    throw new ClusterFileError([
      'The temporary folder {0} is full. Free some space, or set {1} to another folder',
      currentHost().user.tempFolder,
      tempVariable(),
    ]);
  } finally {
    removeScratchFolder(folder);
    await releaseSignals();
  }
}

/** Creates a temporary folder for another process. The first call after the end of that process deletes it. */
export function makeScratchFolderFor(purpose: string, processId: number): string {
  removeAbandonedFolders(purpose);
  return makeScratchFolder(`${purpose}-${writerIdOf(processId)}`);
}

const folderPattern = (purpose: string): RegExp => new RegExp(`^kafka-lab-${purpose}-(${writerIdPattern})-\\w{6}$`);

/** Whether a lab's commands run in this folder. With --shell they could see the user's folders above it. */
export function isLabScratchFolder(folder: string): boolean {
  return folderPattern('run').test(basename(folder));
}

/** On Windows, another program may keep a file open. Then the folder stays, and the next such command deletes it. */
function removeScratchFolder(folder: string): void {
  try {
    fileSystem().removeTree(folder);
  } catch (error) {
    if (fileSystem().canRemoveOpenFiles) throw error;
  }
}

/** Deletes a folder whose files stay usable until this process closes them. Windows cannot do this, and keeps it. */
export function removeWhileOpen(folder: string): void {
  if (fileSystem().canRemoveOpenFiles) fileSystem().removeTree(folder);
}

function isDiskFull(error: unknown, folder: string): boolean {
  // After a failed write, the store checks the file. It reports a missing cluster if `removeWhileOpen` has deleted it.
  if (error instanceof NoClusterError) return error.path.startsWith(folder) && !fileSystem().exists(folder);
  if (error instanceof DiskFullError) return error.message.includes(folder);
  return /^(?:SQLITE_FULL|SQLITE_IOERR_(?:WRITE|SHMSIZE)|ENOSPC|EDQUOT)$/.test((error as SystemError)?.code ?? '');
}

/** Deletes this user's folders whose process was killed before it could delete them. */
function removeAbandonedFolders(purpose: string): void {
  const pattern = folderPattern(purpose);
  // The temporary folder may not be readable, or another command has just deleted the same folder.
  unlessFailed(() => {
    for (const name of fileSystem().list(currentHost().user.tempFolder)) {
      const writerId = pattern.exec(name)?.[1];
      if (writerId === undefined) continue;
      const path = join(currentHost().user.tempFolder, name);
      const stats = fileSystem().entryIfExists(path);
      if (!stats?.isDirectory() || stats.uid !== (currentHost().user.id ?? 0)) continue;
      if (hasWriterEnded(writerId, stats.mtimeMs)) fileSystem().removeTree(path);
    }
  });
}

/** Creates a temporary folder, which the caller must delete. @throws ClusterFileError */
export function makeScratchFolder(purpose: string): string {
  try {
    return fileSystem().realPath(
      fileSystem().makeUniqueFolder(join(currentHost().user.tempFolder, `kafka-lab-${purpose}-`)),
    );
  } catch (error) {
    const reason = (error as Error).message.replace(/, mkdtemp.*/, '');
    throw new ClusterFileError([
      'No folder for a temporary cluster can be created in {0} ({1}). Set {2} to a writable folder',
      currentHost().user.tempFolder,
      reason,
      tempVariable(),
    ]);
  }
}

function tempVariable(): string {
  return currentHost().user.tempVariable ?? 'TMPDIR';
}
