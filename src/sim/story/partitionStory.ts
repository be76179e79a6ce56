import { sameItems } from '../../base/lists';
import { joinPhrases, type Phrase } from '../../base/text/phrase';
import { isBeingReassigned, noLeader, type Partition } from '../model/cluster';
import type { EventKind } from '../model/event';
import type { HistoryEntry } from '../model/history';
import type { PartitionChangeRecord, PartitionRecord } from '../model/records';
import type { StoryEvent } from './event';

/** The fields of a partition that are needed to describe a change. */
export type PartitionState = Pick<
  Partition,
  'partition' | 'leader' | 'leaderEpoch' | 'replicas' | 'isr' | 'elr' | 'addingReplicas' | 'removingReplicas'
>;

const noBrokers: readonly number[] = [];

export function initialPartitionState({
  partitionId,
  leader,
  leaderEpoch,
  replicas,
  isr,
}: PartitionRecord): PartitionState {
  return {
    partition: partitionId,
    leader,
    leaderEpoch,
    replicas,
    isr,
    elr: noBrokers,
    addingReplicas: noBrokers,
    removingReplicas: noBrokers,
  };
}

export function applyChange(before: PartitionState, record: PartitionChangeRecord): PartitionState {
  return {
    partition: before.partition,
    leader: record.leader ?? before.leader,
    leaderEpoch: record.leaderEpoch,
    replicas: record.replicas ?? before.replicas,
    isr: record.isr ?? before.isr,
    elr: record.elr ?? before.elr,
    addingReplicas: record.addingReplicas ?? before.addingReplicas,
    removingReplicas: record.removingReplicas ?? before.removingReplicas,
  };
}

/**
 * The event for a PartitionChangeRecord. Its text is created only when it is needed, because there may be thousands of
 * similar events.
 */
export class PartitionChangeEvent implements StoryEvent {
  readonly kind: EventKind;
  /** Similar changes of different partitions have the same key, so their events can be shown as one group. */
  readonly groupKey: string;
  private readonly after: PartitionState;

  constructor(
    readonly topic: string,
    private readonly before: PartitionState,
    private readonly record: PartitionChangeRecord,
  ) {
    this.after = applyChange(before, record);
    const election = leaderKey(before, this.after, record.unclean === true);
    const reassignment = reassignmentKey(before, this.after);
    const isr = isrKey(before, this.after);
    const elr = sameItems(before.elr, this.after.elr) ? '' : 'ELR';
    if (election !== '') this.kind = this.electionKind();
    else if (reassignment !== '') this.kind = 'reassignment';
    else this.kind = isr + elr === '' ? 'partition' : 'isr';
    this.groupKey = joinKeys(joinKeys(election, reassignment), joinKeys(isr, elr));
  }

  private electionKind(): EventKind {
    if (this.after.leader === noLeader) return 'offline';
    return this.record.unclean ? 'unclean-election' : 'election';
  }

  /** Whether nothing changed that a user would notice. */
  get isInvisible(): boolean {
    return this.groupKey === '';
  }

  get isr(): readonly number[] | undefined {
    return this.record.isr;
  }

  subject(): Phrase {
    return `${this.topic}-${this.before.partition}`;
  }

  /** What happened to the partition. */
  what(): Phrase {
    const { before, after } = this;
    const phrases: readonly (Phrase | undefined)[] = [
      leaderText(before, after, this.record.unclean === true),
      reassignmentText(before, after),
      isrText(before, after),
      sameItems(before.elr, after.elr) ? undefined : ['ELR {0} -> {1}', idsPhrase(before.elr), idsPhrase(after.elr)],
    ];
    return joinPhrases(phrases.filter((phrase) => phrase !== undefined)) ?? '';
  }
}

/** The part of `groupKey` about the leader; '' if it is unchanged. `isrKey` and `reassignmentKey` are similar. */
function leaderKey(before: PartitionState, after: PartitionState, unclean: boolean): string {
  if (after.leader === before.leader) return '';
  if (after.leader === noLeader) return `offline without ${before.leader}`;
  return `${electionType(before, after, unclean)} from ${leaderName(before)}`;
}

function leaderText(before: PartitionState, after: PartitionState, unclean: boolean): Phrase | undefined {
  if (after.leader === before.leader) return undefined;
  if (after.leader === noLeader) return ['offline: no leader, the last one was {0}', before.leader];
  const isFromElr = before.elr.includes(after.leader) && !before.isr.includes(after.leader);
  const name = electionType(before, after, unclean);
  return [
    elections[name === 'clean' && isFromElr ? 'clean from the ELR' : name],
    before.leader === noLeader ? ['none'] : before.leader,
    after.leader,
    after.leaderEpoch,
  ];
}

