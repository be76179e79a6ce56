import { noLeader } from '../../../sim/model/cluster';
import { missedLeader } from '../../../sim/model/ledger';
import { type Reason, reasonsAbout } from '../../../sim/model/reasons';
import type { ClusterRecord, RecordOf } from '../../../sim/model/records';
import { reasonSentences } from '../../../sim/story/reasonText';
import type { ScenePartition } from './scene';
import { applyStep, type Beat, isInRange, logOf, nameOf, type Step, withoutRecords } from './step';

// The page computes the states between two frames with `applyStep`. The last step always shows the stored frame, so a
// mistake in a step cannot change the result.

const stepTypes = [
  'PartitionRecord',
  'PartitionChangeRecord',
  'AppendRecord',
  'AcknowledgeRecord',
  'RefusedWriteRecord',
  'ReplicaLogsRecord',
] as const;

/** A record of the history from which steps can follow. */
export type StepRecord = RecordOf<(typeof stepTypes)[number]>;

/** Whether steps can follow from this record. */
export function isStepRecord(record: ClusterRecord): record is StepRecord {
  return (stepTypes as readonly string[]).includes(record.type);
}

/**
 * What one command or timer did to a partition, in order.
 * @param before undefined if the partition is new, or was not shown
 * @param records the records of the history that the command or timer wrote for this partition
 */
export function stepsOf(
  before: ScenePartition | undefined,
  records: readonly StepRecord[],
  after: ScenePartition,
): readonly Step[] {
  if (!before && records[0]?.type !== 'PartitionRecord') return [];
  let state = before ?? withoutRecords(after);
  const steps: Step[] = [];
  for (const record of records)
    for (const step of stepsOfRecord(state, record)) {
      steps.push(step);
      state = applyStep(state, step, after);
    }
  return steps;
}

/** The fetch of stepwise replication that brought no record. Such a fetch is all that its command or timer does. */
export function* emptyFetchOf(before: ScenePartition | undefined, [record]: readonly StepRecord[]): Iterable<Step> {
  if (!before || record?.type !== 'ReplicaLogsRecord' || record.deletion || record.compaction || record.lostWithPower)
    return;
  for (const { broker, endOffset: from, highWatermark: learned } of record.logs) {
    const { endOffset, highWatermark } = logOf(before, broker);
    if (broker === before.leader || from !== endOffset || record.truncations?.length) continue;
    yield { kind: 'empty-fetch', partition: nameOf(before), broker, from, ...(learned > highWatermark && { learned }) };
  }
}

function* stepsOfRecord(state: ScenePartition, record: StepRecord): Iterable<Step> {
  const partition = nameOf(state);
  switch (record.type) {
    case 'AppendRecord': {
      const { leader: broker, leaderEpoch: epoch, baseOffset: from, lastOffset, acks } = record;
      const write = { partition, broker, epoch, acks, from, to: lastOffset + 1 };
      yield { kind: 'write', ...write };
      if (record.acknowledged) yield { kind: 'acknowledgement', ...write };
      return;
    }
    case 'AcknowledgeRecord': {
      if (state.leader === null) return;
      const { leaderEpoch: epoch, baseOffset: from } = record;
      // The record does not say where its batch ends. A write with acks=all is acknowledged below the high watermark.
      const to = logOf(state, state.leader).highWatermark;
      yield { kind: 'acknowledgement', partition, broker: state.leader, epoch, acks: -1, from, to };
      return;
    }
    case 'RefusedWriteRecord': {
      const { error, inSync, needed } = record;
      if (state.leader !== null && !missedLeader(record))
        yield { kind: 'refusal', partition, broker: state.leader, error, inSync, needed };
      return;
    }
    case 'ReplicaLogsRecord':
      return yield* replicationSteps(state, record);
    case 'PartitionChangeRecord':
      return yield* leadershipSteps(state, record);
    case 'PartitionRecord':
      return;
  }
}

