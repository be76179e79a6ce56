import type { ClusterNode } from '../../model/cluster';
import { hasProcess } from '../../model/liveness';
import type { ClusterView } from '../../model/turn';
import { isZooKeeperEmptied } from '../../model/zooKeeperState';

// A broker with ZooKeeper formats an empty directory at its start, and no record shows that. So an emptied directory is
// stored with the broker's epoch, which changes at that start.

/** The name of the value in `view.meta` that lists the emptied directories as JSON. */
export const emptiedDirsMeta = 'emptiedDirs';

const keyOf = ({ id, brokerEpoch }: ClusterNode, dir: string): string => `${id} ${brokerEpoch} ${dir}`;
const storedKeys = (view: ClusterView): readonly string[] => JSON.parse(view.meta(emptiedDirsMeta) ?? '[]') as string[];

/** Whether a directory of a broker with ZooKeeper was emptied, and the broker has not started since then. */
export function isEmptiedDir(view: ClusterView, node: ClusterNode, dir: string): boolean {
  if (isZooKeeperEmptied(view)) return !hasRegisteredWith(view, node, dir);
  return !hasProcess(node) && storedKeys(view).includes(keyOf(node, dir));
}

function hasRegisteredWith(view: ClusterView, { id }: ClusterNode, dir: string): boolean {
  let hasRegistered = false;
  for (const { record } of view.history(['RegisterBrokerRecord', 'LogDirsLostRecord'])) {
    if (record.type === 'RegisterBrokerRecord' && record.brokerId === id) hasRegistered = true;
    if (record.type === 'LogDirsLostRecord' && record.brokerId === id && (record.dir ?? dir) === dir)
      hasRegistered = false;
  }
  return hasRegistered;
}

/** The value of `emptiedDirsMeta` with one more directory. */
export function withEmptiedDir(view: ClusterView, node: ClusterNode, dir: string): string {
  return JSON.stringify([...storedKeys(view), keyOf(node, dir)]);
}
