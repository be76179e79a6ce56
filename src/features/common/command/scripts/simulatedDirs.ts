import { folderOf, unreadableFile } from '../../../../sim/cluster/disks/entries';
import { kafkaDirs, type SimulatedDir } from '../../../../sim/cluster/disks/tree';
import { isZooKeeperDir, zooKeeperDirs } from '../../../../sim/cluster/zookeeper/dataDirs';
import type { ClusterView } from '../../../../sim/model/turn';

/**
 * The directories on the simulated disks. `diskEntry` finds their files.
 * @param nodeId selects the disk of one node. Default: all disks, as on one computer
 */
export function simulatedDirs(view: ClusterView, nodeId?: number): readonly SimulatedDir[] {
  return nodeId === undefined ? [...kafkaDirs(view), ...dataDirs(view)] : kafkaDirs(view, nodeId);
}

/** Each dataDir has the files of ZooKeeper's first start. */
function dataDirs(view: ClusterView): readonly SimulatedDir[] {
  const { current, kept } = zooKeeperDirs(view);
  const file = unreadableFile(view.nowMs);
  const data = folderOf(view.nowMs, () => ({ 'log.1': file, 'snapshot.0': file }));
  const folder = folderOf(view.nowMs, () => ({ 'version-2': data }));
  return [current, ...kept.map(([path]) => path)].flatMap((path) =>
    path !== undefined && isZooKeeperDir(view, path) ? { path, folder } : [],
  );
}
