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
