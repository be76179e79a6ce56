/**
 * The numbers of acknowledged records that are lost: by "<topic key>-<partition>", and then by the leader epoch that
 * wrote them. A partition without a loss has no entry.
 */
export type LossesByEpoch = ReadonlyMap<string, ReadonlyMap<number, number>>;

/**
 * For each partition, the number of records that are lost in `after`, but not in `before`. The sums cannot tell that:
 * an election can bring back the lost records of one epoch, and lose those of another.
 */
export function addedLosses(before: LossesByEpoch, after: LossesByEpoch): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const [key, byEpoch] of after) {
    let added = 0;
    for (const [epoch, count] of byEpoch) added += Math.max(0, count - (before.get(key)?.get(epoch) ?? 0));
    if (added > 0) counts.set(key, added);
  }
  return counts;
}

/** The records that are lost in at least one of two states. */
export function highestLosses(one: LossesByEpoch, other: LossesByEpoch): LossesByEpoch {
  const losses = new Map(one);
  for (const [partition, byEpoch] of other) {
    const counts = new Map(losses.get(partition));
    for (const [epoch, count] of byEpoch) counts.set(epoch, Math.max(count, counts.get(epoch) ?? 0));
    losses.set(partition, counts);
  }
  return losses;
}
