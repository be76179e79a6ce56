import { readSynonyms } from './search';

/**
 * The term that protects against a harm, if the query asks how to prevent it. A search by words would find the harm
 * itself, and show the commands that cause it.
 */
export function protectionFor(packageFolder: string, query: string): string | undefined {
  const { words, protections } = readSynonyms(packageFolder).prevention;
  const text = query.normalize('NFC').toLowerCase();
  // An English word must stand alone. A Korean one may have an ending, and any spacing.
  const patternOf = (word: string): RegExp =>
    new RegExp(/^[a-z]/.test(word) ? `\\b${word}\\b` : word.replaceAll(' ', ' ?'));
  const hasAny = (some: readonly string[]): boolean => some.some((word) => patternOf(word).test(text));
  return hasAny(words) ? Object.keys(protections).find((term) => hasAny(protections[term]!)) : undefined;
}
