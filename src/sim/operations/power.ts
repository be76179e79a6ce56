import { setProcess } from '../cluster/processes';
import { unsavedRecords } from '../log/pageCaches';
import { hasProcess } from '../model/liveness';
import type { ReplicaLog, Truncation } from '../model/log';
import type { Turn } from '../model/turn';
import { logAfterPowerFailure } from '../rules/flush';
import { nodeWithRole } from './nodes';
import { forEachId } from './operation';

/**
 * The machines of these nodes lose power at the same moment. A node without a process is accepted, because the page
 * cache of a killed broker may still hold records.
 */
export function powerOff(turn: Turn, ids: readonly number[]): void {
  forEachId(ids, (id) => nodeWithRole(turn, 'node', id));
  const unsaved = unsavedRecords(turn);
  for (const id of ids) {
    const node = turn.node(id)!;
    if (hasProcess(node)) setProcess(turn, node, 'killed', { hasLostPower: true });
  }
  for (const { partition, firstOffsets } of unsaved) {
    const logs: ReplicaLog[] = [];
    const lostWithPower: Truncation[] = [];
    for (const [broker, offset] of firstOffsets) {
      const before = turn.replicaLogs(partition).get(broker)!;
      const after = logAfterPowerFailure(before, offset);
      if (!ids.includes(broker) || after.endOffset === before.endOffset) continue;
      logs.push(after);
      lostWithPower.push({ broker, fromOffset: after.endOffset, endOffset: before.endOffset });
    }
    const { topicId, partition: partitionId } = partition;
    if (logs.length > 0) turn.emit({ type: 'ReplicaLogsRecord', topicId, partitionId, logs, lostWithPower });
  }
}
