import { hasOldEffect } from '../../../base/oldEffects';
import { err, ok, type Result } from '../../../base/result';
import {
  countPhrase,
  english,
  joinPhrases,
  type Message,
  type Phrase,
  type Translator,
} from '../../../base/text/phrase';
import { unlessThrown } from '../../../base/unlessFailed';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { Aspect } from './aspect';
import { requireKnownNode } from './knownNames';
import { nearestChecks } from './nearestChecks';
import { NotFoundError } from './notFoundError';
import {
  isTooHigh,
  matchesPattern,
  namedIds,
  type Pattern,
  parsePattern,
  type Value,
  type ValueKind,
  valueText,
} from './pattern';
import { type RealView, ValueUnavailable } from './realView';
import { recordChecks } from './recordAspects';
import { type CheckTarget, type EachPartition, type ParsedSubject, parseSubject } from './subjects';

/** Names a value of the cluster, such as "orders-0 leader". */
export interface ValueQuery {
  /** As the author wrote it. */
  readonly text: string;
  /**
   * The values that the query reads. A target has a `subject` (a partition), an `aspect` (its leader), and an
   * `argument` for aspects that need one (the name of a configuration).
   * For "orders-*" this is an EachPartition instead of a list. The code recognizes it by its field `topic`.
   */
  readonly targets: readonly CheckTarget[] | EachPartition;
}

/** A condition for a value of the cluster: a line of a lab, or an argument of `kafka-lab assert`. */
export interface Check extends ValueQuery {
  readonly pattern: Pattern;
}

export interface CheckResult {
  readonly check: string;
  readonly passed: boolean;
  /** A sentence with the actual value. If the check fails, it also has the expected value. */
  readonly message: Phrase;
  /** Why the check fails. May be empty. */
  readonly reasons: readonly Phrase[];
}

const sampleValues = { number: '2', id: '2', ids: '1,2,3', list: '1,2,3', text: 'VALUE', state: 'STATE' } as const;

/** Parses a check such as "orders-0 isr at least 2". */
export function parseCheck(text: string): Result<Check, Message> {
  const parsed = parseSubject(wordsOf(text));
  if (parsed.ok) return withPattern(text, parsed.value);
  const nearest = joinPhrases(
    nearestChecks(text, isValidCheck).map((check) => `'${check}'`),
    '{0}, {1}',
  );
  return nearest ? err(['"{0}" is not a check. Did you mean {1}?', text.trim(), nearest]) : parsed;
}

const wordsOf = (text: string): readonly string[] => text.trim().split(/\s+/);

function isValidCheck(text: string): boolean {
  const parsed = parseSubject(wordsOf(text));
  return parsed.ok && withPattern(text, parsed.value).ok;
}

function withPattern(text: string, parsed: ParsedSubject): Result<Check, Message> {
  const { aspect, targets, rest, pattern: impliedPattern } = parsed;
  // A short form such as "broker 2 stopped" implies its pattern.
  const pattern = impliedPattern ? ok(impliedPattern) : parsePattern(rest.join(' '), aspect.kind);
  if (!pattern.ok && rest.length === 0) {
    const form = text.includes('=') ? text.replace('=', ' ') : `${text.trim()} ${sampleValues[aspect.kind]}`;
    return err(['{0}: the expected value must follow after a space, as in: {1}', text.trim(), form.trim()]);
  }
  if (!pattern.ok) return err(['{0}: {1}', text.trim(), pattern.error]);
  return ok({ text: text.trim(), targets, pattern: pattern.value });
}

/** Parses a query such as "orders-0 leader". */
export function parseQuery(text: string): Result<ValueQuery, Message> {
  const parsed = parseSubject(wordsOf(text));
  if (!parsed.ok) return parsed;
  const { targets, rest, pattern } = parsed.value;
  if (pattern || rest.length > 0)
    return err(['{0}: write only what the question asks for, without the expected value', text]);
  return ok({ text: text.trim(), targets });
}

