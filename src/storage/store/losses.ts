import type { Phrase } from '../../base/text/phrase';
import { type LogChange, PastLogs } from '../../sim/log/pastLogs';
import { noLeader } from '../../sim/model/cluster';
import type { HistoryEntry } from '../../sim/model/history';
import type { LedgerBatch, LossEvent } from '../../sim/model/ledger';
import type { ReplicaLog } from '../../sim/model/log';
import type { PartitionChangeRecord } from '../../sim/model/records';
import { epochAt } from '../../sim/rules/lineage';
import { brokersPhrase } from '../../sim/story/basicEvents';
import { applyChange, initialPartitionState, type PartitionState } from '../../sim/story/partitionStory';
import { AbsentBrokers } from './absentBrokers';

/** Identifies a batch of a topic. An offset alone does not, because a new leader may use it again. */
export type BatchPlace = Pick<LedgerBatch, 'partition' | 'record' | 'leaderEpoch' | 'baseOffset'>;

/** Whether the batch is a part of a log's lineage. That remains true after a deletion or a compaction. */
export function descendsFrom(log: ReplicaLog | undefined, { leaderEpoch, baseOffset }: BatchPlace): boolean {
  return log !== undefined && epochAt(log, baseOffset) === leaderEpoch;
}

/** An elected leader, with its log at that time. */
interface Election {
  readonly leaderEpoch: number;
  readonly event: LossEvent;
  readonly leader: number;
  readonly log: ReplicaLog | undefined;
}

/** A log that was destroyed with its disk or by a reassignment, or whose end a power failure removed. */
interface DestroyedLog {
  readonly event: LossEvent;
  readonly by: 'disk' | 'reassignment';
  readonly log: ReplicaLog;
  /** The part of `log` that is left. */
  readonly rest: ReplicaLog | undefined;
  readonly otherLogs: readonly ReplicaLog[];
  /** See `PartitionHistory`. */
  readonly lastServed: ServedLogs | undefined;
  readonly wasLeader: boolean;
  /** If `wasLeader`: the history offset of the first later change of a log while its broker was the working leader. */
  ledAgainAt?: number;
  /** That change, if a later command or timer has caused it. */
  leadersReturn?: LossEvent;
}

function removedBatch({ log, rest }: DestroyedLog, batch: BatchPlace): boolean {
  return descendsFrom(log, batch) && !descendsFrom(rest, batch);
}

/** While other replicas have the batch, it is lost only once the leader is back without it. */
function withReturn({ event, leadersReturn, otherLogs }: DestroyedLog, batch: BatchPlace): LossEvent {
  const wasStillSafe = leadersReturn && otherLogs.some((log) => descendsFrom(log, batch));
  return wasStillSafe ? { ...event, alsoNeeded: [leadersReturn] } : event;
}

/** Adds the earlier accidents that reduced the number of copies for good. A repaired one is no reason. */
function withOtherCopies(last: DestroyedLog, { destroyed, drops }: PartitionHistory, batch: BatchPlace): LossEvent {
  const { event } = last;
  const copiesLeft = ({ otherLogs }: DestroyedLog) => otherLogs.filter((log) => descendsFrom(log, batch)).length;
  const copies = destroyed.filter((each) => removedBatch(each, batch));
  // A move that drops a replica would have removed its copy anyway.
  const isDropped = (id: number, after: DestroyedLog): boolean =>
    drops.some(({ broker, record }) => broker === id && record > after.event.record && record <= event.record);
  const alsoNeeded: LossEvent[] = [];
  let left = copiesLeft(last);
  for (const copy of copies.toReversed()) {
    if (copy.event.record >= event.record || copy.by !== 'disk' || copiesLeft(copy) <= left) continue;
    left = copiesLeft(copy);
    const hitBrokers = copies.filter((each) => each.event.record === copy.event.record).map(({ log }) => log.broker);
    if (hitBrokers.some((id) => !isDropped(id, copy))) alsoNeeded.unshift(copy.event);
  }
  return alsoNeeded.length > 0 ? { ...event, alsoNeeded } : event;
}

/** The logs of the ISR at a moment when its leader worked. `record` is that moment's offset in the history. */
interface ServedLogs {
  readonly record: number;
  readonly leaderEpoch: number;
  readonly logs: readonly (ReplicaLog | undefined)[];
}

function lacksBatch({ record, leaderEpoch, logs }: ServedLogs, batch: BatchPlace): boolean {
  return (batch.record < record || batch.leaderEpoch < leaderEpoch) && !logs.some((log) => descendsFrom(log, batch));
}

/** The state of a partition while the history is read. */
interface PartitionHistory {
  readonly id: Pick<LogChange, 'topicId' | 'partitionId'>;
  state: PartitionState;
  readonly destroyed: DestroyedLog[];
  /** The replicas that moves have removed, also those without a log. */
  readonly drops: { readonly broker: number; readonly record: number }[];
  readonly elections: Election[];
  lastLeaderFailure?: LossEvent;
  /** The last moment with a working leader. Undefined while the leader works. */
  lastServed: ServedLogs | undefined;
}

