import type { ComponentChildren } from 'preact';
import type { ScenePartition, SceneRecord } from '../scene';
import { isInRange, isSameRecord, logOf, nameOf } from '../step';
import { recordText } from './captions';
import { copiesPhrase, describeRecord, fateName } from './descriptions';
import { hinted } from './hints';
import { type Ruler, span } from './ruler';
import type { Setting } from './setting';
import { useTranslate } from './translation';

/** The props of everything that draws a part of one partition. */
export interface PartitionProps extends Setting {
  readonly partition: ScenePartition;
  readonly ruler: Ruler;
}

/** The partition after all steps of the shown frame. */
export function resultOf({ partition, shown }: PartitionProps): ScenePartition {
  return shown.scene.partitions.find((each) => nameOf(each) === nameOf(partition)) ?? partition;
}

/** Where a replica's records begin that are drawn as only in memory. It is the log's end if there are none. */
export function firstUnsavedOffset(props: PartitionProps, broker: number): number {
  const { partition, subject } = props;
  const offset =
    subject === 'disks' ? (partition.firstUnsaved?.[broker] ?? resultOf(props).firstUnsaved?.[broker]) : undefined;
  return Math.min(offset ?? Number.POSITIVE_INFINITY, logOf(partition, broker).endOffset);
}

const keyColours = 6;

/** Equal keys get the same colour. */
function colourOf({ key }: SceneRecord): string | undefined {
  if (key === null) return undefined;
  const sum = [...key].reduce((total, character) => total + character.codePointAt(0)!, 0);
  return `var(--key-${sum % keyColours})`;
}

const markerHint = 'This marker ends a transaction ({0}). It takes an offset, but consumers do not get it.';

/** A replica's log: its records, markers and gaps, and what a truncation has cut off. Many records are a bar. */
export function Log(props: PartitionProps & { readonly broker: number; readonly children?: ComponentChildren }) {
  const translate = useTranslate();
  const { partition, broker, ruler, shown, isQuestionOpen } = props;
  const { startOffset, endOffset, highWatermark } = logOf(partition, broker);
  // A follower in the ISR has committed records before it learns that they are.
  const leaderLog = logOf(partition, partition.isr.includes(broker) ? (partition.leader ?? broker) : broker);
  const committedEnd = Math.min(endOffset, leaderLog.highWatermark);
  const isOwn = (each: { readonly partition: string; readonly broker: number }) =>
    each.partition === nameOf(partition) && each.broker === broker;
  const step = shown.beat.find(isOwn);
  const range = { from: Math.max(startOffset, ruler.first), to: endOffset };
  const records = partition.records.filter(
    (record) => isInRange(record, range) && (record.heldBy.includes(broker) || record.fate === 'compacted'),
  );
  const markers = partition.markers.filter((marker) => marker.broker === broker && isInRange(marker, range));
  // A cut stays until new records have taken the place of the removed ones.
  const cut = shown.truncations.find((each) => isOwn(each) && each.to > endOffset && each.from >= range.from);
  const removed = (cut?.removed ?? [])
    .filter(({ offset }) => offset >= endOffset)
    .map((record) => partition.records.find((each) => isSameRecord(each, record)) ?? record);
  const firstUnsaved = firstUnsavedOffset(props, broker);
  const originOf = (record: SceneRecord) => {
    if (step?.kind === 'write' && isInRange(record, step)) return 'producer';
    return step?.kind === 'fetch' && isInRange(record, step) ? 'leader' : undefined;
  };
  const tile = (record: SceneRecord) => {
    const { offset, epoch, fate, heldBy, acknowledged } = record;
    const isVeiled = isQuestionOpen && fate === 'lost';
    const absence = offset >= endOffset ? 'removed' : 'gap';
    const text = recordText(record);
    const isUnsaved = isInRange(record, { from: firstUnsaved, to: endOffset });
    const description = describeRecord(record);
    return (
      <i
        key={`${epoch}-${offset}`}
        class="record"
        style={{ ...span(ruler, offset), '--key': colourOf(record) }}
        data-offset={offset}
        data-from={originOf(record)}
        role="img"
        aria-label={translate(['{0}: {1}, {2}', text, isVeiled ? '?' : fateName(record), copiesPhrase(record)])}
        {...hinted(translate(isUnsaved ? ['{0} Broker {1} has it only in memory.', description, broker] : description))}
      >
        <span
          class="tile"
          data-fate={isVeiled ? 'veiled' : fate}
          data-acknowledged={String(acknowledged)}
          data-unsaved={isUnsaved || undefined}
          data-absence={heldBy.includes(broker) && offset < endOffset ? undefined : absence}
          data-offset={offset}
          style={{ '--letters': text.length }}
        >
          <span>
            {record.key ?? text}
            {record.key !== null && <span class="value">{text.slice(record.key.length)}</span>}
          </span>
        </span>
      </i>
    );
  };
  return (
    <div class={range.from > startOffset ? 'log continued' : 'log'}>
      <span class="unseen">{translate(['log end offset {0}, high watermark {1}', endOffset, highWatermark])}</span>
      {props.children}
      {!ruler.drawsRecords && <i class="tile" data-fate="committed" style={span(ruler, startOffset, committedEnd)} />}
      {!ruler.drawsRecords && committedEnd < endOffset && (
        <i class="tile" data-fate="waiting" style={span(ruler, committedEnd, endOffset)} />
      )}
      {[...records, ...removed].map(tile)}
      {markers.map(({ offset, control }) => (
        <i key={offset} class="record" style={span(ruler, offset)} {...hinted(translate([markerHint, control]))}>
          <span class="tile marker" data-control={control} style={{ '--letters': 9 }}>
            <span>{control.toUpperCase()}</span>
          </span>
        </i>
      ))}
      {step?.kind === 'empty-fetch' && (
        <i class="empty-answer" style={span(ruler, step.from)} data-from="leader" aria-hidden="true">
          ∅
        </i>
      )}
      {cut && !cut.isDiskLoss && (
        <i
          class={cut.isPowerFailure ? 'cut power' : 'cut'}
          style={span(ruler, cut.from, cut.from)}
          role="img"
          aria-label={translate(['truncated at offset {0}', cut.from])}
        />
      )}
    </div>
  );
}
