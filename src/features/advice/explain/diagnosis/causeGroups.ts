import { byRules } from '../../../../base/orderedRules';
import { groupBy } from '../../../../base/protocol/perTopic';
import { partitionText } from '../../../../base/protocol/topicPartition';
import type { Partition } from '../../../../sim/model/cluster';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic, offsetsTopic } from '../../../../sim/model/topicNames';
import { storedGroups } from '../../../common/findings/groups';
import { hasFewReplicas, unmeetableSizeLimit } from '../../../common/obstacles/blockedWrites';
import { nodeObstacle } from '../../../common/obstacles/nodeObstacles';
import type { Obstacle } from '../../../common/obstacles/obstacle';
import { absenceOf, fetchObstacle } from '../../../common/obstacles/replicaObstacles';
import {
  asTrouble,
  awaitedBrokers,
  rankOf,
  type Trouble,
  type TroubledPartition,
  troubledPartitions,
} from './troubles';

/** Partitions that the same obstacles hold back. */
export interface CauseGroup {
  /** It has all obstacles of the group, so its diagnosis stands for the others. */
  readonly example: TroubledPartition;
  readonly troubles: readonly Trouble[];
}

interface Suffering extends TroubledPartition {
  /** Such as "not-running 2". */
  readonly reasons: readonly string[];
}

/**
 * The troubled partitions by their cause, the worst group first. With brokers 2 and 3 down, a partition that lacks both
 * is the example, and those that lack only one of them join its group. Kafka's own topics lead no group that has a
 * partition of the user.
 */
export function causeGroups(view: StoredCluster): readonly CauseGroup[] {
  const reasonsOf = reasonReader(view);
  const usedNames = new Set(storedGroups(view).map(({ partition }) => partitionText(partition)));
  const all = troubledPartitions(view)
    .map((each): Suffering => ({ ...each, reasons: reasonsOf(each) }))
    .sort(
      byRules(
        ({ partition }) => isInternalTopic(partition.topic),
        ({ kind }) => rankOf(kind),
        ({ reasons }) => -reasons.length,
        ({ partition }) => partition.topic === offsetsTopic && !usedNames.has(partitionText(partition)),
        // After a crash that the cluster has not noticed, such a partition gets no new leader. It needs the fix.
        ({ partition, kind }) => !(kind === 'no-leader' && partition.isr.length <= 1),
      ),
    );
  const groups: { readonly example: Suffering; readonly members: Suffering[][] }[] = [];
  for (const alike of groupBy(all, ({ reasons }) => reasons.join()).values()) {
    const first = alike[0]!;
    const wider = groups.find(({ example }) => first.reasons.every((reason) => example.reasons.includes(reason)));
    if (wider) wider.members.push(alike);
    else groups.push({ example: first, members: [alike] });
  }
  return groups.map(({ example, members }) => ({ example, troubles: members.flat().map(asTrouble) }));
}

/** Returns a function that lists what stands in the way of a partition's worst symptom. Its list is never empty. */
function reasonReader(view: StoredCluster): (troubled: TroubledPartition) => readonly string[] {
  const ofNodes = new Map<number, Obstacle | undefined>();
  const ofNode = (id: number): Obstacle | undefined => {
    if (!ofNodes.has(id)) ofNodes.set(id, nodeObstacle(view, id));
    return ofNodes.get(id);
  };
  const ofReplica = (partition: Partition, id: number): string =>
    reasonOf(ofNode(id) ?? fetchObstacle(view, partition, id)) ?? `joining ${id}`;

  return ({ partition, kind, isReachable }) => {
    const { leader } = partition;
    const awaited = awaitedBrokers(view, partition, kind);
    const reasons: string[] = [];
    if (kind === 'no-leader') {
      for (const id of awaited)
        reasons.push(reasonOf(ofNode(id) ?? absenceOf(view, partition, id)) ?? `unelected ${id}`);
    } else {
      reasons.push(...awaited.map((id) => ofReplica(partition, id)));
      if (hasFewReplicas(view, partition)) reasons.push('few-replicas');
      if (unmeetableSizeLimit(view, partition) !== undefined) reasons.push('size-limit');
      if (!isReachable) reasons.push(`unreachable-leader ${leader}`);
    }
    return reasons.length > 0 ? [...new Set(reasons)].sort() : [kind];
  };
}

/** One repair removes all throttles, so they are one reason. */
function reasonOf(obstacle: Obstacle | undefined): string | undefined {
  return obstacle && (obstacle.kind === 'throttle' ? obstacle.kind : `${obstacle.kind} ${obstacle.nodes.join(' ')}`);
}
