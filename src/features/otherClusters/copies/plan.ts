import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { Profile } from '../../../base/profiles/profile';
import { plainText, settingValue } from '../../../base/profiles/settingValues';
import { checkServerProperties } from '../../../sim/cluster/configs/checkServerProperties';
import { controllerOf } from '../../../sim/cluster/controllers';
import { fillPlaceholders } from '../../../sim/cluster/newNodes';
import { noLeader } from '../../../sim/model/cluster';
import type { ControllerPlan, PlannedBroker } from '../../../sim/model/clusterPlan';
import { reportedDir } from '../../../sim/model/logDirs';
import type { SavedCluster } from './savedCluster';

// `kafka-lab init --like` creates a simulated cluster (the copy) from a real cluster (the original). This file plans
// the nodes of the copy. A SavedCluster describes the original. It comes from saved tool output or a running cluster.

type Properties = Readonly<Record<string, string>>;

const neverCopied = new RegExp(
  [
    /^(?:broker\.id|node\.id|process\.roles|super\.users|(?:metadata\.|cordoned\.)?log\.dirs?)$/,
    /^(?:advertised\.)?(?:host\.name|port)$/,
    /^(?:zookeeper(?!\.session\.timeout)|security|sasl|principal|remote\.log|config)\./,
    /^controller\.quorum\.(?:voters|bootstrap\.servers|auto\.join\.enable)$/,
    /listener|ssl\.|password|secret|master\.key|ip\.overrides|\.class(?:es|\.name)?$|reporters$|protocol\.version$/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

export const cordonSetting = 'cordoned.log.dirs';

/** A broker's value of cordoned.log.dirs for the copy; undefined if it names a directory that the copy lacks. */
export function copiedCordon({ logDirs }: SavedCluster, id: number, value: string | undefined): string | undefined {
  if (value === undefined) return undefined;
  const dirs = settingValue(cordonSetting, value).map(reportedDir);
  const isKnown = (dir: string) => dir === '*' || logDirs.get(id)?.some(({ path }) => path === dir);
  return dirs.every(isKnown) ? dirs.join() : undefined;
}

/** Whether `init --like` never copies this broker setting as it is, such as an address, directory, class or secret. */
export function isNeverCopied(name: string): boolean {
  return neverCopied.test(name);
}

/**
 * The lines that all known server.properties of the real brokers share, except broker.rack.
 * Undefined if no broker's server.properties is known.
 */
export function sharedProperties({ brokers }: SavedCluster): ReadonlyMap<string, string> | undefined {
  const [first, ...others] = [...brokers.values()].flatMap(({ staticConfigs }) =>
    staticConfigs ? [staticConfigs] : [],
  );
  const isShared = ([name, value]: [string, string]) =>
    name !== 'broker.rack' &&
    others.every((each) => each.has(name) && plainText(name, each.get(name)!) === plainText(name, value));
  return first && new Map([...first].filter(isShared));
}

/** Whether the whole server.properties of each of these brokers is known. */
export function areBrokerConfigsComplete(cluster: SavedCluster, ids: readonly number[]): boolean {
  const isComplete = (id: number) =>
    cluster.brokers.get(id)?.staticConfigs !== undefined && !cluster.brokersWithPartialConfigs.has(id);
  return ids.length > 0 && ids.every(isComplete);
}

/** The brokers whose process.roles is known and has this role, sorted by id. */
export function brokersWithRole({ brokers }: SavedCluster, role: 'broker' | 'controller'): readonly number[] {
  const hasRole = (id: number) => brokers.get(id)!.staticConfigs?.get('process.roles')?.includes(role);
  return [...brokers.keys()].filter(hasRole).sort((one, other) => one - other);
}

/** The ids of all KRaft voters, from the quorum or from controller.quorum.voters; undefined if unknown. */
export function knownVoters(cluster: SavedCluster): readonly number[] | undefined {
  return cluster.controllerPlan.voters ?? configuredVoters(cluster);
}

/** The ids in a broker's controller.quorum.voters; undefined if no broker has that setting. */
export function configuredVoters(cluster: SavedCluster): readonly number[] | undefined {
  const ids = configuredVoterAddresses(cluster).map(({ id }) => id);
  return ids.length > 0 ? [...new Set(ids)] : undefined;
}

/** The entries of controller.quorum.voters, from the first broker that has this setting. */
export function configuredVoterAddresses({ brokers }: SavedCluster): readonly { id: number; host: string }[] {
  for (const { staticConfigs } of brokers.values()) {
    const entries = [...(staticConfigs?.get('controller.quorum.voters') ?? '').matchAll(/(\d{1,10})@([^,\s]*)/g)];
    if (entries.length > 0)
      return entries.map(([, id, address]) => ({ id: Number(id), host: address!.replace(/:\d+$|[[\]]/g, '') }));
  }
  return [];
}

/**
 * The brokers of the copy, sorted by id, with the known lines of their server.properties.
 * @param assumedIds brokers that the source does not name
 */
export function plannedBrokers(
  profile: Profile,
  cluster: SavedCluster,
  assumedIds: readonly number[] = [],
): readonly PlannedBroker[] {
  const ids = new Set([...cluster.brokers.keys(), ...cluster.racks.keys(), ...assumedIds]);
  for (const { partitions } of cluster.topics.values())
    for (const { replicas } of partitions.values()) for (const id of replicas) ids.add(id);
  const shared = sharedProperties(cluster);
  const copyOf = createCopier(profile);
  const hasCordons = configCatalog(profile.id).broker.has(cordonSetting);
  const fallback = shared ? brokerProperties(profile, copyOf(shared)) : likelyProperties(profile, cluster);
  return [...ids]
    .sort((one, other) => one - other)
    .map((id) => {
      const staticConfigs = cluster.brokers.get(id)?.staticConfigs;
      const rack = cluster.racks.get(id);
      // Failed directories come last. The first directory has the metadata log, and a broker cannot run without it.
      const dirs = cluster.logDirs.get(id)?.toSorted((one, other) => Number(one.hasFailed) - Number(other.hasFailed));
      const cordon = hasCordons && copiedCordon(cluster, id, staticConfigs?.get(cordonSetting));
      const properties = {
        ...(staticConfigs ? brokerProperties(profile, copyOf(staticConfigs)) : fallback),
        ...(rack && { 'broker.rack': rack }),
        ...(dirs && { 'log.dirs': dirs.map(({ path }) => path).join() }),
        ...(cordon && { [cordonSetting]: cordon }),
      };
      return { id, properties };
    });
}

/**
 * The controllers of the copy. Clients cannot read the settings of KRaft controllers, so the controllers get the
 * brokers' settings.
 * @param keepsVoters whether the copy has the original's KRaft voters; false if the user has chosen the controllers
 */
export function plannedControllers(profile: Profile, cluster: SavedCluster, keepsVoters: boolean): ControllerPlan {
  // `activeId` is the original's active controller.
  const { activeId = noLeader, ...otherFields } = cluster.controllerPlan;
  const shared = sharedProperties(cluster) ?? new Map<string, string>();
  // The settings of a dynamic quorum name no voters. Brokers that are controllers too are the best guess then.
  const combinedIds = brokersWithRole(cluster, 'controller');
  const likelyVoters = knownVoters(cluster) ?? (combinedIds.length > 0 ? combinedIds : undefined);
  const isKraft = controllerOf(profile).quorum.brokersUseKraft;
  const voters = isKraft && keepsVoters ? likelyVoters : undefined;
  const canStayActive = isKraft ? voters?.includes(activeId) : cluster.brokers.has(activeId);
  return {
    ...otherFields,
    voters,
    activeId: canStayActive ? activeId : voters?.find((id) => cluster.brokers.has(id)),
    properties: createCopier(profile)(shared),
  };
}

/** A broker's server.properties: the profile's lines for settings that are never copied, and the copied settings. */
function brokerProperties({ serverProperties }: Profile, copied: Properties): Properties {
  const localSettings = Object.entries(serverProperties).filter(([name]) => neverCopied.test(name));
  return { ...Object.fromEntries(localSettings), ...copied };
}

/** Returns a function that selects the lines of a server.properties with which a broker of this release can start. */
function createCopier(profile: Profile): (staticConfigs: ReadonlyMap<string, string>) => Properties {
  const catalog = configCatalog(profile.id);
  // The lines are checked together with the profile's server.properties, filled in for an example broker.
  const base = Object.entries(fillPlaceholders(profile.serverProperties, { id: 1, port: 9092 }, /* voters */ ''));
  const cache = new Map<string, boolean>();
  const areAccepted = (lines: readonly (readonly [string, string])[]): boolean => {
    const key = JSON.stringify(lines);
    if (!cache.has(key)) cache.set(key, checkServerProperties(catalog, new Map([...base, ...lines])) === undefined);
    return cache.get(key)!;
  };
  return (staticConfigs) => {
    const lines = [...staticConfigs].filter(([name]) => !neverCopied.test(name) && catalog.broker.has(name));
    // Some values are valid only together, such as a timeout and its raised maximum.
    return Object.fromEntries(areAccepted(lines) ? lines : lines.filter((line) => areAccepted([line])));
  };
}

/**
 * The profile's server.properties, without settings that the real brokers evidently do not set. If they set them,
 * `kafka-topics --describe` would show them for every topic.
 */
function likelyProperties({ id, serverProperties }: Profile, cluster: SavedCluster): Properties {
  const unsetNames = new Set(
    [...configCatalog(id).topic.values()]
      .filter(({ name }) => isMissingInSomeTopic(cluster, name))
      .map(({ brokerConfigName }) => brokerConfigName),
  );
  return Object.fromEntries(Object.entries(serverProperties).filter(([name]) => !unsetNames.has(name)));
}

/** Whether `kafka-topics --describe` showed a topic without this setting. If so, the brokers do not set it either. */
export function isMissingInSomeTopic({ topics }: SavedCluster, name: string): boolean {
  for (const { nonDefaultConfigs: shownConfigs } of topics.values())
    if (shownConfigs && !shownConfigs.has(name)) return true;
  return false;
}
