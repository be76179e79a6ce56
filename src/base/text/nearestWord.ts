import { diffChars } from 'diff';

/** The number of letters that only one of the words has. */
export function differentLetters(one: string, other: string): number {
  return diffChars(one, other).reduce(
    (sum, { added, removed, value }) => sum + (added || removed ? value.length : 0),
    0,
  );
}

/** The candidate that a word most likely misspells. Case, separators and the order of its parts do not count. */
export function nearestWord(
  typed: string,
  candidates: Iterable<string>,
  maxDifference = Math.max(2, Math.floor(typed.length / 4)),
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
