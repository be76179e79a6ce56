import type { Progress, ReviewCard } from '../../../../storage/files/labProgress';
import { type Lab, type Question, questionsOf } from '../format/lab';
import { isRightChoice } from './answers';

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;
/** The waits after the first, second, ... right answer in a row. One more right answer removes the question. */
const waitsMs = [1, 3, 7, 21].map((days) => days * dayMs);
const waitAfterMistakeMs = 10 * minuteMs;

export type QuestionPlace = Pick<ReviewCard, 'step' | 'index'>;

/** Undefined if the lab has no question at this place. */
export function questionAt({ steps }: Lab, { step, index }: QuestionPlace): Question | undefined {
  const found = steps.find(({ number }) => number === step);
  return found && questionsOf(found)[index];
}

/** Adds a missed question, which is due at once. If the question has a card already, its intervals begin again. */
export function withMissed(
  cards: readonly ReviewCard[],
  missed: Pick<ReviewCard, 'step' | 'index' | 'value'>,
  nowMs: number,
): readonly ReviewCard[] {
  const others = cards.filter(({ step, index }) => step !== missed.step || index !== missed.index);
  return [...others, { ...missed, dueMs: nowMs, rightInARow: 0, reviews: 0 }];
}

/** The missed questions of a lab that are due. */
export function dueCards(progress: Progress | undefined, nowMs: number): readonly ReviewCard[] {
  return (progress?.review ?? []).filter(({ dueMs }) => dueMs <= nowMs);
}

/** The card after an answer in a review. Undefined if the learner has learned the question. */
export function afterReview<Card extends Pick<ReviewCard, 'dueMs' | 'rightInARow' | 'reviews'>>(
  card: Card,
  isRight: boolean,
  nowMs: number,
): Card | undefined {
  const waitMs = isRight ? waitsMs[card.rightInARow] : waitAfterMistakeMs;
  if (waitMs === undefined) return undefined;
  const rightInARow = isRight ? card.rightInARow + 1 : 0;
  return { ...card, dueMs: nowMs + waitMs, rightInARow, reviews: card.reviews + 1 };
}

/** The choices move in each review, so that the learner cannot remember the right one by its position. */
export function withMovedChoices(question: Question, { reviews }: ReviewCard): Question {
  const first = (reviews + 1) % Math.max(1, question.choices.length);
  return { ...question, choices: [...question.choices.slice(first), ...question.choices.slice(0, first)] };
}

/** The cards for progress of a release without reviews. It did not store the right values, so only choices get one. */
export function cardsOfOldProgress(lab: Lab, { steps, startedMs }: Progress): readonly ReviewCard[] {
  let cards: readonly ReviewCard[] = [];
  for (const step of lab.steps) {
    for (const [index, question] of questionsOf(step).entries()) {
      const answer = steps[step.number]?.answers[index];
      if (answer && !question.query && (answer.isRight ?? isRightChoice(question, answer.text)) === false)
        cards = withMissed(cards, { step: step.number, index }, startedMs);
    }
  }
  return cards;
}

/** The cards that stay when a lab begins again. Its file may have changed since the earlier start. */
export function cardsToKeep(cards: readonly ReviewCard[], oldLab: Lab, newLab: Lab): readonly ReviewCard[] {
  return cards.filter((card) => questionAt(oldLab, card)?.markdown === questionAt(newLab, card)?.markdown);
}
