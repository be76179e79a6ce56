import { noLeader } from '../../../sim/model/cluster';
import type { FactState } from '../../../sim/model/knowledge';
import { logDirsOf } from '../../../sim/model/logDirs';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { isListedByZooKeeper, type SavedCluster } from './savedCluster';

const authorizerName = 'authorizer.class.name';

/**
 * The output of `kafka-topics --describe --topic orders` looks like that of a cluster with one topic. So the list is
 * read only if the command is visible, or if another tool has printed the same topics. An authorizer hides topics from
 * every tool but kafka-log-dirs.
 */
export function topicListState(cluster: SavedCluster, runningIds: readonly number[]): FactState {
  const { topics, topicFilters, completeLists, topicConfigs, logDirs, offsets, reassignments } = cluster;
  const isKnownComplete = completeLists.has('topics');
  if (topicFilters.size > 0 && !isKnownComplete) return 'missing';
  if (!cluster.apiVersions && [...topics.values()].some(({ partitionCount }) => partitionCount === undefined))
    return 'missing';
  const topicOf = (partition: string) => partition.slice(0, partition.lastIndexOf('-'));
  const inLogDirs = new Set<string>();
  for (const dirs of logDirs.values()) {
    for (const { sizes } of dirs) for (const partition of sizes.keys()) inLogDirs.add(topicOf(partition));
  }
  const otherLists = [inLogDirs, new Set(topicConfigs.keys()), new Set([...offsets.latest.keys()].map(topicOf))];
  const mentioned = [...otherLists.flatMap((names) => [...names]), ...[...reassignments.keys()].map(topicOf)];
  if (mentioned.some((name) => !topics.has(name))) return 'missing';
  if (hasAllLogDirs(cluster, runningIds) && listsAllReplicas(cluster)) return 'read';
  if (mayHideTopics(cluster)) return 'assumed';
  if (isKnownComplete || cluster.apiVersions) return 'read';
  // A user who describes one topic often saves its settings or offsets too, so these confirm only a list with the
  // offsets topic.
  const hasOwnTopics = topics.has(offsetsTopic) && topics.size > 1;
  return hasOwnTopics && otherLists.some((names) => names.size === topics.size) ? 'read' : 'assumed';
}

/** Whether the brokers' settings show an authorizer, or lack its line. A listing of ZooKeeper passes no authorizer. */
function mayHideTopics(cluster: SavedCluster): boolean {
  const mayHaveAuthorizer = [...cluster.brokers.values()].some(
    ({ staticConfigs, printedNames }) =>
      staticConfigs?.get(authorizerName) || printedNames?.has(authorizerName) === false,
  );
  return mayHaveAuthorizer && !isListedByZooKeeper(cluster);
}

/** Whether the source has every directory of these brokers, with its state and without a filter. */
export function hasAllLogDirs({ brokers, logDirs, hasPartialLogDirs }: SavedCluster, ids: readonly number[]): boolean {
  const hasAll = (id: number) => {
    const properties = Object.fromEntries(brokers.get(id)?.staticConfigs ?? []);
    return (logDirs.get(id)?.length ?? 0) >= logDirsOf({ properties }).length;
  };
  return !hasPartialLogDirs && ids.length > 0 && ids.every(hasAll);
}

/** Without its command, only a missing replica shows that the output of kafka-log-dirs was filtered. */
function listsAllReplicas({ topics, logDirs }: SavedCluster): boolean {
  for (const [name, { partitions, isMarkedForDeletion }] of topics) {
    for (const [number, { leader, isr }] of partitions) {
      if (isMarkedForDeletion || leader === noLeader) continue;
      const isListedOn = (id: number) => logDirs.get(id)?.some(({ sizes }) => sizes.has(`${name}-${number}`));
      if (!isr.every(isListedOn)) return false;
    }
  }
  return true;
}
