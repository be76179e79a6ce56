import type { Phrase } from '../../../base/text/phrase';
import { readNothing, type StepRun } from '../../../storage/files/stepRuns';
import type { Hint } from '../lab';
import type { Stuck } from '../labAdvisor';
import type { LabAttempt } from '../labAttempt';
import { isTooEarly, type Miss } from './miss';
import type { StepCommands } from './stepCommands';
import type { StepMoment } from './stepMoment';

/** What a line has done wrong, and the commands with which the learner goes on. */
export interface Remark {
  readonly kind: 'wrong';
  readonly what: Phrase;
  /** The lab's own explanation of this mistake. */
  readonly hint?: Hint | undefined;
  readonly next: readonly string[];
}

/** The remark on a line after which the solution no longer works. */
export async function remarkOnDeadEnd(
  commands: StepCommands,
  stuck: Stuck,
  miss: Miss | undefined,
  { before, after }: { readonly before: StepMoment; readonly after: StepMoment },
): Promise<Remark> {
  const broken = after.checks.find(({ passed }, at) => !passed && before.checks[at]!.passed);
  let reason = slipPhrase(miss);
  if (!reason && miss?.command.isShown && (await isTooEarly(commands, miss))) reason = ['That command came too early.'];
  if (!reason && broken) reason = ['{0}.', broken.message];
  const effect: Phrase = stuck.step === after.step ? ['That blocks this step.'] : ['That blocks step {0}.', stuck.step];
  return {
    kind: 'wrong',
    what: reason ? ['{0} {1}', reason, effect] : effect,
    hint: after.mistakeHints.find(
      (hint) => !before.mistakeHints.some(({ condition }) => condition!.text === hint.condition!.text),
    ),
    next: [stuck.repair ?? stuck.wayBack],
  };
}

/** The remark on a command that has failed or has hit something else, and after which the solution still works. */
export async function remarkOnMiss(
  attempt: LabAttempt,
  commands: StepCommands,
  miss: Miss,
  hasChanged: boolean,
): Promise<Remark> {
  const { run, command, slip } = miss;
  const reason = slipPhrase(miss);
  const what: Phrase = reason ? ['{0} {1}', troublePhrase(run), reason] : troublePhrase(run);
  if (!command.isShown) return { kind: 'wrong', what, next: [] };
  if (run.problem === undefined)
    return { kind: 'wrong', what, next: [...(hasChanged ? ['kafka-lab undo'] : []), command.text] };
  // The right command may have come too early.
  const remaining = slip ? undefined : await attempt.advisor.remainingCommands(attempt.folder, attempt.step);
  const earlier = commands.all.find((each) => each.text === remaining?.[0] && each.shape?.changes);
  const isEarly = earlier && commands.all.indexOf(earlier) < commands.all.indexOf(command);
  return { kind: 'wrong', what, next: commands.withItsFile(isEarly ? earlier : command) };
}

/** Kafka creates a topic at its first use, so a mistyped name in a task gives no error. */
export function remarkOnTypo(attempt: LabAttempt, { run }: Miss): Remark | undefined {
  const namesIt = (typo: Phrase) => Array.isArray(typo) && run.words.includes(typo[1]);
  const what = attempt.advisor.typos(attempt.folder, attempt.step).find(namesIt);
  return what === undefined ? undefined : { kind: 'wrong', what, next: ['kafka-lab undo'] };
}

function troublePhrase({ problem }: StepRun): Phrase {
  if (problem === undefined) return ['That was not the command of this step.'];
  return problem === readNothing ? ['The consumer has read no record.'] : ['That command has failed.'];
}

/** It names nothing of a hidden solution, except its server. */
function slipPhrase(miss: Miss | undefined): Phrase | undefined {
  const slip = miss?.slip;
  if (!slip || (!miss.command.isShown && slip.kind !== 'server')) return undefined;
  if (slip.kind === 'missing') return ["The step's command also has {0}.", slip.option];
  return ['You typed {0}, but the step needs {1}.', slip.typed, slip.meant];
}
