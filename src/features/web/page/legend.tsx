import type { Phrase } from '../../../base/text/phrase';
import type { Scene } from '../scene';
import { hinted } from './hints';
import { useTranslate } from './translation';

/** `sample` is a text. Without it, CSS draws a sample of the thing that `name` selects. */
interface Entry {
  readonly name: string;
  readonly sample?: string;
  readonly label: Phrase;
  readonly hint: Phrase;
}

const entries: readonly Entry[] = [
  {
    name: 'committed',
    label: ['committed'],
    hint: [
      'A committed record is below the high watermark, so consumers can read it. It may still have only one copy.',
    ],
  },
  {
    name: 'waiting',
    label: ['not committed'],
    hint: ['The record is above the high watermark, so consumers do not see it.'],
  },
  {
    name: 'unacknowledged',
    label: ['not acknowledged'],
    hint: ['Outlined: the producer got no acknowledgement, or did not ask for one (acks=0).'],
  },
  { name: 'lost', label: ['lost'], hint: ['The producer got an acknowledgement, but the record is lost.'] },
  { name: 'watermark', label: ['high watermark (HW)'], hint: ['The high watermark: consumers can read up to here.'] },
  { name: 'number', sample: '0', label: ['offset'], hint: ['The position of a record in its partition.'] },
  { name: 'number', sample: '×2', label: ['copies'], hint: ['The number of brokers that have the record on disk.'] },
];

const groupEntry: Entry = {
  name: 'group-offset',
  sample: '▲',
  label: ['offset of a group'],
  hint: ['The place where a consumer group continues to read.'],
};

/** Explains the colours and signs in the logs. */
export function Legend({ scene }: { readonly scene: Scene }) {
  const translate = useTranslate();
  const hasGroupOffsets = scene.groups.some(({ offsets }) => offsets.length > 0);
  return (
    <p class="legend">
      {(hasGroupOffsets ? [...entries, groupEntry] : entries).map(({ name, sample, label, hint }) => (
        <span key={translate(label)} class={name} {...hinted(translate(hint))}>
          {sample ? <b aria-hidden="true">{sample}</b> : <i />} {translate(label)}
        </span>
      ))}
    </p>
  );
}
