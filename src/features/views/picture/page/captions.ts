import { acksText } from '../../../../base/text/acksText';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import type { Frame } from '../film';
import type { ScenePartition, SceneRecord } from '../scene';
import { type Beat, isInRange, logOf, nameOf, type OffsetRange, type Step } from '../step';

const maxQuotedRecords = 3;

/** A record as "key:value", or its value alone. A record without both is named by its offset. */
export function recordText({ key, value, offset }: SceneRecord): string {
  return key === null ? (value ?? String(offset)) : `${key}:${value ?? 'null'}`;
}

/** The ids of an ISR, as kafka-topics prints them. */
export function isrPhrase(isr: readonly number[]): Phrase {
  return isr.join() || ['none'];
}

function offsetsPhrase({ from, to }: OffsetRange): Phrase {
  return to - from === 1 ? ['offset {0}', from] : ['offsets {0} to {1}', from, to - 1];
}

/** A few records by their text, or else their number. */
function recordsPhrase(records: readonly SceneRecord[], { from, to }: OffsetRange): Phrase {
  if (records.length === 0 || records.length > maxQuotedRecords) return countPhrase(to - from, 'record');
  return records.map((record) => `"${recordText(record)}"`).join(', ');
}

/** What has happened, and then the first sentences of its reason. A caption has little room. */
function withReason(text: Phrase, { reason = [] }: Step, maxSentences = 1): Phrase {
  return reason.slice(0, maxSentences).reduce<Phrase>((all, each) => ['{0} {1}', all, each], text);
}

/** A few sentences about a step. @param partition its partition after the step */
function describeStep(step: Step, partition: ScenePartition | undefined): Phrase {
  const { broker } = step;
  switch (step.kind) {
    case 'write': {
      const what = recordsPhrase(writtenBy(step, partition), step);
      return [
        isByOldLeader(step, partition)
          ? 'Broker {0} believes that it still leads, and writes {1} at {2} ({3}).'
          : 'The leader, broker {0}, writes {1} at {2} ({3}).',
        broker,
        what,
        offsetsPhrase(step),
        `acks=${acksText(step.acks)}`,
      ];
    }
    case 'fetch':
      return ['The follower on broker {0} fetches {1} from the leader.', broker, offsetsPhrase(step)];
    case 'empty-fetch':
      return step.learned === undefined
        ? [
            'Broker {0} fetches from offset {1}: nothing new. So the leader learns where its log ends.',
            broker,
            step.from,
          ]
        : ['Broker {0} fetches again: nothing new. It learns the high watermark {1}.', broker, step.learned];
    case 'watermark':
      if (step.reason) return withReason(['The high watermark moves to {0}.', step.to], step);
      return ['The whole ISR has {0}, so the high watermark moves to {1}. Committed.', offsetsPhrase(step), step.to];
    case 'acknowledgement':
      return step.acks === -1
        ? ['The producer gets its acknowledgement, because the whole ISR has the write (acks=all).']
        : ['The producer gets its acknowledgement at once. The leader waits for no follower (acks=1).'];
    case 'refusal':
      return step.error === 'NOT_ENOUGH_REPLICAS'
        ? [
            'The leader refuses a write with acks=all. It needs {0} replicas in the ISR, but has {1}.',
            step.needed,
            step.inSync,
          ]
        : ['The leader refuses a write: {0}.', step.error];
    case 'election':
      return withReason(
        [step.isUnclean ? 'An unclean election makes broker {0} the leader.' : 'Broker {0} is elected.', broker],
        step,
        /* maxSentences */ 2,
      );
    case 'offline':
      return ['Broker {0} no longer leads, and no other replica may take over. The partition is offline.', broker];
    case 'leave':
      return withReason(['Broker {0} leaves the ISR. The ISR is now {1}.', broker, isrPhrase(step.isr)], step);
    case 'join':
      return ['Broker {0} has caught up, and joins the ISR. The ISR is now {1}.', broker, isrPhrase(step.isr)];
    case 'read':
      return ['The group {0} commits offset {1}. Its next read begins there.', step.group, step.to];
    case 'truncation':
      return withReason(
        [
          step.isPowerFailure
            ? 'Broker {0} has lost power. Its disk ends at offset {1}, so it loses {2}.'
            : 'Broker {0} truncates its log at offset {1}, and removes {2}.',
          broker,
          step.from,
          recordsPhrase(step.removed, step),
        ],
        step,
      );
  }
}

/** Whether a broker has written in an epoch that has ended. */
function isByOldLeader(step: { readonly broker: number; readonly epoch: number }, partition?: ScenePartition): boolean {
  return partition !== undefined && step.epoch < partition.leaderEpoch && step.broker !== partition.leader;
}

