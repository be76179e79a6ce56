import type { Phrase } from '../../base/text/phrase';
import { useAndClose } from '../../base/useAndClose';
import { requireTrusted } from '../../host/files/ownership';
import { fileSystem } from '../../host/host';
import { wallClock } from '../../host/process/wallClock';
import { ClusterSession } from '../sessions/clusterSession';
import { type PrivateData, privateDataIn } from '../store/privateData';
import { openStore, SqliteStore } from '../store/sqliteStore';
import { copyFile, copyInto, copyUnsealed, damagedCopyError, inCurrentLayout, prepareCopy } from '../store/wholeCopy';
import { installClusterFile } from './createCluster';

/**
 * Copies a cluster's present state into another file, completely or not at all. Other processes can use the cluster
 * meanwhile.
 * @param path a file that is known to be a cluster's (see requireCluster)
 * @param copy the path of the copy, which is a normal cluster file; other users must not control its folder
 * @param now returns the real time, ms since the epoch
 * @param forceCommand the command to suggest for replacing an existing `copy`; undefined allows replacing it
 * @throws ClusterFileError
 */
export function saveCluster(path: string, copy: string, now = wallClock, forceCommand?: Phrase): void {
  requireTrusted(path);
  useAndClose(openStore(path), (store) => {
    const session = new ClusterSession(store, now);
    // A live clock follows the real time. Advancing it by 0 ms brings the stored cluster time up to date.
    if (session.clock().mode === 'live') session.advance(0);
    const mayReplace = forceCommand === undefined;
    installClusterFile(copy, (temporaryPath) => copyInto(store.db, temporaryPath, copy), mayReplace, forceCommand);
  });
}

/** Like `saveCluster`, for a copy that is deleted at once. It does not write to the cluster, so it wakes no watcher. */
export function copyForTrial(path: string, copy: string): void {
  requireTrusted(path);
  useAndClose(openStore(path), (store) => store.withReadableErrors(() => copyUnsealed(store.db, copy)));
}

/**
 * Replaces the cluster by a copy. At each moment the path has either the old file or the new one. Cluster time
 * continues from the moment of the copy, whatever the clock's mode.
 * @param copy any cluster's file, even from an untrusted source; it is not changed
 * @param path the path of the restored cluster
 * @param now returns the real time, ms since the epoch
 * @param forceCommand the command to suggest for replacing an existing cluster; undefined allows replacing it
 * @param isImported the copy becomes the cluster's first state, to which `kafka-lab reset` later returns
 * @throws ClusterFileError when the copy is missing, damaged, from a newer release or not a cluster's, or the target
 * folder belongs to another user
 */
export function restoreCluster(
  copy: string,
  path: string,
  now = wallClock,
  forceCommand?: Phrase,
  isImported = false,
): void {
  installClusterFile(
    path,
    (temporaryPath) => {
      const { digest, isSealed } = copyFile(copy, temporaryPath);
      prepareCopy(temporaryPath, copy, (db) => {
        const { view, store } = new ClusterSession(new SqliteStore(db, copy), now);
        // `isSealed` means that the file is unchanged since kafka-lab wrote it, so a check of the file is enough. For
        // other files, `isDamaged()` also checks that replaying the history gives the stored state.
        const isDamaged = isSealed ? view.audit.fileProblems().length > 0 : view.audit.isDamaged();
        if (isDamaged) throw damagedCopyError(copy);
        // 'wallMs' is the real time that belongs to the stored cluster time. A live clock continues from there.
        store.setMeta('wallMs', String(now()));
        // `reset` uses this hash of the imported file to recognize the snapshot with the first state.
        if (isImported) store.setMeta('origin', digest);
      });
    },
    /* mayReplace */ forceCommand === undefined,
    forceCommand,
  );
}

/** The bytes of a file for an export. A cluster of an older layout is converted, which removes its passwords. */
export function bytesToExport(path: string): Uint8Array {
  return inCurrentLayout(fileSystem().read(path));
}

/** What the receiver of an export can read. @throws ClusterFileError */
export function privateDataOf(path: string): PrivateData {
  return useAndClose(openStore(path), (store) => privateDataIn(store.db));
}
