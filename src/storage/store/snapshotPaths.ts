import { dirname, join } from '../../host/paths';
import { pathExists } from './clusterFile';

export const snapshotSuffix = '.db';

export function snapshotFolderOf(clusterPath: string): string {
  return join(dirname(clusterPath), 'snapshots');
}

/** The file of a snapshot, which may not exist. */
export function snapshotPathOf(clusterPath: string, name: string): string {
  return join(snapshotFolderOf(clusterPath), name + snapshotSuffix);
}

/** The first of NAME, NAME-2, NAME-3 and so on that no snapshot has. */
export function freeSnapshotName(clusterPath: string, name: string): string {
  let candidate = name;
  for (let number = 2; pathExists(snapshotPathOf(clusterPath, candidate)); number++) candidate = `${name}-${number}`;
  return candidate;
}
