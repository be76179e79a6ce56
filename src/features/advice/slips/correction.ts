import { differentLetters } from '../../../base/text/nearestWord';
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

const opposites = [
  ['un', ''],
  ['no', ''],
  ['not', ''],
  ['disable', 'enable'],
  ['exclude', 'include'],
  ['min', 'max'],
  ['before', 'after'],
  ['under', 'over'],
] as const;

const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[-._]/g, '');

/** Such as clean and unclean. */
function areOpposites(one: string, other: string): boolean {
  const isNearerIfTurned = (name: string, target: string) =>
    opposites.some(
      ([part, opposite]) => differentLetters(name.replace(part, opposite), target) + 1 < differentLetters(name, target),
    );
  return isNearerIfTurned(one, other) || isNearerIfTurned(other, one);
}

/** How surely a typed name means a known one. Undefined if it means the opposite, or has another unit. */
export function certaintyOfName(typed: string, known: string): Certainty | undefined {
  if (lettersOf(typed) === lettersOf(known)) return 'certain';
  if (unitInName(typed) !== unitInName(known) || areOpposites(lettersOf(typed), lettersOf(known))) return undefined;
  return 'guess';
}

/** @param words the command in which the known name replaces the typed one */
export function withKnownName(typed: string, known: string, words: Words): Correction | undefined {
  const certainty = certaintyOfName(typed, known);
  return certainty && { words, certainty };
}
