import { hasOldEffect } from '../../base/oldEffects';
import { groupBy } from '../../base/protocol/perTopic';
import type { Partition } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import type { Quota, Transfer } from '../model/quotaUsage';
import type { AppendRecord } from '../model/records';
import type { ClusterView } from '../model/turn';
import { type InSyncTraffic, progressWithin, quotaName } from '../rules/throttle';
import { nextBatchBytes } from './partialCopy';
import { partitionKey } from './pastLogs';
import { isFetchingFrom } from './replication';
import { quotasOf } from './replicationThrottle';
import { bytesFrom } from './segments';

// Reads from a cluster what the rule of throttles needs: the transfers, and the writes that compete with them.

const defaultResponseMaxBytes = 10_485_760;

/** A replica that copies its leader's log under at least one quota. */
export interface ThrottledReplica {
  readonly partition: Partition;
  readonly follower: number;
  readonly quotas: readonly Quota[];
  readonly missingBytes: number;
}

/** It is equal for the replicas of one `Transfer`. */
export function transferName({ partition, follower, quotas }: Omit<ThrottledReplica, 'missingBytes'>): string {
  return [partition.leader, follower, ...quotas.map(({ side }) => side)].join(' ');
}

/** The most that one fetch brings for a partition, and for all partitions together. */
export function fetchLimits(
  view: ClusterView,
  follower: number,
): { readonly partitionBytes: number; readonly responseBytes: number } {
  const node = view.node(follower);
  return {
    partitionBytes: Math.max(1, brokerSetting(view, node, 'replica.fetch.max.bytes')),
    responseBytes: brokerSetting(view, node, 'replica.fetch.response.max.bytes') || defaultResponseMaxBytes,
  };
}

/** @param replicas at least one, all with the same `transferName`, in the order in which they fetch */
export function transferOf(view: ClusterView, replicas: readonly ThrottledReplica[], creditBytes: number): Transfer {
  const { partition, follower, quotas } = replicas[0]!;
  const { partitionBytes, responseBytes } = fetchLimits(view, follower);
  const missingBytes = replicas.reduce((sum, each) => sum + each.missingBytes, 0);
  const requestedBytes = replicas.reduce((sum, each) => sum + Math.min(each.missingBytes, partitionBytes), 0);
  // A leader sends the first batch even if it exceeds the limits (KIP-74).
  const fetchBytes = Math.max(Math.min(requestedBytes, responseBytes), nextBatchBytes(view, partition, follower));
  const transfer = { quotas, missingBytes, fetchBytes, creditBytes };
  return hasOldEffect(view, 'copyPaysForLastFetch') ? { ...transfer, paysForLastFetch: true } : transfer;
}

/** How long these replicas need if nothing is written meanwhile, ms. */
export function copyDurationMs(view: ClusterView, replicas: readonly ThrottledReplica[]): number {
  const transfers = [...groupBy(replicas, transferName).values()].map((group): Transfer => {
    const transfer = transferOf(view, group, 0);
    // Fetches become smaller as partitions finish, so their average counts. The largest partition needs most of them.
    const largest = group.reduce((one, other) => (other.missingBytes > one.missingBytes ? other : one));
    const fetchCount = largest.missingBytes / transferOf(view, [largest], 0).fetchBytes;
    return { ...transfer, fetchBytes: Math.min(transfer.fetchBytes, transfer.missingBytes / fetchCount) };
  });
  return Math.round(progressWithin(transfers, Number.POSITIVE_INFINITY).durationMs);
}

/** What new records mean for throttled replicas. */
export interface Writes {
  /** The additional bytes to copy, by `transferName`. */
  readonly addedBytes: ReadonlyMap<string, number>;
  readonly inSync: InSyncTraffic;
}

/**
 * @param sinceMs a cluster time before now
 * @param firstOffset earlier records of the history do not count
 */
export function writesSince(view: ClusterView, sinceMs: number, firstOffset = 0): Writes {
  const firstAppends = new Map<string, AppendRecord>();
  for (const { record, offset } of view.history(['AppendRecord'], { sinceMs })) {
    const key = partitionKey(record as AppendRecord);
    if (offset >= firstOffset && !firstAppends.has(key)) firstAppends.set(key, record as AppendRecord);
  }
  const [addedBytes, inSync] = [new Map<string, number>(), new Map<string, number>()];
  const add = (sums: Map<string, number>, name: string, value: number) => sums.set(name, (sums.get(name) ?? 0) + value);
  for (const { topicId, partitionId, baseOffset } of firstAppends.values()) {
    const partition = view.partitionById(topicId, partitionId);
    const leaderLog = partition && view.replicaLogs(partition).get(partition.leader);
    if (!partition || !leaderLog) continue;
    const bytes = bytesFrom(view, partition, leaderLog, baseOffset);
    for (const follower of partition.replicas.filter((id) => isFetchingFrom(view, partition, id))) {
      const quotas = quotasOf(view, partition, follower);
      if (!partition.isr.includes(follower)) add(addedBytes, transferName({ partition, follower, quotas }), bytes);
      else for (const quota of quotas) add(inSync, quotaName(quota), (bytes / (view.nowMs - sinceMs)) * 1000);
    }
  }
  return { addedBytes, inSync };
}