/** The history offset of an event that has not happened. */
const never = Number.POSITIVE_INFINITY;

/** The events that may have lost a batch. */
interface Suspects {
  readonly copies: readonly DestroyedLog[];
  /** The one of `copies` after which no replica had the batch. */
  readonly lastCopy: DestroyedLog | undefined;
  /** A leader can return without its copy and stay the leader. Its followers then truncate without an election. */
  readonly oldLeadersCopy: DestroyedLog | undefined;
  /** The first election of a leader without the batch. */
  readonly election: Election | undefined;
}

function suspectsOf({ destroyed, elections }: PartitionHistory, batch: BatchPlace): Suspects {
  const copies = destroyed.filter((each) => removedBatch(each, batch));
  // If a later leader has the batch, an earlier loss was only temporary.
  const lastWithBatch = elections.findLastIndex(({ log }) => descendsFrom(log, batch));
  const keptUntil = elections[lastWithBatch]?.event.record ?? -1;
  return {
    copies,
    lastCopy: copies.find(({ otherLogs }) => !otherLogs.some((log) => descendsFrom(log, batch))),
    oldLeadersCopy: copies.find(({ event, wasLeader }) => wasLeader && event.record > keptUntil),
    election: elections
      .slice(lastWithBatch + 1)
      .find(({ event, leaderEpoch }) => event.record > batch.record || leaderEpoch > batch.leaderEpoch),
  };
}

/**
 * Follows the history of a topic, and finds what caused the loss of its records. The field `record` of a batch or a
 * LossEvent is an offset in the cluster's history, so it shows which of them came first.
 */
export class LossCauses {
  private readonly partitions = new Map<number, PartitionHistory>();
  private readonly logs = new PastLogs();

  constructor(private readonly absentBrokers = new AbsentBrokers()) {}

  /** The log of a partition's leader. Without one, the log with the highest high watermark. */
  decidingLog(partition: number): ReplicaLog | undefined {
    const { id, state } = this.partitions.get(partition)!;
    const logs = this.logs.of(id);
    return logs.get(state.leader) ?? [...logs.values()].sort((a, b) => b.highWatermark - a.highWatermark)[0];
  }

  /**
   * Whether no replica has the batch, or the last working leader and its whole ISR lacked it. The election of a dead
   * broker decides nothing, because its followers keep their logs.
   */
  isGivenUp(batch: BatchPlace): boolean {
    const history = this.partitions.get(batch.partition);
    if (!history) return false;
    if (![...this.logs.of(history.id).values()].some((log) => descendsFrom(log, batch))) return true;
    return lacksBatch(history.lastServed ?? this.servedLogs(history, never), batch);
  }

  /** @param undone a change of this moment that does not count yet */
  private servedLogs({ id, state }: PartitionHistory, record: number, undone?: LogChange): ServedLogs {
    const logOf = (broker: number) => (broker === undone?.broker ? undone.before : this.logs.of(id).get(broker));
    return { record, leaderEpoch: state.leaderEpoch, logs: [state.leader, ...state.isr].map(logOf) };
  }

  /** Call it before `history.state` changes. */
  private noteLeader(history: PartitionHistory, leader: number, offset: number): void {
    if (leader !== noLeader && !this.absentBrokers.has(leader)) history.lastServed = undefined;
    else history.lastServed ??= this.servedLogs(history, offset);
  }

  /** Whether a leader was elected without this batch, or its last copy was destroyed. Only old effects ask this. */
  isLostByOldRule(batch: BatchPlace): boolean {
    const history = this.partitions.get(batch.partition);
    if (!history) return false;
    const { election, lastCopy } = suspectsOf(history, batch);
    return election !== undefined || lastCopy !== undefined;
  }

  /** Why no possible leader has this batch: the earliest event that decided it. */
  causeOf(batch: BatchPlace): LossEvent | undefined {
    const history = this.partitions.get(batch.partition);
    if (!history) return undefined;
    const { copies, lastCopy, election, oldLeadersCopy } = suspectsOf(history, batch);
    const [lastCopyAt, electionAt] = [lastCopy?.event.record ?? never, election?.event.record ?? never];
    if (oldLeadersCopy && (oldLeadersCopy.ledAgainAt ?? never) <= Math.min(lastCopyAt, electionAt))
      return withReturn(oldLeadersCopy, batch);
    // The election of a dead broker decides nothing, so the last copy could still have saved the batch.
    const wasUndecided = lastCopy?.lastServed !== undefined && !lacksBatch(lastCopy.lastServed, batch);
    if (!election || wasUndecided || lastCopyAt <= electionAt) {
      const last = lastCopy ?? copies.at(-1);
      return last ? withOtherCopies(last, history, batch) : history.lastLeaderFailure;
    }
    const { event, leader } = election;
    if (event.record < batch.record)
      return { ...event, what: ['{0}, while the old leader still accepted writes', event.what] };
    const electedLeadersDisk = copies.findLast(
      (copy) => copy.by === 'disk' && copy.log.broker === leader && copy.event.record < event.record,
    );
    if (!electedLeadersDisk) return event;
    return { ...electedLeadersDisk.event, alsoNeeded: [event] };
  }