/** Evaluates a check on the simulated cluster. It fails if it has a name that the cluster has never had. */
export function evaluateCheck(view: StoredCluster, check: Check): CheckResult {
  return mergeResults(
    check,
    targetsOf(view, check).map((each) => evaluateOne(view, check, each)),
  );
}

/** Whether a number that only grows is already too high for the check. */
export function isBrokenForGood(view: StoredCluster, check: Check): boolean {
  const { operator, values } = check.pattern;
  if (!aspectOf(check).onlyGrows || !['is', 'at most', 'none'].includes(operator)) return false;
  const highest = Math.max(0, ...values.map(Number));
  const tooHigh: Pattern = { operator: 'at least', values: [String(highest + 1)] };
  return targetsOf(view, check).some((target) => hasMatchingValue(view, target, tooHigh));
}

/** Whether the check counts lost or missing records. Deleted records are neither. */
export function countsLosses(check: Check): boolean {
  const { lost, missing } = recordChecks.aspects;
  return aspectOf(check) === lost || aspectOf(check) === missing;
}

/** Whether the condition of a hint is true. It may have a name that the learner has not created yet. */
export function isConditionMet(view: StoredCluster, condition: Check): boolean {
  return targetsOf(view, condition).every((target) => hasMatchingValue(view, target, condition.pattern));
}

/**
 * Evaluates a check on a real cluster.
 * @returns the reason if the cluster cannot answer it
 */
export async function evaluateOnRealCluster(cluster: RealView, check: Check): Promise<Result<CheckResult, Message>> {
  const { targets } = check;
  // If the topic does not exist, check one partition, so that the result reports the missing topic.
  const count = 'topic' in targets ? ((await cluster.partitions(targets.topic))?.length ?? 1) : 0;
  const results: CheckResult[] = [];
  for (const { aspect, subject, argument } of 'topic' in targets ? partitionTargets(targets, count) : targets) {
    if (!aspect.readFromRealCluster) return err(['only the simulation knows it']);
    try {
      const value = await aspect.readFromRealCluster(cluster, subject, argument);
      const result = compareValue(check, value, aspect, subject, argument);
      // The aspect `existence` has the value 'gone' if the subject does not exist.
      if (!result.passed && value === 'gone' && aspect.notFoundError)
        throw aspect.notFoundError(/* view: none for a real cluster */ undefined, subject);
      results.push(result);
    } catch (error) {
      if (error instanceof ValueUnavailable) return err(error.phrase);
      results.push(notFoundResult(check, error));
    }
  }
  return ok(mergeResults(check, results));
}

/** Combines the results for all targets of a check. It reports the first failure, or else the first result. */
function mergeResults(check: Check, results: readonly CheckResult[]): CheckResult {
  const failed = results.filter(({ passed }) => !passed);
  const reported = failed.length > 0 ? failed : results;
  const [first] = reported;
  if (!first)
    return {
      check: check.text,
      passed: false,
      message: ['{0}: the cluster has nothing with this name', check.text],
      reasons: [],
    };
  const sentence = first.passed
    ? '{0} (the check passes for {1} partitions)'
    : '{0} (the check fails for {1} partitions)';
  return reported.length > 1 ? { ...first, message: [sentence, first.message, reported.length] } : first;
}

/** The value of a query, as text. Undefined if its subject does not exist. */
export function queryValue(view: StoredCluster, query: ValueQuery): string | undefined {
  return unlessThrown(NotFoundError, () =>
    targetsOf(view, query)
      .map(({ aspect, subject, argument }) => valueText(aspect.read(view, subject, argument)))
      .join(' '),
  );
}

/**
 * A hint if an answer has the wrong format, such as "Answer with a number". Undefined if the format is right. If the
 * query asks for a text or a state, every answer has the right format.
 */
export function answerFormatError(query: ValueQuery, answer: string): Message | undefined {
  const { kind } = aspectOf(query);
  const pattern = parsePattern(normalizeAnswer(answer), kind);
  if (kind === 'text' || kind === 'state') return undefined;
  if (pattern.ok) {
    const { operator, values } = pattern.value;
    if (operator === 'none' || (operator === 'is' && values.length === 1)) return undefined;
  }
  return kind === 'ids' || kind === 'list' ? ['Answer with ids such as 1,2,3'] : ['Answer with a number'];
}

