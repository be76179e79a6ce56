import { fixedCommand, type Message, offeredCommand } from '../../base/text/phrase';
import type { ClusterNode, PartitionKey } from '../model/cluster';
import { allDirsOf, logDirsOf, metadataDirOf } from '../model/logDirs';
import { faultRecord } from '../model/records';
import { dirTargetFormat } from '../model/replicaDirs';
import type { ClusterView, Turn } from '../model/turn';

/**
 * `failed-dir`: the disk is broken. `full-disk`: the disk has no free space. `offline-dir`: a write to a full disk has
 * failed, so the broker does not use the directory until it restarts. `unreported-dir`: the controller does not know
 * of the failure.
 */
type DirFault = 'failed-dir' | 'full-disk' | 'offline-dir' | 'unreported-dir';

/** The directories of a broker that have this fault. The directory of the metadata log can be one of them. */
export function dirsWithFault(view: ClusterView, kind: DirFault, broker: ClusterNode): readonly string[] {
  return allDirsOf(broker).filter(
    (dir) => view.faultSinceMs(kind, dirTargetFormat.write({ broker: broker.id, dir })) !== undefined,
  );
}

/** Whether the controller knows that a replica is in a failed directory. */
export function isReportedOffline(view: ClusterView, partition: PartitionKey, brokerId: number): boolean {
  if (!view.isOffline(partition, brokerId)) return false;
  const target = dirTargetFormat.write({ broker: brokerId, dir: view.replicaDir(partition, brokerId)! });
  return view.faultSinceMs('unreported-dir', target) === undefined;
}

/** Ends these faults in one directory of a broker, or in all of them. */
export function endDirFaults(turn: Turn, kinds: readonly DirFault[], broker: ClusterNode, onlyDir?: string): void {
  for (const kind of kinds)
    for (const dir of dirsWithFault(turn, kind, broker))
      if (onlyDir === undefined || dir === onlyDir)
        turn.emit(faultRecord({ kind, broker: broker.id, dir }, /* sinceMs: null ends the fault */ null));
}

/** Whether a directory has replicas, future replicas (KIP-113), or the metadata log. */
export function hasLogs(view: ClusterView, broker: ClusterNode, dir: string): boolean {
  if (dir === metadataDirOf(broker)) return true;
  if (view.futureReplicas().some((copy) => copy.brokerId === broker.id && copy.dir === dir)) return true;
  if (logDirsOf(broker).length > 1) return (view.replicaCountByDir(broker.id).get(dir) ?? 0) > 0;
  // The broker has only one log directory, so all its replicas are there.
  for (const partitions of view.partitionsOnBroker(broker.id)) if (partitions.length > 0) return true;
  return false;
}

/**
 * Returns an error message if a full disk prevents the start of a broker. After an unclean shutdown, and in a
 * directory that has failed, the broker must rebuild the indexes of its logs. On a full disk this fails and the process
 * exits, even if other directories have space.
 */
export function fullDiskProblem(view: ClusterView, broker: ClusterNode): Message | undefined {
  const needsRecovery = (dir: string) => broker.process === 'killed' || view.failedDirs(broker.id).has(dir);
  const fullDirs = dirsWithFault(view, 'full-disk', broker);
  const dir = fullDirs.find((each) => needsRecovery(each) && hasLogs(view, broker, each));
  return dir === undefined
    ? undefined
    : // The id is for the sentence that a drill prints instead.
      [
        '{0} is full. Free some space: {2}',
        dir,
        fixedCommand`kafka-lab log ${broker.id}`,
        offeredCommand('recovery', ['fault', 'clear', broker.id]),
      ];
}
