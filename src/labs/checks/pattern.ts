/** The kind of a value. It decides how a pattern is read, and when it matches. A state is one of a few words. */
export type ValueKind = 'number' | 'id' | 'ids' | 'list' | 'text' | 'state';

/** A value of a cluster: a number, an id (null for none), ids (as a set, or as a list with an order), or a text. */
export type Value = number | string | null | readonly number[];

/** The expected value. */
export interface Pattern {
  readonly word: 'is' | 'not' | 'at least' | 'at most' | 'some' | 'none' | 'with' | 'without';
  /** The values after the word. If there are several, one must match. */
  readonly values: readonly string[];
}

const wholeNumber = /^\d{1,15}$/;
const idList = /^\d+(?:,\d+)*$/;

const syntaxByKind: Readonly<Record<ValueKind, { readonly says: string; readonly words: readonly Pattern['word'][] }>> =
  {
    number: { says: 'a number', words: ['is', 'not', 'at least', 'at most', 'some', 'none'] },
    id: { says: 'an id', words: ['is', 'not', 'some', 'none'] },
    ids: {
      says: 'ids such as 1,2,3',
      words: ['is', 'not', 'at least', 'at most', 'some', 'none', 'with', 'without'],
    },
    list: {
      says: 'ids in their order, such as 1,2,3',
      words: ['is', 'not', 'at least', 'at most', 'some', 'none', 'with', 'without'],
    },
    text: { says: 'a text', words: ['is', 'not', 'some', 'none', 'with', 'without'] },
    state: { says: 'a state', words: ['is', 'not'] },
  };

/**
 * Reads a pattern: `2`, `2 or 3`, `not 2`, `at least 2`, `at most 5`, `some`, `none`, `with 1,2`, `without 3`.
 * @returns the error in `problem` if it is wrong
 */
export function parsePattern(text: string, kind: ValueKind): Pattern | { readonly problem: string } {
  const { says, words } = syntaxByKind[kind];
  const [, word = 'is', rest = ''] =
    /^(not|at least|at most|some|none|with|without)?(?:^|\s+|$)(.*)$/s.exec(text) ?? [];
  const pattern: Pattern = {
    word: word as Pattern['word'],
    values:
      rest.trim() === '' ? [] : kind === 'text' || kind === 'state' ? [rest.trim()] : rest.trim().split(/\s+or\s+/),
  };
  const isCount = pattern.word === 'at least' || pattern.word === 'at most';
  const needsValue = pattern.word !== 'some' && pattern.word !== 'none';
  if (!words.includes(pattern.word)) return { problem: `"${pattern.word}" does not go with ${says}` };
  if (needsValue === (pattern.values.length === 0))
    return { problem: needsValue ? `${says} is missing` : `nothing stands behind "${pattern.word}"` };
  const format = isCount || kind === 'number' || kind === 'id' ? wholeNumber : idList;
  const invalidValue =
    kind === 'text' || kind === 'state' ? undefined : pattern.values.find((value) => !format.test(value));
  return invalidValue === undefined ? pattern : { problem: `"${invalidValue}" is not ${isCount ? 'a number' : says}` };
}

/** Whether a value matches a pattern. */
export function matchesPattern(value: Value, { word, values }: Pattern, kind: ValueKind): boolean {
  const isEmpty = value === null || value === 0 || value === '' || (Array.isArray(value) && value.length === 0);
  const amount = Array.isArray(value) ? value.length : Number(value);
  switch (word) {
    case 'some':
      return !isEmpty;
    case 'none':
      return isEmpty;
    case 'at least':
      return amount >= Number(values[0]);
    case 'at most':
      return amount <= Number(values[0]);
    case 'is':
      return values.some((each) => isSame(value, each, kind));
    case 'not':
      return !values.some((each) => isSame(value, each, kind));
    case 'with':
      return values.some((each) => contains(value, each));
    case 'without':
      return !values.some((each) =>
        Array.isArray(value) ? idsOf(each).some((id) => value.includes(id)) : contains(value, each),
      );
    default:
      return word satisfies never;
  }
}

/** A value as text. */
export function valueText(value: Value): string {
  if (value === null || value === '' || (Array.isArray(value) && value.length === 0)) return 'none';
  return String(value);
}

/** The ids that a pattern requires. */
export function requiredIds({ word, values }: Pattern): readonly number[] {
  return word === 'is' || word === 'with' ? values.flatMap((each) => (idList.test(each) ? idsOf(each) : [])) : [];
}

function isSame(value: Value, text: string, kind: ValueKind): boolean {
  if (kind === 'ids' && Array.isArray(value))
    return String([...value].sort(ascending)) === String(idsOf(text).sort(ascending));
  return valueText(value) === text;
}

function contains(value: Value, text: string): boolean {
  return Array.isArray(value) ? idsOf(text).every((id) => value.includes(id)) : String(value ?? '').includes(text);
}

const ascending = (one: number, other: number) => one - other;

function idsOf(text: string): number[] {
  return text.split(',').map(Number);
}
