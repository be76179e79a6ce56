import type { Phrase } from '../../../../base/text/phrase';

/** A question that a learner answers before the commands. */
export interface Question {
  /** Two questions of one kind never follow each other. */
  readonly kind: 'leader' | 'isr' | 'write' | 'lost' | 'committed';
  /** If only one of two questions can stay, the one with the higher weight does. */
  readonly weight: (typeof weights)[keyof typeof weights];
  /** The facts of the earlier moment that decide the answer. Each is a sentence. */
  readonly facts: readonly Phrase[];
  /** It follows the commands' cause, and asks what is true "then". */
  readonly text: Phrase;
  /** In their natural order. */
  readonly choices: readonly Phrase[];
  readonly rightIndex: number;
  /** A learner may type the number in a choice, so that number is the choice's position. */
  readonly hasFixedOrder?: true;
}

export const weights = { routine: 0, usual: 1, surprising: 2 } as const;

type Choices = Pick<Question, 'choices' | 'rightIndex' | 'hasFixedOrder'>;

const usualChoices = 3;
/** A list of all counts or brokers from 1 on has at most this many. */
export const maxNumberedChoices = 5;

/** Counts from 1 on, with 0 at the end. A large count gets its neighbours, which are larger than any position. */
export function countChoices(right: number, { lowest, highest }: { lowest: 0 | 1; highest: number }): Choices {
  const length = Math.min(highest, Math.max(usualChoices, right));
  const first = Math.min(right - (right % usualChoices), highest - usualChoices + 1);
  const counts =
    right > maxNumberedChoices
      ? Array.from({ length: usualChoices }, (_, at) => first + at)
      : [...Array.from({ length }, (_, at) => at + 1), ...(lowest === 0 || length < usualChoices ? [0] : [])];
  return { choices: counts.map(String), rightIndex: counts.indexOf(right), hasFixedOrder: true };
}
