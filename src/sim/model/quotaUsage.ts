import type { ClusterView, Turn } from './turn';

// Real brokers measure the use of their replication quotas in memory. It is no decision, so the history lacks it.

const quotaUsageMeta = 'quotaUsage';

/** A broker has one quota for what it sends as a leader, and one for what it receives as a follower. */
export interface Quota {
  readonly side: 'leader' | 'follower';
  readonly broker: number;
  /** Bytes/s. */
  readonly rate: number;
}

/** The partitions that one follower copies from one leader, under the same quotas. */
export interface Transfer {
  readonly quotas: readonly Quota[];
  readonly missingBytes: number;
  /** The size of the next fetch. */
  readonly fetchBytes: number;
  /** The bytes that the quotas have allowed so far, less those that were fetched. Negative right after a fetch. */
  readonly creditBytes: number;
  /** The old effect `copyPaysForLastFetch`. */
  readonly paysForLastFetch?: true;
}

export interface RunningTransfer extends Transfer {
  /** The result of `transferName`. */
  readonly name: string;
  readonly follower: number;
  readonly replicaCount: number;
  /** The replicas take turns. This is the index of the next one. */
  readonly nextReplica: number;
  /** When the transfer began or last got a higher rate, ms. */
  readonly startMs: number;
}

export interface QuotaUsage {
  /** The credit of the transfers is counted up to this cluster time (ms), and up to this offset of the history. */
  readonly countedMs: number;
  readonly countedOffset: number;
  /** Producers have used the quotas, or given the transfers more to copy, in the last counted period. */
  readonly hasWrites: boolean;
  readonly transfers: readonly RunningTransfer[];
  /** The time (ms) of each throttled broker's next fetch, by its id. Null if it cannot fetch. */
  readonly nextFetchMs: Readonly<Record<number, number | null>>;
  /** The brokers whose throttle was deleted, until their next fetch. */
  readonly freedIds?: readonly number[] | undefined;
}

/** Undefined if no throttled broker has fetched yet. */
export function quotaUsageOf(view: ClusterView): QuotaUsage | undefined {
  const text = view.meta(quotaUsageMeta);
  return text === undefined ? undefined : (JSON.parse(text) as QuotaUsage);
}

/** The brokers that have a throttled replica to copy. */
export function throttledBrokerIds(view: ClusterView): readonly number[] {
  return view
    .nodes()
    .filter(({ throttledSinceMs }) => throttledSinceMs !== null)
    .map(({ id }) => id);
}

export function storeQuotaUsage(turn: Turn, usage: QuotaUsage): void {
  turn.setMeta(quotaUsageMeta, throttledBrokerIds(turn).length === 0 ? undefined : JSON.stringify(usage));
}
