import type { Profile } from '../../../base/profiles/profile';
import { plainText } from '../../../base/profiles/settingValues';
import { controllerOf } from '../../../sim/cluster/controllers';
import { type FactState, type Knowledge, throttledReplicasConfigs } from '../../../sim/model/knowledge';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { unseenTargets } from './currentState';
import { dirCapacitiesOf } from './disks';
import { showsRelease } from './likelyProfile';
import { controllersBesideBrokers } from './machines';
import { areBrokerConfigsComplete, brokersWithRole, configuredVoters, knownVoters } from './plan';
import type { Gap, SavedCluster, SavedTopic } from './savedCluster';
import { hasAllLogDirs, topicListState } from './topicList';

/** The nodes of a copy, and what the user has said about them with the options of `init`. */
export interface CopiedNodes {
  readonly profile: Profile;
  readonly brokerIds: readonly number[];
  readonly deadIds: readonly number[];
  /** The original's KRaft voters; undefined if the copy has other voters. */
  readonly voters: readonly number[] | undefined;
  readonly choice: UserChoice;
}

/** What the user has chosen with the options of `init`. */
export interface UserChoice {
  readonly hasProfile: boolean;
  /** `--combined`, or `--controllers` for separate ones. */
  readonly controllers: 'combined' | 'separate' | undefined;
}

const minIsrName = 'min.insync.replicas';
const uncleanName = 'unclean.leader.election.enable';

const readOrAssumed = (isRead: boolean): FactState => (isRead ? 'read' : 'assumed');
const readOrMissing = (isRead: boolean): FactState => (isRead ? 'read' : 'missing');

/** Decides for each kind of fact whether a copy has read it, assumes it or lacks it. */
export function knowledgeAbout(cluster: SavedCluster, nodes: CopiedNodes): Knowledge {
  const { brokerIds, deadIds } = nodes;
  const runningIds = brokerIds.filter((id) => !deadIds.includes(id));
  const topics = [...cluster.topics.values()];
  const hasAllBrokerConfigs = areBrokerConfigsComplete(cluster, runningIds);
  // A topic's line shows a setting that is not Kafka's default. But with --zookeeper or an old tool it does not show
  // the brokers' values, so a setting that is not shown is known only together with the brokers' settings.
  const isUncleanElectionKnown = ([topic, { nonDefaultConfigs }]: [string, SavedTopic]) =>
    [nonDefaultConfigs, cluster.topicConfigs.get(topic)].some(
      (configs) => configs !== undefined && (hasAllBrokerConfigs || configs.has(uncleanName)),
    );
  const minIsrValues = brokerMinIsrValues(cluster, nodes.profile);
  const hasMixedMinIsr = minIsrValues.size > 1;
  // A topic's line has the topic's own value, or that of the one broker that answered. Another broker can lead.
  const isMinIsrKnown = ([topic, { nonDefaultConfigs }]: [string, SavedTopic]) => {
    const [overrides, shown] = [cluster.topicConfigs.get(topic), nonDefaultConfigs?.get(minIsrName)];
    if (!hasAllBrokerConfigs) return nonDefaultConfigs !== undefined && overrides?.has(minIsrName) === true;
    if (overrides) return true;
    return nonDefaultConfigs !== undefined && !(hasMixedMinIsr && shown !== undefined && minIsrValues.has(shown));
  };
  const targets = unseenTargets(cluster);
  // Only kafka-topics prints "Configs:". It also asks the controller for the reassignments, and prints them.
  const isFromKafkaTopics = !cluster.apiVersions && topics.every(({ nonDefaultConfigs }) => nonDefaultConfigs);
  const hasGap = (...parts: readonly Gap['part'][]) =>
    [...cluster.gaps.values()].some(({ part }) => parts.includes(part));
  const hasRack = (id: number) => cluster.racks.has(id) || areBrokerConfigsComplete(cluster, [id]);
  const hasConfigs = ([topic, { nonDefaultConfigs }]: [string, SavedTopic]) =>
    nonDefaultConfigs !== undefined || cluster.topicConfigs.has(topic);
  const topicList = topicListState(cluster, runningIds);
  const dirCapacities = dirCapacitiesOf(cluster);
  return {
    facts: {
      wholeSource: readOrMissing(
        cluster.unreadLines.length === 0 && [...cluster.gaps.values()].every(({ isIrrelevant }) => isIrrelevant),
      ),
      release: readOrAssumed(nodes.choice.hasProfile || showsRelease(cluster, nodes.profile.id)),
      topics: hasGap('whole topics') ? 'missing' : topicList,
      brokers: readOrAssumed(isTrueForAll(runningIds, (id) => hasAnswered(cluster, id))),
      settings: readOrAssumed(hasAllBrokerConfigs && [...cluster.topics].every(hasConfigs)),
      minIsr: readOrAssumed([...cluster.topics].every(isMinIsrKnown)),
      uncleanElection: readOrAssumed([...cluster.topics].every(isUncleanElectionKnown)),
      ...controllerStates(cluster, nodes, runningIds),
      activeController: readOrAssumed(
        cluster.controllerPlan.activeId !== undefined && nodes.choice.controllers === undefined,
      ),
      reassignments: readOrMissing(isFromKafkaTopics || cluster.completeLists.has('reassignments')),
      throttles: readOrMissing(
        throttledSides(cluster).every((side) => hasAllBrokerConfigs && showsRate(cluster, side)),
      ),
      racks: readOrMissing(brokerIds.every(hasRack) || (hasAllBrokerConfigs && !usesRacks(cluster))),
      logDirs: readOrMissing(hasAllLogDirs(cluster, runningIds)),
      offsets: readOrMissing(cluster.offsets.latest.size > 0 && !hasGap('offsets of topics')),
      groups: readOrMissing(
        hasAllGroups(cluster, topicList) && !hasGap('offsets of groups', 'settings, logs and groups of brokers'),
      ),
    },
    absentBrokers: deadIds.filter((id) => brokerIds.includes(id)),
    ...(targets.length > 0 && { unseenTargets: targets }),
    ...(cluster.staleBrokers.length > 0 && { staleBrokers: cluster.staleBrokers }),
    ...controllersBesideBrokers(cluster),
    ...(dirCapacities.size > 0 && { dirCapacities: Object.fromEntries(dirCapacities) }),
  };
}

