import type { Change } from '../../../../base/text/phrase';
import { hasActiveLeader } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import { uncleanElectionEnabled } from '../../../../sim/model/effectiveConfig';
import { servingBrokerIds } from '../../../../sim/model/liveness';
import { emptyLog } from '../../../../sim/model/log';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import type { ClusterView } from '../../../../sim/model/turn';
import { commonEndOffset } from '../../../../sim/rules/lineage';

/**
 * A partition that may lose records by a change, because a replica that lacks some leads it or can be elected. The
 * users' topics come first. It also doubts some harmless changes, so only a trial may warn of a loss.
 */
export function partitionAtRisk(view: ClusterView, change: Change): Partition | undefined {
  const keepsLeaders = change === 'recovery' && view.faults().length === 0 && view.controller.isAvailable(view);
  const steadyIds = keepsLeaders ? servingBrokerIds(view) : new Set<number>();
  // A command that waits because of --after can end any leader, and take the records of any replica.
  const isAtRisk =
    view.pendingActions().length > 0
      ? (each: Partition) => [...view.replicaLogs(each).values()].some(({ endOffset }) => endOffset > 0)
      : (each: Partition) => lacksRecords(view, each, possibleLeaders(view, each, steadyIds));
  const topics = view.topics().filter(({ deleting }) => !deleting);
  topics.sort((one, other) => Number(isInternalTopic(one.name)) - Number(isInternalTopic(other.name)));
  for (const topic of topics) {
    const found = view.partitions(topic).find(isAtRisk);
    if (found) return found;
  }
  return undefined;
}

function possibleLeaders(view: ClusterView, partition: Partition, steadyIds: ReadonlySet<number>): readonly number[] {
  const { topic, leader, replicas, isr, elr, lastKnownElr } = partition;
  // Only a preferred election replaces a healthy leader.
  if (steadyIds.has(leader) && hasActiveLeader(view, partition))
    return isr.filter((id) => id === leader || id === replicas[0]);
  const eligible = [...isr, ...elr, ...lastKnownElr];
  return eligible.length === 0 || uncleanElectionEnabled(view, topic) ? replicas : eligible;
}

function lacksRecords(view: ClusterView, partition: Partition, ids: readonly number[]): boolean {
  const logs = view.replicaLogs(partition);
  return ids.some((id) =>
    [...logs.values()].some((other) => commonEndOffset(logs.get(id) ?? emptyLog(id), other) < other.endOffset),
  );
}
