import type { Phrase } from '../../../base/text/phrase';
import { hinted } from './hints';
import { useTranslate } from './translation';

interface Entry {
  /** The attributes that draw the sample. */
  readonly state: Readonly<Record<`data-${string}`, string>>;
  readonly label: Phrase;
  readonly hint: Phrase;
}

const entries: readonly Entry[] = [
  {
    state: { 'data-fate': 'committed' },
    label: ['committed'],
    hint: [
      'A committed record is below the high watermark, so consumers can read it. It may still have only one copy.',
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
  },
];

/** Explains the colours of the records. */
export function Legend() {
  const translate = useTranslate();
  return (
    <p class="legend">
      {entries.map(({ state, label, hint }, index) => (
        <span key={index} {...hinted(translate(hint))}>
          <i class="tile" {...state} /> {translate(label)}
        </span>
      ))}
    </p>
  );
}
