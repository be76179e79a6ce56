import { diffChars } from 'diff';
import { lettersOf, oppositeSpellings } from './opposites';

/** The number of letters that only one of the words has. */
export function differentLetters(one: string, other: string): number {
  return diffChars(one, other).reduce(
    (sum, { added, removed, value }) => sum + (added || removed ? value.length : 0),
    0,
  );
}

const allowedDifference = (word: string): number => Math.max(2, Math.floor(word.length / 4));

/** Such as clean and unclean, also with a typing error. No guess may lead from one to the other. */
export function areOpposites(one: string, other: string): boolean {
  const isNearerIfTurned = (name: string, target: string) =>
    oppositeSpellings(name).some((turned) => {
      const difference = differentLetters(turned, target);
      return difference <= allowedDifference(target) && difference + 1 < differentLetters(lettersOf(name), target);
    });
  return isNearerIfTurned(one, lettersOf(other)) || isNearerIfTurned(other, lettersOf(one));
}

/** The candidate that a word most likely misspells. Undefined if the nearest one means the opposite. */
export function nearestWord(typed: string, candidates: Iterable<string>, maxDifference?: number): string | undefined {
  const nearest = nearestSpelling(typed, candidates, maxDifference);
  return nearest !== undefined && areOpposites(typed, nearest) ? undefined : nearest;
}

/** The candidate that looks most like a word. Case, separators and the order of its parts do not count. */
export function nearestSpelling(
  typed: string,
  candidates: Iterable<string>,
  maxDifference = allowedDifference(typed),
): string | undefined {
  const partsOf = (word: string): string[] => word.toLowerCase().split(/[-._]/);
  const differenceTo = (candidate: string): number => {
    const [one, other] = [partsOf(typed), partsOf(candidate)];
    return one.toSorted().join() === other.toSorted().join() ? 0 : differentLetters(one.join(''), other.join(''));
  };
  return [...candidates]
    .filter((candidate) => Math.abs(candidate.length - typed.length) <= 2 * maxDifference)
    .map((candidate) => ({ candidate, difference: differenceTo(candidate) }))
    .filter(({ difference }) => difference <= maxDifference)
    .sort((one, other) => one.difference - other.difference)[0]?.candidate;
}
