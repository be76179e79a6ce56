import { countPhrase, type Phrase } from '../../../base/text/phrase';
import type { ScenePartition, SceneRecord } from '../scene';
import { type Beat, isInRange, nameOf, type OffsetRange, type Step } from '../step';

const maxQuotedRecords = 3;

/** The producer's setting, as the user writes it. */
export function acksText(acks: SceneRecord['acks']): string {
  return `acks=${acks === -1 ? 'all' : acks}`;
}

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

const electionTexts = {
  isr: 'The controller elects broker {0} from the ISR as the new leader.',
  elr: 'The controller elects broker {0} from the eligible leader replicas (ELR) as the new leader.',
  other: 'The controller elects broker {0} as the new leader.',
  outside: 'An unclean election makes broker {0} the leader, although it was not in the ISR.',
} as const;

/** One or two sentences about a step. @param partition its partition after the step */
function describeStep(step: Step, partition: ScenePartition | undefined): Phrase {
  const { broker } = step;
  switch (step.kind) {
    case 'write': {
      const written = partition?.records.filter((each) => each.epoch === step.epoch && isInRange(each, step)) ?? [];
      const what = recordsPhrase(written, step);
      return [
        'The leader, broker {0}, writes {1} at {2} ({3}).',
        broker,
        what,
        offsetsPhrase(step),
        acksText(step.acks),
      ];
    }
    case 'fetch':
      return ['The follower on broker {0} fetches {1} from the leader.', broker, offsetsPhrase(step)];
    case 'watermark':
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
      return [electionTexts[step.source], broker];
    case 'offline':
      return ['Broker {0} no longer leads, and no other replica may take over. The partition is offline.', broker];
    case 'leave':
      return ['Broker {0} leaves the ISR. The ISR is now {1}.', broker, isrPhrase(step.isr)];
    case 'join':
      return ['Broker {0} has caught up, and joins the ISR. The ISR is now {1}.', broker, isrPhrase(step.isr)];
    case 'truncation':
      return [
        'Broker {0} truncates its log at offset {1}. It removes {2}, which the leader does not have.',
        broker,
        step.from,
        recordsPhrase(step.removed, step),
      ];
  }
}

/** The caption of a beat. It describes the first step, and counts the others. */
export function describeBeat(beat: Beat, partitions: readonly ScenePartition[]): Phrase {
  const step = beat[0]!;
  const text = describeStep(
    step,
    partitions.find((each) => nameOf(each) === step.partition),
  );
  if (partitions.length === 1) return text;
  const named: Phrase = ['{0}: {1}', step.partition, text];
  return beat.length === 1 ? named : ['{0} Similar steps in other partitions: {1}.', named, beat.length - 1];
}

/** A word or two on the replica to which a step happens. */
export function stepLabel(step: Step): Phrase {
  return stepLabels[step.kind];
}

const stepLabels: Readonly<Record<Step['kind'], Phrase>> = {
  write: ['writes'],
  fetch: ['fetches'],
  watermark: ['commits'],
  acknowledgement: ['acknowledges'],
  refusal: ['refuses'],
  election: ['elected'],
  offline: ['no longer leads'],
  leave: ['leaves the ISR'],
  join: ['joins the ISR'],
  truncation: ['truncates'],
};
