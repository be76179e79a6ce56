import type { StoredCluster } from '../../model/storedCluster';
import { english, joined, type Phrase, type Tell } from '../../text/phrase';
import type { Aspect } from './aspect';
import { Missing } from './missing';
import { matchesPattern, type Pattern, parsePattern, type Value, valueText } from './pattern';
import { comparison } from './phrases';
import { type RealView, ValueUnavailable } from './realView';
import { type CheckTarget, type EachPartition, readSubject } from './subjects';

/** A question about a value of the cluster: "leader of orders-0". */
export interface Question {
  /** As the author wrote it. */
  readonly text: string;
  /** The values that the question reads. */
  readonly asked: readonly CheckTarget[] | EachPartition;
}

/** A condition for a value of the cluster: a line of a lab, or an argument of `kafka-lab assert`. */
export interface Check extends Question {
  readonly pattern: Pattern;
}

/** The result of a check. */
export interface Verdict {
  readonly check: string;
  /** The check passes. */
  readonly holds: boolean;
  /** The present value. If the check fails, also the expected one. */
  readonly says: Phrase;
  /** The causes of the value, from the cluster's history. */
  readonly because: readonly Phrase[];
}

/** Reads a check such as "orders-0 isr at least 2". */
export function parseCheck(text: string): Check | { readonly problem: string } {
  const parsed = readSubject(text.trim().split(/\s+/));
  if ('problem' in parsed) return parsed;
  const { aspect, asked, rest, pattern: impliedPattern } = parsed;
  const pattern = impliedPattern ?? parsePattern(rest.join(' '), aspect.kind);
  return 'problem' in pattern
    ? { problem: `${text.trim()}: ${pattern.problem}` }
    : { text: text.trim(), asked, pattern };
}

/** Reads a question, such as "orders-0 leader". */
export function parseValue(text: string): Question | { readonly problem: string } {
  const parsed = readSubject(text.trim().split(/\s+/));
  if ('problem' in parsed) return parsed;
  if (parsed.pattern || parsed.rest.length > 0)
    return { problem: `${text}: a question names what is asked for, without a value` };
  return { text: text.trim(), asked: parsed.asked };
}

/** Evaluates a check. */
export function evaluateCheck(view: StoredCluster, check: Check): Verdict {
  return mergeVerdicts(
    check,
    targetsOf(view, check).map((each) => evaluateOne(view, check, each)),
  );
}

/**
 * Evaluates a check on a real cluster.
 * @returns the reason in `untold` if the cluster cannot answer it
 */
export async function evaluateReal(cluster: RealView, check: Check): Promise<Verdict | { readonly untold: string }> {
  const { asked } = check;
  const count = 'of' in asked ? ((await cluster.partitions(asked.topic))?.length ?? 1) : 0;
  const verdicts: Verdict[] = [];
  for (const { aspect, subject, argument } of 'of' in asked ? eachOf(asked, count) : asked) {
    if (!aspect.ask) return { untold: 'only the simulation knows it' };
    try {
      const value = await aspect.ask(cluster, subject, argument);
      const verdict = compareValue(check, value, aspect, subject, argument);
      if (!verdict.holds && value === 'gone' && aspect.absence) throw aspect.absence(undefined, subject);
      verdicts.push(verdict);
    } catch (error) {
      if (error instanceof ValueUnavailable) return { untold: error.message };
      verdicts.push(missingVerdict(check, error));
    }
  }
  return mergeVerdicts(check, verdicts);
}

/** Joins the verdicts on all parts of a check. */
function mergeVerdicts(check: Check, verdicts: readonly Verdict[]): Verdict {
  const failed = verdicts.filter(({ holds }) => !holds);
  const reported = failed.length > 0 ? failed : verdicts;
  const [first] = reported;
  if (!first)
    return { check: check.text, holds: false, says: ['{0}: there is nothing of that name', check.text], because: [] };
  return reported.length > 1
    ? { ...first, says: ['{0} ({1} partitions have this result)', first.says, reported.length] }
    : first;
}