function aspectOf({ targets }: ValueQuery): CheckTarget['aspect'] {
  return ('topic' in targets ? targets.targetFor(0) : targets[0]!).aspect;
}

/** Whether a learner's answer equals a value that `queryValue` returned earlier. */
export function equalsStoredValue(query: ValueQuery, answer: string, stored: string): boolean {
  const { kind } = aspectOf(query);
  if (kind === 'text' || kind === 'state') return normalizeAnswer(answer) === normalizeAnswer(stored);
  const canonical = (text: string) => {
    if (kind === 'number' && text === 'none') return '0';
    return kind === 'ids' ? text.split(',').sort().join() : text;
  };
  // A query for all partitions of a topic has one value for each of them.
  return stored.split(' ').every((value) => canonical(value) === canonical(normalizeAnswer(answer)));
}

function normalizeAnswer(answer: string): string {
  return answer.trim().replaceAll(/\s*,\s*/g, ',');
}

/** Whether a learner's answer equals the value of a query. */
export function isRightAnswer(view: StoredCluster, query: ValueQuery, answer: string): boolean {
  return targetsOf(view, query).every((target) => {
    const pattern = parsePattern(normalizeAnswer(answer), target.aspect.kind);
    return pattern.ok && hasMatchingValue(view, target, pattern.value);
  });
}

/** False if the subject does not exist. */
function hasMatchingValue(view: StoredCluster, { aspect, subject, argument }: CheckTarget, pattern: Pattern): boolean {
  const matches = () => matchesPattern(aspect.read(view, subject, argument), pattern, aspect.kind);
  return unlessThrown(NotFoundError, matches) ?? false;
}

function evaluateOne(view: StoredCluster, check: Check, { aspect, subject, argument }: CheckTarget): CheckResult {
  try {
    aspect.requireKnownSubject?.(view, subject);
    const value = aspect.read(view, subject, argument);
    const isZeroNone = aspect.kind === 'id' && hasOldEffect(view, 'checksTakeIdZeroForNone');
    const result = compareValue(check, value, isZeroNone ? { ...aspect, kind: 'number' } : aspect, subject, argument);
    if (result.passed) requireKnownValues(view, check.pattern, aspect, value);
    if (!result.passed && value === 'gone' && aspect.notFoundError) throw aspect.notFoundError(view, subject);
    if (!result.passed && aspect.tooHighMessage && isTooHigh(Number(value), check.pattern))
      return { ...result, message: aspect.tooHighMessage(view, argument) };
    return result.passed
      ? result
      : { ...result, reasons: aspect.explainFailure?.(view, subject, check.pattern, argument) ?? [] };
  } catch (error) {
    return notFoundResult(check, error);
  }
}

/** A typing error in "leader not 9" or "state not Stabel" must not make a check pass. @throws NotFoundError */
function requireKnownValues(view: StoredCluster, pattern: Pattern, aspect: Aspect<unknown>, value: Value): void {
  // With ZooKeeper, a list of replicas can contain a broker that never existed.
  for (const id of namedIds(pattern, aspect.kind))
    if (![value].flat().includes(id)) requireKnownNode(view, aspect.nodeKind ?? 'broker', String(id));
  const words: readonly string[] | undefined = aspect.kind === 'state' ? [...states, 'stopped'] : aspect.words;
  const [word = ''] = pattern.values;
  if (pattern.operator === 'not' && words && !words.includes(word))
    throw new NotFoundError(['"{0}" is not {1}', word, ['a state']]);
}

function compareValue<S>(
  { text, pattern }: Check,
  value: Value,
  aspect: Aspect<S>,
  subject: S,
  argument: string,
): CheckResult {
  const { kind } = aspect;
  const passed = matchesPattern(value, pattern, kind);
  const isSomeOrNone = pattern.operator === 'some' || pattern.operator === 'none';
  const message =
    (isSomeOrNone && aspect.someOrNoneMessage?.(subject, value, passed)) ||
    comparisonMessage(aspect.label(subject, argument), value, pattern, kind, {
      holds: passed,
      isPlural: aspect.isPlural === true,
    });
  return { check: text, passed, message, reasons: [] };
}

