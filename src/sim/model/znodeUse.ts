import type { ClusterView } from './turn';

// A broker answers from its memory until its code comes to a znode. Without ZooKeeper, it then waits there.

class ZnodeNeeded extends Error {}

const viewsWithoutZooKeeper = new WeakSet<ClusterView>();

/** Call it where a broker with ZooKeeper would first read a znode. It has an effect only inside `unlessZnodeIsRead`. */
export function readZnode(view: ClusterView): void {
  if (viewsWithoutZooKeeper.has(view)) throw new ZnodeNeeded();
}

/** Runs `action` up to its first `readZnode`. Undefined if it came to one. */
export function unlessZnodeIsRead<T>(view: ClusterView, action: () => T): T | undefined {
  viewsWithoutZooKeeper.add(view);
  try {
    return action();
  } catch (error) {
    if (error instanceof ZnodeNeeded) return undefined;
    throw error;
  } finally {
    viewsWithoutZooKeeper.delete(view);
  }
}
