import type { ProfileId } from '../../../../base/profiles/profile';
import { unlessFailed } from '../../../../base/unlessFailed';
import type { CliContext } from '../../../common/command/context';
import { randomSeed } from '../../drills/incident/newSeed';
import { randomFor } from '../../drills/incident/random';
import { afterReview } from '../../labs/attempt/review';
import type { PracticeState } from '../../labs/handIns/practiceState';
import { cardKeyOf, type ExerciseFile } from '../format/catalog';
import { variationOf } from '../format/variation';
import { type Card, type Item, readPractice } from './practiceFile';

export const roundLength = 10;
/** A small subject fills its round with other values, but asks an exercise at most so often. */
const maxTries = 3;
/** A newcomer gets so many exercises of a subject, and then the next subject. */
const firstOfSubject = 4;

/** In the order in which a round takes them. */
const states = ['due', 'new', 'later', 'learned'] as const;

export function stateOf(card: Card | undefined, nowMs: number): (typeof states)[number] {
  if (!card) return 'new';
  if (card.dueMs === null) return 'learned';
  return card.dueMs <= nowMs ? 'due' : 'later';
}

/** The number of exercises in each state. */
export type Progress = Record<(typeof states)[number], number>;

export function progressOf(keys: readonly string[], cards: readonly Card[], nowMs: number): Progress {
  const cardsByKey = new Map(cards.map((card) => [card.key, card]));
  const progress = { due: 0, new: 0, later: 0, learned: 0 };
  for (const key of keys) progress[stateOf(cardsByKey.get(key), nowMs)]++;
  return progress;
}

/** The number of built-in exercises that are due. */
export function dueExerciseCount({ home, wallClock }: CliContext): number {
  const cards = unlessFailed(() => readPractice(home).cards) ?? [];
  return cards.filter((card) => !card.key.includes('/') && stateOf(card, wallClock()) === 'due').length;
}

/** What a hand-in says about practice. A damaged file must not keep the learner from handing in the labs. */
export function practiceState({ home, wallClock }: CliContext): PracticeState | undefined {
  const cards = unlessFailed(() => readPractice(home).cards) ?? [];
  const atMs = wallClock();
  const exercises = cards.map((card) => ({ id: card.key, state: stateOf(card, atMs), isKnown: card.rightInARow > 0 }));
  return exercises.length > 0 ? { atMs, exercises } : undefined;
}

/** The intervals are those of `lab review`. A right answer before its time does not lengthen them. */
export function cardAfter(card: Card | undefined, { key, seed, isMissed }: Item, nowMs: number): Card {
  const current = { key, seed, rightInARow: card?.rightInARow ?? 0, reviews: card?.reviews ?? 0, dueMs: nowMs };
  if (!card && isMissed) return current;
  if (card && !isMissed && stateOf(card, nowMs) !== 'due') return { ...card, seed };
  return afterReview(current, !isMissed, nowMs) ?? { ...current, dueMs: null };
}

export interface RoundChoices {
  /** It gives every learner the same round, whatever they know. */
  readonly seed?: number | undefined;
  readonly profile?: ProfileId | undefined;
  /** The learner has named each exercise, so each comes once and in that order. */
  readonly isHandPicked: boolean;
}

type Files = readonly ExerciseFile[];

const levelOf = ({ exercise }: ExerciseFile): number => exercise.level;

/** The first rank decides, and each further one breaks ties. */
const sortedBy = (files: Files, ...ranks: readonly ((file: ExerciseFile) => number)[]): Files =>
  files.toSorted((one, other) => ranks.reduce((order, rank) => order || rank(one) - rank(other), 0));

/** @param catalog it has the order of the subjects */
function easyFirst(files: Files, catalog: Files): Files {
  const placeInSubject = (file: ExerciseFile) =>
    files.filter((each) => each.subject === file.subject && levelOf(each) === levelOf(file)).indexOf(file);
  return sortedBy(
    files,
    levelOf,
    (file) => Math.floor(placeInSubject(file) / firstOfSubject),
    (file) => catalog.findIndex(({ subject }) => subject === file.subject),
  );
}

/** Spreads each level evenly over the list. */
function withMixedLevels(files: Files): Files {
  const placeInLevel = (file: ExerciseFile) => {
    const peers = files.filter((each) => levelOf(each) === levelOf(file));
    return peers.indexOf(file) / peers.length;
  };
  return sortedBy(files, placeInLevel, levelOf);
}

/** What is due comes first, and then what is new. A newcomer gets easy exercises, and later rounds mix the levels. */
export function itemsOfRound(
  files: readonly ExerciseFile[],
  cards: readonly Card[],
  { seed, profile, isHandPicked }: RoundChoices,
  nowMs: number,
): Item[] {
  const cardOf = (file: ExerciseFile) => (seed ? undefined : cards.find(({ key }) => key === cardKeyOf(file)));
  const dueMsOf = (file: ExerciseFile) => cardOf(file)?.dueMs ?? 0;
  const roundSeed = seed ?? randomSeed();
  const shuffled = randomFor(roundSeed, 'round').shuffled(files);
  const isNewcomer = files.filter(cardOf).length < roundLength;
  const inState = (state: keyof Progress): Files => {
    const own = sortedBy(shuffled, dueMsOf).filter((file) => stateOf(cardOf(file), nowMs) === state);
    if (state === 'due') return own;
    return state === 'new' && isNewcomer ? easyFirst(own, files) : withMixedLevels(own);
  };
  const sorted = seed ? sortedBy(shuffled.slice(0, roundLength), levelOf) : states.flatMap(inState);
  const chosen = isHandPicked ? files : sorted;
  const length = isHandPicked ? files.length : Math.min(roundLength, maxTries * files.length);
  return Array.from({ length }, (_, position) => {
    const [at, repetition] = [position % chosen.length, Math.floor(position / chosen.length)];
    const file = chosen[at]!;
    const { id, subject, text, exercise } = file;
    const ownSeed = (cardOf(file)?.seed ?? roundSeed + at) + 1 + repetition;
    const progress = { hints: 0, isMissed: false, isDone: false };
    return {
      id,
      subject,
      key: cardKeyOf(file),
      text,
      seed: ownSeed,
      ...variationOf(exercise, ownSeed, profile),
      ...progress,
    };
  });
}
