import { noLeader, type Partition } from '../model/cluster';
import type { EventKind } from '../model/event';
import type { PartitionChangeRecord, PartitionRecord } from '../model/records';
import { type Phrase, joined as together } from '../text/phrase';
import type { StoryEvent } from './event';

/** The facts that a story needs about a partition's state before a record. */
export type PartitionState = Pick<
  Partition,
  'partition' | 'leader' | 'leaderEpoch' | 'replicas' | 'isr' | 'elr' | 'addingReplicas' | 'removingReplicas'
>;

const none: readonly number[] = [];

/** The state of a new partition. */
export function firstState({ partitionId, leader, leaderEpoch, replicas, isr }: PartitionRecord): PartitionState {
  return {
    partition: partitionId,
    leader,
    leaderEpoch,
    replicas,
    isr,
    elr: none,
    addingReplicas: none,
    removingReplicas: none,
  };
}

/** The state of a partition after a change. */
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
 * The text of a partition's change. An election with its kind comes first. At first only the grouping key (`shape`) is
 * computed, because there may be thousands of similar events. The text is created on use.
 */
export class PartitionChangeEvent implements StoryEvent {
  readonly kind: EventKind;
  readonly shape: string;
  private readonly after: PartitionState;

  constructor(
    readonly topic: string,
    private readonly before: PartitionState,
    private readonly record: PartitionChangeRecord,
  ) {
    this.after = applyChange(before, record);
    const election = leaderKey(before, this.after, record.unclean === true);
    const move = moveKey(before, this.after);
    const isr = isrKey(before, this.after);
    const elr = sameIds(before.elr, this.after.elr) ? '' : 'ELR';
    this.kind =
      election !== '' ? this.electionKind() : move !== '' ? 'reassignment' : isr + elr !== '' ? 'isr' : 'partition';
    this.shape = joinKeys(joinKeys(election, move), joinKeys(isr, elr));
  }

  private electionKind(): EventKind {
    if (this.after.leader === noLeader) return 'offline';
    return this.record.unclean ? 'unclean-election' : 'election';
  }

  /** Whether nothing changed that a user would notice. */
  get isInvisible(): boolean {
    return this.shape === '';
  }

  get isr(): readonly number[] | undefined {
    return this.record.isr;
  }

  subject(): Phrase {
    return `${this.topic}-${this.before.partition}`;
  }

  what(): Phrase {
    const { before, after } = this;
    const phrases: readonly (Phrase | undefined)[] = [
      leaderText(before, after, this.record.unclean === true),
      moveText(before, after),
      isrText(before, after),
      sameIds(before.elr, after.elr) ? undefined : ['ELR {0} -> {1}', list(before.elr), list(after.elr)],
    ];
    return together(phrases.filter((phrase) => phrase !== undefined)) ?? '';
  }
}

function leaderKey(before: PartitionState, after: PartitionState, unclean: boolean): string {
  if (after.leader === before.leader) return '';
  if (after.leader === noLeader) return `offline without ${before.leader}`;
  return `${electionName(before, after, unclean)} from ${leaderName(before)}`;
}

function leaderText(before: PartitionState, after: PartitionState, unclean: boolean): Phrase | undefined {
  if (after.leader === before.leader) return undefined;
  if (after.leader === noLeader) return ['offline: no leader, the last one was {0}', before.leader];
  const isFromElr = before.elr.includes(after.leader) && !before.isr.includes(after.leader);
  const name = electionName(before, after, unclean);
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
 * The kind of an election. It is a preferred one if the first replica took over from a leader that stayed in the ISR,
 * because there is no other reason for that.
 */
function electionName(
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

function isrKey(before: PartitionState, after: PartitionState): string {
  if (before.isr === after.isr) return '';
  const leaving = before.isr.filter((id) => !after.isr.includes(id));
  const joining = after.isr.filter((id) => !before.isr.includes(id));
  if (leaving.length === 0 && joining.length === 0) return '';
  const verb = joining.length === 0 ? 'shrinks' : leaving.length === 0 && before.isr.length > 0 ? 'grows' : 'changes';
  return `ISR ${verb} by ${[...leaving, ...joining].join()}`;
}

function isrText(before: PartitionState, after: PartitionState): Phrase | undefined {
  const shape = isrKey(before, after);
  if (shape === '') return undefined;
  const verb = shape.split(' ')[1] as 'shrinks' | 'grows' | 'changes';
  return [`ISR ${verb} {0} -> {1}`, list(before.isr), list(after.isr)];
}

function moveKey(before: PartitionState, after: PartitionState): string {
  if (isMoving(after) && !isMoving(before)) return 'reassignment starts';
  if (isMoving(before) && !isMoving(after)) return 'reassignment ends';
  return sameIds(before.replicas, after.replicas) ? '' : 'replicas';
}

function moveText(before: PartitionState, after: PartitionState): Phrase | undefined {
  const shape = moveKey(before, after);
  if (shape === '') return undefined;
  if (shape === 'reassignment starts')
    return ['reassignment starts: adds {0}, removes {1}', list(after.addingReplicas), list(after.removingReplicas)];
  return [
    shape === 'replicas' ? 'replicas {0} -> {1}' : 'reassignment ends: replicas {0} -> {1}',
    list(before.replicas),
    list(after.replicas),
  ];
}

function isMoving({ addingReplicas, removingReplicas }: PartitionState): boolean {
  return addingReplicas.length + removingReplicas.length > 0;
}

function joinKeys(one: string, other: string): string {
  return one === '' ? other : other === '' ? one : `${one}; ${other}`;
}

function sameIds(one: readonly number[], other: readonly number[]): boolean {
  return one === other || (one.length === other.length && one.every((id, index) => id === other[index]));
}

function list(ids: readonly number[]): Phrase {
  return ids.length > 0 ? ids.join() : ['none'];
}