  apply({ record, offset, timeMs, cause }: HistoryEntry): void {
    const event = (description: Phrase): LossEvent => ({ record: offset, timeMs, what: description, cause });
    const changes = this.logs.apply(record);
    const brokerId = this.absentBrokers.apply(record);
    for (const history of brokerId === undefined ? [] : this.partitions.values())
      if (history.state.leader === brokerId) this.noteLeader(history, brokerId, offset);
    if (record.type === 'PartitionRecord') {
      const id = { topicId: record.topicId, partitionId: record.partitionId };
      const state = initialPartitionState(record);
      this.partitions.set(id.partitionId, {
        id,
        state,
        destroyed: [],
        drops: [],
        elections: [],
        lastServed: undefined,
      });
    } else if (record.type === 'LogDirsLostRecord') {
      for (const change of changes)
        this.noteDestroyed(change, 'disk', event(['disk of broker {0} lost', change.broker]));
    } else if (record.type === 'ReplicaLogsRecord' && record.lostWithPower) {
      const failure = event(['power failure of {0}', brokersPhrase(record.logs.map(({ broker }) => broker))]);
      for (const change of changes) this.noteDestroyed(change, 'disk', failure);
    } else if (record.type === 'ReplicaLogsRecord')
      this.noteLogChange(record.partitionId, { record: offset, timeMs, cause });
    else if (record.type === 'PartitionChangeRecord') this.changePartition(record, offset, changes, event);
  }

  private noteLogChange(partition: number, change: Omit<LossEvent, 'what'>): void {
    const history = this.partitions.get(partition);
    if (!history || history.lastServed) return;
    for (const copy of history.destroyed) {
      if (!copy.wasLeader || copy.log.broker !== history.state.leader || copy.ledAgainAt !== undefined) continue;
      copy.ledAgainAt = change.record;
      if (change.cause.id !== copy.event.cause.id)
        copy.leadersReturn = { ...change, what: ['return of broker {0} as the leader', copy.log.broker] };
    }
  }

  /** @param later the changes of the same record that count as later ones */
  private noteDestroyed(
    change: LogChange,
    by: DestroyedLog['by'],
    event: LossEvent,
    later: readonly LogChange[] = [],
  ): void {
    const otherLogs = [...this.logs.of(change).values(), ...later.map(({ before }) => before!)];
    const history = this.partitions.get(change.partitionId);
    const { before, after: rest } = change;
    if (!history) return;
    this.noteLogChange(change.partitionId, event);
    const wasLeader = history.state.leader === change.broker;
    history.destroyed.push({ event, by, log: before!, rest, otherLogs, lastServed: history.lastServed, wasLeader });
    if (wasLeader) history.lastServed ??= this.servedLogs(history, event.record, change);
  }

  private changePartition(
    record: PartitionChangeRecord,
    offset: number,
    changes: readonly LogChange[],
    event: (what: Phrase) => LossEvent,
  ): void {
    const history = this.partitions.get(record.partitionId);
    if (!history) return;
    const { isr, elr, replicas, addingReplicas, leader: oldLeader } = history.state;
    const dropped = replicas.flatMap((id) => changes.filter(({ broker }) => broker === id));
    for (const [index, change] of dropped.entries()) {
      const { broker } = change;
      const what = addingReplicas.includes(broker)
        ? 'cancellation of the reassignment to broker {0}'
        : 'reassignment away from broker {0}';
      this.noteDestroyed(change, 'reassignment', event([what, broker]), dropped.slice(index + 1));
    }
    if (record.leader !== undefined) this.noteLeader(history, record.leader, offset);
    history.state = applyChange(history.state, record);
    for (const broker of replicas.filter((id) => !history.state.replicas.includes(id)))
      history.drops.push({ broker, record: offset });
    const { leader, unclean: isUnclean = false } = record;
    if (leader === noLeader && oldLeader !== noLeader)
      history.lastLeaderFailure = event(['failure of the last leader, broker {0}', oldLeader]);
    if (leader === undefined || leader === noLeader) return;
    const isFromElr = !isUnclean && elr.includes(leader) && !isr.includes(leader);
    const sentence = `${isUnclean ? 'unclean' : 'clean'} election of broker {0}` as const;
    const what: Phrase = [isFromElr ? 'clean election of broker {0} from the ELR' : sentence, leader];
    const election = { ...event(what), election: { leader, isUnclean } };
    const [logs, { leaderEpoch }] = [this.logs.of(record), history.state];
    // A big cluster has many partitions without records. Their older elections would only cost memory.
    if (logs.size === 0 && history.destroyed.length === 0) history.elections.length = 0;
    history.elections.push({ event: election, leaderEpoch, leader, log: logs.get(leader) });
  }
}
