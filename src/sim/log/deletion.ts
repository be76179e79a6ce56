import type { Partition } from '../model/cluster';
import { isConsideredAlive } from '../model/liveness';
import { emptyLog } from '../model/log';
import type { ClusterView, Turn } from '../model/turn';
import { unknownOffset } from '../rules/highWatermark';
import { getsEmptyFetches, replicateFrom } from './replication';

/**
 * The leader deletes its records below an offset (Partition.deleteRecordsOnLeader). Followers do so when they fetch.
 * @param beforeOffset at most the high watermark; -1 means the high watermark
 * @returns the offset below which the records are deleted; undefined if it is out of range
 */
export function raiseLogStart(turn: Turn, partition: Partition, beforeOffset: number): number | undefined {
  const oldLogs = turn.replicaLogs(partition);
  const leaderLog = oldLogs.get(partition.leader) ?? emptyLog(partition.leader);
  const target = beforeOffset === -1 ? leaderLog.highWatermark : beforeOffset;
  if (target < 0 || target > leaderLog.highWatermark) return undefined;
  if (target > leaderLog.startOffset) {
    const reasonForChange = { deletion: { fromOffset: leaderLog.startOffset, endOffset: target } };
    replicateFrom(turn, partition, oldLogs, { ...leaderLog, startOffset: target }, reasonForChange);
  }
  return target;
}

/**
 * The lowest log start offset of the live replicas (Partition.lowWatermarkIfLeader). Returns -1 if the leader does not
 * know the log end of a live follower. A broker counts as live until its session ends.
 */
export function lowWatermark(view: ClusterView, partition: Partition): number {
  const logs = view.replicaLogs(partition);
  const startOffsets = partition.replicas.flatMap((id) => {
    const node = view.node(id);
    if (id !== partition.leader && !(node && isConsideredAlive(node))) return [];
    const { fetchedOffset, startOffset } = logs.get(id) ?? emptyLog(id);
    const isKnown = id === partition.leader || fetchedOffset !== unknownOffset || getsEmptyFetches(view, partition, id);
    return isKnown ? startOffset : -1;
  });
  return Math.min(...startOffsets);
}
