import { lagTimers } from '../model/causes';
import { noLeader } from '../model/cluster';
import type { ClusterRecord, RecordType } from '../model/records';
import type { StoredCluster } from '../model/storedCluster';
import type { Mark } from './meter';

// No metric is stored. A counter such as IsrShrinksPerSec begins at 0 when its node starts, so it counts the matching
// changes in the history since that start.

/** The events that the process of a node has counted since it started. A Mark is one call of Kafka's Meter.mark. */
export interface NodeMarks {
  /** Cluster time (ms) at which the process started. */
  readonly sinceMs: number;
  readonly isrShrinks: readonly Mark[];
  readonly isrExpands: readonly Mark[];
  readonly uncleanElections: readonly Mark[];
  /** Records that the node appended as a leader. */
  readonly messages: readonly Mark[];
}

type CounterName = Exclude<keyof NodeMarks, 'sinceMs'>;

const handledTypes: readonly RecordType[] = [
  'RegisterNodeRecord',
  'NodeProcessRecord',
  'PartitionRecord',
  'PartitionChangeRecord',
  'AppendRecord',
  'ControllerChangeRecord',
];

/** Computes the counters of each node from the history. They start at 0 each time the node starts. */
export class NodeHistory {
  private readonly marks = new Map<number, { sinceMs: number } & { [Name in CounterName]: Mark[] }>();
  /** The latest state of each node's process, such as 'paused', by node id. */
  private readonly processes = new Map<number, string>();
  /** The leader's node id and the size of the ISR, by "topicId-partition". */
  private readonly partitions = new Map<string, { leader: number; isrSize: number }>();
  /**
   * The ids of the causes (timers) that made a leader remove a slow follower from an ISR. Shrinks by the controller
   * have other causes, and are not counted.
   */
  private readonly shrinksByLeaders: ReadonlySet<number>;

  /** True in KRaft mode. False while the brokers use ZooKeeper, even during a migration. */
  private readonly hasMetadataLog: boolean;
  /** A node id, or -1 (`noLeader`) if there is no active controller. */
  private activeController = noLeader;

  constructor(view: StoredCluster) {
    this.hasMetadataLog = view.controller.quorum.brokersUseKraft;
    this.shrinksByLeaders = view.past.causeIdsOfTimers(lagTimers);
    for (const { record, timeMs, cause } of view.history(handledTypes)) this.applyRecord(record, timeMs, cause);
  }

  marksOfNode(nodeId: number): NodeMarks {
    return this.getOrCreateMarks(nodeId);
  }

  private applyRecord(record: ClusterRecord, timeMs: number, causeId: number): void {
    switch (record.type) {
      case 'RegisterNodeRecord':
        this.resetCounters(record.id, timeMs);
        break;
      case 'NodeProcessRecord':
        // A process that continues after a pause keeps its counters.
        if (record.process === 'running' && this.processes.get(record.id) !== 'paused')
          this.resetCounters(record.id, record.sinceMs);
        this.processes.set(record.id, record.process);
        break;
      case 'PartitionRecord':
        this.partitions.set(`${record.topicId}-${record.partitionId}`, {
          leader: record.leader,
          isrSize: record.isr.length,
        });
        break;
      case 'PartitionChangeRecord': {
        const partition = this.partitions.get(`${record.topicId}-${record.partitionId}`);
        if (!partition) break;
        if (record.unclean) this.countUnclean(timeMs);
        const isrSize = record.isr?.length ?? partition.isrSize;
        // Count an expansion only if a leader adds a follower. A new ISR after an election does not count.
        if (record.leader === undefined && isrSize > partition.isrSize)
          this.count(partition.leader, 'isrExpands', timeMs, 1);
        if (isrSize < partition.isrSize && this.shrinksByLeaders.has(causeId))
          this.count(partition.leader, 'isrShrinks', timeMs, 1);
        partition.isrSize = isrSize;
        partition.leader = record.leader ?? partition.leader;
        break;
      }
      case 'ControllerChangeRecord':
        this.activeController = record.controllerId;
        break;
      case 'AppendRecord':
        this.count(record.leader, 'messages', timeMs, record.lastOffset - record.baseOffset + 1);
        break;
    }
  }

  /**
   * All KRaft controllers read the metadata log, so they all count an unclean election. The code counts it for every
   * node, but only controllers have this metric. With ZooKeeper only the active controller counts it.
   */
  private countUnclean(timeMs: number): void {
    const ids = this.hasMetadataLog ? this.marks.keys() : [this.activeController];
    for (const id of ids) this.count(id, 'uncleanElections', timeMs, 1);
  }

  private resetCounters(nodeId: number, sinceMs: number): void {
    this.marks.set(nodeId, { sinceMs, isrShrinks: [], isrExpands: [], uncleanElections: [], messages: [] });
  }

  private getOrCreateMarks(nodeId: number) {
    if (!this.marks.has(nodeId)) this.resetCounters(nodeId, 0);
    return this.marks.get(nodeId)!;
  }

  private count(nodeId: number, counter: CounterName, timeMs: number, count: number): void {
    addMark(this.getOrCreateMarks(nodeId)[counter], timeMs, count);
  }
}

function addMark(marks: Mark[], timeMs: number, count: number): void {
  const last = marks.at(-1);
  if (last?.timeMs === timeMs) marks[marks.length - 1] = { timeMs, count: last.count + count };
  else marks.push({ timeMs, count });
}
