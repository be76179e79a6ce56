import { parsePartitionName } from '../../../base/protocol/topicPartition';
import { findPartition } from '../../../sim/model/findPartition';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { partitionDrawing } from '../../common/command/printing/partitionDrawing';
import { lossesBeyond } from './losses';
import { hasChanged, namesOf, type PartitionGroup, troubleOf } from './partitionChanges';
import type { ReportCanvas } from './reportCanvas';
import type { ClusterState } from './states';

const maxDrawnPartitions = 2;

export interface Drawing {
  readonly name: string;
  readonly rows: readonly string[];
}

/** The partitions whose leader, ISR or records have changed, the worst first. Of many, only the worst one. */
export function drawings(
  view: StoredCluster,
  { before, after }: { readonly before: ClusterState; readonly after: ClusterState },
  groups: readonly PartitionGroup[],
  canvas: ReportCanvas,
): readonly Drawing[] {
  const newLosses = lossesBeyond(view, after, before);
  const hasRecords = (name: string): number => Number(after.logs.has(name));
  const changed = groups
    .filter(hasChanged)
    .flatMap((group) => namesOf(group).map((name) => ({ group, name })))
    .sort(
      (one, other) => troubleOf(other.group) - troubleOf(one.group) || hasRecords(other.name) - hasRecords(one.name),
    )
    .map(({ name }) => name);
  const written = [...before.logs.keys(), ...after.logs.keys()].filter(
    (name) => before.logs.get(name) !== after.logs.get(name),
  );
  const names = [...new Set([...newLosses.keys(), ...changed, ...written])].filter(
    (name) => !isInternalTopic(parsePartitionName(name)!.topic),
  );
  // Among many partitions that have only got records, or are empty and have only another ISR, none stands out.
  const standsOut = (group: PartitionGroup) => hasChanged(group) && troubleOf(group) > 0;
  const worstCount = newLosses.size > 0 || groups.some(standsOut) || changed.some(hasRecords) ? 1 : 0;
  const found: Drawing[] = [];
  for (const name of names.length > maxDrawnPartitions ? names.slice(0, worstCount) : names) {
    const partition = findPartition(view, parsePartitionName(name)!);
    // Only the first report after a loss has a row for it.
    const lostRecords = newLosses.has(name) ? 'listed' : 'struck';
    if (partition) found.push({ name, rows: partitionDrawing(view, partition, { lostRecords }, canvas) });
  }
  return found;
}
