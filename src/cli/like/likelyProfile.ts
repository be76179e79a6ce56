import { apiVersions } from '../../profiles/apiVersions';
import { configCatalog } from '../../profiles/configs/configCatalog';
import { type PrintedElr, printedElr } from '../../profiles/printedElr';
import type { ProfileId } from '../../profiles/profile';
import { profiles } from '../../profiles/profiles';
import { apiKeys } from '../../protocol/apiKeys';
import { isMissingInSomeTopic } from './plan';
import type { SavedCluster } from './savedCluster';

/** From the earliest to the latest. */
const elrColumns: readonly PrintedElr[] = ['absent', 'not-available', 'shown'];
/** Settings that a broker has only with ZooKeeper, or only with KRaft. They show the cluster's mode. */
const modeSettings = ['zookeeper.connect', 'process.roles'];

/**
 * The profile that is most similar to the cluster. The criteria, in this order: the same mode (if known), the same
 * printed columns, the same settings. For a running cluster, the API versions decide.
 */
export function likelyProfile(cluster: SavedCluster): ProfileId {
  const { brokers, elr, settingNames } = cluster;
  const staticNames = new Set([...brokers.values()].flatMap(({ fixed }) => [...(fixed?.keys() ?? [])]));
  const foundSettings = modeSettings.filter((name) => staticNames.has(name));
  const distance = (id: ProfileId) => {
    if (cluster.apiVersions) return requestDistance(cluster.apiVersions, id);
    const isOtherMode =
      foundSettings.length > 0 && !foundSettings.some((name) => name in profiles[id].serverProperties);
    const columns = Math.abs(elrColumns.indexOf(printedElr[id]) - elrColumns.indexOf(elr));
    const { topic, broker } = configCatalog(id);
    const unknownSettings = [...settingNames].filter((name) => !topic.has(name) && !broker.has(name)).length;
    const missingDefaults = profiles[id].initialDefaultBrokerConfigs.filter((name) =>
      isMissingInSomeTopic(cluster, name),
    ).length;
    // With --all, a broker prints every setting of its release.
    const missingSettings =
      staticNames.size === 0
        ? 0
        : [...broker.values()].filter(({ name, isInternal }) => !isInternal && !settingNames.has(name)).length;
    return (isOtherMode ? 1e6 : 0) + columns * 1e4 + (unknownSettings + missingSettings) * 10 + missingDefaults;
  };
  const ids = Object.keys(profiles) as ProfileId[];
  return ids.reduce((best, id) => (distance(id) <= distance(best) ? id : best));
}

/**
 * How much the requests of a running cluster differ from those of a profile; 0 if they are the same. Only KRaft offers
 * DescribeQuorum, and the mode matters more than all versions.
 * @param offered the highest version of each request, by its key
 */
export function requestDistance(offered: ReadonlyMap<number, number>, id: ProfileId): number {
  const profileVersions = new Map(
    apiVersions(id).flatMap(({ key, range }) => (range ? [[key, range.max] as const] : [])),
  );
  let distance = offered.has(apiKeys.DescribeQuorum) === profileVersions.has(apiKeys.DescribeQuorum) ? 0 : 1e6;
  for (const key of new Set([...offered.keys(), ...profileVersions.keys()]))
    distance += Math.abs((offered.get(key) ?? -1) - (profileVersions.get(key) ?? -1));
  return distance;
}
