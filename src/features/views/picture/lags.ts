import { lagShrinkMs, nextShrink } from '../../../sim/cluster/isr';
import { nextExpiryMs } from '../../../sim/cluster/nodes';
import { hasActiveLeader, isStepwise } from '../../../sim/log/replication';
import type { Partition } from '../../../sim/model/cluster';
import { emptyLog } from '../../../sim/model/log';
import type { ClusterView } from '../../../sim/model/turn';
import { commonEndOffset } from '../../../sim/rules/lineage';
import type { PartitionOverview } from '../../common/findings/partitions';
import type { OffsetByBroker } from './pageCacheEnds';

/** A follower that lacks records of its leader. */
export interface FollowerLag {
  readonly broker: number;
  /** The number of records that it lacks. */
  readonly records: number;
  /** From this offset on, its log has other records than the leader's. Missing if it has none. */
  readonly differsFrom?: number;
  /** The cluster time (ms) at which it leaves the ISR, unless it catches up. Missing if no such time is known. */
  readonly leavesIsrAtMs?: number;
}

/**
 * The followers of a partition that are behind their leader.
 * @param isReplay the view is a replayed past, which does not know when its records were written
 */
export function followerLags(
  view: ClusterView,
  overview: PartitionOverview,
  isReplay: boolean,
): readonly FollowerLag[] {
  const { leader, logs, isr, replicas } = overview;
  // Outside the ISR, a log of the same length may have other records.
  const mayLag =
    logs.some(({ endOffset }) => endOffset !== logs[0]!.endOffset) || (isr.length < replicas.length && logs.length > 0);
  if (leader === null || !mayLag) return [];
  const partition = view.partition(view.topic(overview.topic)!, overview.partition)!;
  const logByBroker = view.replicaLogs(partition);
  const leaderLog = logByBroker.get(leader) ?? emptyLog(leader);
  return partition.replicas.flatMap((broker) => {
    const log = logByBroker.get(broker) ?? emptyLog(broker);
    const commonEnd = commonEndOffset(leaderLog, log);
    const records = leaderLog.endOffset - Math.max(commonEnd, leaderLog.startOffset);
    if (records <= 0) return [];
    const leavesIsrAtMs = isrExitMs(view, partition, broker, isReplay);
    const differs = commonEnd < log.endOffset && log.endOffset > Math.max(log.startOffset, leaderLog.startOffset);
    return [
      {
        broker,
        records,
        ...(differs && { differsFrom: commonEnd }),
        ...(Number.isFinite(leavesIsrAtMs) && { leavesIsrAtMs }),
      },
    ];
  });
}

/** The end of each follower's log as its leader knows it. Only stepwise replication lets a user see that it lags. */
export function knownEnds(view: ClusterView, overview: PartitionOverview): OffsetByBroker | undefined {
  if (overview.leader === null || !isStepwise(view, overview)) return undefined;
  const logs = view.replicaLogs(view.partition(view.topic(overview.topic)!, overview.partition)!);
  const ends = overview.replicas.map((id) => [id, (logs.get(id) ?? emptyLog(id)).fetchedOffset] as const);
  return Object.fromEntries(ends.filter(([id, offset]) => id !== overview.leader && offset >= 0));
}

/** The first of the timers that remove a lagging follower from the ISR. Infinity if none runs. */
function isrExitMs(view: ClusterView, partition: Partition, broker: number, isReplay: boolean): number {
  const never = Number.POSITIVE_INFINITY;
  const node = view.node(broker);
  if (!node || !partition.isr.includes(broker)) return never;
  if (!hasActiveLeader(view, partition) || !view.controller.isAvailable(view)) return never;
  // With a cut or a slow link, the time depends on when the first missing record was written.
  if (isReplay && view.cuts().length + view.delays().length > 0) return never;
  const expiryMs = nextExpiryMs(view, node) ?? never;
  const hasStoppedFetching = expiryMs !== never && node.sessionCutSinceMs === undefined;
  const shrinkMs = hasStoppedFetching ? nextShrink(view, node)?.atMs : undefined;
  return Math.min(expiryMs, shrinkMs ?? never, lagShrinkMs(view, partition, broker) ?? never);
}
