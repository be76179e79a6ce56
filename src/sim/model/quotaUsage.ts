import type { ClusterView, Turn } from './turn';

// Real brokers measure the use of their replication quotas in memory. It is no decision, so the history lacks it.

const quotaUsageMeta = 'quotaUsage';

/** A broker has one throttle for what it sends as a leader, and one for what it receives as a follower. */
export type ThrottleSide = 'leader' | 'follower';

export interface Quota {
  /** `machine` is no throttle, but the rate at which the follower's disk and network can copy (`copyRateOf`). */
  readonly side: ThrottleSide | 'machine';
  readonly broker: number;
  /** Bytes/s. */
  readonly rate: number;
}

/** Whether no throttle is below the machine's rate. Unlike a throttle, that rate allows no byte in advance. */
export function isAtFullSpeed(quotas: readonly Quota[]): boolean {
  return quotas.some(({ side, rate }) => side === 'machine' && quotas.every((other) => other.rate >= rate));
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

/** When a throttled broker fetches next. */
export type NextFetch =
  /** At once, because it has not fetched under its throttle yet. */
  | { readonly kind: 'first' }
  | { readonly kind: 'planned'; readonly atMs: number; readonly isThrottleDeleted?: boolean }
  /** It cannot fetch until the cluster changes, or it waits for the plan of the last broker that fetches now. */
  | { readonly kind: 'unplanned' };

export interface QuotaUsage {
  /** The credit of the transfers is counted up to this cluster time (ms), and up to this offset of the history. */
  readonly countedMs: number;
  readonly countedOffset: number;
  /** Producers have used the quotas, or given the transfers more to copy, in the last counted period. */
  readonly hasWrites: boolean;
  readonly transfers: readonly RunningTransfer[];
  /** By the broker's id. Read it with `nextFetchOf`. */
  readonly nextFetches: ReadonlyMap<number, NextFetch>;
}

/** The form in a cluster's file. */
interface StoredUsage extends Omit<QuotaUsage, 'nextFetches'> {
  /** Null for an unplanned fetch. A first fetch has no entry. */
  readonly nextFetchMs: Readonly<Record<number, number | null>>;
  /** The brokers with `isThrottleDeleted`. */
  readonly freedIds?: readonly number[];
}

/** Undefined if no throttled broker has fetched yet. */
export function quotaUsageOf(view: ClusterView): QuotaUsage | undefined {
  const text = view.meta(quotaUsageMeta);
  if (text === undefined) return undefined;
  const { nextFetchMs, freedIds = [], ...counts } = JSON.parse(text) as StoredUsage;
  const nextFetches = new Map<number, NextFetch>();
  for (const [id, atMs] of Object.entries(nextFetchMs)) {
    const isThrottleDeleted = freedIds.includes(Number(id));
    nextFetches.set(Number(id), atMs === null ? { kind: 'unplanned' } : { kind: 'planned', atMs, isThrottleDeleted });
  }
  return { ...counts, nextFetches };
}

export function nextFetchOf(usage: QuotaUsage | undefined, brokerId: number): NextFetch {
  return usage?.nextFetches.get(brokerId) ?? { kind: 'first' };
}

/** The brokers that have a replica to copy under a quota. */
export function throttledBrokerIds(view: ClusterView): readonly number[] {
  return view
    .nodes()
    .filter(({ throttledSinceMs }) => throttledSinceMs !== null)
    .map(({ id }) => id);
}

/** Leaves out the next fetches of brokers that are no longer throttled. */
export function storeQuotaUsage(turn: Turn, usage: QuotaUsage): void {
  const ids = throttledBrokerIds(turn);
  turn.setMeta(quotaUsageMeta, ids.length === 0 ? undefined : JSON.stringify(storedForm(usage, ids)));
}

/** Brings the next fetch of a throttled broker forward to this moment. */
export function planFetchNow(turn: Turn, brokerId: number): void {
  const usage = quotaUsageOf(turn);
  if (!usage || nextFetchOf(usage, brokerId).kind === 'first') return;
  const nextFetches = new Map(usage.nextFetches).set(brokerId, { kind: 'planned', atMs: turn.nowMs });
  storeQuotaUsage(turn, { ...usage, nextFetches });
}

function storedForm({ nextFetches, ...counts }: QuotaUsage, brokerIds: readonly number[]): StoredUsage {
  const nextFetchMs: Record<number, number | null> = {};
  const freedIds: number[] = [];
  for (const id of brokerIds) {
    const next = nextFetches.get(id);
    if (next?.kind === 'unplanned') nextFetchMs[id] = null;
    if (next?.kind !== 'planned') continue;
    nextFetchMs[id] = next.atMs;
    if (next.isThrottleDeleted) freedIds.push(id);
  }
  return { ...counts, nextFetchMs, freedIds };
}
