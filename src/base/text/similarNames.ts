import { differentLetters } from './nearestWord';

const maxSuggestions = 6;
/** A name is suggested only if its `distance` is below this value. */
const maxDistance = 0.3;

/** A name, or a name with the `keyOf` each of its spellings. */
type Candidate = string | { readonly name: string; readonly keys: readonly string[] };

/** The names that contain `spelling`, or differ from it in few characters. The nearest comes first. */
export function similarNames(spelling: string, candidates: Iterable<Candidate>): readonly string[] {
  const searchKey = keyOf(spelling);
  const best = new Map<string, number>();
  for (const each of candidates) {
    const { name, keys } = typeof each === 'string' ? { name: each, keys: [keyOf(each)] } : each;
    for (const key of keys) best.set(name, Math.min(best.get(name) ?? 1, distance(key, searchKey)));
  }
  return [...best]
    .filter(([, score]) => score < maxDistance)
    .sort(([, one], [, other]) => one - other)
    .slice(0, maxSuggestions)
    .map(([name]) => name);
}

/** Returns a number from 0 to 1. Similar keys get a small number, and keys with nothing in common get 1. */
function distance(key: string, searchKey: string): number {
  // A key that contains a search key of three or more characters is always close enough. It is closer if the search key
  // is a larger part of it.
  if (searchKey.length > 2 && key.includes(searchKey)) return maxDistance - 0.2 * (searchKey.length / key.length);
  const letters = key.length + searchKey.length;
  // The comparison takes quadratic time, and a pasted text is far longer than any name.
  if (Math.abs(key.length - searchKey.length) >= maxDistance * letters) return 1;
  return differentLetters(key, searchKey) / letters;
}

/** Normalizes a name for a search. It ignores case, plural endings, and the characters between words. */
export function keyOf(name: string): string {
  return name
    .normalize('NFC')
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .map((part) => part.replace(/(?<=..)ies$/, 'y').replace(/(?<=..)s$/, ''))
    .join('');
}
