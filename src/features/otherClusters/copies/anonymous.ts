import { isInternalTopic } from '../../../sim/model/topicNames';
import { copiedCordon, cordonSetting } from './plan';
import type { SavedBroker, SavedCluster } from './savedCluster';

/** The digits of the new names. Letters come first, so that the names in a small cluster have only letters. */
const characters = 'abcdefghijklmnopqrstuvwxyz0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_-';

/**
 * Replaces the names of topics and groups with meaningless names of the same length. A name gets the same replacement
 * everywhere. Internal topics keep their names. Log directories get neutral paths. The cluster's id is removed. Hosts
 * in the brokers' settings stay, because `kafka-lab init --like` never copies settings with addresses.
 */
export function anonymize(cluster: SavedCluster): SavedCluster {
  const names = new Map<string, string>();
  const countByLength = new Map<number, number>();
  const renamed = (name: string): string => {
    if (isInternalTopic(name)) return name;
    let newName = names.get(name);
    if (newName === undefined) {
      const number = countByLength.get(name.length) ?? 0;
      countByLength.set(name.length, number + 1);
      newName = nameForNumber(number, name.length);
      names.set(name, newName);
    }
    return newName;
  };
  const renameKeys = <T>(map: ReadonlyMap<string, T>, keyOf = renamed): Map<string, T> =>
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
    topics: renameKeys(cluster.topics),
    topicConfigs: renameKeys(cluster.topicConfigs),
    reassignments: renameKeys(cluster.reassignments, renamedPartition),
    groups: new Map(groups),
    offsets: { earliest: renameKeys(earliest, renamedPartition), latest: renameKeys(latest, renamedPartition) },
    logDirs: new Map(
      [...cluster.logDirs]
        .sort(([one], [other]) => one - other)
        .map(([id, dirs]) => [
          id,
          dirs.map((dir, index) => ({
            ...dir,
            path: neutralPath(id, index),
            sizes: renameKeys(dir.sizes, renamedPartition),
          })),
        ]),
    ),
    brokers: new Map([...cluster.brokers].map(([id, broker]) => [id, withNeutralCordons(cluster, id, broker)])),
    controllerPlan: { ...cluster.controllerPlan, clusterId: undefined },
  };
}

function neutralPath(brokerId: number, index: number): string {
  return `/var/kafka/data-${brokerId}${index > 0 ? `-${index + 1}` : ''}`;
}

/** A cordon of an unknown directory keeps its path. The copy leaves it out. */
function withNeutralCordons(cluster: SavedCluster, id: number, broker: SavedBroker): SavedBroker {
  const paths = cluster.logDirs.get(id)?.map(({ path }) => path) ?? [];
  const renamed = (configs: Map<string, string>) => {
    const dirs = copiedCordon(cluster, id, configs.get(cordonSetting))?.split(',');
    const value = dirs?.map((dir) => (paths.includes(dir) ? neutralPath(id, paths.indexOf(dir)) : dir)).join();
    return value === undefined ? configs : new Map([...configs, [cordonSetting, value]]);
  };
  const { dynamicConfigs, staticConfigs } = broker;
  return {
    ...broker,
    dynamicConfigs: renamed(dynamicConfigs),
    ...(staticConfigs && { staticConfigs: renamed(staticConfigs) }),
  };
}

/** Writes a number with `characters` as its digits. For length 3, the names are "aaa", "aab", and so on. */
function nameForNumber(number: number, length: number): string {
  let name = '';
  for (let rest = number; name.length < length; rest = Math.floor(rest / characters.length))
    name = characters[rest % characters.length]! + name;
  return name;
}