const elections = {
  clean: 'clean election: leader {0} -> {1}, epoch {2}',
  'clean from the ELR': 'clean election from the ELR: leader {0} -> {1}, epoch {2}',
  preferred: 'preferred election: leader {0} -> {1}, epoch {2}',
  unclean: 'unclean election: leader {0} -> {1}, epoch {2}. The new leader may lack records',
} as const;

function leaderName({ leader }: PartitionState): string {
  return leader === noLeader ? 'none' : String(leader);
}

/**
 * The kind of an election. The record does not mark a preferred election. It is recognised because the first replica
 * takes over from a leader that stays in the ISR, which no other election does.
 */
export function electionType(
  before: PartitionState,
  after: PartitionState,
  unclean: boolean,
): 'unclean' | 'preferred' | 'clean' {
  if (unclean) return 'unclean';
  return after.leader === after.replicas[0] &&
    after.isr.includes(before.leader) &&
    after.replicas.includes(before.leader)
    ? 'preferred'
    : 'clean';
}

/** How an ISR changed, and which brokers left or joined it. Undefined if it has the same members. */
function isrChange(before: PartitionState, after: PartitionState) {
  if (before.isr === after.isr) return undefined;
  const leaving = missingIn(after.isr, before.isr);
  const joining = missingIn(before.isr, after.isr);
  const brokers = [...leaving, ...joining];
  if (brokers.length === 0) return undefined;
  if (joining.length === 0) return { verb: 'shrinks', brokers } as const;
  return { verb: leaving.length === 0 && before.isr.length > 0 ? 'grows' : 'changes', brokers } as const;
}

function isrKey(before: PartitionState, after: PartitionState): string {
  const change = isrChange(before, after);
  return change ? `ISR ${change.verb} by ${change.brokers.join()}` : '';
}

/** The records among `entries` that removed brokers from the ISR of a partition, each with these brokers. */
export function* isrRemovals(
  entries: Iterable<HistoryEntry>,
  { topicId, partition }: Pick<Partition, 'topicId' | 'partition'>,
): Iterable<HistoryEntry & { readonly brokers: readonly number[] }> {
  let before: readonly number[] = [];
  for (const entry of entries) {
    const { record } = entry;
    if (record.type !== 'PartitionRecord' && record.type !== 'PartitionChangeRecord') continue;
    if (record.topicId !== topicId || record.partitionId !== partition || !record.isr) continue;
    const brokers = missingIn(record.isr, before);
    if (brokers.length > 0) yield { ...entry, brokers };
    before = record.isr;
  }
}

const missingIn = (isr: readonly number[], ids: readonly number[]) => ids.filter((id) => !isr.includes(id));

/** The brokers that the events with this `groupKey` have removed from an ISR. */
export function brokersLeavingIsr(groupKey: string): readonly number[] {
  return /ISR shrinks by ([\d,]*\d)/.exec(groupKey)?.[1]?.split(',').map(Number) ?? [];
}

const isrSentences = {
  shrinks: 'ISR shrinks {0} -> {1}',
  grows: 'ISR grows {0} -> {1}',
  changes: 'ISR changes {0} -> {1}',
} as const;

function isrText(before: PartitionState, after: PartitionState): Phrase | undefined {
  const change = isrChange(before, after);
  return change && [isrSentences[change.verb], idsPhrase(before.isr), idsPhrase(after.isr)];
}

function reassignmentKey(before: PartitionState, after: PartitionState): string {
  if (isBeingReassigned(after) && !isBeingReassigned(before)) return 'reassignment starts';
  if (isBeingReassigned(before) && !isBeingReassigned(after)) return 'reassignment ends';
  return sameItems(before.replicas, after.replicas) ? '' : 'replicas';
}

function reassignmentText(before: PartitionState, after: PartitionState): Phrase | undefined {
  const key = reassignmentKey(before, after);
  if (key === '') return undefined;
  if (key === 'reassignment starts')
    return [
      'reassignment starts: adds {0}, removes {1}',
      idsPhrase(after.addingReplicas),
      idsPhrase(after.removingReplicas),
    ];
  return [
    key === 'replicas' ? 'replicas {0} -> {1}' : 'reassignment ends: replicas {0} -> {1}',
    idsPhrase(before.replicas),
    idsPhrase(after.replicas),
  ];
}

function joinKeys(one: string, other: string): string {
  return one === '' || other === '' ? one + other : `${one}; ${other}`;
}

function idsPhrase(ids: readonly number[]): Phrase {
  return ids.length > 0 ? ids.join() : ['none'];
}
