import { compareTexts } from '../../base/compareTexts';
import { fixedCommand, type Phrase } from '../../base/text/phrase';
import { unlessThrown } from '../../base/unlessFailed';
import { ClusterFileError, DamagedFileError, NoClusterError, withFileErrors } from '../../host/files/fileErrors';
import { requireTrusted } from '../../host/files/ownership';
import { unlessMissing } from '../../host/files/unlessMissing';
import { fileSystem } from '../../host/host';
import { join } from '../../host/paths';
import { isClusterFile, pathExists, requireCluster, requireReplaceableCluster } from '../store/clusterFile';
import { freeSnapshotName, snapshotFolderOf, snapshotPathOf, snapshotSuffix } from '../store/snapshotPaths';
import { makeFolder, removeEmptyFolder } from './createCluster';
import { removeAbandonedDrafts } from './drafts';
import { restoreCluster, saveCluster } from './savedClusters';

const maxNameLength = 100;

const allowedName = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;

/** The name of the snapshot with the first state of a cluster that was imported or copied from a real cluster. */
export const importedSnapshotName = 'imported';

/** The user's own snapshots cannot begin with an underscore, so `restoreWithWayBack` never deletes one of them. */
const wayBackPrefix = '_before-restore-';

/** Whether this is a name that `restoreWithWayBack` gives to a replaced cluster. */
export function isWayBackName(name: string): boolean {
  return name.startsWith(wayBackPrefix) && /^\d{1,15}$/.test(name.slice(wayBackPrefix.length));
}

/** Whether a snapshot may have this name: a plain file name that is not hidden and does not look like an option. */
export function isSnapshotName(name: string): boolean {
  return (allowedName.test(name) && name.length <= maxNameLength) || isWayBackName(name);
}

/** A stored state of a cluster. */
export interface Snapshot {
  readonly name: string;
  readonly path: string;
  /** The size of the file, bytes. */
  readonly size: number;
}

/** A cluster's snapshots, sorted by name. Files that are not clusters are ignored. */
export function snapshotsOf(clusterPath: string): readonly Snapshot[] {
  const folder = snapshotFolderOf(clusterPath);
  if (!pathExists(folder)) return [];
  return withFileErrors(folder, 'read', () =>
    fileSystem()
      .list(folder)
      .filter((file) => file.endsWith(snapshotSuffix) && isSnapshotName(file.slice(0, -snapshotSuffix.length)))
      .flatMap((file) => unlessMissing(() => snapshotIn(folder, file)) ?? [])
      .sort((one, other) => compareTexts(one.name, other.name)),
  );
}

function snapshotIn(folder: string, file: string): Snapshot | undefined {
  const path = join(folder, file);
  const status = fileSystem().status(path);
  if (!status.isFile() || !isClusterFile(path)) return undefined;
  return { name: file.slice(0, -snapshotSuffix.length), path, size: status.size };
}

/**
 * Stores the cluster's present state under a name, beside its file.
 * @param forceCommand if given, an earlier snapshot is not replaced, and the error suggests this command
 * @throws ClusterFileError when an earlier snapshot may not be replaced, when there is no cluster, or when the folder
 * is not writable or is controlled by another user
 */
export function saveSnapshot(clusterPath: string, name: string, wallClock: () => number, forceCommand?: Phrase): void {
  requireTrusted(clusterPath);
  requireCluster(clusterPath);
  const path = snapshotPathOf(clusterPath, name);
  withFileErrors(path, 'written', () => makeFolder(snapshotFolderOf(clusterPath)));
  saveCluster(clusterPath, path, wallClock, forceCommand);
}

/**
 * Stores a snapshot that the user did not ask for. It replaces no other one: if `name` is taken, it gets a number.
 * @returns the snapshot's name
 */
export function saveAutomaticSnapshot(clusterPath: string, name: string, wallClock: () => number): string {
  const freeName = freeSnapshotName(clusterPath, name);
  saveSnapshot(clusterPath, freeName, wallClock);
  return freeName;
}

/**
 * Returns the cluster to a snapshot.
 * @throws ClusterFileError when the snapshot does not exist, is damaged, or is controlled by another user
 */
export function restoreSnapshot(clusterPath: string, name: string, wallClock: () => number): void {
  restoreCluster(requireSnapshot(clusterPath, name), clusterPath, wallClock);
}

/**
 * Like `restoreSnapshot`, but keeps the replaced cluster as a snapshot. Each such copy gets a new name, and the earlier
 * ones are deleted last. So a failed or killed command loses nothing, even if it restores such a copy.
 * @returns the name of the copy; undefined if the cluster was missing or damaged
 */
export function restoreWithWayBack(clusterPath: string, name: string, wallClock: () => number): string | undefined {
  requireSnapshot(clusterPath, name);
  const earlier = snapshotsOf(clusterPath).filter((each) => isWayBackName(each.name));
  const lastNumber = Math.max(0, ...earlier.map((each) => Number(each.name.slice(wayBackPrefix.length))));
  const save = (): string => {
    const newName = wayBackPrefix + (lastNumber + 1);
    saveSnapshot(clusterPath, newName, wallClock);
    return newName;
  };
  const wayBack = pathExists(clusterPath) ? unlessThrown(DamagedFileError, save) : undefined;
  const remove = (path: string): void => withFileErrors(path, 'written', () => fileSystem().removeIfExists(path));
  try {
    restoreSnapshot(clusterPath, name, wallClock);
  } catch (error) {
    if (wayBack !== undefined) remove(snapshotPathOf(clusterPath, wayBack));
    throw error;
  }
  if (wayBack !== undefined) for (const { path } of earlier) remove(path);
  return wayBack;
}

/** @throws ClusterFileError when the snapshot does not exist or is controlled by another user */
export function deleteSnapshot(clusterPath: string, name: string): void {
  const path = requireSnapshot(clusterPath, name);
  withFileErrors(path, 'written', () => fileSystem().remove(path));
}

/**
 * Returns the path of a snapshot.
 * @throws ClusterFileError when the snapshot does not exist, when another user controls it or the cluster
 * (`requireTrusted`), or when it is a symbolic link or not a cluster's file (`requireReplaceableCluster`)
 */
function requireSnapshot(clusterPath: string, name: string): string {
  const path = snapshotPathOf(clusterPath, name);
  requireTrusted(clusterPath);
  requireTrusted(path);
  if (!pathExists(path)) {
    const names = snapshotsOf(clusterPath).map((snapshot) => snapshot.name);
    if (names.length === 0 && !pathExists(clusterPath)) throw new NoClusterError(clusterPath);
    throw new ClusterFileError(
      names.length === 0
        ? [
            'There is no snapshot {0}. The cluster has no snapshots. Create one with: {1}',
            name,
            fixedCommand`kafka-lab snapshot save ${name}`,
          ]
        : ['There is no snapshot {0}. Saved snapshots: {1}', name, names.join(', ')],
    );
  }
  requireReplaceableCluster(path);
  return path;
}

/** Deletes all snapshots of a deleted cluster, and their folder if it is empty. */
export function removeSnapshots(clusterPath: string): void {
  const folder = snapshotFolderOf(clusterPath);
  if (!pathExists(folder)) return;
  withFileErrors(folder, 'written', () => {
    for (const { name } of snapshotsOf(clusterPath)) deleteSnapshot(clusterPath, name);
    removeAbandonedDrafts(folder);
    removeEmptyFolder(folder);
  });
}
