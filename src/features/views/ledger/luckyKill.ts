import type { Phrase } from '../../../base/text/phrase';
import { PastLogs } from '../../../sim/log/pastLogs';
import type { Topic } from '../../../sim/model/cluster';
import type { ReplicaLog } from '../../../sim/model/log';
import type { ClusterRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';

/** What the history has said about a partition so far. */
interface Replication {
  readonly topicId: string;
  readonly partitionId: number;
  leader: number;
  isr: readonly number[];
  hasAcksOne: boolean;
}

/** Says why acks=1 lost nothing when a leader was killed. Undefined if no such leader had followers that kept up. */
export function whyKillLostNothing(view: StoredCluster, { topicId }: Topic): Phrase | undefined {
  const kills = [...view.past.records({ type: 'NodeProcessRecord' })].filter(({ record }) => isKill(record));
  if (kills.length === 0) return undefined;
  const partitions = new Map<number, Replication>();
  const entries = [...view.past.records({ topicId, lastOffset: kills.at(-1)!.offset }), ...kills];
  const logs = new PastLogs();
  let lastLucky: number | undefined;
  for (const { record } of entries.sort((one, other) => one.offset - other.offset)) {
    logs.apply(record);
    if (record.type === 'PartitionRecord') partitions.set(record.partitionId, { ...record, hasAcksOne: false });
    if (record.type === 'NodeProcessRecord' && isKill(record)) {
      const led = [...partitions.values()].filter(({ leader, hasAcksOne }) => leader === record.id && hasAcksOne);
      if (led.length > 0)
        lastLucky = led.every((each) => haveFollowersAll(each, logs.of(each))) ? record.id : undefined;
    }
    const state = 'partitionId' in record ? partitions.get(record.partitionId) : undefined;
    if (!state) continue;
    if (record.type === 'PartitionChangeRecord') {
      state.hasAcksOne &&= (record.leader ?? state.leader) === state.leader;
      state.leader = record.leader ?? state.leader;
      state.isr = record.isr ?? state.isr;
    } else if (record.type === 'AppendRecord') state.hasAcksOne ||= record.acks === 1;
  }
  if (lastLucky === undefined) return undefined;
  return [
    'acks=1 lost nothing: the ISR had kept up when broker {0} died. To see a loss, run this before you write: {1}',
    lastLucky,
    'kafka-lab replication stepwise',
  ];
}

function isKill(record: ClusterRecord): boolean {
  return record.type === 'NodeProcessRecord' && record.process === 'killed' && !record.hasLostPower;
}

function haveFollowersAll({ leader, isr }: Replication, logs: ReadonlyMap<number, ReplicaLog>): boolean {
  return isr.length > 1 && isr.every((id) => logs.get(id)?.endOffset === logs.get(leader)?.endOffset);
}
