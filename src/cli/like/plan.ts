import { checkServerProperties } from '../../cluster/configs/checkServerProperties';
import { filled } from '../../cluster/newNodes';
import type { PlannedBroker } from '../../model/clusterPlan';
import { configCatalog } from '../../profiles/configs/configCatalog';
import { type PrintedElr, printedElr } from '../../profiles/printedElr';
import type { Profile, ProfileId } from '../../profiles/profile';
import { profiles } from '../../profiles/profiles';
import type { SavedCluster } from './savedCluster';

type Lines = Readonly<Record<string, string>>;

/** From the earliest to the latest. */
const elrColumns: readonly PrintedElr[] = ['absent', 'not-available', 'shown'];
/** Settings that a broker has only with ZooKeeper, or only with KRaft. They show the cluster's mode. */
const modeSigns = ['zookeeper.connect', 'process.roles'];

/**
 * The profile that is most like the cluster: of the same mode if the text tells it, then the one that prints the same
 * columns, then the one that knows its settings.
 */
export function likelyProfile(cluster: SavedCluster): ProfileId {
  const { brokers, elr, settingNames } = cluster;
  const lines = new Set([...brokers.values()].flatMap(({ fixed }) => [...(fixed?.keys() ?? [])]));
  const signs = modeSigns.filter((name) => lines.has(name));
  const distance = (id: ProfileId) => {
    const isOtherMode = signs.length > 0 && !signs.some((name) => name in profiles[id].serverProperties);
    const columns = Math.abs(elrColumns.indexOf(printedElr[id]) - elrColumns.indexOf(elr));
    const { topic, broker } = configCatalog(id);
    const unknown = [...settingNames].filter((name) => !topic.has(name) && !broker.has(name)).length;
    const unseen = profiles[id].initialDefaultBrokerConfigs.filter((name) => isUnseen(cluster, name)).length;
    return (isOtherMode ? 1e6 : 0) + columns * 1e4 + unknown * 10 + unseen;
  };
  const ids = Object.keys(profiles) as ProfileId[];
  return ids.reduce((best, id) => (distance(id) <= distance(best) ? id : best));
}

/**
 * Lines of a server.properties that every copy has of its own: addresses, directories, roles, and everything that names
 * a class or a secret.
 */
const ownLine = new RegExp(
  [
    /^(?:broker\.id|node\.id|process\.roles|super\.users|log\.dirs?)$/,
    /^(?:zookeeper|controller\.quorum|security|sasl|password|principal|remote\.log)\./,
    /listener|ssl\.|\.class(?:es|\.name)?$|reporters$|protocol\.version$/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

/** The brokers of the copy by id, with the lines of their server.properties as far as the text tells them. */
export function plannedBrokers(profile: Profile, cluster: SavedCluster): readonly PlannedBroker[] {
  const ids = new Set(cluster.brokers.keys());
  for (const { partitions } of cluster.topics.values())
    for (const { replicas } of partitions.values()) for (const id of replicas) ids.add(id);
  const described = [...cluster.brokers.values()].flatMap(({ fixed }) => (fixed ? [fixed] : []));
  const [first, ...others] = described;
  // A broker that did not answer has the lines that all others share.
  const shared = new Map(
    [...(first ?? [])].filter(([name, value]) => others.every((each) => each.get(name) === value)),
  );
  const accepts = lineCheck(profile);
  return [...ids]
    .sort((one, other) => one - other)
    .map((id) => {
      const lines = first ? (cluster.brokers.get(id)?.fixed ?? shared) : undefined;
      return { id, properties: lines ? withLines(profile, lines, accepts) : withoutUnseen(profile, cluster) };
    });
}

function withLines(
  { serverProperties }: Profile,
  lines: ReadonlyMap<string, string>,
  accepts: (name: string, value: string) => boolean,
): Lines {
  const own = Object.entries(serverProperties).filter(([name]) => ownLine.test(name));
  return Object.fromEntries([...own, ...[...lines].filter(([name, value]) => accepts(name, value))]);
}

/** Whether a broker of this release starts with a line: checked once for each value. */
function lineCheck(profile: Profile): (name: string, value: string) => boolean {
  const catalog = configCatalog(profile.id);
  const base = filled(profile.serverProperties, { id: 1, port: 9092 }, '');
  const known = new Map<string, boolean>();
  return (name, value) => {
    const line = `${name}=${value}`;
    let accepted = known.get(line);
    if (accepted === undefined) {
      const properties = new Map(Object.entries({ ...base, [name]: value }));
      accepted =
        !ownLine.test(name) && catalog.broker.has(name) && checkServerProperties(catalog, properties) === undefined;
      known.set(line, accepted);
    }
    return accepted;
  };
}

/** The release's own lines, without those that `kafka-topics --describe` would have shown with every topic. */
function withoutUnseen({ id, serverProperties }: Profile, cluster: SavedCluster): Lines {
  const unseen = new Set(
    [...configCatalog(id).topic.values()]
      .filter(({ name }) => isUnseen(cluster, name))
      .map(({ brokerName }) => brokerName),
  );
  return Object.fromEntries(Object.entries(serverProperties).filter(([name]) => !unseen.has(name)));
}

/** Whether some topic was described without this setting: then no broker gives it to all topics. */
export function isUnseen({ topics }: SavedCluster, name: string): boolean {
  for (const { shownConfigs } of topics.values()) if (shownConfigs && !shownConfigs.has(name)) return true;
  return false;
}
