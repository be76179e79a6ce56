/** Each pair works in both directions. An empty part means that the other one is a prefix which negates. */
const pairs = [
  ['un', ''],
  ['no', ''],
  ['not', ''],
  ['non', ''],
  ['dont', ''],
  ['disable', 'enable'],
  ['disallow', 'allow'],
  ['exclude', 'include'],
  ['remove', 'add'],
  ['delete', 'add'],
  ['stop', 'start'],
  ['off', 'on'],
  ['down', 'up'],
  ['min', 'max'],
  ['first', 'last'],
  ['earliest', 'latest'],
  ['before', 'after'],
  ['under', 'over'],
] as const;

const swaps = [...pairs, ...pairs.map(([one, other]) => [other, one] as const)].filter(([part]) => part !== '');

/** A name without its case and its separators. */
export const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[-._]/g, '');

/** The letters of the names that mean the opposite, such as "cut" for "uncut". It never adds a negation. */
export function oppositeSpellings(name: string): readonly string[] {
  const words = name.split(/[-._]|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
  return words.flatMap((word, at) =>
    swaps
      .filter(([part]) => word.startsWith(part))
      .map(([part, opposite]) => words.with(at, opposite + word.slice(part.length)).join('')),
  );
}

/** Like `areOpposites`, but it allows no typing error. */
export const areExactOpposites = (one: string, other: string): boolean =>
  oppositeSpellings(one).includes(lettersOf(other)) || oppositeSpellings(other).includes(lettersOf(one));
