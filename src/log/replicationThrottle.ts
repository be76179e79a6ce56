import type { Partition } from '../model/cluster';
import { brokerConfig } from '../model/effectiveConfig';
import { emptyLog, originalBytes } from '../model/log';
import type { ClusterView } from '../model/turn';
import { commonEndOffset, epochRanges } from './lineage';

/**
 * A replication quota averages over the time since the first fetch, but at least over `minWindowMs` (SimpleRate). It
 * ignores fetches that are older than `maxWindowMs` (replication.quota.window.size.seconds, .num).
 */
const minWindowMs = 1000;
const maxWindowMs = 11_000;
const defaultResponseMaxBytes = 10_485_760;

/**
 * How long a throttled broker needs to fetch its missing records, ms; null if no records are missing or there is no
 * throttle. Kafka checks the quota before a fetch, not during it
 * (kafka.server.ReplicationQuotaManager.isQuotaExceeded). So the first fetch of each partition is complete, and the
 * first second's bytes are not throttled. The rest arrives at the throttle's rate, or at one fetch per `maxWindowMs`
 * if that is faster.
 */
export function throttledFetchMs(view: ClusterView, brokerId: number): number | null {
  if (view.hasNoLogs()) return null;
  const fetchMaxBytes = Number(brokerConfig(view, view.node(brokerId), 'replica.fetch.max.bytes'));
  const responseMaxBytes =
    Number(brokerConfig(view, view.node(brokerId), 'replica.fetch.response.max.bytes')) || defaultResponseMaxBytes;
  const leaders = new Set<number>();
  const missing: number[] = [];
  let rate = Number.POSITIVE_INFINITY;
  for (const partition of [...view.partitionsOnBroker(brokerId, 'out-of-sync')].flat()) {
    const limit = fetchRate(view, partition, brokerId);
    if (limit === undefined) continue;
    const bytes = missingBytes(view, partition, brokerId);
    if (bytes === 0) continue;
    missing.push(bytes);
    leaders.add(partition.leader);
    rate = Math.min(rate, limit);
  }
  if (missing.length === 0) return null;
  const total = missing.reduce((sum, bytes) => sum + bytes);
  const requestedBytes = missing.reduce((sum, bytes) => sum + Math.min(bytes, fetchMaxBytes), 0);
  const firstFetch = Math.min(requestedBytes, leaders.size * responseMaxBytes);
  const initialBytes = Math.max(firstFetch, allowedBurst(rate));
  const sustainedRate = Math.max(rate, (firstFetch / maxWindowMs) * 1000);
  return Math.round((Math.max(0, total - initialBytes) / sustainedRate) * 1000);
}

/** How many bytes a quota (bytes/s) allows before it pauses a broker's fetches. */
export function allowedBurst(rate: number): number {
  return (rate * minWindowMs) / 1000;
}

/**
 * How long a quota (bytes/s) pauses fetching after a fetch of this size, ms. It is the time that the bytes would take
 * at that rate, up to `maxWindowMs`.
 */
export function pauseMs(bytes: number, rate: number): number {
  return bytes < allowedBurst(rate) ? 0 : Math.min(Math.round((bytes / Math.max(rate, 1)) * 1000), maxWindowMs);
}

/**
 * The rate at which an out-of-sync follower may fetch, bytes/s: the lower of its own throttle and its leader's.
 * Undefined without a throttle.
 */
export function fetchRate(view: ClusterView, partition: Partition, follower: number): number | undefined {
  if (partition.isr.includes(follower)) return undefined;
  const rates = [
    throttle(view, partition, follower, 'follower'),
    throttle(view, partition, partition.leader, 'leader'),
  ].filter((rate) => rate !== undefined);
  return rates.length === 0 ? undefined : Math.min(...rates);
}

/** A broker's throttle only applies to replicas that the topic lists, as "partition:broker" or "*". */
function throttle(
  view: ClusterView,
  { topic, partition }: Partition,
  broker: number,
  side: 'leader' | 'follower',
): number | undefined {
  const rate =
    view.configs('broker', String(broker)).get(`${side}.replication.throttled.rate`) ??
    view.configs('broker', '').get(`${side}.replication.throttled.rate`);
  if (rate === undefined) return undefined;
  const replicas = (view.configs('topic', topic).get(`${side}.replication.throttled.replicas`) ?? '').split(',');
  return replicas.includes('*') || replicas.includes(`${partition}:${broker}`) ? Number(rate) : undefined;
}

/** The bytes that a broker has to fetch until it has the whole log of the leader. */
export function missingBytes(view: ClusterView, partition: Partition, follower: number): number {
  const logs = view.replicaLogs(partition);
  const leader = logs.get(partition.leader);
  if (!leader) return 0;
  const followerLog = logs.get(follower) ?? emptyLog(follower);
  const from = commonEndOffset(leader, followerLog);
  let bytes =
    from < (leader.original?.endOffset ?? 0) ? Math.max(0, originalBytes(leader) - originalBytes(followerLog)) : 0;
  for (const range of epochRanges(leader, from))
    bytes += view.bytesOf({ topicKey: partition.topicKey, partition: partition.partition, ...range });
  return bytes;
}
