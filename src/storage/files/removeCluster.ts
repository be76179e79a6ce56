import { withFileErrors } from '../../host/files/fileErrors';
import { requireTrusted } from '../../host/files/ownership';
import { fileSystem } from '../../host/host';
import { basename, dirname, join } from '../../host/paths';
import { formatReceiptPrefix, homeFolderName } from '../locations/clusterPaths';
import { journalsOf, requireReplaceableCluster } from '../store/clusterFile';
import { withRemovableFile } from '../store/database';
import { removeEmptyFolder } from './createCluster';
import { removeAbandonedDrafts } from './drafts';

/**
 * Deletes a cluster's file, its SQLite journals, and the temporary files (drafts) of killed init commands. Files that
 * the user may have created remain.
 * @throws ClusterFileError when the file is not a cluster's, belongs to another user, is in use for too long, or cannot
 * be deleted
 */
export function removeCluster(path: string): void {
  const home = dirname(path);
  requireRemovable(path);
  withFileErrors(path, 'written', () => {
    withRemovableFile(path, /* prepare */ undefined, () => {
      const journals = journalsOf(path);
      for (const each of [path, ...journals]) fileSystem().removeIfExists(each);
    });
    removeAbandonedDrafts(home);
    for (const name of fileSystem().list(home))
      if (name.startsWith(formatReceiptPrefix)) fileSystem().removeIfExists(join(home, name));
  });
}

/** @throws ClusterFileError when there is no cluster, or when it must not be deleted */
export function requireRemovable(path: string): void {
  requireTrusted(path);
  requireReplaceableCluster(path);
}

/**
 * Deletes the cluster's folder if it is empty and has the default name, .kafka-lab. A folder with another name (from
 * KAFKA_LAB_HOME) belongs to the user and remains.
 */
export function removeEmptyHome(path: string): void {
  const home = dirname(path);
  if (basename(home) === homeFolderName) removeEmptyFolder(home);
}
