import type { Phrase } from '../../../base/text/phrase';
import { noLeader, type Partition } from '../../../sim/model/cluster';
import { emptyLog, type ReplicaLog } from '../../../sim/model/log';
import type { ClusterView } from '../../../sim/model/turn';
import { epochRanges } from '../../../sim/rules/lineage';
import { replicaRole } from '../../common/command/cluster/replicaRole';

/** The data that `kafka-lab replication show` prints for one replica. */
export interface ReplicaView extends Omit<ReplicaLog, 'lineage' | 'fetchedOffset' | 'firstSegment' | 'cleaned'> {
  readonly role: Phrase;
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number; readonly endOffset: number }[];
  /** The end of this follower's log as the leader knows it; null for the leader, or if no leader knows it. */
  readonly knownToLeader: number | null;
}

export function replicasOf(view: ClusterView, partition: Partition): readonly ReplicaView[] {
  const logs = view.replicaLogs(partition);
  return partition.replicas.map((id): ReplicaView => {
    const log = logs.get(id) ?? emptyLog(id);
    const { broker, startOffset, endOffset, highWatermark, fetchedOffset } = log;
    return {
      broker,
      startOffset,
      endOffset,
      highWatermark,
      role: replicaRole(view, partition, id),
      epochs: epochRanges(log),
      // `fetchedOffset` is -1 if the follower has not fetched from this leader yet.
      knownToLeader:
        id === partition.leader || partition.leader === noLeader || fetchedOffset < 0 ? null : fetchedOffset,
    };
  });
}

export function headingOf({ topic, partition, leader, leaderEpoch, isr }: Partition): Phrase {
  return [
    '{0}: leader {1}, leader epoch {2}, ISR {3}',
    `${topic}-${partition}`,
    leader === noLeader ? ['none'] : leader,
    leaderEpoch,
    isr.length === 0 ? ['none'] : isr.join(),
  ];
}
