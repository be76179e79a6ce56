import { useLayoutEffect, useRef } from 'preact/hooks';
import { countPhrase, fixedCommand, type Phrase } from '../../../../base/text/phrase';
import type { Scene, ScenePartition } from '../scene';
import { nameOf } from '../step';
import { isrPhrase, recordText } from './captions';
import { describePartition, partitionNotes } from './descriptions';
import { hinted } from './hints';
import { Lanes } from './lanes';
import type { PartitionProps } from './log';
import { Menu } from './menu';
import { percentAt } from './ruler';
import { SingleLane } from './singleLane';
import { withLastEvent } from './story';
import { useTranslate } from './translation';

const maxLostRecordsShown = 6;
const maxCursors = 3;
const groupHint = 'Group {0} has committed offset {1}, and continues there. Its lag is {2}.';
const readHint = 'This consumer commits no offset, so Kafka does not remember how far it has read.';

interface Cursor {
  /** The group. Empty for a consumer without commits. */
  readonly key: string;
  readonly offset: number;
  readonly label: Phrase;
  readonly hint: Phrase;
}

/** The place of the last consumer without commits in a partition, and the committed offsets of the groups. */
export function cursorsOf({ groups, lastRead = [] }: Scene, partition: ScenePartition): readonly Cursor[] {
  const isHere = (each: Pick<ScenePartition, 'topic' | 'partition'>) => nameOf(each) === nameOf(partition);
  const cursors: Cursor[] = [];
  for (const read of lastRead.filter(isHere)) {
    // A replay may not have reached the records that the consumer has read.
    const offset = Math.min(read.offset, Math.max(0, ...partition.logs.map((log) => log.highWatermark)));
    if (offset > 0) cursors.push({ key: '', offset, label: ['the consumer has read up to here'], hint: [readHint] });
  }
  for (const { group, offsets } of groups)
    for (const { offset, lag } of offsets.filter(isHere)) {
      const label: Phrase = ['group {0} at offset {1}', group, offset];
      cursors.push({ key: group, offset, label, hint: [groupHint, group, offset, lag] });
    }
  return cursors.slice(0, maxCursors);
}

interface Opening {
  /** All replicas are shown. */
  readonly isOpen: boolean;
  /** Undefined for the only partition, which is always open. */
  readonly onToggle: (() => void) | undefined;
}

/** A partition: all its replicas or one lane, the cursors of its consumers, and sentences about its problems. */
export function Partition(props: PartitionProps & Opening) {
  const translate = useTranslate();
  const { partition, ruler, shown, isOpen, isQuestionOpen, onToggle } = props;
  const name = nameOf(partition);
  const Form = isOpen ? Lanes : SingleLane;
  // The other form has a new button, which must get the focus.
  const box = useRef<HTMLDivElement>(null);
  const hadFocus = box.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (hadFocus) box.current!.querySelector<HTMLElement>('.partition-name')!.focus();
  }, [isOpen]);
  const Name = onToggle ? 'button' : 'p';
  const notes = isQuestionOpen ? [] : partitionNotes(partition);
  return (
    <div class={isOpen ? 'partition open' : 'partition'} ref={box}>
      <Form {...props}>
        <Name
          class="partition-name"
          {...(onToggle ? { 'aria-expanded': isOpen, onClick: onToggle } : { tabIndex: -1 })}
          data-hint={translate(withLastEvent(describePartition(partition), shown, ({ subject }) => subject === name))}
        >
          <b>{name}</b> <span class="unseen">ISR: {translate(isrPhrase(partition.isr))}</span>
        </Name>
      </Form>
      {isOpen && (
        <code class={partition.isr.length < partition.requiredIsr ? 'setting unmet' : 'setting'}>
          min.insync.replicas={partition.minIsr}
        </code>
      )}
      {cursorsOf(shown.scene, partition).map(({ key, offset, label, hint }) => (
        <p
          key={key}
          class={percentAt(ruler, offset) > 50 ? 'cursor late' : 'cursor'}
          style={{ '--at': `${percentAt(ruler, offset)}%` }}
          {...hinted(translate(hint))}
        >
          <i />
          <b>{translate(label)}</b>
        </p>
      ))}
      {notes.map(({ level, text, lost = [] }) => (
        <p key={level} class={isOpen || level === 'lost' ? 'remark' : 'unseen'} data-level={level}>
          {level === 'lost' && <b>{translate(['{0} lost', countPhrase(partition.lostRecords, 'record')])} </b>}
          {lost.slice(0, maxLostRecordsShown).map((record) => (
            <i key={`${record.epoch}-${record.offset}`}>{recordText(record)}</i>
          ))}
          {lost.length > maxLostRecordsShown && '…'} {translate(text)}
        </p>
      ))}
      {isOpen && partition.lostRecords === 0 && <ToleranceMenu {...props} />}
    </div>
  );
}

const toleranceItems = {
  tolerance: {
    label: ['count the failures'],
    hint: 'The fewest that stop writes or lose a record ({1}).',
  },
  accident: {
    label: ['play the accident'],
    hint: 'The shortest way to lose a record of {0}. It plays on a separate cluster.',
  },
} as const;

function ToleranceMenu({ partition, partitionActions, onAction }: PartitionProps) {
  const translate = useTranslate();
  if (!onAction || partitionActions.length === 0) return null;
  const items = partitionActions.map((name) => ({
    label: toleranceItems[name].label,
    action: { name, id: partition.partition, topic: partition.topic },
    hint: [
      toleranceItems[name].hint,
      nameOf(partition),
      fixedCommand`kafka-lab tolerance ${nameOf(partition)}`,
    ] as const,
  }));
  return (
    <div class="tolerance">
      <Menu owner={nameOf(partition)} items={items} onAction={onAction}>
        <small>{translate(['How many failures does it survive?'])}</small>
      </Menu>
    </div>
  );
}
