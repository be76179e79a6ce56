import type { ClusterView } from '../../../../sim/model/turn';

/** Replaces the ledger's keys, "<topic key>-<partition>", by names such as "orders-0". It drops deleted topics. */
export function byPartitionName<T>(view: ClusterView, byKey: ReadonlyMap<string, T>): ReadonlyMap<string, T> {
  const named = new Map<string, T>();
  if (byKey.size === 0) return named;
  const topicNames = new Map(view.topics().map(({ key, name }) => [String(key), name]));
  for (const [key, value] of byKey) {
    const [topicKey = '', partition] = key.split('-');
    if (topicNames.has(topicKey)) named.set(`${topicNames.get(topicKey)}-${partition}`, value);
  }
  return named;
}
