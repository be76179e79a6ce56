import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Paint } from '../../../base/text/paint';
import type { Phrase } from '../../../base/text/phrase';
import type { Reason } from '../../../sim/model/reasons';

/** One sentence of a report, or a few that belong together. */
export interface Finding {
  readonly text: Phrase;
  /** Without it, the text has no colour. */
  readonly tone?: Extract<keyof Paint, 'bad' | 'warning' | 'good' | 'faint'>;
  /** The text begins with a name, such as that of a topic, so its first letter stays as it is. */
  readonly beginsWithName?: boolean;
  /** Set if the text is about this partition alone. */
  readonly partition?: TopicPartition;
  /** The nodes that the text is about. */
  readonly nodeIds?: readonly number[];
  /** Why this has happened. The report adds their sentences if it has room. */
  readonly reasons?: readonly Reason[] | undefined;
}

/** Joins sentences, and leaves out those that do not apply. */
export function sentences(first: Phrase, ...others: readonly (Phrase | false | undefined)[]): Phrase {
  return others.reduce<Phrase>((all, each) => (each ? ['{0} {1}', all, each] : all), first);
}
