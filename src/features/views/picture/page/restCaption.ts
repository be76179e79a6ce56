import type { Phrase } from '../../../../base/text/phrase';
import type { ScenePartition } from '../scene';
import { logOf, nameOf, type Step } from '../step';
import type { Script } from './script';
import type { Shown } from './story';

// After a replay, the picture shows the present. Later steps may have made the caption of the key event false.

/** The cue whose caption the present gets. `text` replaces that caption. */
export interface RestingCue {
  readonly index: number;
  readonly text?: Phrase | undefined;
}

/** The key cue if the present still shows its result, or else the last cue of which that is true. */
export function restingCue({ cues, keyIndex }: Script, { story, partitions }: Shown): RestingCue | undefined {
  const stepsAfter = (index: number, { partition }: Step) =>
    cues.slice(index + 1).flatMap(({ steps }) => steps.filter((each) => each.partition === partition));
  const subjectsOf = (index: number) =>
    story.frames[cues[index]!.frame - story.droppedFrames]!.events.map(({ subject }) => subject);
  const holds = (index: number) => {
    const [step] = cues[index]!.steps;
    if (!step) return cues.every((_, later) => later <= index || !subjectsOf(later).includes(subjectsOf(index)[0]!));
    const partition = partitions.find((each) => nameOf(each) === step.partition);
    return partition !== undefined && isVisible(step, stepsAfter(index, step), partition);
  };
  const index = holds(keyIndex) ? keyIndex : cues.findLastIndex((_, at) => holds(at));
  if (index < 0) return undefined;
  const [key] = cues[keyIndex]!.steps;
  if (!key) return { index };
  const later = stepsAfter(keyIndex, key);
  const summary = partitions.length === 1 ? summaryOf(key, later) : leadershipAfterJoin(key, partitions);
  return { index, text: summary ?? (index === keyIndex ? recoveryOf(key, later) : undefined) };
}

/** A broker that returns does not lead again at once. */
function leadershipAfterJoin({ kind, broker }: Step, partitions: readonly ScenePartition[]): Phrase | undefined {
  const isLedByOther = ({ replicas, isr, leader }: ScenePartition) =>
    replicas[0] === broker && isr.includes(broker) && leader !== null && leader !== broker;
  const partition = kind === 'join' ? partitions.find(isLedByOther) : undefined;
  if (!partition) return undefined;
  const text = 'Broker {0} is back in the ISR. It is the first replica of {1}, but broker {2} still leads.';
  return [text, broker, nameOf(partition), partition.leader!];
}

/** The caption of an unclean election describes an ISR that the picture no longer shows once the followers are back. */
function recoveryOf(key: Step, later: readonly Step[]): Phrase | undefined {
  if (key.kind !== 'election' || !key.isUnclean || later.at(-1)?.kind !== 'join') return undefined;
  return ['{0} has a leader again: broker {1}. The others in the ISR have copied its log.', key.partition, key.broker];
}

function isVisible(step: Step, later: readonly Step[], partition: ScenePartition): boolean {
  const { broker } = step;
  switch (step.kind) {
    case 'election':
      return partition.leader === broker;
    case 'offline':
      return partition.leader === null;
    case 'leave':
    case 'join':
      return partition.isr.includes(broker) === (step.kind === 'join');
    case 'truncation':
      return logOf(partition, broker).endOffset === step.from;
    case 'refusal':
      return !later.some(({ kind }) => kind === 'write');
    case 'write':
    case 'fetch':
      return logOf(partition, broker).endOffset >= step.to;
    default:
      return true;
  }
}

/** What the key event and the steps after it have led to. */
function summaryOf({ kind, broker }: Step, later: readonly Step[]): Phrase | undefined {
  const has = (wanted: Step['kind']) => later.some((step) => step.kind === wanted && step.broker === broker);
  const isAcknowledged = later.findLast((step) => 'acks' in step)?.kind === 'acknowledgement';
  if (kind === 'truncation' && has('fetch'))
    return ["Broker {0} has replaced the end of its log with the leader's records.", broker];
  if (kind === 'election' && isAcknowledged)
    return ['Broker {0} is the new leader. The producer has written to it, and has its acknowledgement.', broker];
  const hasWaited = later.find((step) => 'acks' in step)?.kind === 'acknowledgement';
  if (kind === 'leave' && hasWaited && isAcknowledged)
    return ['With acks=all, the acknowledgement came only after broker {0} had left the ISR.', broker];
  return undefined;
}