/** The values of min.insync.replicas that are in effect on the brokers whose settings are known. */
function brokerMinIsrValues({ brokers, defaultConfigs }: SavedCluster, { defaults }: Profile): ReadonlySet<string> {
  const values = new Set<string>();
  for (const { dynamicConfigs, staticConfigs } of brokers.values()) {
    if (!staticConfigs) continue;
    const source = [dynamicConfigs, defaultConfigs, staticConfigs].find((configs) => configs.has(minIsrName));
    values.add(plainText(minIsrName, source?.get(minIsrName) ?? defaults[minIsrName]!));
  }
  return values;
}

/** The names of the settings in which a topic lists throttled replicas. */
function throttledSides({ topics, topicConfigs }: SavedCluster): readonly string[] {
  const all = [...topicConfigs.values(), ...[...topics.values()].map(({ nonDefaultConfigs }) => nonDefaultConfigs)];
  return throttledReplicasConfigs.filter((name) => all.some((configs) => configs?.get(name)));
}

/** A rate has a line only if it is set. So a text without that line may have lost it. */
function showsRate({ hiddenNames, apiVersions, defaultConfigs, brokers }: SavedCluster, side: string): boolean {
  const name = side.replace(/replicas$/, 'rate');
  if (hiddenNames.has(name)) return false;
  const sources = [defaultConfigs, ...[...brokers.values()].map(({ dynamicConfigs }) => dynamicConfigs)];
  return apiVersions !== undefined || sources.some((configs) => configs.has(name));
}

/** False for an empty list: if no broker runs, nothing was read from brokers. */
function isTrueForAll(ids: readonly number[], isTrue: (id: number) => boolean): boolean {
  return ids.length > 0 && ids.every(isTrue);
}

