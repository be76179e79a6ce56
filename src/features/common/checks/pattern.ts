import { err, ok, type Result } from '../../../base/result';
import type { Message } from '../../../base/text/phrase';

/**
 * The kind of a value. It decides how a pattern is parsed and matched. `ids`: broker ids in any order. `list`: broker
 * ids whose order matters. `state`: one of a few words, such as "running".
 */
export type ValueKind = 'number' | 'id' | 'ids' | 'list' | 'text' | 'state';

/** A value that a check reads from a cluster. Null means "no id", as for a partition without a leader. */
export type Value = number | string | null | readonly number[];

/** What a check expects of a value, such as "at least 2". */
export interface Pattern {
  /**
   * `none` matches null, the number 0, '' and an empty list, but not the id 0. `some` matches all other values. `with`
   * means "contains". For a list, `at least` and `at most` compare its length.
   */
  readonly operator: 'is' | 'not' | 'at least' | 'at most' | 'some' | 'none' | 'with' | 'without';
  /**
   * The alternatives after the operator, as in "2 or 3". For `is` and `with`, at least one of them must match. For
   * `not`, no alternative may match. `without` forbids every id or text that it names. `at least` and `at most` use
   * only the first alternative.
   */
  readonly values: readonly string[];
}

const wholeNumber = /^\d{1,15}$/;
const idList = /^\d+(?:,\d+)*$/;

const syntaxByKind: Readonly<
  Record<ValueKind, { readonly description: Message; readonly operators: readonly Pattern['operator'][] }>
> = {
  number: { description: ['a number'], operators: ['is', 'not', 'at least', 'at most', 'some', 'none'] },
  id: { description: ['an id'], operators: ['is', 'not', 'some', 'none'] },
  ids: {
    description: ['ids such as 1,2,3'],
    operators: ['is', 'not', 'at least', 'at most', 'some', 'none', 'with', 'without'],
  },
  list: {
    description: ['ids in their order, such as 1,2,3'],
    operators: ['is', 'not', 'at least', 'at most', 'some', 'none', 'with', 'without'],
  },
  text: { description: ['a text'], operators: ['is', 'not', 'some', 'none', 'with', 'without'] },
  state: { description: ['a state'], operators: ['is', 'not'] },
};

/**
 * Parses a pattern: `2`, `2 or 3`, `not 2`, `at least 2`, `at most 5`, `some`, `none`, `with 1,2`, `without 3`.
 */
export function parsePattern(text: string, kind: ValueKind): Result<Pattern, Message> {
  const { description, operators } = syntaxByKind[kind];
  const [, word = 'is', rest = ''] =
    /^(not|at least|at most|some|none|with|without)?(?:^|\s+|$)(.*)$/s.exec(text) ?? [];
  const pattern: Pattern = {
    operator: word as Pattern['operator'],
    values: splitValues(rest.trim(), kind === 'text' || kind === 'state'),
  };
  const isCount = pattern.operator === 'at least' || pattern.operator === 'at most';
  const needsValue = pattern.operator !== 'some' && pattern.operator !== 'none';
  if (!operators.includes(pattern.operator))
    return err(['"{0}" cannot be used with {1}', pattern.operator, description]);
  if (needsValue === (pattern.values.length === 0))
    return err(needsValue ? ['{0} is missing', description] : ['no value may follow "{0}"', pattern.operator]);
  const format = isCount || kind === 'number' || kind === 'id' ? wholeNumber : idList;
  const invalidValue =
    kind === 'text' || kind === 'state' ? undefined : pattern.values.find((value) => !format.test(value));
  return invalidValue === undefined
    ? ok(pattern)
    : err(['"{0}" is not {1}', invalidValue, isCount ? ['a number'] : description]);
}

export function matchesPattern(value: Value, { operator, values }: Pattern, kind: ValueKind): boolean {
  const isZero = value === 0 && kind !== 'id';
  const isEmpty = value === null || isZero || value === '' || (Array.isArray(value) && value.length === 0);
  const amount = Array.isArray(value) ? value.length : Number(value);
  switch (operator) {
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
      return operator satisfies never;
  }
}

/** A value as text; "none" if it is null or empty. */
export function valueText(value: Value): string {
  if (value === null || value === '' || (Array.isArray(value) && value.length === 0)) return 'none';
  return String(value);
}

/** The ids in all alternatives of an `is` or `with` pattern. Empty for other operators. */
export function wantedIds({ operator, values }: Pattern): readonly number[] {
  return operator === 'is' || operator === 'with'
    ? values.flatMap((each) => (idList.test(each) ? idsOf(each) : []))
    : [];
}

/** Why a list of ids fails a pattern: the `candidates` that it lacks, or else the ids that are too many. */
export function offendingIds(
  ids: readonly number[],
  candidates: readonly number[],
  pattern: Pattern,
): { readonly missing: readonly number[]; readonly extra: readonly number[] } {
  const { operator } = pattern;
  const named = namedIds(pattern, 'ids');
  if (operator === 'without') return { missing: [], extra: ids.filter((id) => named.includes(id)) };
  if (operator === 'at most' || operator === 'none') return { missing: [], extra: ids };
  const wanted = wantedIds(pattern);
  const missing = (wanted.length > 0 ? wanted : candidates).filter((id) => !ids.includes(id));
  return { missing, extra: missing.length > 0 ? [] : ids.filter((id) => !wanted.includes(id)) };
}

/** Whether a count fails a pattern because it is too high. */
export function isTooHigh(count: number, pattern: Pattern): boolean {
  const lowerCounts = [0, ...pattern.values.map(Number)].filter((each) => each < count);
  return lowerCounts.some((each) => matchesPattern(each, pattern, 'number'));
}

export function namedIds({ operator, values }: Pattern, kind: ValueKind): readonly number[] {
  const hasIds = kind === 'id' || kind === 'ids' || kind === 'list';
  return hasIds && operator !== 'at least' && operator !== 'at most' ? values.flatMap(idsOf) : [];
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

/** @param mayContainOr the word "or" can be a part of the value, so it does not separate alternatives */
function splitValues(text: string, mayContainOr: boolean): readonly string[] {
  if (text === '') return [];
  return mayContainOr ? [text] : text.split(/\s+or\s+/);
}
