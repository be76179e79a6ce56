import { emptiedDirsMeta, withEmptiedDir } from '../../../../sim/cluster/disks/emptiedDirs';
import type { SimulatedDir } from '../../../../sim/cluster/disks/tree';
import {
  normalDataDir,
  withoutZooKeeperDir,
  zooKeeperDirs,
  zooKeeperDirsMeta,
} from '../../../../sim/cluster/zookeeper/dataDirs';
import type { CommandCause } from '../../../../sim/model/causes';
import { metadataDirOf } from '../../../../sim/model/logDirs';
import type { ClusterView } from '../../../../sim/model/turn';
import { isZooKeeperEmptied, zooKeeperOutage } from '../../../../sim/model/zooKeeperState';
import { removeKafkaDirs } from '../../../../sim/operations/disks';
import { changeZooKeeper } from '../../../../sim/operations/zooKeeper';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';

/** Does to simulated directories what `rm -rf` does to real ones. `choose` runs in the transaction of the change. */
export function removeDirs<T extends { readonly removed: readonly SimulatedDir[] }>(
  session: ClusterSession,
  cause: CommandCause,
  choose: (view: ClusterView) => T,
): T {
  const chosen = session.change(cause, (turn) => {
    const result = choose(turn);
    removeKafkaDirs(turn, result.removed);
    if (hasCurrentDataDir(turn, result.removed) && zooKeeperOutage(turn)) changeZooKeeper(turn, 'lose-disk');
    return result;
  });
  for (const { path, node, meta } of chosen.removed) {
    if (!meta) session.changeMeta(zooKeeperDirsMeta, (view) => withoutZooKeeperDir(view, path));
    else if (node && metadataDirOf(node) === undefined)
      session.changeMeta(emptiedDirsMeta, (view) => withEmptiedDir(view, node, path));
  }
  return chosen;
}

/** Whether the directories include the one in which ZooKeeper has the cluster's znodes. */
export function hasCurrentDataDir(view: ClusterView, dirs: readonly SimulatedDir[]): boolean {
  const { current } = zooKeeperDirs(view);
  return !isZooKeeperEmptied(view) && dirs.some(({ path, meta }) => !meta && normalDataDir(path) === current);
}
