import { withFileErrors } from '../../host/files/fileErrors';
import { requireTrusted } from '../../host/files/ownership';
import { currentHost, fileSystem } from '../../host/host';
import { commandListener } from '../../host/process/commandState';
import { pathExists } from './clusterFile';
import { freeSnapshotName, snapshotFolderOf, snapshotPathOf } from './snapshotPaths';

/**
 * Keeps a cluster's file as a snapshot in its old layout. The caller holds the write lock and has not committed its
 * migration, so a second connection still reads the old content.
 * @throws ClusterFileError, or SQLite's error for a full disk
 */
export function keepOldFile(path: string): void {
  const { databases } = currentHost();
  const name = freeSnapshotName(path, 'before-conversion');
  const snapshot = snapshotPathOf(path, name);
  const draft = `${snapshot}.new`;
  requireTrusted(snapshot);
  withFileErrors(snapshot, 'written', () => {
    if (!pathExists(snapshotFolderOf(path))) fileSystem().makeFolder(snapshotFolderOf(path), { mode: 0o755 });
    fileSystem().removeIfExists(draft);
    // Only its owner may read the file, because it may have passwords.
    fileSystem().write(draft, '', { mode: 0o600, ifExists: 'fail' });
    const old = databases.open(path, { isReadOnly: true });
    try {
      old.prepare('VACUUM INTO ?').run(databases.nameInSql?.(draft) ?? draft);
      const file = fileSystem().open(draft, 'change');
      file.sync();
      file.close();
      fileSystem().rename(draft, snapshot);
    } finally {
      old.close();
      fileSystem().removeIfExists(draft);
    }
  });
  commandListener()?.noteKeptFile(snapshot);
}