/** One record has the result of all fetches. A follower truncates before it fetches, and the high watermark follows. */
function* replicationSteps(
  state: ScenePartition,
  { logs, truncations = [], lostWithPower = [], reasons = [] }: RecordOf<'ReplicaLogsRecord'>,
): Iterable<Step> {
  const partition = nameOf(state);
  // The logs of `kafka-lab init --like` grow without a write. Nothing was fetched then.
  const writtenEnd = Math.max(0, ...state.logs.map(({ endOffset }) => endOffset));
  for (const { broker, startOffset, endOffset } of logs) {
    const truncation = [...truncations, ...lostWithPower].find((each) => each.broker === broker);
    if (truncation) {
      const range = { from: truncation.fromOffset, to: truncation.endOffset };
      const removed = state.records.filter((record) => record.heldBy.includes(broker) && isInRange(record, range));
      yield {
        kind: 'truncation',
        partition,
        broker,
        ...range,
        removed,
        ...why(reasons.filter((each) => each.kind === 'diverged' && each.broker === broker)),
        ...(lostWithPower.length > 0 && { isPowerFailure: true }),
      };
    }
    const from = Math.max(startOffset, truncation?.fromOffset ?? logOf(state, broker).endOffset);
    if (broker !== state.leader && from < endOffset && endOffset <= writtenEnd)
      yield { kind: 'fetch', partition, broker, from, to: endOffset };
  }
  const leaderLog = logs.find(({ broker }) => broker === state.leader);
  if (!leaderLog) return;
  const { broker, highWatermark: to } = leaderLog;
  const from = logOf(state, broker).highWatermark;
  if (from < to && to <= writtenEnd)
    yield { kind: 'watermark', partition, broker, from, to, ...why(reasonsAbout(reasons, 'watermark')) };
}

/** Most steps are writes and fetches, and a film stays small without an empty list in each. */
function why(reasons: readonly Reason[]): Pick<Step, 'reason'> {
  const reason = reasonSentences(reasons, 'detail');
  return reason.length > 0 ? { reason } : {};
}

function* leadershipSteps(state: ScenePartition, record: RecordOf<'PartitionChangeRecord'>): Iterable<Step> {
  const { isr = state.isr, elr = state.elr, leader = state.leader ?? noLeader, reasons = [] } = record;
  const change = { partition: nameOf(state), isr, elr };
  if (leader === (state.leader ?? noLeader)) {
    for (const broker of state.isr)
      if (!isr.includes(broker)) yield { kind: 'leave', broker, ...change, ...why(reasonsAbout(reasons, 'isr')) };
    for (const broker of isr) if (!state.isr.includes(broker)) yield { kind: 'join', broker, ...change };
  } else if (leader === noLeader) yield { kind: 'offline', broker: state.leader!, ...change };
  else {
    const isUnclean = record.unclean === true;
    yield { kind: 'election', broker: leader, isUnclean, ...change, ...why(reasonsAbout(reasons, 'leader')) };
  }
}

/**
 * Combines the steps of several partitions, so that a command for many partitions takes about as long to show as a
 * command for one. The steps of each partition keep their order.
 */
export function beatsOf(stepsByPartition: readonly (readonly Step[])[]): readonly Beat[] {
  const beats: Beat[] = [];
  let queues = stepsByPartition.filter((steps) => steps.length > 0);
  while (queues.length > 0) {
    // The partition with the most steps goes first, so that the others can join it at its later steps.
    const { kind } = queues.reduce((one, other) => (other.length > one.length ? other : one))[0]!;
    const taken = queues.map((steps) => (steps[0]!.kind === kind ? firstEventOf(steps) : []));
    beats.push(taken.flat());
    queues = queues.map((steps, index) => steps.slice(taken[index]!.length)).filter(({ length }) => length > 0);
  }
  return beats;
}

/** Several followers leave the ISR in one change, and a power failure cuts several logs. No state lies between. */
function firstEventOf(steps: readonly Step[]): readonly Step[] {
  const first = steps[0]!;
  const isSameEvent = (step: Step) =>
    (first.kind === 'leave' && step.kind === 'leave' && step.isr === first.isr) ||
    [first, step].every((each) => each.kind === 'truncation' && each.isPowerFailure);
  const end = steps.findIndex((step) => step !== first && !isSameEvent(step));
  return end < 0 ? steps : steps.slice(0, end);
}
