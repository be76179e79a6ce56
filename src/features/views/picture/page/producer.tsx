import { acksText } from '../../../../base/text/acksText';
import type { Phrase } from '../../../../base/text/phrase';
import { isPlainTopic } from '../actions';
import { isInRange, nameOf, type Step } from '../step';

import { type ActionHandler, Menu, type MenuItem } from './menu';
import type { Position } from './position';
import { mayHaveTimedOutSince, type Shown, type Story, sceneAt } from './story';
import { useTranslate } from './translation';

type ProducerStep = Extract<Step, { readonly kind: 'write' | 'acknowledgement' | 'refusal' }>;

/** The producer forgets its last write after this many frames. */
const maxFrames = 50;

function endOffsetSum(story: Story, frameIndex: number): number {
  const partitions = sceneAt(story, frameIndex)?.partitions ?? [];
  return partitions.reduce((sum, { logs }) => sum + Math.max(0, ...logs.map(({ endOffset }) => endOffset)), 0);
}

/** The last thing that a producer did or heard. Undefined if it is unknown, or may no longer be the last one. */
function lastStep(shown: Shown, position: Position | undefined): ProducerStep | undefined {
  const { story, frameIndex, partitions } = shown;
  let hasClusterChanged = false;
  for (let index = frameIndex; index >= Math.max(0, frameIndex - maxFrames); index--) {
    const { beats, weight } = story.frames[index]!;
    const steps = beats.slice(0, position && index === frameIndex ? position.beat + 1 : undefined).flat();
    const step = steps.findLast((each): each is ProducerStep => each.kind in answers);
    if (step) {
      const records = partitions.find((each) => nameOf(each) === step.partition)?.records;
      if (!records || (step.kind === 'acknowledgement' && mayHaveTimedOutSince(index, shown))) return undefined;
      const isUnanswered = step.kind === 'write' && records.some((each) => isInRange(each, step) && !each.acknowledged);
      return hasClusterChanged && !isUnanswered ? undefined : step;
    }
    hasClusterChanged ||= weight !== 'quiet';
    // A command with very many writes has no beats.
    if (beats.length === 0 && endOffsetSum(story, index) > endOffsetSum(story, index - 1)) break;
  }
  return undefined;
}

const answers: Readonly<Record<ProducerStep['kind'], readonly [sign: string, text: Phrase]>> = {
  write: ['…', ['not acknowledged']],
  acknowledgement: ['✓', ['acknowledged']],
  refusal: ['✗', ['refused']],
};

const writeHints = {
  'acks=0': 'Write a record to {0}, and wait for no answer.',
  'acks=1': 'Write a record to {0}, and wait only for the leader.',
  'acks=all': 'Write a record to {0}, and wait for the whole ISR.',
} as const;
const maxMenuTopics = 3;

function writeItems({ scene: { partitions } }: Shown): readonly MenuItem[] {
  const topics = [...new Set(partitions.map(({ topic }) => topic))].filter(isPlainTopic).slice(0, maxMenuTopics);
  // Lost records count too, so that each value is new.
  const counts = partitions.map(({ records, logs }) => Math.max(records.length, ...logs.map((log) => log.endOffset)));
  const id = counts.reduce((sum, count) => sum + count, 1);
  return topics.flatMap((topic) =>
    Object.entries(writeHints).map(
      ([name, hint]): MenuItem => ({ label: name, action: { name, id, topic }, hint: [hint, topic] }),
    ),
  );
}

interface ProducerProps {
  readonly shown: Shown;
  readonly position: Position | undefined;
  readonly onAction: ActionHandler;
}

/** The producer, with the setting and the answer of its last write, and a menu that writes. Records fly from here. */
export function Producer({ shown, position, onAction }: ProducerProps) {
  const translate = useTranslate();
  const step = lastStep(shown, position);
  const answer = step && answers[step.kind];
  const items = writeItems(shown);
  return (
    <div
      class="producer"
      data-answer={step?.kind}
      data-hint={translate(['The producer, and the answer to its last write.'])}
    >
      <Menu items={items} onAction={items.length > 0 ? onAction : undefined}>
        <b>
          {translate(['producer'])} {step && step.kind !== 'refusal' && <code>{`acks=${acksText(step.acks)}`}</code>}
        </b>
        {answer && (
          <span class="reply" data-from={step.kind !== 'write' && shown.beat.includes(step) ? 'leader' : undefined}>
            {answer[0]} {translate(answer[1])}
          </span>
        )}
      </Menu>
    </div>
  );
}
