import type { Partition } from '../model/cluster';
import { isAlive } from '../model/liveness';
import { emptyLog } from '../model/log';
import type { ClusterView, Turn } from '../model/turn';
import { replicateFrom } from './replication';

/**
 * A leader deletes its records below an offset (Partition.deleteRecordsOnLeader). -1 means the high watermark, which is
 * also the limit. Followers delete them when they fetch.
 * @returns the offset below which the records are deleted; undefined if it is out of range
 */
export function raiseLogStart(turn: Turn, partition: Partition, beforeOffset: number): number | undefined {
  const before = turn.replicaLogs(partition);
  const leader = before.get(partition.leader) ?? emptyLog(partition.leader);
  const target = beforeOffset === -1 ? leader.highWatermark : beforeOffset;
  if (target < 0 || target > leader.highWatermark) return undefined;
  if (target > leader.startOffset) {
    const deletion = { fromOffset: leader.startOffset, endOffset: target };
    replicateFrom(turn, partition, before, { ...leader, startOffset: target }, { deletion });
  }
  return target;
}

/**
 * The lowest log start of the live replicas, as far as the leader knows it (Partition.lowWatermarkIfLeader). -1 if a
 * follower has not fetched from the leader yet. A broker counts as live until its session ends.
 */
export function lowWatermark(view: ClusterView, partition: Partition): number {
  const logs = view.replicaLogs(partition);
  const starts = partition.replicas.flatMap((id) => {
    const node = view.node(id);
    if (id !== partition.leader && !(node && isAlive(node))) return [];
    const { fetchedOffset, startOffset } = logs.get(id) ?? emptyLog(id);
    return id !== partition.leader && fetchedOffset < 0 ? -1 : startOffset;
  });
  return Math.min(...starts);
}
