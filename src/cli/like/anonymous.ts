import { isInternalTopic } from '../../model/topicNames';
import type { SavedCluster } from './savedCluster';

/** Characters that every name may have; letters first, because most names need no others. */
const characters = 'abcdefghijklmnopqrstuvwxyz0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_-';

/**
 * The same cluster with other names of the same length. A name gets the same new name wherever it occurs, and the new
 * one says nothing about the old one. Hosts and clients have no names in a copy. Directories get neutral paths.
 */
export function withoutNames(cluster: SavedCluster): SavedCluster {
  const names = new Map<string, string>();
  const countByLength = new Map<number, number>();
  const renamed = (name: string): string => {
    if (isInternalTopic(name)) return name;
    let newName = names.get(name);
    if (newName === undefined) {
      const number = countByLength.get(name.length) ?? 0;
      countByLength.set(name.length, number + 1);
      names.set(name, (newName = nameForNumber(number, name.length)));
    }
    return newName;
  };
  const withKeys = <T>(map: ReadonlyMap<string, T>, keyOf = renamed): Map<string, T> =>
    new Map([...map].map(([key, value]) => [keyOf(key), value]));
  const renamedPartition = (partitionName: string) => {
    const at = partitionName.lastIndexOf('-');
    return renamed(partitionName.slice(0, at)) + partitionName.slice(at);
  };
  const groups = [...cluster.groups].map(
    ([group, offsets]) =>
      [renamed(group), offsets.map((offset) => ({ ...offset, topic: renamed(offset.topic) }))] as const,
  );
  const { earliest, latest } = cluster.offsets;
  return {
    ...cluster,
    topics: withKeys(cluster.topics),
    topicConfigs: withKeys(cluster.topicConfigs),
    reassignments: withKeys(cluster.reassignments, renamedPartition),
    groups: new Map(groups),
    offsets: { earliest: withKeys(earliest, renamedPartition), latest: withKeys(latest, renamedPartition) },
    logDirs: new Map(
      [...cluster.logDirs]
        .sort(([one], [other]) => one - other)
        .map(([id, dirs]) => [
          id,
          dirs.map(({ hasFailed, sizes }, index) => ({
            path: `/var/kafka/data-${id}${index > 0 ? `-${index + 1}` : ''}`,
            hasFailed,
            sizes: withKeys(sizes, renamedPartition),
          })),
        ]),
    ),
    control: { ...cluster.control, clusterId: undefined },
  };
}

function nameForNumber(number: number, length: number): string {
  let name = '';
  for (let rest = number; name.length < length; rest = Math.floor(rest / characters.length))
    name = characters[rest % characters.length]! + name;
  return name;
}
