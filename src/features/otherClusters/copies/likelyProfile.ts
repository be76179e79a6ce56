import { apiVersions } from '../../../base/profiles/apiVersions';
import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import { isReadByBroker } from '../../../base/profiles/configs/pluginConfigs';
import { type PrintedElr, printedElr } from '../../../base/profiles/printedElr';
import type { ProfileId } from '../../../base/profiles/profile';
import { defaultProfileId, profiles } from '../../../base/profiles/profiles';
import { apiKeys } from '../../../base/protocol/apiKeys';
import { checkTopicConfigs } from '../../../sim/cluster/configs/checkTopicConfigs';
import { areBrokerConfigsComplete, isMissingInSomeTopic } from './plan';
import type { SavedCluster } from './savedCluster';

/** How `kafka-topics --describe` prints the ELR (eligible leader replicas), from the oldest release to the newest. */
const elrColumns: readonly PrintedElr[] = ['absent', 'not-available', 'shown'];
/** How much each kind of difference adds to the distance between a cluster and a profile. The nearest profile wins. */
const weights = { mode: 1e6, format: 1e5, elrColumn: 1e4, setting: 10 };
/** Settings that a broker has only with ZooKeeper, or only with KRaft. They show the cluster's mode. */
const modeSettings = ['zookeeper.connect', 'process.roles'];

/**
 * The profile that is most similar to the cluster. The criteria, in this order: the same mode (if known), the
 * topics' message formats, the same printed columns, the same settings. For a running cluster, only the API versions
 * decide. Of equally similar profiles, the default one wins, or else the newest.
 */
export function likelyProfile(cluster: SavedCluster): ProfileId {
  const distance = distanceFrom(cluster);
  const ids = Object.keys(profiles) as ProfileId[];
  return [...ids, defaultProfileId].reduce((best, id) => (distance(id) <= distance(best) ? id : best));
}

/** Whether the source shows this release: it has exactly the release's API versions, or exactly its settings. */
export function showsRelease(cluster: SavedCluster, id: ProfileId): boolean {
  if (cluster.apiVersions) return apiVersionDistance(cluster.apiVersions, id) === 0;
  return hasAllSettings(cluster) && distanceFrom(cluster)(id) < weights.setting;
}

const formatSetting = 'message.format.version';

/** Whether a topic's setting names a message format of a later release. A topic with it would refuse every change. */
export function isUnknownFormat(id: ProfileId, name: string, value: string): boolean {
  if (name !== formatSetting) return false;
  const catalog = configCatalog(id);
  return catalog.topic.has(name) && checkTopicConfigs(catalog, new Map([[name, value]])) !== undefined;
}

function hasAllSettings(cluster: SavedCluster): boolean {
  return [...cluster.brokers.keys()].some((id) => areBrokerConfigsComplete(cluster, [id]));
}

function distanceFrom(cluster: SavedCluster): (id: ProfileId) => number {
  const { brokers, printedElr: elr, settingNames, hiddenNames, topics, topicConfigs } = cluster;
  const ofTopics = [
    ...topicConfigs.values(),
    ...[...topics.values()].map(({ nonDefaultConfigs }) => nonDefaultConfigs),
  ];
  const formats = [...new Set(ofTopics.flatMap((configs) => configs?.get(formatSetting) ?? []))];
  const staticNames = new Set([...brokers.values()].flatMap(({ staticConfigs }) => [...(staticConfigs?.keys() ?? [])]));
  // Only KRaft has voters.
  const foundModeSettings = cluster.controllerPlan.voters
    ? ['process.roles']
    : modeSettings.filter((name) => staticNames.has(name));
  return (id) => {
    if (cluster.apiVersions) return apiVersionDistance(cluster.apiVersions, id);
    const isOtherMode =
      foundModeSettings.length > 0 && !foundModeSettings.some((name) => name in profiles[id].serverProperties);
    const columns = Math.abs(elrColumns.indexOf(printedElr[id]) - elrColumns.indexOf(elr));
    const { topic, broker, dynamicOnlyBroker } = configCatalog(id);
    // A broker also prints the lines for its listeners and plugins. It hides the values of those that it does not know.
    const unknownSettings = [...settingNames].filter(
      (name) =>
        !hiddenNames.has(name) && !topic.has(name) && !dynamicOnlyBroker.has(name) && !isReadByBroker(name, broker),
    ).length;
    // A new cluster of this profile sets these defaults for all brokers, so every topic would show them.
    const missingDefaults = profiles[id].initialDefaultBrokerConfigs.filter((name) =>
      isMissingInSomeTopic(cluster, name),
    ).length;
    // Static settings are known only from `kafka-configs --describe --all`, which prints every setting of the release.
    const missingSettings = hasAllSettings(cluster)
      ? [...broker.values()].filter(({ name, isInternal }) => !isInternal && !settingNames.has(name)).length
      : 0;
    const settings = (unknownSettings + missingSettings) * weights.setting + missingDefaults;
    const format = formats.some((value) => isUnknownFormat(id, formatSetting, value)) ? weights.format : 0;
    return (isOtherMode ? weights.mode : 0) + format + columns * weights.elrColumn + settings;
  };
}

/**
 * How much the API versions of a running cluster differ from those of a profile; 0 if they are the same. Another mode
 * counts more than all versions. DescribeQuorum shows the mode, because only KRaft offers it.
 * @param offered the cluster's highest version of each request, by API key
 */
export function apiVersionDistance(offered: ReadonlyMap<number, number>, id: ProfileId): number {
  const profileVersions = new Map(
    apiVersions(id).flatMap(({ key, range }) => (range ? [[key, range.max] as const] : [])),
  );
  let distance = offered.has(apiKeys.DescribeQuorum) === profileVersions.has(apiKeys.DescribeQuorum) ? 0 : weights.mode;
  // A request that is not offered counts as version -1.
  for (const key of new Set([...offered.keys(), ...profileVersions.keys()]))
    distance += Math.abs((offered.get(key) ?? -1) - (profileVersions.get(key) ?? -1));
  return distance;
}
