import type { StoredCluster } from '../../model/storedCluster';
import { english, joined, type Phrase, type Tell } from '../../text/phrase';
import type { Aspect } from './aspect';
import { Missing } from './missing';
import { fits, type Pattern, parsePattern, type Value, valueText } from './pattern';
import { comparison } from './phrases';
import { type RealView, Untold } from './realView';
import { type AskedFor, type EachPartition, readSubject } from './subjects';

/** A question about a value of the cluster: "leader of orders-0". */
export interface Question {
  /** As the author wrote it. */
  readonly text: string;
  readonly asked: readonly AskedFor[] | EachPartition;
}

/** A condition for a value of the cluster: a line of a lab, or an argument of `kafka-lab assert`. */
export interface Check extends Question {
  readonly pattern: Pattern;
}

/** The result of a check. */
export interface Verdict {
  readonly check: string;
  readonly holds: boolean;
  /** The present value. If the check fails, also the expected one. */
  readonly says: Phrase;
  /** Why the value is so, according to the cluster's history. */
  readonly because: readonly Phrase[];
}

/** Reads a check such as "orders-0 isr at least 2". */
export function parseCheck(text: string): Check | { readonly problem: string } {
  const read = readSubject(text.trim().split(/\s+/));
  if ('problem' in read) return read;
  const { aspect, asked, rest, pattern: known } = read;
  const pattern = known ?? parsePattern(rest.join(' '), aspect.kind);
  return 'problem' in pattern
    ? { problem: `${text.trim()}: ${pattern.problem}` }
    : { text: text.trim(), asked, pattern };
}

/** Reads a question, such as "orders-0 leader". */
export function parseValue(text: string): Question | { readonly problem: string } {
  const read = readSubject(text.trim().split(/\s+/));
  if ('problem' in read) return read;
  if (read.pattern || read.rest.length > 0)
    return { problem: `${text}: a question names what is asked for, without a value` };
  return { text: text.trim(), asked: read.asked };
}

/** Evaluates a check. */
export function judge(view: StoredCluster, check: Check): Verdict {
  return summed(
    check,
    askedIn(view, check).map((each) => judgeOne(view, check, each)),
  );
}

/**
 * Evaluates a check on a real cluster.
 * @returns the reason in `untold` if the cluster cannot answer it
 */
export async function judgeReal(cluster: RealView, check: Check): Promise<Verdict | { readonly untold: string }> {
  const { asked } = check;
  const count = 'of' in asked ? ((await cluster.partitions(asked.topic))?.length ?? 1) : 0;
  const verdicts: Verdict[] = [];
  for (const { aspect, subject, argument } of 'of' in asked ? eachOf(asked, count) : asked) {
    if (!aspect.ask) return { untold: 'only the simulation knows it' };
    try {
      const value = await aspect.ask(cluster, subject, argument);
      const verdict = compared(check, value, aspect, subject, argument);
      if (!verdict.holds && value === 'gone' && aspect.absence) throw aspect.absence(undefined, subject);
      verdicts.push(verdict);
    } catch (error) {
      if (error instanceof Untold) return { untold: error.message };
      verdicts.push(missed(check, error));
    }
  }
  return summed(check, verdicts);
}

/** Joins the verdicts on all parts of a check. */
function summed(check: Check, verdicts: readonly Verdict[]): Verdict {
  const failed = verdicts.filter(({ holds }) => !holds);
  const alike = failed.length > 0 ? failed : verdicts;
  const [first] = alike;
  if (!first)
    return { check: check.text, holds: false, says: ['{0}: there is nothing of that name', check.text], because: [] };
  return alike.length > 1
    ? { ...first, says: ['{0} ({1} partitions have this result)', first.says, alike.length] }
    : first;
}

/** The value that a question asks for, as text. Undefined if its subject does not exist. */
export function answerTo(view: StoredCluster, question: Question): string | undefined {
  try {
    return askedIn(view, question)
      .map(({ aspect, subject, argument }) => valueText(aspect.read(view, subject, argument)))
      .join(' ');
  } catch (error) {
    if (error instanceof Missing) return undefined;
    throw error;
  }
}

/** What an answer should be and is not, such as a number. Undefined if its form is right. */
export function missedShape({ asked }: Question, answer: string): Phrase | undefined {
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
  return askedIn(view, question).every(({ aspect, subject, argument }) => {
    const pattern = parsePattern(answerText(answer), aspect.kind);
    try {
      return !('problem' in pattern) && fits(aspect.read(view, subject, argument), pattern, aspect.kind);
    } catch (error) {
      if (error instanceof Missing) return false;
      throw error;
    }
  });
}

function judgeOne(view: StoredCluster, check: Check, { aspect, subject, argument }: AskedFor): Verdict {
  try {
    const value = aspect.read(view, subject, argument);
    const verdict = compared(check, value, aspect, subject, argument);
    if (!verdict.holds && value === 'gone' && aspect.absence) throw aspect.absence(view, subject);
    return verdict.holds
      ? verdict
      : { ...verdict, because: aspect.why?.(view, subject, check.pattern, argument) ?? [] };
  } catch (error) {
    return missed(check, error);
  }
}

/** Compares a value with the pattern of a check. */
function compared<S>({ text, pattern }: Check, value: Value, aspect: Aspect<S>, subject: S, argument: string): Verdict {
  const { kind } = aspect;
  const holds = fits(value, pattern, kind);
  const isSomeOrNone = pattern.word === 'some' || pattern.word === 'none';
  const says =
    (isSomeOrNone && aspect.sentence?.(subject, value)) ||
    comparison(aspect.says(subject, argument), value, pattern, kind, { holds, isPlural: aspect.isPlural === true });
  return { check: text, holds, says, because: [] };
}

function missed({ text }: Check, error: unknown): Verdict {
  if (!(error instanceof Missing)) throw error;
  return { check: text, holds: false, says: error.says, because: error.because };
}

function askedIn(view: StoredCluster, { asked }: Question): readonly AskedFor[] {
  if (!('of' in asked)) return asked;
  const topic = view.topic(asked.topic);
  return eachOf(asked, topic ? view.partitionCount(topic) : 1);
}

function eachOf({ of }: EachPartition, count: number): readonly AskedFor[] {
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
