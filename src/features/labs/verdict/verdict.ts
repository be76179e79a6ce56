import type { Phrase } from '../../../base/text/phrase';
import { readNothing, type StepRun } from '../../../storage/files/stepRuns';
import { hasCommandsAfter, sharedPartsOf } from '../endOfStep';
import type { Stuck } from '../labAdvisor';
import type { LabAttempt } from '../labAttempt';
import { otherTarget, type Slip, shapeOf, slipOf } from './callShape';
import { SolutionTrack } from './solutionTrack';
import { type StepCommand, StepCommands } from './stepCommands';
import { momentOf, type StepMoment } from './stepMoment';

/** What a typed line means for the lab's step. */
export type Verdict =
  | { readonly kind: 'done' | 'nothing' }
  | { readonly kind: 'wrong'; readonly what: Phrase; readonly next: readonly string[] };

const nothing: Verdict = { kind: 'nothing' };

/** Judges the lines of one prompt. It changes no score. */
export class LineJudge {
  /** The position of a dead end that the learner knows of. Further commands there get no new remark. */
  private stuckAt: string | undefined;
  private readonly track = new SolutionTrack();

  /** @param before undefined if no lab was active before the line */
  async judge(attempt: LabAttempt, line: string, before: StepMoment | undefined): Promise<Verdict> {
    if (attempt.stepProgress.doneMs !== null) return nothing;
    const after = momentOf(attempt);
    const commands = new StepCommands(attempt);
    const isSameStep = before?.lab === after.lab && before.step === after.step;
    if (await isDone(attempt, commands, line, isSameStep ? before : after, after)) return { kind: 'done' };
    if (!isSameStep || /^kafka-lab lab\b/.test(line)) return nothing;
    const runs = commands.runs.slice(before.runCount);
    const hasChanged = after.position !== before.position;
    const wasStuck = this.stuckAt === before.position;
    const needsTrial = hasChanged && !this.track.follows(attempt, commands, line, before, after);
    const stuck = needsTrial ? await attempt.findDeadEnd() : undefined;
    if (hasChanged) this.stuckAt = stuck && !onlyNeedsTime(stuck) ? after.position : undefined;
    if (wasStuck && this.stuckAt !== undefined) return nothing;
    const miss = await firstMiss(commands, runs, hasChanged);
    if (stuck && !onlyNeedsTime(stuck)) {
      const what =
        brokenCheck(before, after) ?? slipPhrase(miss) ?? attempt.advisor.typos(attempt.folder, attempt.step)[0];
      const ruin: Phrase =
        stuck.step === after.step
          ? ['This step cannot be finished from here.']
          : ['Step {0} would not work from here.', stuck.step];
      return { kind: 'wrong', what: what ? ['{0} {1}', what, ruin] : ruin, next: [stuck.repair ?? stuck.wayBack] };
    }
    return miss ? remarkOn(attempt, commands, miss) : nothing;
  }
}

/** The checks must pass. If the step's text explains the output of its last command, the learner must have seen it. */
async function isDone(
  attempt: LabAttempt,
  commands: StepCommands,
  line: string,
  before: StepMoment,
  after: StepMoment,
): Promise<boolean> {
  const { step, progress } = attempt;
  const passes = ({ checks }: StepMoment) => checks.every(({ passed }) => passed);
  if (attempt.unansweredQuestion || !passes(after)) return false;
  const last = commands.all.at(-1);
  if (step.solution || !last) return step.checks.length > 0;
  if (await commands.firstFailed()) return false;
  if (last.shape ? await commands.hasWorkedOnce(last, commands.latestRuns) : sharedPartsOf(line, [last.text])[0]! > 0)
    return step.checks.length > 0 || (await haveAllWorked(commands));
  // The learner may reach the goal with another command than the last one.
  return last.shape?.changes !== false && !passes(before) && !hasCommandsAfter(line, step, progress);
}