/** A broker that a metadata response lists may still be out of the clients' reach. */
function hasAnswered({ brokers, logDirs }: SavedCluster, id: number): boolean {
  return brokers.get(id)?.staticConfigs !== undefined || logDirs.has(id);
}

function usesRacks({ racks, brokers }: SavedCluster): boolean {
  return (
    [...racks.values()].some(Boolean) || [...brokers.values()].some((each) => each.staticConfigs?.has('broker.rack'))
  );
}

/** A cluster without the offsets topic has no groups. Without a visible command, saved groups count as all groups. */
function hasAllGroups(cluster: SavedCluster, topicList: FactState): boolean {
  if (cluster.completeLists.has('groups') || cluster.groups.size > 0) return true;
  return topicList === 'read' && !cluster.topics.has(offsetsTopic);
}

function controllerStates(
  cluster: SavedCluster,
  { profile, brokerIds, voters, choice }: CopiedNodes,
  runningIds: readonly number[],
): Pick<Knowledge['facts'], 'controllerRoles' | 'quorum'> {
  const both = (state: FactState) => ({ controllerRoles: state, quorum: state });
  const combinedIds = brokersWithRole(cluster, 'controller');
  const withRoles = brokersWithRole(cluster, 'broker');
  const savedVoters = cluster.controllerPlan.voters;
  const showsKraft = withRoles.length > 0 || savedVoters !== undefined;
  const showsZooKeeper =
    !showsKraft &&
    ([...cluster.brokers.values()].some(({ staticConfigs }) => staticConfigs?.has('zookeeper.connect')) ||
      (cluster.apiVersions !== undefined && cluster.controllerPlan.activeId !== undefined));
  if (!controllerOf(profile).quorum.brokersUseKraft)
    return both(readOrAssumed(showsZooKeeper || (choice.hasProfile && !showsKraft)));
  if (showsZooKeeper) return both('assumed');
  const areAllCombined = runningIds.every((id) => combinedIds.includes(id) || savedVoters?.includes(id));
  const isNoneCombined = combinedIds.length === 0 && !savedVoters?.some((id) => brokerIds.includes(id));
  // A voter can lag although its broker answers, so only the output of kafka-metadata-quorum shows a healthy quorum.
  const hasAllRows = cluster.hasVoterStates && !lacksVoter(cluster);
  const showsLag = hasAllRows || cluster.areVotersCaughtUp;
  if (choice.controllers === 'combined') {
    const hasOtherVoters = knownVoters(cluster)?.some((id) => !brokerIds.includes(id)) === true;
    const areRolesKnown = !showsKraft || (areAllCombined && !hasOtherVoters);
    return { controllerRoles: readOrAssumed(areRolesKnown), quorum: readOrAssumed(areRolesKnown && showsLag) };
  }
  if (choice.controllers === 'separate') return { controllerRoles: readOrAssumed(isNoneCombined), quorum: 'assumed' };
  const hasAllVoters = knownVoters(cluster) !== undefined;
  return {
    controllerRoles: readOrAssumed(hasAllVoters || isTrueForAll(runningIds, (id) => withRoles.includes(id))),
    // --status shows neither a voter that has just died nor the lag of an observer. A dead broker is missed anyway.
    quorum: readOrAssumed(hasAllVoters && (hasAllRows || (showsLag && haveSameIds(voters!, brokerIds)))),
  };
}

function haveSameIds(ids: readonly number[], otherIds: readonly number[]): boolean {
  return ids.length === otherIds.length && ids.every((id) => otherIds.includes(id));
}

/** Whether the quorum's table lacks a row. The brokers of a dynamic quorum may still list voters that have left. */
function lacksVoter(cluster: SavedCluster): boolean {
  const { voters = [], features } = cluster.controllerPlan;
  return !features?.['kraft.version'] && configuredVoters(cluster)?.some((id) => !voters.includes(id)) === true;
}
