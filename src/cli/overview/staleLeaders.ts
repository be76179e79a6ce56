import { isSameIncarnation } from '../../model/liveness';
import type { ClusterView } from '../../model/turn';
import type { Phrase } from '../../text/phrase';
import type { PartitionOverview } from './partitions';

type Placed = Pick<PartitionOverview, 'topic' | 'partition' | 'leader' | 'replicas'>;

/** A broker that still acts as the leader of a partition, because it does not know that another broker was elected. */
export interface StaleLeader {
  readonly broker: number;
  readonly topic: string;
  readonly partition: number;
  /** The epoch in which the broker still leads. */
  readonly leaderEpoch: number;
}

/** Most partitions that a message names. */
const namedPartitions = 3;

/** Finds brokers that still lead some of these partitions beside the elected leader. Only cut links cause that. */
export function staleLeaders(view: ClusterView, partitions: readonly Placed[]): readonly StaleLeader[] {
  if (view.cuts().length === 0) return [];
  const cutOff = view.nodes().filter((node) => node.newsCutSinceMs !== undefined && isSameIncarnation(node));
  return cutOff.flatMap(({ id }) =>
    partitions.flatMap(({ topic, partition, leader, replicas }) => {
      const known = view.topic(topic);
      const present = leader !== id && replicas.includes(id) && known ? view.partition(known, partition) : undefined;
      const believed = present && view.partitionKnownTo(id, present);
      return believed?.leader === id ? [{ broker: id, topic, partition, leaderEpoch: believed.leaderEpoch }] : [];
    }),
  );
}

/** A sentence for each broker that still leads. */
export function staleLeaderTexts(leaders: readonly StaleLeader[]): readonly Phrase[] {
  return [...new Set(leaders.map(({ broker }) => broker))].map((id) => {
    const names = leaders.filter(({ broker }) => broker === id).map(({ topic, partition }) => `${topic}-${partition}`);
    const named = names.slice(0, namedPartitions).join(', ');
    const more = names.length - namedPartitions;
    const all: Phrase = more > 0 ? ['{0} and {1} more', named, more] : named;
    return ['Two leaders: broker {0} still leads {1}, because it has not heard of the election', id, all];
  });
}
