import { javaHashMapOrder } from '../../../base/jvm/hashOrder';
import type { ClusterView } from '../../model/turn';
import { childName } from '../../model/znode';
import { znodeWrites } from './znodeHistory';
import { swapChroot, znodeForClient } from './znodeTree';

/** A znode has its children's names in a `new HashSet<String>(8)` (org.apache.zookeeper.server.DataNode). */
const firstCapacity = 8;
const loadFactor = 0.75;

/**
 * A znode's children in ZooKeeper's order: by hash bucket, and within a bucket by creation. The capacity of the HashSet
 * depends on the largest number of children so far, because a HashSet never shrinks.
 */
export function orderedChildren(view: ClusterView, clientPath: string): readonly string[] {
  const path = swapChroot(view, clientPath);
  const children = znodeForClient(view, clientPath)?.children() ?? [];
  const createdNames = new Set<string>();
  let maxChildren = children.length;
  for (const write of znodeWrites(view)) {
    const name = childName(path, write.path);
    if (name === undefined) continue;
    if (write.kind === 'create') createdNames.add(name);
    else if (write.kind === 'delete') createdNames.delete(name);
    maxChildren = Math.max(maxChildren, createdNames.size);
  }
  let capacity = firstCapacity;
  while (maxChildren > capacity * loadFactor) capacity *= 2;
  const currentNames = new Set(children);
  // The names in the order of creation come first. `javaHashMapOrder` ignores a name that is repeated in `children`.
  return javaHashMapOrder([...[...createdNames].filter((name) => currentNames.has(name)), ...children], capacity);
}
