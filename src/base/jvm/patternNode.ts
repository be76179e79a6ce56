/** A node in the syntax tree of a Java regular expression. A `set` matches one character. A `look` is a look-around. */
export type PatternNode =
  | { readonly kind: 'set'; readonly source: string }
  | { readonly kind: 'assertion'; readonly at: Assertion }
  | { readonly kind: 'sequence'; readonly parts: readonly PatternNode[] }
  | { readonly kind: 'alternatives'; readonly parts: readonly PatternNode[] }
  | { readonly kind: 'repeat'; readonly part: PatternNode; readonly counts: RepeatCounts; readonly isLazy: boolean }
  | { readonly kind: 'capture'; readonly number: number; readonly part: PatternNode }
  /** A back reference to the capturing group with this number. */
  | { readonly kind: 'reference'; readonly number: number }
  /** Matches its part in the first possible way, and never tries another one. */
  | { readonly kind: 'atomic'; readonly part: PatternNode }
  | { readonly kind: 'look'; readonly isBehind: boolean; readonly isNegative: boolean; readonly part: PatternNode };

/** A condition on a position: the start or end of the text, a word boundary, or no word boundary (`inside`). */
export type Assertion = 'start' | 'end' | 'boundary' | 'inside';

/** How often a part repeats. `max` is Infinity if there is no upper limit. */
export interface RepeatCounts {
  readonly min: number;
  readonly max: number;
}

/** Matches one character. `source` is a character or a character class in JavaScript's syntax with the `v` flag. */
export const characterSet = (source: string): PatternNode => ({ kind: 'set', source });
/** Matches the parts one after the other. */
export const sequence = (parts: readonly PatternNode[]): PatternNode =>
  parts.length === 1 ? parts[0]! : { kind: 'sequence', parts };
/** Parts that are tried in this order. */
export const alternatives = (parts: readonly PatternNode[]): PatternNode =>
  parts.length === 1 ? parts[0]! : { kind: 'alternatives', parts };
export const neverMatches: PatternNode = { kind: 'alternatives', parts: [] };
