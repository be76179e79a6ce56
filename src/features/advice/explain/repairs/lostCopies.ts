import { partitionText } from '../../../../base/protocol/topicPartition';
import type { StoredCluster } from '../../../../sim/model/storedCluster';

/** For each partition's name, whether some disk still has each lost record. A record's key is "epoch:offset". */
export type LostCopies = ReadonlyMap<string, ReadonlyMap<string, boolean>>;

/** @param names the partitions that have lost records */
export function lostCopiesIn(view: StoredCluster, names: Iterable<string>): LostCopies {
  const copies = new Map(Array.from(names, (name) => [name, new Map<string, boolean>()]));
  const topicNames = new Set(Array.from(copies.keys(), (name) => name.slice(0, name.lastIndexOf('-'))));
  for (const name of topicNames) {
    for (const { partition, batch, record, fate, heldBy } of view.ledger.notableFates(view.topic(name)!)) {
      if (fate === 'lost')
        copies.get(partitionText(partition))?.set(`${batch.leaderEpoch}:${record.offset}`, heldBy.length > 0);
    }
  }
  return copies;
}

/** For each partition's name, the number of lost records that a disk has in all of `before`, and none in `after`. */
export function deletedCopies(before: readonly LostCopies[], after: LostCopies): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const [name, records] of after) {
    for (const [key, isHeld] of records) {
      if (!isHeld && before.every((each) => each.get(name)?.get(key))) counts.set(name, (counts.get(name) ?? 0) + 1);
    }
  }
  return counts;
}