/** The value that a question asks for, as text. Undefined if its subject does not exist. */
export function answerTo(view: StoredCluster, question: Question): string | undefined {
  try {
    return targetsOf(view, question)
      .map(({ aspect, subject, argument }) => valueText(aspect.read(view, subject, argument)))
      .join(' ');
  } catch (error) {
    if (error instanceof Missing) return undefined;
    throw error;
  }
}

/** A hint if an answer has the wrong format, such as "Answer with a number". Undefined if the format is right. */
export function answerFormatError({ asked }: Question, answer: string): Phrase | undefined {
  const { kind } = ('of' in asked ? asked.of(0) : asked[0]!).aspect;
  const pattern = parsePattern(answerText(answer), kind);
  if (kind === 'text' || kind === 'state') return undefined;
  if (!('problem' in pattern) && (pattern.word === 'none' || (pattern.word === 'is' && pattern.values.length === 1)))
    return undefined;
  return kind === 'ids' || kind === 'list' ? ['Answer with ids such as 1,2,3'] : ['Answer with a number'];
}

function answerText(answer: string): string {
  return answer.trim().replaceAll(/\s*,\s*/g, ',');
}

/** Whether a learner's answer is the value that a question asks for. */
export function isAnswer(view: StoredCluster, question: Question, answer: string): boolean {
  return targetsOf(view, question).every(({ aspect, subject, argument }) => {
    const pattern = parsePattern(answerText(answer), aspect.kind);
    try {
      return !('problem' in pattern) && matchesPattern(aspect.read(view, subject, argument), pattern, aspect.kind);
    } catch (error) {
      if (error instanceof Missing) return false;
      throw error;
    }
  });
}

function evaluateOne(view: StoredCluster, check: Check, { aspect, subject, argument }: CheckTarget): Verdict {
  try {
    const value = aspect.read(view, subject, argument);
    const verdict = compareValue(check, value, aspect, subject, argument);
    if (!verdict.holds && value === 'gone' && aspect.absence) throw aspect.absence(view, subject);
    return verdict.holds
      ? verdict
      : { ...verdict, because: aspect.why?.(view, subject, check.pattern, argument) ?? [] };
  } catch (error) {
    return missingVerdict(check, error);
  }
}

/** Compares a value with the pattern of a check. */
function compareValue<S>(
  { text, pattern }: Check,
  value: Value,
  aspect: Aspect<S>,
  subject: S,
  argument: string,
): Verdict {
  const { kind } = aspect;
  const holds = matchesPattern(value, pattern, kind);
  const isSomeOrNone = pattern.word === 'some' || pattern.word === 'none';
  const says =
    (isSomeOrNone && aspect.sentence?.(subject, value)) ||
    comparison(aspect.says(subject, argument), value, pattern, kind, { holds, isPlural: aspect.isPlural === true });
  return { check: text, holds, says, because: [] };
}

function missingVerdict({ text }: Check, error: unknown): Verdict {
  if (!(error instanceof Missing)) throw error;
  return { check: text, holds: false, says: error.says, because: error.because };
}

function targetsOf(view: StoredCluster, { asked }: Question): readonly CheckTarget[] {
  if (!('of' in asked)) return asked;
  const topic = view.topic(asked.topic);
  return eachOf(asked, topic ? view.partitionCount(topic) : 1);
}

function eachOf({ of }: EachPartition, count: number): readonly CheckTarget[] {
  return Array.from({ length: count }, (_, partition) => of(partition));
}

/** A verdict as one line of text. */
export function verdictText({ says, because }: Verdict, tell: Tell = english): string {
  const why = joined(because);
  return tell(why ? ['{0}. Reason: {1}', says, why] : says);
}

/** A verdict as data, with English sentences. */
export function verdictData({ check, holds, says, because }: Verdict) {
  return { check, holds, says: english(says), because: because.map(english) };
}
