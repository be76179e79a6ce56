import { hasOldEffect } from '../../../base/oldEffects';
import { distinctPhrases, type Phrase } from '../../../base/text/phrase';
import type { Partition, Topic } from '../../../sim/model/cluster';
import { minInsyncReplicas } from '../../../sim/model/effectiveConfig';
import { aliveBrokerIds, isSameIncarnation } from '../../../sim/model/liveness';
import { hasReplicaOutOfSync, healthOf, isIsrTooSmall } from '../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { RealPartition, RealView } from './realView';
import { whyNotLeading, whyOffline, whyOutOfSync } from './reasons';

/** What decides whether a partition is counted. */
interface PartitionFacts {
  readonly isOffline: boolean;
  readonly isUnderReplicated: boolean;
  readonly isUnderMinIsr: boolean;
  readonly hasOtherLeader: boolean;
}

/** A kind of partitions that a check counts, in a topic or in the whole cluster. */
export interface PartitionCount {
  readonly title:
    | 'offline partitions'
    | 'under-replicated partitions'
    | 'partitions under min ISR'
    | 'non-preferred leaders';
  readonly fact: keyof PartitionFacts;
  readonly why: (view: StoredCluster, partition: Partition) => readonly Phrase[];
}

const whyIsrIsSmall: PartitionCount['why'] = (view, partition) =>
  whyOutOfSync(
    view,
    partition,
    partition.replicas.filter((id) => !partition.isr.includes(id)),
  );

/** By their words in a check. */
export const partitionCounts = {
  offline: { title: 'offline partitions', fact: 'isOffline', why: (view, partition) => whyOffline(view, partition) },
  'under-replicated': { title: 'under-replicated partitions', fact: 'isUnderReplicated', why: whyIsrIsSmall },
  'under-min-isr': { title: 'partitions under min ISR', fact: 'isUnderMinIsr', why: whyIsrIsSmall },
  'not-preferred': {
    title: 'non-preferred leaders',
    fact: 'hasOtherLeader',
    why: (view, partition) => whyNotLeading(view, partition, partition.replicas[0]!),
  },
} as const satisfies Record<string, PartitionCount>;

/** The brokers whose partitions are online. A dead leader stays in the metadata until its session expires. */
export function runningLeaderIds(view: StoredCluster): ReadonlySet<number> {
  const alive = aliveBrokerIds(view);
  if (hasOldEffect(view, 'checksMisjudgeHealth')) return alive;
  return new Set([...alive].filter((id) => isSameIncarnation(view.node(id)!)));
}

function factsOf(
  placement: RealPartition & Pick<Partition, 'addingReplicas'>,
  brokers: { readonly alive: ReadonlySet<number>; readonly running: ReadonlySet<number> },
  minIsr: number,
): PartitionFacts {
  const { leader, replicas } = placement;
  const { isUnderReplicated, isUnderMinIsr } = healthOf(placement, brokers.alive.has(leader), minIsr);
  const isOffline = !brokers.running.has(leader);
  return { isOffline, isUnderReplicated, isUnderMinIsr, hasOtherLeader: leader !== replicas[0] };
}

export function countedPartitions(
  view: StoredCluster,
  topics: readonly Topic[],
  { fact }: PartitionCount,
): readonly Partition[] {
  const brokers = { alive: aliveBrokerIds(view), running: runningLeaderIds(view) };
  const hasOldRules = hasOldEffect(view, 'checksMisjudgeHealth');
  const isCounted = (partition: Partition): boolean => {
    const minIsr = minInsyncReplicas(view, partition.topic, partition.leader);
    if (hasOldRules && fact === 'isUnderReplicated') return hasReplicaOutOfSync(partition);
    if (hasOldRules && fact === 'isUnderMinIsr') return isIsrTooSmall(partition.isr, minIsr);
    return factsOf(partition, brokers, minIsr)[fact];
  };
  return topics.flatMap((topic) => view.partitions(topic).filter(isCounted));
}

/** A client's metadata does not mark the replicas that a reassignment adds. */
export async function realPartitionCount(
  cluster: RealView,
  topic: string,
  partitions: readonly RealPartition[],
  { fact }: PartitionCount,
): Promise<number> {
  const minIsr = Number(await cluster.config('topic', topic, 'min.insync.replicas'));
  const alive = new Set(await cluster.aliveBrokers());
  const brokers = { alive, running: alive };
  return partitions.filter((each) => factsOf({ ...each, addingReplicas: [] }, brokers, minIsr)[fact]).length;
}

/** Limits of `whyCounted`: the partitions that it examines, and the reasons that it returns. */
const maxPartitions = 20;
const maxReasons = 3;

/** A reason that applies to many partitions is listed once. */
export function whyCounted(
  view: StoredCluster,
  partitions: readonly Partition[],
  { why }: PartitionCount,
): readonly Phrase[] {
  const reasons = partitions.slice(0, maxPartitions).flatMap((partition) => why(view, partition));
  return distinctPhrases(reasons).slice(0, maxReasons);
}