/** The caption of a beat. It describes the first step, and counts the others. */
export function describeBeat(beat: Beat, partitions: readonly ScenePartition[]): Phrase {
  const step = beat[0]!;
  if (step.kind === 'truncation' && step.isPowerFailure && beat.length > 1) {
    const brokers = brokersPhrase(brokersOf(beat));
    return ['The power failure has removed the records that were only in the memory of {0}.', brokers];
  }
  const [text, ...others] = [...new Set(beat.map(({ partition }) => partition))].map((name) =>
    describeInPartition(
      beat.filter(({ partition }) => partition === name),
      partitions,
    ),
  );
  if (partitions.length === 1) return text!;
  const named: Phrase = ['{0}: {1}', step.partition, text!];
  if (others.length === 0) return named;
  const areAlike = others.every((other) => JSON.stringify(other) === JSON.stringify(text));
  if (others.length === 1)
    return [areAlike ? '{0} Likewise in one other partition.' : '{0} One other partition changes too.', named];
  return [
    areAlike ? '{0} Likewise in {1} other partitions.' : '{0} {1} other partitions change too.',
    named,
    others.length,
  ];
}

function describeInPartition(steps: Beat, partitions: readonly ScenePartition[]): Phrase {
  const step = steps[0]!;
  if (step.kind === 'leave' && steps.length > 1)
    return withReason(
      ['Brokers {0} leave the ISR. The ISR is now {1}.', brokersOf(steps).join(', '), isrPhrase(step.isr)],
      step,
    );
  return describeStep(
    step,
    partitions.find((each) => nameOf(each) === step.partition),
  );
}

function brokersOf(steps: Beat): readonly number[] {
  return [...new Set(steps.map(({ broker }) => broker))].sort((one, other) => one - other);
}

/** What the key event means for a partition, if its own caption omits that. `steps` begins with the key event. */
export function describeOutcome(steps: readonly Step[], partition: ScenePartition, frame: Frame): Phrase | undefined {
  const { topic, leader, replicas, isr, elr, records, lostRecords, minIsr, requiredIsr } = partition;
  const [step] = steps;
  const resent = steps.flatMap((each) => writtenBy(each, partition)).filter(({ acknowledged }) => acknowledged);
  const wasUnanswered = (record: SceneRecord) =>
    records.some((old) => old.fate === 'never acknowledged' && recordText(old) === recordText(record));
  if (step?.kind === 'election' && resent.some(wasUnanswered))
    return ['Broker {0} is elected. The producer got no acknowledgement, so it sends its write again.', step.broker];
  if (step?.kind === 'election' && lostRecords === 0 && records.some((each) => each.acknowledged))
    return ['{0} No acknowledged record is lost.', describeStep(step, partition)];
  const isOnlyLeave = step?.kind === 'leave' && steps[1]?.kind !== 'leave';
  if (isOnlyLeave && steps.find((each) => 'acks' in each)?.kind === 'acknowledgement')
    return ['With acks=all, the producer waits until broker {0} leaves the ISR.', step.broker];
  if (step?.kind === 'acknowledgement' && isByOldLeader(step, partition))
    return ['Broker {0} acknowledges the write (acks=1), but the new leader does not have it.', step.broker];
  const slow = step?.kind === 'acknowledgement' ? isr.filter((id) => logOf(partition, id).endOffset < step.to) : [];
  if (slow.length > 0) return ['Acknowledged (acks=1), but the high watermark waits for {0}.', brokersPhrase(slow)];
  if (step) return undefined;
  const outside = replicas.filter((id) => leader === null && !isr.includes(id) && !elr.includes(id));
  const running = frame.scene.brokers.filter(({ id, process }) => process === 'running' && outside.includes(id));
  const started = running.find(({ id }) => frame.events.some(({ kind, node }) => kind === 'node' && node === id));
  if (started) return ['{0} has no leader: broker {1} runs, but is not in the ISR.', nameOf(partition), started.id];
  if (!frame.headline.endsWith(` ${topic}: min.insync.replicas=${minIsr}`)) return undefined;
  return ['{0}. A write with acks=all needs {1} or more replicas in sync.', frame.headline, requiredIsr];
}

/** Names the partitions that the keys of new records have selected. Undefined if no key has selected one. */
export function describeKeys(writes: readonly Step[], partitions: readonly ScenePartition[]): Phrase | undefined {
  const places = new Set<string>();
  for (const step of writes) {
    const partition = partitions.find((each) => nameOf(each) === step.partition);
    for (const { key } of writtenBy(step, partition).filter(({ isPlacedByKey }) => isPlacedByKey)) {
      const earlier = partitions.find(
        (each) => each !== partition && each.topic === partition!.topic && each.records.some((old) => old.key === key),
      );
      if (earlier)
        return [
          'The key {0} now goes to {1}, but its older records stay in {2}.',
          key!,
          step.partition,
          nameOf(earlier),
        ];
      places.add(`${key}\u00a0→\u00a0${step.partition}`);
    }
  }
  if (places.size === 0) return undefined;
  const named = [...places].sort().slice(0, maxQuotedRecords + 1);
  return ['The key chooses the partition: {0}', [...named, ...(places.size > named.length ? ['…'] : [])].join(', ')];
}

/** The records of a write. Empty for another step, and if the partition has too many records to draw. */
function writtenBy(step: Step, partition: ScenePartition | undefined): readonly SceneRecord[] {
  if (step.kind !== 'write' || !partition) return [];
  return partition.records.filter((each) => each.epoch === step.epoch && isInRange(each, step));
}
