import { equalBytes } from '../../../base/bytes';
import { unlessFailed } from '../../../base/unlessFailed';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { currentHost, fileSystem } from '../../../host/host';
import type { SystemError } from '../../../host/interfaces/files';
import { basename, dirname, join } from '../../../host/paths';

/**
 * Writes a user's file. If that fails, the file has its old content. It writes in place and keeps a backup meanwhile,
 * because the rename of a draft would lose the file's owner, links and access lists.
 * @throws SystemError, or a ClusterFileError that names the backup if the old content cannot be restored
 */
export function rewriteFile(path: string, content: Uint8Array | string): void {
  const files = fileSystem();
  if (!files.statusIfExists(path)?.isFile()) {
    files.write(path, content);
    return;
  }
  files.requireAccess(path, 'write');
  const oldContent = files.read(path);
  const backupFolder = makeBackupFolder(path);
  const backup = join(backupFolder, basename(path));
  let isIntact = true;
  try {
    files.write(backup, oldContent);
    try {
      files.write(path, content);
    } catch (error) {
      unlessFailed(() => files.write(path, oldContent));
      isIntact = unlessFailed(() => equalBytes(files.read(path), oldContent)) === true;
      throw isIntact ? error : new ClusterFileError(['{0} cannot be written. Its old content is in {1}', path, backup]);
    }
  } finally {
    if (isIntact) unlessFailed(() => files.removeTree(backupFolder));
  }
}

/** The user finds a backup beside the file more easily, but the file's folder may be read-only. */
function makeBackupFolder(path: string): string {
  const makeIn = (folder: string): string => fileSystem().makeUniqueFolder(join(folder, 'kafka-lab-backup-'));
  try {
    return makeIn(dirname(path));
  } catch (error) {
    if ((error as SystemError).code === 'ENOSPC') throw error;
    return makeIn(currentHost().user.tempFolder);
  }
}
