import { compareTexts } from './compareTexts';

/** What one rule of an order looks at. A lower value comes first, and false before true. */
export type OrderRule<T> = (item: T) => number | boolean | string;

/** A comparison for `sort`. The first rule that tells two items apart decides. */
export function byRules<T>(...rules: readonly OrderRule<T>[]): (one: T, other: T) => number {
  return (one, other) => {
    for (const rule of rules) {
      const [first, second] = [rule(one), rule(other)];
      if (first === second) continue;
      return typeof first === 'string' ? compareTexts(first, String(second)) : Number(first) - Number(second);
    }
    return 0;
  };
}
