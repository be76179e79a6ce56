import type { Phrase } from '../../../../base/text/phrase';
import { isFetching, isFetchingFrom } from '../../../../sim/log/replication';
import { isCatchingUp } from '../../../../sim/model/catchUp';
import type { Partition } from '../../../../sim/model/cluster';
import { isCopying } from '../../../../sim/model/copyRate';
import { isLinked, roundTripMs } from '../../../../sim/model/linkedNodes';
import type { ClusterView } from '../../../../sim/model/turn';

/**
 * A replica's role as text. "Silent" and "down" mean that its broker is not working (`isFetching` is false). "Still
 * leads": the broker has not heard of the new leader. "Slow": the follower does not fetch, or its link has a delay.
 */
export function replicaRole(view: ClusterView, partition: Partition, id: number): Phrase {
  if (id === partition.leader) return [isFetching(view, id) ? 'leader' : 'leader, silent'];
  const syncState = syncStateOf(partition, id);
  if (!isFetching(view, id)) return ['{0}, down', syncState];
  if (view.partitionKnownTo(id, partition)?.leader === id) return ['{0}, still leads', syncState];
  if (!isLinked(view, id, partition.leader)) return ['{0}, link cut', syncState];
  if (isCatchingUp(view, partition, id) || isCopying(view, partition, id)) return ['{0}, catching up', syncState];
  return isFetchingFrom(view, partition, id) && roundTripMs(view, id, partition.leader) === 0
    ? syncState
    : ['{0}, slow', syncState];
}

export function syncStateOf({ isr, elr }: Partition, id: number): Phrase {
  if (isr.includes(id)) return ['in sync'];
  return [elr.includes(id) ? 'eligible (ELR)' : 'out of sync'];
}
