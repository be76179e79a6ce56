import { isBroker } from '../../../sim/model/liveness';
import type { RecordType } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterState } from './states';

/** A time in which a broker has answered no client. It is infinite if it goes beyond the command. */
export interface Downtime {
  readonly brokerId: number;
  readonly fromMs: number;
  untilMs: number;
  /** The process was only frozen. A new process answers only after it has registered. */
  isPause: boolean;
}

/** The downtimes of the brokers since an earlier state of the same history. */
export function downtimesSince(view: StoredCluster, before: ClusterState): readonly Downtime[] {
  const untilMs = Number.POSITIVE_INFINITY;
  const downtimes: Downtime[] = before.nodes
    .filter((node) => isBroker(node) && (node.process !== 'running' || !node.incarnationRegistered))
    .map(({ id, process }) => ({
      brokerId: id,
      fromMs: Number.NEGATIVE_INFINITY,
      untilMs,
      isPause: process === 'paused',
    }));
  const openOf = (id: number) => downtimes.findLast((each) => each.brokerId === id && each.untilMs === untilMs);
  const types: readonly RecordType[] = ['NodeProcessRecord', 'RegisterBrokerRecord'];
  const entries = types
    .flatMap((type) => [...view.past.records({ firstOffset: before.nextOffset, type })])
    .sort((one, other) => one.offset - other.offset);
  for (const { record, timeMs } of entries) {
    if (record.type === 'RegisterBrokerRecord') {
      const open = openOf(record.brokerId);
      if (open) open.untilMs = timeMs;
    } else if (record.type === 'NodeProcessRecord') {
      const [open, isPause] = [openOf(record.id), record.process === 'paused'];
      if (record.process === 'running') {
        if (open?.isPause) open.untilMs = timeMs;
      } else if (open) open.isPause &&= isPause;
      else downtimes.push({ brokerId: record.id, fromMs: timeMs, untilMs, isPause });
    }
  }
  return downtimes;
}
