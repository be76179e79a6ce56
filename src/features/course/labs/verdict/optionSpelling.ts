import { nearestWord } from '../../../../base/text/nearestWord';

const hasDash = (word: string): boolean => /^\s*[\p{Pd}\u2212]+\p{L}/u.test(word);

const bareName = (word: string): string =>
  word
    .replace(/[\p{Pd}\u2212]/gu, '-')
    .replace(/^[\s-]+|[\s=:].*/gs, '')
    .toLowerCase();

/**
 * Finds an option with a wrong dash or a wrong letter, and returns it with its value.
 * @param names the names of the option
 * @param words the words that the parser has not read as an option
 */
export function misspelling(names: readonly string[], value: string, words: readonly string[]): string | undefined {
  const resembles = (word: string, name: string): boolean => {
    const bare = bareName(word);
    if (!hasDash(word)) return bare === name;
    return name.startsWith(bare) || bare === bareName(name + value) || nearestWord(bare, [name]) !== undefined;
  };
  const at = words.findIndex((word) => names.some((name) => resembles(word, bareName(name))));
  if (at < 0) return undefined;
  const next = words[at + 1] ?? '';
  return `${words[at]} ${value === '' || hasDash(next) ? '' : next}`.trim();
}
