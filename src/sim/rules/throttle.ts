/** How followers outside the ISR share the rates of replication throttles (kafka.server.ReplicationQuotaManager). */

import { isAtFullSpeed, type Quota, type Transfer } from '../model/quotaUsage';

/**
 * Kafka measures a rate as an average over a time window (SimpleRate), which grows from `minWindowMs` to `maxWindowMs`.
 * These are the defaults: replication.quota.window.size.seconds is 1, and replication.quota.window.num is 11.
 */
export const minWindowMs = 1000;
export const maxWindowMs = 11_000;

/** The bytes/s that followers in the ISR use, by `quotaName`. They never wait, but their bytes count for a quota. */
export type InSyncTraffic = ReadonlyMap<string, number>;

export function quotaName({ side, broker }: Quota): string {
  return `${side} ${broker}`;
}

export function lowestRate(quotas: readonly Quota[]): number {
  return Math.min(...quotas.map(({ rate }) => rate));
}

/** How many bytes a broker may fetch at once before a quota of `rate` bytes/s pauses it. */
export function allowedBurstBytes(rate: number): number {
  return (rate * minWindowMs) / 1000;
}

/**
 * How long a quota (bytes/s) pauses fetching after a fetch of this size, ms. It is the time that the bytes would take
 * at that rate, up to `maxWindowMs`. A fetch that is smaller than the allowed burst causes no pause.
 */
export function pauseMs(bytes: number, rate: number): number {
  return bytes < allowedBurstBytes(rate) ? 0 : Math.min(Math.round((bytes / Math.max(rate, 1)) * 1000), maxWindowMs);
}

/**
 * How many bytes a follower fetches now. Kafka checks a quota before a fetch, not during it. So a copy is up to one
 * fetch ahead of its rate, and a small one ends at once. A larger one ends with the start of its last fetch.
 * @param isStart the transfer has just begun, or its rate was just raised
 */
export function allowedBytes(transfer: Transfer, isStart: boolean): number {
  const { quotas, missingBytes, fetchBytes, creditBytes } = transfer;
  if (bytesToWaitFor(transfer) < 1) return missingBytes;
  if (isAtFullSpeed(quotas)) return creditBytes;
  if (isStart) return creditBytes + Math.max(fetchBytes, allowedBurstBytes(lowestRate(quotas)));
  if (!transfer.paysForLastFetch) return creditBytes + Math.min(fetchBytes, bytesToWaitFor(transfer));
  const isLastFetch = creditBytes + fetchBytes >= missingBytes;
  return creditBytes + (isLastFetch ? bytesToWaitFor(transfer) / 2 : fetchBytes);
}

/** The bytes that the quotas must still allow before the last fetch. */
function bytesToWaitFor({ quotas, missingBytes, fetchBytes, creditBytes, paysForLastFetch }: Transfer): number {
  if (isAtFullSpeed(quotas)) return missingBytes - creditBytes;
  if (paysForLastFetch)
    return missingBytes - creditBytes - Math.max(0, fetchBytes - (lowestRate(quotas) * maxWindowMs) / 1000);
  const earlierFetches = missingBytes > 0 && fetchBytes > 0 ? Math.floor((missingBytes - 1) / fetchBytes) : 0;
  return earlierFetches * fetchBytes - creditBytes;
}

/** The size of the fetch after which a transfer pauses. */
function pausingBytes({ fetchBytes, creditBytes }: Transfer): number {
  return Math.max(fetchBytes, -creditBytes, 1);
}

interface SharedQuota {
  /** Bytes/s. */
  freeRate: number;
  /** The transfers that have no share yet. */
  readonly waiting: Set<Transfer>;
}

/**
 * The rate of each transfer, bytes/s. The transfers of a quota get equal shares. If the other broker's quota keeps one
 * of them slower, the rest get what it leaves.
 */
