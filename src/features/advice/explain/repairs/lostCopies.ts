import { parsePartitionName } from '../../../../base/protocol/topicPartition';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { RecordSet } from './recordSet';

/** For each partition's name, the lost records that some disk still has, and those that none has. */
export type LostCopies = ReadonlyMap<string, Record<'held' | 'gone', RecordSet>>;

/** @param names the partitions that have lost records */
export function lostCopiesIn(view: StoredCluster, names: Iterable<string>): LostCopies {
  const copies = new Map(Array.from(names, (name) => [name, { held: new RecordSet(), gone: new RecordSet() }]));
  for (const [name, { held, gone }] of copies) {
    const { topic, partition } = parsePartitionName(name)!;
    for (const run of view.ledger.runsWithoutCauses(view.topic(topic)!, partition)) {
      if (run.fate === 'lost') (run.heldBy.length > 0 ? held : gone).add(run);
    }
  }
  return copies;
}

/** For each partition's name, the number of lost records that a disk has in all of `before`, and none in `after`. */
export function deletedCopies(before: readonly LostCopies[], after: LostCopies): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const [name, { gone }] of after) {
    const { size } = before.reduce((left, each) => left.intersection(each.get(name)?.held ?? new RecordSet()), gone);
    if (size > 0) counts.set(name, size);
  }
  return counts;
}
