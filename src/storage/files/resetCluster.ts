import { fixedCommand } from '../../base/text/phrase';
import { ClusterFileError } from '../../host/files/fileErrors';
import { requireTrusted } from '../../host/files/ownership';
import { requireCluster } from '../store/clusterFile';
import { readFileSummary } from '../store/fileSummary';
import { type NewCluster, parseStoredPlan } from './createCluster';
import { importedSnapshotName, restoreSnapshot, snapshotsOf } from './snapshots';

/**
 * Returns a cluster to its first state. If the command is killed, the path has either the old cluster or the new one.
 * @param recreate replaces the cluster by a new one with this plan
 * @throws ClusterFileError when the cluster is missing, damaged or controlled by another user, or when its first state
 * is not known
 */
export function resetCluster(path: string, wallClock: () => number, recreate: (plan: NewCluster) => void): void {
  requireTrusted(path);
  requireCluster(path);
  // `planJson` has the options of init. `origin` identifies a cluster that was imported or copied from a real cluster.
  const { planJson, origin } = readFileSummary(path);
  if (origin !== undefined) {
    const snapshot = snapshotsOf(path).find(({ name }) => name === importedSnapshotName);
    if (!snapshot || readFileSummary(snapshot.path).origin !== origin)
      throw new ClusterFileError([
        '{0} was imported, and the snapshot {1} no longer exists. Import it again with: {2}',
        path,
        importedSnapshotName,
        fixedCommand`kafka-lab import FILE --force`,
      ]);
    restoreSnapshot(path, importedSnapshotName, wallClock);
  } else if (planJson === undefined)
    throw new ClusterFileError([
      '{0} was created by an old kafka-lab that did not store its options. Replace it with: {1}',
      path,
      fixedCommand`kafka-lab init --force`,
    ]);
  else recreate(parseStoredPlan(planJson));
}
