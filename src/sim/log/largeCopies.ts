import type { Partition } from '../model/cluster';
import { copyingSinceMs, copyRateOf } from '../model/copyRate';
import { faultRecord } from '../model/records';
import type { ClusterView, Turn } from '../model/turn';
import { differsFromLeader, missingBytes } from './partialCopy';
import { receivesRecords } from './replication';
import { throttledFetchRate } from './replicationThrottle';

/** A broker that lacks no more than one fetch brings by default (replica.fetch.max.bytes) has it at once. */
const instantBytes = 1_048_576;

/**
 * Lets each broker that lacks much of these partitions copy at the cluster's rate. Call it before their followers
 * fetch. No other partition needs a look, because there a follower has fetched already, or cannot fetch.
 * @param caughtUpIds the brokers whose time to catch up has just ended. They have been copying during that time
 */
export function beginLargeCopies(turn: Turn, partitions: Iterable<Partition>, caughtUpIds?: ReadonlySet<number>): void {
  const rate = copyRateOf(turn);
  if (rate === undefined) return;
  for (const [broker, bytes] of lackedBytes(turn, partitions, rate)) {
    if (bytes <= instantBytes) continue;
    const sinceMs = turn.nowMs - (caughtUpIds?.has(broker) ? turn.catchUpTimeMs() : 0);
    turn.emit(faultRecord({ kind: 'copying', broker }, sinceMs));
    if (turn.node(broker)!.throttledSinceMs === null)
      turn.emit({ type: 'ThrottledFetchRecord', brokerId: broker, sinceMs: turn.nowMs });
  }
}

/** Whether a broker that has not joined yet will need time to copy what it has missed. */
export function lacksMuch(view: ClusterView, id: number): boolean {
  if (copyRateOf(view) === undefined) return false;
  const behind = view.partitionsWithLogsOn(id).filter(({ isr }) => !isr.includes(id));
  return behind.reduce((sum, partition) => sum + missingBytes(view, partition, id), 0) > instantBytes;
}

/** For each broker that is not copying yet. It stops counting above `instantBytes`, and leaves out slower throttles. */
function lackedBytes(view: ClusterView, partitions: Iterable<Partition>, rate: number): ReadonlyMap<number, number> {
  const sums = new Map<number, number>();
  const counted = new Set<string>();
  for (const partition of partitions) {
    if (partition.isr.length === partition.replicas.length) continue;
    const key = `${partition.topicKey}-${partition.partition}`;
    if (counted.has(key)) continue;
    counted.add(key);
    for (const id of partition.replicas) {
      const sum = sums.get(id) ?? 0;
      if (partition.isr.includes(id) || sum > instantBytes || copyingSinceMs(view, id) !== undefined) continue;
      if (!receivesRecords(view, partition, id) || !differsFromLeader(view, partition, id)) continue;
      if ((throttledFetchRate(view, partition, id) ?? rate) >= rate)
        sums.set(id, sum + missingBytes(view, partition, id));
    }
  }
  return sums;
}
