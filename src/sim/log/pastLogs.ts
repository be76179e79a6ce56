import { emptyLog, type ReplicaLog } from '../model/log';
import type { AppendRecord, ClusterRecord, RecordType } from '../model/records';
import { extendLineage } from '../rules/lineage';

type PartitionId = Pick<AppendRecord, 'topicId' | 'partitionId'>;

/** What one record of the history did to one replica's log. Without `after`, the log was destroyed. */
export interface LogChange extends PartitionId {
  readonly broker: number;
  readonly before: ReplicaLog | undefined;
  readonly after?: ReplicaLog;
}

/** The keys of the maps are broker ids. Only brokers with several log directories are in `dirs`. */
interface Replicas extends PartitionId {
  readonly logs: Map<number, ReplicaLog>;
  readonly dirs: Map<number, string>;
}

const noLogs: ReadonlyMap<number, ReplicaLog> = new Map();

/** Identifies a partition in a map. */
export const partitionKey = ({ topicId, partitionId }: PartitionId): string => `${topicId}-${partitionId}`;

export function logAfterAppend(before: ReplicaLog | undefined, record: AppendRecord): ReplicaLog {
  const lineage = extendLineage(before?.lineage ?? [], record.leaderEpoch, record.baseOffset);
  return { ...(before ?? emptyLog(record.leader)), broker: record.leader, endOffset: record.lastOffset + 1, lineage };
}

/** Follows the history, and has the logs of the replicas as they were after the last record. */
export class PastLogs {
  static readonly recordTypes: readonly RecordType[] = [
    ...(['AppendRecord', 'ReplicaLogsRecord', 'PartitionChangeRecord'] as const),
    ...(['AssignReplicasToDirsRecord', 'LogDirsLostRecord'] as const),
  ];

  private readonly partitions = new Map<string, Replicas>();

  of(partition: PartitionId): ReadonlyMap<number, ReplicaLog> {
    return this.partitions.get(partitionKey(partition))?.logs ?? noLogs;
  }

  apply(record: ClusterRecord): readonly LogChange[] {
    switch (record.type) {
      case 'AppendRecord':
        return [this.set(record, logAfterAppend(this.of(record).get(record.leader), record))];
      case 'ReplicaLogsRecord':
        // Older releases stored no fields about segments.
        return record.logs.map((log) => this.set(record, { ...emptyLog(log.broker), ...log }));
      case 'PartitionChangeRecord': {
        const dropped = [...this.of(record).keys()].filter((id) => record.replicas?.includes(id) === false);
        return dropped.map((id) => this.destroy(this.replicasOf(record), id));
      }
      case 'AssignReplicasToDirsRecord':
        // While a replica is copied to its future directory, it is still in the old one.
        for (const partitionId of record.future ? [] : record.partitions)
          this.replicasOf({ topicId: record.topicId, partitionId }).dirs.set(record.brokerId, record.dir);
        return [];
      case 'LogDirsLostRecord': {
        const { brokerId: id, dir } = record; // Without `dir`, the broker has lost all its directories.
        const isHit = ({ logs, dirs }: Replicas) => logs.has(id) && (dir === undefined || dirs.get(id) === dir);
        return [...this.partitions.values()].filter(isHit).map((replicas) => this.destroy(replicas, id));
      }
      default:
        return [];
    }
  }

  private replicasOf({ topicId, partitionId }: PartitionId): Replicas {
    const key = partitionKey({ topicId, partitionId });
    if (!this.partitions.has(key)) this.partitions.set(key, { topicId, partitionId, logs: new Map(), dirs: new Map() });
    return this.partitions.get(key)!;
  }

  private set(partition: PartitionId, after: ReplicaLog): LogChange {
    const { topicId, partitionId, logs } = this.replicasOf(partition);
    const before = logs.get(after.broker);
    logs.set(after.broker, after);
    return { topicId, partitionId, broker: after.broker, before, after };
  }

  private destroy({ topicId, partitionId, logs }: Replicas, broker: number): LogChange {
    const before = logs.get(broker);
    logs.delete(broker);
    return { topicId, partitionId, broker, before };
  }
}
