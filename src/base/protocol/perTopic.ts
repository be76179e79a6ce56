/** Groups items by key, in the order of each key's first item. Takes linear time. */
export function groupByKey<T, K, P>(
  items: Iterable<T>,
  keyOf: (item: T) => K,
  toValue: (item: T) => P,
): readonly (readonly [key: K, values: P[]])[] {
  const valuesByKey = new Map<K, P[]>();
  for (const item of items) {
    const key = keyOf(item);
    const values = valuesByKey.get(key);
    if (values) values.push(toValue(item));
    else valuesByKey.set(key, [toValue(item)]);
  }
  return [...valuesByKey];
}

/** Like `groupByKey`, but keeps the items as they are. */
export function groupBy<T, K>(items: Iterable<T>, keyOf: (item: T) => K): ReadonlyMap<K, T[]> {
  return new Map(groupByKey(items, keyOf, (item) => item));
}

/** Groups items by topic, as Kafka's requests and responses do. The topics have the order of their first items. */
export function groupByTopic<T extends { readonly topic: string }, P>(
  items: Iterable<T>,
  toValue: (item: T) => P,
): readonly (readonly [topic: string, values: readonly P[]])[] {
  return groupByKey(items, ({ topic }) => topic, toValue);
}

/** Like `groupByTopic`, but returns the `{ name, partitions }` entries that most messages have. */
export function topicEntries<T extends { readonly topic: string }, P>(
  items: Iterable<T>,
  toValue: (item: T) => P,
): readonly { readonly name: string; readonly partitions: readonly P[] }[] {
  return groupByTopic(items, toValue).map(([name, partitions]) => ({ name, partitions }));
}