export function sharedRates(transfers: readonly Transfer[], inSync?: InSyncTraffic): ReadonlyMap<Transfer, number> {
  const quotas = new Map<string, SharedQuota>();
  for (const transfer of transfers) {
    for (const quota of transfer.quotas) {
      const name = quotaName(quota);
      const shared = quotas.get(name) ?? { freeRate: 0, waiting: new Set() };
      shared.freeRate = Math.max(shared.freeRate, usableRate(quota, transfer, inSync?.get(name) ?? 0));
      shared.waiting.add(transfer);
      quotas.set(name, shared);
    }
  }
  const rates = new Map<Transfer, number>();
  const shareOf = ({ freeRate, waiting }: SharedQuota): number => Math.max(0, freeRate) / waiting.size;
  while (quotas.size > 0) {
    const narrowest = [...quotas.values()].reduce((one, other) => (shareOf(other) < shareOf(one) ? other : one));
    const share = shareOf(narrowest);
    for (const transfer of narrowest.waiting) {
      rates.set(transfer, share);
      for (const name of transfer.quotas.map(quotaName)) {
        const shared = quotas.get(name)!;
        shared.freeRate -= share;
        shared.waiting.delete(transfer);
        if (shared.waiting.size === 0) quotas.delete(name);
      }
    }
  }
  return rates;
}

/** A quota forgets a fetch after its window. So a rate that is not used up allows one fetch in each window. */
function usableRate({ side, rate }: Quota, transfer: Transfer, inSyncRate: number): number {
  if (side === 'machine') return rate;
  if (inSyncRate > rate) return 0;
  return Math.max(rate - inSyncRate, (pausingBytes(transfer) / maxWindowMs) * 1000);
}

/** With thousands of transfers, the rates are shared anew only after this part of them has ended, which is faster. */
const partBetweenSharings = 0.01;

/**
 * What the quotas allow within `limitMs`. When a transfer ends, the others get its share.
 * @returns the bytes of each transfer, and the time until the last one ends, which is at most `limitMs`
 */
export function progressWithin(
  transfers: readonly Transfer[],
  limitMs: number,
  inSync?: InSyncTraffic,
): { readonly bytes: ReadonlyMap<Transfer, number>; readonly durationMs: number } {
  const bytes = new Map(transfers.map((transfer) => [transfer, 0]));
  const restOf = (transfer: Transfer): number => bytesToWaitFor(transfer) - bytes.get(transfer)!;
  let durationMs = 0;
  let running = transfers.filter((transfer) => restOf(transfer) > 0);
  while (running.length > 0 && durationMs < limitMs) {
    const ends = [...sharedRates(running, inSync)]
      .map(([transfer, rate]) => ({ transfer, rate, afterMs: (restOf(transfer) / rate) * 1000 }))
      .sort((one, other) => one.afterMs - other.afterMs || 0);
    const periodMs = Math.min(ends[Math.floor(ends.length * partBetweenSharings)]!.afterMs, limitMs - durationMs);
    for (const { transfer, rate } of ends)
      bytes.set(transfer, bytes.get(transfer)! + Math.min(restOf(transfer), (rate * periodMs) / 1000));
    running = ends.filter(({ afterMs }) => afterMs > periodMs).map(({ transfer }) => transfer);
    durationMs += periodMs;
  }
  return { bytes, durationMs };
}

// A long or a large move gets the bytes of several fetches at once, so that a jump of the clock needs few timers.
const maxPauseByAge = 0.05;
const pausePerReplicaMs = 500;
const minStepsOfLargeMove = 8;

/**
 * How long the followers wait until they fetch again, ms.
 * @param ageMs the time since a transfer last began or got a higher rate
 */
export function pauseBetweenFetchesMs(transfers: readonly Transfer[], replicaCount: number, ageMs: number): number {
  let [nextFetchMs, firstEndMs, lastEndMs] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, 0];
  for (const [transfer, rate] of sharedRates(transfers)) {
    const endMs = (bytesToWaitFor(transfer) / rate) * 1000;
    nextFetchMs = Math.min(nextFetchMs, (pausingBytes(transfer) / rate) * 1000);
    firstEndMs = Math.min(firstEndMs, endMs);
    lastEndMs = Math.max(lastEndMs, endMs);
  }
  const usualMs = Math.min(firstEndMs, Math.max(nextFetchMs, minWindowMs, ageMs * maxPauseByAge));
  const forManyMs = Math.min((replicaCount - 1) * pausePerReplicaMs, (ageMs + lastEndMs) / minStepsOfLargeMove);
  return Math.max(1, Math.ceil(progressWithin(transfers, Math.max(usualMs, forManyMs)).durationMs));
}
