import { areOpposites } from '../../../base/text/nearestWord';
import { lettersOf } from '../../../base/text/opposites';
import type { Words } from './call';
import { unitInName } from './units';

/**
 * - `certain`: the action, the object and the amount stay, and only their spelling changes.
 * - `guess`: a word becomes its nearest name, or is added.
 * - `guessed-object`: the command acts on another topic, group or file than the typed one.
 */
export type Certainty = 'certain' | 'guess' | 'guessed-object';

/** A command without one slip. `offer.ts` decides whether the learner sees it. */
export interface Correction {
  readonly words: Words;
  readonly certainty: Certainty;
}

export const certain = (words: Words): Correction => ({ words, certainty: 'certain' });
export const guessed = (words: Words): Correction => ({ words, certainty: 'guess' });
export const withGuessedObject = (words: Words): Correction => ({ words, certainty: 'guessed-object' });

/** How surely a typed name means a known one. Undefined if it means the opposite, or has another unit. */
export function certaintyOfName(typed: string, known: string): Certainty | undefined {
  if (lettersOf(typed) === lettersOf(known)) return 'certain';
  if (unitInName(typed) !== unitInName(known) || areOpposites(typed, known)) return undefined;
  return 'guess';
}

/** @param words the command in which the known name replaces the typed one */
export function withKnownName(typed: string, known: string, words: Words): Correction | undefined {
  const certainty = certaintyOfName(typed, known);
  return certainty && { words, certainty };
}