/** A step without checks may have the same call several times, so each one needs a run of its own. */
async function haveAllWorked(commands: StepCommands): Promise<boolean> {
  const unused = [...commands.runs];
  for (const command of commands.all.filter(({ shape }) => shape)) {
    let at = 0;
    while (at < unused.length && !(await commands.hasWorked(unused[at]!, command))) at++;
    if (at === unused.length) return false;
    unused.splice(at, 1);
  }
  return true;
}

/** A dead broker whose session has not ended yet is the first half of a task, and no mistake. */
function onlyNeedsTime({ repair, mistake }: Stuck): boolean {
  return repair !== undefined && mistake === undefined;
}

/** A run that was meant as a command of the step, and did something else. */
interface Miss {
  readonly run: StepRun;
  readonly command: StepCommand;
  readonly slip: Slip | undefined;
}

async function firstMiss(
  commands: StepCommands,
  runs: readonly StepRun[],
  hasChanged: boolean,
): Promise<Miss | undefined> {
  for (const run of runs) {
    const candidates = commands.meantBy(run);
    const typed = shapeOf(run.words);
    const pending: StepCommand[] = [];
    let hasWorked = false;
    for (const command of candidates) {
      hasWorked ||= await commands.hasWorked(run, command);
      const earlier = (command.shape!.changes ? commands.runs : commands.latestRuns).filter((each) => each !== run);
      if (!(await commands.hasWorkedOnce(command, earlier))) pending.push(command);
    }
    const command = pending[0] ?? (run.problem === undefined ? undefined : repeatedCommand(candidates, commands));
    if (hasWorked || !command) continue;
    // A task has more ways than its solution, and a look at another topic does no harm.
    const hasHitOther = command.isShown && typed.changes && hasChanged && otherTarget(typed, command.shape!);
    if (run.problem !== undefined || hasHitOther) return { run, command, slip: slipOf(typed, command.shape!) };
  }
  return undefined;
}

/** An earlier success does not tell whether a step that has the same call twice still needs it. */
function repeatedCommand(candidates: readonly StepCommand[], commands: StepCommands): StepCommand | undefined {
  const successes = commands.runs.filter(
    (run) => run.problem === undefined && commands.meantBy(run)[0] === candidates[0],
  );
  return successes.length < candidates.length ? candidates[0] : undefined;
}

async function remarkOn(attempt: LabAttempt, commands: StepCommands, miss: Miss): Promise<Verdict> {
  const { run, command, slip } = miss;
  let what: Phrase = ['That was not the command of this step.'];
  if (run.problem !== undefined)
    what = run.problem === readNothing ? ['The consumer has read no record.'] : ['That command has failed.'];
  const reason = slipPhrase(miss);
  const text: Phrase = reason ? ['{0} {1}', what, reason] : what;
  if (!command.isShown) return { kind: 'wrong', what: text, next: [] };
  if (run.problem === undefined) return { kind: 'wrong', what: text, next: ['kafka-lab undo', command.text] };
  // The right command may have come too early.
  const remaining = slip ? undefined : await attempt.advisor.remainingCommands(attempt.folder, attempt.step);
  const earlier = commands.all.find((each) => each.text === remaining?.[0] && each.shape?.changes);
  const isEarly = earlier && commands.all.indexOf(earlier) < commands.all.indexOf(command);
  return { kind: 'wrong', what: text, next: commands.withItsFile(isEarly ? earlier : command) };
}

/** It names nothing of a hidden solution, except its server. */
function slipPhrase(miss: Miss | undefined): Phrase | undefined {
  const slip = miss?.slip;
  if (!slip || (!miss.command.isShown && slip.kind !== 'server')) return undefined;
  if (slip.kind === 'missing') return ["The step's command also has {0}.", slip.option];
  return ['You typed {0}, but the step needs {1}.', slip.typed, slip.meant];
}

function brokenCheck(before: StepMoment, after: StepMoment): Phrase | undefined {
  const broken = after.checks.find(({ passed }, at) => !passed && before.checks[at]!.passed);
  return broken && ['{0}.', broken.message];
}
