import type { Phrase } from '../../../../base/text/phrase';
import type { Stuck } from '../attempt/labAdvisor';
import type { LabAttempt } from '../attempt/labAttempt';
import type { Hint } from '../format/lab';
import type { Match } from './matchRuns';
import { hintAbout, type JudgedLine, missPhrase, slipPhrase } from './reasons';
import { otherValue } from './slips';
import type { AdvisedCommand } from './stepCommands';

/** What a line has done wrong, and the commands with which the learner goes on. */
export interface Remark {
  readonly kind: 'wrong';
  readonly what: Phrase;
  /** The lab's own explanation of this mistake. */
  readonly hint?: Hint | undefined;
  readonly next: readonly AdvisedCommand[];
}

/** The remark on a mistake after which the solution no longer works. Without `reason`, the lab's hint has one. */
export function remarkOnDeadEnd(line: JudgedLine, stuck: Stuck, reason: Phrase | undefined): Remark {
  const effect: Phrase =
    stuck.step === line.after.step ? ['That blocks this step.'] : ['That blocks step {0}.', stuck.step];
  const what: Phrase = reason ? ['{0} {1}', reason, effect] : effect;
  return { kind: 'wrong', what, hint: hintAbout(line), next: [stuck.repair ?? stuck.wayBack] };
}

/** The text of a whole file would push the error and its hint off a small screen. */
const maxLinesBelowError = 6;

/** The remark on a command that has failed or has hit something else, and after which the solution still works. */
export async function remarkOnMiss(attempt: LabAttempt, line: JudgedLine, miss: Match): Promise<Remark> {
  const { commands, before, after } = line;
  const command = commands.all[miss.position]!;
  const what = missPhrase(line, miss);
  if (!command.isAsked) return { kind: 'wrong', what, next: [] };
  if (miss.run.problem === undefined)
    return {
      kind: 'wrong',
      what,
      next: [...(after.position === before.position ? [] : ['kafka-lab undo']), command],
    };
  // The right command may have come too early.
  const skipped = miss.slip ? undefined : commands.skippedBefore(miss.position);
  const remaining = skipped && (await attempt.advisor.remainingCommands(attempt.folder, attempt.step));
  const next = commands.withItsFile(skipped && remaining?.includes(skipped.text) ? skipped : command);
  const lines = next.flatMap((each) => (typeof each === 'string' ? each : each.text).split('\n'));
  return { kind: 'wrong', what, next: lines.length > maxLinesBelowError ? [] : next };
}

/** Kafka accepts a wrong value in a command that the learner has written. Only the end of the step would show it. */
export async function remarkOnValue(
  { advisor, folder, step }: LabAttempt,
  { matches, commands }: JudgedLine,
): Promise<Remark | undefined> {
  const match = matches.find(({ typed, hasWorked, isRepeated }) => typed.changes && hasWorked && !isRepeated);
  const command = match && commands.all[match.position];
  if (!match || !command?.isAsked || !command.block.isHidden) return undefined;
  const slip = otherValue(match.typed, command.shape);
  const pending = commands.pending.map(({ text }) => text);
  if (!slip || (await advisor.canFinishWith(folder, step, pending))) return undefined;
  return { kind: 'wrong', what: slipPhrase(slip), next: ['kafka-lab undo', command] };
}

/** Kafka creates a topic at its first use, so a write to a mistyped name gives no error. */
export function remarkOnTypo(attempt: LabAttempt, { matches }: JudgedLine): Remark | undefined {
  const miss = matches.find(({ typed, hasWorked, isRepeated }) => typed.changes && !hasWorked && !isRepeated);
  if (!miss) return undefined;
  const namesIt = (typo: Phrase) => Array.isArray(typo) && typo[1] === miss.typed.targets.get('--topic')?.value;
  const what = attempt.advisor.typos(attempt.folder, attempt.step).find(namesIt);
  return what === undefined ? undefined : { kind: 'wrong', what, next: ['kafka-lab undo'] };
}
