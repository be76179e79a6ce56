import type { Sentence } from '../../../../base/text/korean/sentences';
import type { Phrase } from '../../../../base/text/phrase';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { CheckFailed, type CliContext } from '../../../common/command/context';
import { localized } from '../../../common/command/language';
import type { ProvedCell } from '../script/proofs';
import { fewestOf } from '../search/answer';
import { whyNotCounted } from '../survey/dependencies';
import type { Doubt } from '../survey/doubts';
import type { Subject } from '../survey/subject';
import type { FailureKind, Goal } from '../terms';

/** Why `--require` fails. */
export interface Breach {
  readonly reason: Phrase;
  /** The number that is too low. Undefined if it is only unknown. */
  readonly cell?: ProvedCell;
}

const countSentences: Readonly<Record<Goal, Sentence>> = {
  stop: 'Failures that stop writes: {0}',
  lose: 'Failures that lose a record: {0}',
  read: 'Failures that stop reads: {0}',
};

/** Undefined only if it is known that this many failures lead to none of the cells' results. */
export function breachOf(cells: readonly ProvedCell[], doubts: readonly Doubt[], count: number): Breach | undefined {
  const cell = fewestOf(cells);
  if (cell && cell.failureCount! <= count) return { reason: [countSentences[cell.goal], cell.failureCount!], cell };
  const unknown: Phrase = ['It is unknown whether the cluster survives this.'];
  if (doubts.some(({ affects }) => !affects)) return { reason: unknown };
  const doubt = doubts.find(({ affects }) => cells.some(({ kind, goal }) => affects!(kind, goal, count)));
  if (doubt) return { reason: ['{0} {1}', unknown, doubt.text] };
  const searchedUpTo = Math.min(...cells.map((each) => each.searchedUpTo));
  if (searchedUpTo >= count) return undefined;
  return {
    reason: [
      '{0} {1}',
      unknown,
      cells.find((each) => each.doubt)?.doubt ?? ['The search could try only {0} failures.', searchedUpTo],
    ],
  };
}

interface Check {
  readonly table: readonly ProvedCell[];
  readonly subject: Subject;
  readonly kind: FailureKind;
  readonly requiredCount: number;
  readonly breach: Breach | undefined;
}

/** Prints what `--require` says on standard error. @throws CheckFailed */
export function endCheck(context: CliContext, check: Check): void {
  const { kind, requiredCount, breach } = check;
  const warning = warningAboutGroups(check);
  if (warning) context.err(localized(context, ['Warning: {0}', warning]));
  if (!breach) return;
  context.err(
    localized(context, ['--require {0} is not met for the kind {1}. {2}', requiredCount, kind, breach.reason]),
  );
  throw new CheckFailed();
}

/** Consumers may stop with fewer failures than the check suggests. */
function warningAboutGroups({ table, subject, kind, requiredCount, breach }: Check): Phrase | undefined {
  const { failureCount = Infinity, weakest } = table.find((cell) => cell.kind === kind && cell.goal === 'read')!;
  const suggestedCount = breach?.cell?.failureCount ?? requiredCount + 1;
  if (failureCount >= suggestedCount) return breach ? undefined : whyNotCounted(subject.dependencies, offsetsTopic);
  const stopsOnlyCommits = weakest.every(({ answer }) => answer.goal === 'stop');
  const number = stopsOnlyCommits ? `${failureCount} (${offsetsTopic})` : failureCount;
  return ['Failures ({0}) that stop consumer groups: {1}. Check them with --goal read.', kind, number];
}
