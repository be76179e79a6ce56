import type { ClusterView } from '../../model/turn';

const statsPath = /^\/zookeeper\/quota(\/.*)\/zookeeper_stats$/;

interface CountedZnode {
  readonly data: string | null;
  readonly children: () => readonly string[];
}

/**
 * The text of the znode in which ZooKeeper counts a quota's use: the number of znodes at and below the limited path,
 * and their bytes (DataTree.updateQuotaForPath). Undefined for other znodes.
 */
export function quotaStats(
  view: ClusterView,
  path: string,
  znodeAt: (view: ClusterView, path: string) => CountedZnode | undefined,
): string | undefined {
  const [, limitedPath] = statsPath.exec(path) ?? [];
  if (limitedPath === undefined) return undefined;
  let [count, bytes] = [0, 0];
  for (const toVisit = [limitedPath]; toVisit.length > 0; ) {
    const current = toVisit.pop()!;
    const znode = znodeAt(view, current);
    if (!znode) continue;
    count++;
    bytes += Buffer.byteLength(znode.data ?? '');
    toVisit.push(...znode.children().map((child) => `${current}/${child}`));
  }
  return `count=${count},bytes=${bytes}`;
}
