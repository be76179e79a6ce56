import { english, type Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { type Check, evaluateCheck, isBrokenForGood, parseCheck } from '../../../common/checks/check';
import { CliRefusal } from '../../../common/command/context';
import type { Exercise } from '../format/exercise';
import { isRightAnswer } from './answer';
import { type Change, changesBetween, type Facts, factsOf } from './facts';

/** The cluster after the set-up, as far as the verdict needs it. */
export interface Start {
  readonly facts: Facts;
  /** For each check, its message in English if it fails, and else null. */
  readonly failures: readonly (string | null)[];
}

/**
 * A state that a right way may pass through is `open`, never `wrong`. After `harmful`, no command of Kafka reaches the
 * goal. An open exercise has no reason while nothing of interest has changed.
 */
export type Verdict =
  | { readonly kind: 'right' | 'open'; readonly reason?: Phrase }
  | { readonly kind: 'wrong'; readonly reason: Phrase }
  | { readonly kind: 'harmful'; readonly reason: Phrase; readonly isFinalInKafka: boolean };

/** @throws CliRefusal */
export function checkOf(text: string): Check {
  const check = parseCheck(text);
  if (!check.ok) throw new CliRefusal(check.error);
  return check.value;
}

export function startOf(view: StoredCluster, { checks }: Exercise): Start {
  const results = checks.map((text) => evaluateCheck(view, checkOf(text)));
  return { facts: factsOf(view), failures: results.map(({ passed, message }) => (passed ? null : english(message))) };
}

/** Judges the cluster, and never the commands. @param answer the learner's answer to a question */
export function verdictOn(view: StoredCluster, exercise: Exercise, start: Start, answer?: string): Verdict {
  const facts = factsOf(view);
  const changes = changesBetween(start.facts, facts);
  const { alternative = [] } = exercise;
  const isOtherEnd = alternative.length > 0 && alternative.every((text) => evaluateCheck(view, checkOf(text)).passed);
  const allowing = isOtherEnd ? { ...exercise, checks: [...exercise.checks, ...alternative] } : exercise;
  const unwanted = changes.filter((change) => !isAllowed(change, allowing, start));
  const sideEffect = ({ name, text }: Change): Phrase => {
    const [owner, setting] = name.split(' config ');
    // Such a goal allows a setting for a while.
    const isLeftOver = setting && name in facts && exercise.checks.includes(`${owner} overrides none`);
    return isLeftOver
      ? ['The setting {0} is still there.', `${setting}=${facts[name]}`]
      : ['That was not asked for: {0}.', text];
  };
  const harm = unwanted.find(({ isLasting }) => isLasting);
  if (harm) return { kind: 'harmful', reason: sideEffect(harm), isFinalInKafka: !harm.name.startsWith('node ') };

  const failed = (isOtherEnd ? [] : exercise.checks)
    .map(checkOf)
    .map((check, at) => ({ ...evaluateCheck(view, check), check, atStart: start.failures[at] }))
    .filter(({ passed }) => !passed);
  // If the topic has all the records that it may get, no further write can mend their keys or acks.
  const isWrittenWrongly = ({ text }: Check) => {
    const written = `${/^records \S+/.exec(text)} written`;
    return exercise.checks.includes(`${written} ${facts[written]}`);
  };
  const broken = failed.find(({ check }) => isBrokenForGood(view, check) || isWrittenWrongly(check));
  if (broken)
    return {
      kind: 'harmful',
      reason: ['{0}.', broken.message],
      isFinalInKafka: !broken.check.text.startsWith('happened '),
    };

  // A setting or an offset needs one command, so another value is no step on the way.
  for (const { name } of changes.filter((each) => / config | offset of /.test(each.name) && each.name in facts)) {
    const missed = failed.find(({ check, atStart }) => atStart && isAbout(check.text, name));
    if (missed) return { kind: 'wrong', reason: withDuration(['{0}.', missed.message], name, facts[name]!) };
  }

  const isReached = exercise.answer ? answer !== undefined : failed.length === 0;
  if (unwanted[0]) return { kind: isReached ? 'wrong' : 'open', reason: sideEffect(unwanted[0]) };
  if (answer !== undefined && !isRightAnswer(answer, exercise))
    return { kind: 'wrong', reason: ['The answer is not {0}.', answer] };
  if (isReached) return { kind: 'right' };
  const moved = failed.find(({ message, atStart }) => english(message) !== atStart);
  const lacking = moved ?? (changes.length > 0 ? failed[0] : undefined);
  return lacking ? { kind: 'open', reason: ['{0}.', lacking.message] } : { kind: 'open' };
}

const matches = (pattern: string, text: string): boolean =>
  new RegExp(`^${pattern.replaceAll(/[^\w*]/g, '\\$&').replaceAll('*', '.*')}$`, 's').test(text);

/** Whether a check begins with the name of a fact. `orders-* leader 2` is about `orders-0 leader`. */
function isAbout(check: string, name: string): boolean {
  return matches(check.split(/\s+/, name.split(' ').length).join(' '), name);
}

function isAllowed({ name }: Change, { checks, changes }: Exercise, { facts }: Start): boolean {
  if (changes.some((pattern) => matches(pattern, name))) return true;
  // A check of a broker's setting reads the value that applies, whatever its level.
  if (name.startsWith('broker ')) return false;
  // Each check of a topic or a group begins with this name, but only one asks for the deletion.
  if (/^(?:topic|group) \S+$/.test(name) && name in facts) return checks.includes(`${name} gone`);
  return checks.some((check) => isAbout(check, name));
}

const timeUnits = [
  ['{0} days', 86_400_000],
  ['{0} hours', 3_600_000],
  ['{0} minutes', 60_000],
  ['{0} s', 1000],
] as const;

function withDuration(reason: Phrase, name: string, value: string): Phrase {
  const [unit, unitMs] = (name.endsWith('.ms') && timeUnits.find(([, ms]) => Number(value) > ms)) || [];
  return unit ? ['That is {0}. {1}', [unit, Number((Number(value) / unitMs).toFixed(2))], reason] : reason;
}
