import type { Phrase } from '../../../../base/text/phrase';
import { hinted } from './hints';
import type { Shown } from './story';
import { useTranslate } from './translation';

interface LegendProps extends Pick<Shown, 'scene' | 'truncations'> {
  readonly subject: string | undefined;
}

interface Entry {
  /** The attributes that draw the sample. */
  readonly state: Readonly<Record<`data-${string}`, string>>;
  readonly label: Phrase;
  readonly hint: Phrase;
  /** Set if few pictures have such records. */
  readonly isShown?: (props: LegendProps) => boolean;
}

const entries: readonly Entry[] = [
  {
    state: { 'data-fate': 'committed' },
    label: ['committed'],
    hint: [
      'A committed record is below the high watermark, so consumers can read it. It may still be on only one replica.',
    ],
  },
  {
    state: { 'data-fate': 'waiting' },
    label: ['not committed'],
    hint: ['The record is above the high watermark, so consumers do not see it.'],
  },
  {
    state: { 'data-fate': 'committed', 'data-acknowledged': 'false' },
    label: ['not acknowledged'],
    hint: ['Outlined: the producer got no acknowledgement, or did not ask for one (acks=0).'],
  },
  {
    state: { 'data-fate': 'lost' },
    label: ['lost'],
    hint: ['The producer got an acknowledgement, but the record is lost.'],
  },
  {
    state: { 'data-absence': 'gap' },
    label: ['compacted'],
    hint: ['It is gone, because a later record has the same key.'],
    isShown: ({ scene }) => scene.partitions.some(({ records }) => records.some(({ fate }) => fate === 'compacted')),
  },
  {
    state: { 'data-absence': 'removed' },
    label: ['removed'],
    hint: ['A truncation, a power failure or a lost disk has removed the record from this replica.'],
    isShown: ({ truncations }) => truncations.length > 0,
  },
  {
    state: { 'data-fate': 'committed', 'data-unsaved': 'true' },
    label: ['only in memory'],
    hint: ['The record is in the page cache, and not on the disk yet. A power failure removes it.'],
    isShown: ({ subject }) => subject === 'disks',
  },
];

/** Explains the star and the colours of the records. */
export function Legend(props: LegendProps) {
  const translate = useTranslate();
  const hasRecords = props.scene.partitions.some(({ logs }) => logs.length > 0);
  const shown = entries.filter(({ isShown }) => hasRecords && (isShown?.(props) ?? true));
  return (
    <p class="legend">
      <span>
        <b>★</b> {translate(['leader'])}
      </span>
      {shown.map(({ state, label, hint }, index) => (
        <span key={index} {...hinted(translate(hint))}>
          <i class="tile" {...state} /> {translate(label)}
        </span>
      ))}
    </p>
  );
}