function notFoundResult({ text }: Check, error: unknown): CheckResult {
  if (!(error instanceof NotFoundError)) throw error;
  return { check: text, passed: false, message: error.phrase, reasons: error.reasons };
}

function targetsOf(view: StoredCluster, { targets }: ValueQuery): readonly CheckTarget[] {
  if (!('topic' in targets)) return targets;
  const topic = view.topic(targets.topic);
  // If the topic does not exist, check one partition, so that the result reports the missing topic.
  return partitionTargets(targets, topic ? view.partitionCount(topic) : 1);
}

function partitionTargets({ targetFor }: EachPartition, count: number): readonly CheckTarget[] {
  return Array.from({ length: count }, (_, partition) => targetFor(partition));
}

export function checkResultPhrase({ message, reasons }: CheckResult): Phrase {
  const why = joinPhrases(reasons);
  return why ? ['{0}. Reason: {1}', message, why] : message;
}

export function checkResultText(result: CheckResult, translate: Translator = english): string {
  return translate(checkResultPhrase(result));
}

/** The result of a check for JSON output, with English sentences. */
export function checkResultJson({ check, passed, message, reasons }: CheckResult) {
  return { check, holds: passed, says: english(message), because: reasons.map(english) };
}

/** The values of the kind `state` that are translated for messages. */
const states = [
  'there',
  'gone',
  'marked for deletion',
  'running',
  'killed',
  'paused',
  'alive',
  'silent',
  'fenced',
  'offline',
  'online',
  'available',
  'not available',
  'a copy',
  'the original',
  'known',
  'not known',
  'healthy',
  'not healthy',
] as const;

function valuePhrase(value: Value, kind: ValueKind): Phrase {
  const text = valueText(value);
  // A Phrase that is an array is translated. A string is not.
  if (text === 'none') return ['none'];
  if (kind === 'state' && text === 'stopped') return ['stopped cleanly'];
  const state = kind === 'state' ? states.find((each) => each === text) : undefined;
  return state === undefined ? text : [state];
}

/**
 * What a pattern expects, as the words after "should". The operator 'some' accepts any value except 0 and empty ones.
 * The kinds 'ids' and 'list' are both lists of broker ids. The order matters only in a 'list'.
 */
function expectation({ operator, values }: Pattern, kind: ValueKind): Phrase {
  if (operator === 'some') return kind === 'number' ? ['be at least {0}', 1] : ['not be none'];
  if (operator === 'none') return kind === 'number' ? ['be {0}', 0] : ['be none'];
  const all = values.map((each) => valuePhrase(each, kind)).reduce((one, other): Phrase => ['{0} or {1}', one, other]);
  if ((kind === 'ids' || kind === 'list') && (operator === 'at least' || operator === 'at most'))
    return [`have ${operator} {0}`, countPhrase(Number(values[0]), 'broker')];
  if (kind === 'ids' && operator === 'is' && String(values[0]).includes(',')) return ['be {0} in any order', all];
  return [kind === 'state' && operator === 'is' ? 'be {0} now' : expectations[operator], all];
}

const expectations = {
  is: 'be {0}',
  not: 'not be {0}',
  with: 'include {0}',
  without: 'not include {0}',
  'at least': 'be at least {0}',
  'at most': 'be at most {0}',
} as const;

/**
 * The message of a check: the actual value and, if the check fails, the expected value. `holds` is true if the check
 * passes.
 * @param title names what was checked. It is the subject of the sentence
 */
function comparisonMessage(
  title: Phrase,
  value: Value,
  pattern: Pattern,
  kind: ValueKind,
  { holds, isPlural }: { readonly holds: boolean; readonly isPlural: boolean },
): Phrase {
  const actual = valuePhrase(value, kind);
  const statement: Phrase = [isPlural ? '{0} are {1}' : '{0} is {1}', title, actual];
  return holds ? statement : ['{0}, but should {1}', statement, expectation(pattern, kind)];
}
