import type { ClusterView } from '../../model/turn';

/** The name of the value in `view.meta` that has `ZooKeeperDirs` as JSON. */
export const zooKeeperDirsMeta = 'zooKeeperDirs';

export interface ZooKeeperDirs {
  /** The dataDir with this cluster's znodes. Undefined after it was emptied. */
  readonly current?: string;
  /** The dataDir of a ZooKeeper that has lost this cluster's znodes. */
  readonly empty?: string | undefined;
  /** The dataDirs of replaced clusters, each with the snapshot that keeps its cluster. */
  readonly kept: readonly (readonly [dir: string, snapshot: string])[];
}

/** The dataDir in the file that Kafka ships. A ZooKeeper that `kafka-lab init` has started uses it. */
const defaultDataDir = '/tmp/zookeeper';

export function zooKeeperDirs(view: ClusterView): ZooKeeperDirs {
  const json = view.meta(zooKeeperDirsMeta);
  return json === undefined ? { current: defaultDataDir, kept: [] } : (JSON.parse(json) as ZooKeeperDirs);
}

/** One spelling for a path, so that `/tmp/zookeeper/` and `/tmp/zookeeper` are the same directory. */
export function normalDataDir(path: string): string {
  return path
    .trim()
    .replace(/\/(\.?\/)+/g, '/')
    .replace(/^\.\/(?=.)|(?<=.)\/$/g, '');
}

/** Whether a directory holds data of ZooKeeper. */
export function isZooKeeperDir(view: ClusterView, path: string): boolean {
  if (!('zookeeper.connect' in view.profile.serverProperties)) return false;
  const { current, kept } = zooKeeperDirs(view);
  return [current, ...kept.map(([dir]) => dir)].includes(normalDataDir(path));
}

/** The value of `zooKeeperDirsMeta` while ZooKeeper runs with this dataDir. */
export function withCurrentZooKeeperDir(view: ClusterView, path: string): string {
  const current = normalDataDir(path);
  return JSON.stringify({ current, kept: zooKeeperDirs(view).kept.filter(([dir]) => dir !== current) });
}

/** The value of `zooKeeperDirsMeta` while ZooKeeper runs with a dataDir that lacks this cluster's znodes. */
export function withEmptyZooKeeperDir(view: ClusterView, path: string): string {
  return JSON.stringify({ ...zooKeeperDirs(view), empty: normalDataDir(path) });
}

/** The value of `zooKeeperDirsMeta` after a directory was emptied. */
export function withoutZooKeeperDir(view: ClusterView, path: string): string {
  const { current, empty, kept } = zooKeeperDirs(view);
  const emptied = normalDataDir(path);
  const own = current === emptied ? { empty: empty ?? current } : { current, empty };
  return JSON.stringify({ ...own, kept: kept.filter(([dir]) => dir !== emptied) });
}
