import { groupBy } from '../../../base/protocol/perTopic';
import { firstNames, type Phrase } from '../../../base/text/phrase';
import { noLeader, type Partition } from '../../../sim/model/cluster';
import { isOpenToClients } from '../../../sim/model/linkedNodes';
import { isSameIncarnation } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import type { PartitionOverview } from './partitions';

type PartitionInfo = Pick<PartitionOverview, 'topic' | 'partition' | 'leader' | 'replicas'>;

/** A broker that still acts as the leader of a partition, because it does not know that it has lost this role. */
export interface StaleLeader {
  readonly broker: number;
  readonly topic: string;
  readonly partition: number;
  /** The epoch in which the broker still leads. */
  readonly leaderEpoch: number;
  /** Set if the controller has elected no successor. */
  readonly isOffline?: true;
}

const maxListedPartitions = 3;

/** The ids of the brokers that get no metadata updates, and that have not restarted since they registered. */
export function isolatedBrokers(view: ClusterView): readonly number[] {
  const nodes = view.cuts().length > 0 ? view.nodes() : [];
  return nodes.filter((node) => node.metadataCutSinceMs !== undefined && isSameIncarnation(node)).map(({ id }) => id);
}

/**
 * Finds brokers that still lead some of these partitions although they have lost this role. This happens only if a
 * network link is cut, so that the broker gets no metadata updates.
 */
export function staleLeaders(view: ClusterView, partitions: readonly PartitionInfo[]): readonly StaleLeader[] {
  return isolatedBrokers(view).flatMap((id) =>
    partitions.flatMap(({ topic, partition, leader, replicas }) => {
      const topicState = view.topic(topic);
      const current =
        leader !== id && replicas.includes(id) && topicState ? view.partition(topicState, partition) : undefined;
      const knownState = current && view.partitionKnownTo(id, current);
      if (knownState?.leader !== id) return [];
      const stale = { broker: id, topic, partition, leaderEpoch: knownState.leaderEpoch };
      return [(leader ?? noLeader) === noLeader ? { ...stale, isOffline: true as const } : stale];
    }),
  );
}

/** Whether the listed leader has missed a new leader epoch, and still takes writes in the one that it knows. */
export function leadsInOldEpoch(view: ClusterView, partition: Partition): boolean {
  const { leader, leaderEpoch } = partition;
  if (!isolatedBrokers(view).includes(leader) || view.isOffline(partition, leader)) return false;
  if (view.node(leader)!.process !== 'running' || !isOpenToClients(view, leader)) return false;
  const known = view.partitionKnownTo(leader, partition);
  return known?.leader === leader && known.leaderEpoch < leaderEpoch;
}

/** Sentences about each broker that still leads. */
export function staleLeaderTexts(leaders: readonly StaleLeader[]): readonly Phrase[] {
  return [...groupBy(leaders, ({ broker, isOffline }) => `${broker} ${isOffline}`).values()].map((alike) => {
    const { broker: id, isOffline } = alike[0]!;
    const names = alike.map(({ topic, partition }) => `${topic}-${partition}`);
    const all = firstNames(names, maxListedPartitions, '{0} and {1} more');
    return isOffline
      ? ['Broker {0} still acts as the leader of {1}, although the controller lists no leader', id, all]
      : ['Two leaders: broker {0} still leads {1}, because it does not know about the election', id, all];
  });
}
