import { groupBy } from '../../../base/protocol/perTopic';
import type { SharedDisk } from '../../../sim/model/knowledge';
import { hostKind } from '../../../sim/model/listeners';
import type { SavedCluster, SavedDir } from './savedCluster';

/** Only for the brokers that have reported the free space of all their working directories. */
export function dirCapacitiesOf({ logDirs, topics }: SavedCluster): ReadonlyMap<number, Record<string, number>> {
  const capacities = new Map<number, Record<string, number>>();
  for (const [id, dirs] of logDirs) {
    const working = dirs.filter(({ hasFailed }) => !hasFailed);
    if (working.length === 0 || working.some(({ freeBytes }) => freeBytes === undefined)) continue;
    // A log that is no replica any more stays on the disk, and the copy does not have it.
    const isReplica = (name: string) => {
      const at = name.lastIndexOf('-');
      return topics
        .get(name.slice(0, at))
        ?.partitions.get(Number(name.slice(at + 1)))
        ?.replicas.includes(id);
    };
    const capacityOf = ({ freeBytes, arrivingBytes = 0, sizes }: SavedDir) =>
      [...sizes].reduce((sum, [name, bytes]) => sum + (isReplica(name) ? bytes : 0), freeBytes! - arrivingBytes);
    capacities.set(id, Object.fromEntries(working.map((dir) => [dir.path, capacityOf(dir)])));
  }
  return capacities;
}

/**
 * Kafka reports the size and the free space of a directory's file system, but not which one that is. So directories of
 * several brokers may be on one disk if they have the same host and the same size.
 */
export function sharedDisksOf({ logDirs, brokers }: SavedCluster, brokerIds: readonly number[]): readonly SharedDisk[] {
  const all = brokerIds.flatMap((broker) => {
    const host = brokers.get(broker)?.host?.toLowerCase();
    const working = host === undefined ? [] : logDirs.get(broker)!.filter(({ hasFailed }) => !hasFailed);
    return working.map((dir) => ({ ...dir, broker, host: hostKind(host!) === 'loopback' ? 'localhost' : host }));
  });
  return [...groupBy(all, ({ host, totalBytes }) => `${host} ${totalBytes}`).values()]
    .filter((dirs) => new Set(dirs.map(({ broker }) => broker)).size > 1)
    .map((dirs) => {
      const free = dirs.map(({ freeBytes }) => freeBytes!);
      return {
        dirs: dirs.map(({ broker, path }) => ({ broker, path })),
        repeatedBytes: free.reduce((sum, bytes) => sum + bytes) - Math.min(...free),
      };
    });
}
