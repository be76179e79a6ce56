import { extend, hasEntry } from '../log/lineage';
import { noLeader, type Topic } from '../model/cluster';
import type { HistoryEntry } from '../model/history';
import type { LedgerBatch, LossEvent } from '../model/ledger';
import { emptyLog, type ReplicaLog } from '../model/log';
import type { ClusterRecord } from '../model/records';
import { applyChange, firstState, type PartitionState } from '../story/partitionStory';
import type { Phrase } from '../text/phrase';
import { history } from './history';
import type { StateView } from './stateView';

/** An elected leader, with its log at that time. */
interface Election {
  readonly leaderEpoch: number;
  readonly event: LossEvent;
  readonly log: ReplicaLog | undefined;
  /** The event that had emptied that log before, if any. */
  readonly emptied: LossEvent | undefined;
}

/** The state of a partition while the history is read. */
class PartitionHistory {
  readonly logs = new Map<number, ReplicaLog>();
  readonly emptied = new Map<number, LossEvent>();
  readonly elections: Election[] = [];

  constructor(public state: PartitionState) {}

  elect(event: LossEvent): void {
    const { leader, leaderEpoch } = this.state;
    this.elections.push({ event, leaderEpoch, log: this.logs.get(leader), emptied: this.emptied.get(leader) });
  }
}

/** Finds what caused the loss of a topic's records. Reads the topic's history once and tracks the logs. */
export class Losses {
  private readonly partitions = new Map<number, PartitionHistory>();

  constructor(view: StateView, { topicId }: Topic) {
    for (const entry of history(view, { topicId })) this.apply(entry.record, entry);
  }

  /** The event that caused the loss of this batch. No leader had the batch after it. `record` is a history offset. */
  causeOf({ partition, record, leaderEpoch, baseOffset }: LedgerBatch): LossEvent | undefined {
    const past = this.partitions.get(partition);
    if (!past) return undefined;
    const missedElection = past.elections.find(
      (each) => each.event.record < record && each.leaderEpoch > leaderEpoch,
    )?.event;
    let loss: LossEvent | undefined = missedElection && {
      ...missedElection,
      what: ['{0} (unknown to the old leader)', missedElection.what],
    };
    for (const { event, log, emptied } of past.elections) {
      if (event.record < record) continue;
      if (log && hasEntry(log, leaderEpoch, baseOffset)) loss = undefined;
      else loss ??= emptied && emptied.record > record ? emptied : event;
    }
    // If no leader was elected since, the event that emptied the disks caused the loss.
    return loss ?? [...past.emptied.values()].findLast((event) => event.record > record);
  }

  private apply(record: ClusterRecord, { offset, timeMs, cause }: HistoryEntry): void {
    const event = (what: Phrase): LossEvent => ({ record: offset, timeMs, what, cause });
    if (record.type === 'LogDirsLostRecord') {
      const { brokerId } = record;
      for (const past of this.partitions.values())
        if (past.logs.delete(brokerId)) past.emptied.set(brokerId, event(['disk of broker {0} lost', brokerId]));
    }
    if (record.type === 'PartitionRecord')
      this.partitions.set(record.partitionId, new PartitionHistory(firstState(record)));
    const past = 'partitionId' in record ? this.partitions.get(record.partitionId) : undefined;
    if (!past) return;
    if (record.type === 'AppendRecord') {
      const log = past.logs.get(record.leader) ?? emptyLog(record.leader);
      const lineage = extend(log.lineage, record.leaderEpoch, record.baseOffset);
      past.logs.set(record.leader, { ...log, endOffset: record.lastOffset + 1, lineage });
    } else if (record.type === 'ReplicaLogsRecord') for (const log of record.logs) past.logs.set(log.broker, log);
    else if (record.type === 'PartitionChangeRecord') {
      const { isr, elr } = past.state;
      past.state = applyChange(past.state, record);
      const { leader } = record;
      if (leader === undefined || leader === noLeader) return;
      const isFromElr = !record.unclean && elr.includes(leader) && !isr.includes(leader);
      const sentence = `${record.unclean ? 'unclean' : 'clean'} election of broker {0}` as const;
      past.elect(event([isFromElr ? 'clean election of broker {0} from the ELR' : sentence, leader]));
    }
  }
}
