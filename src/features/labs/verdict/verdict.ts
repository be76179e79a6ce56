import { hasCommandsAfter, sharedPartsOf } from '../endOfStep';
import type { Stuck } from '../labAdvisor';
import type { LabAttempt } from '../labAttempt';
import { firstMiss, lastChange, type Miss } from './miss';
import { type Remark, remarkOnDeadEnd, remarkOnMiss, remarkOnTypo } from './remarks';
import { SolutionTrack } from './solutionTrack';
import { StepCommands } from './stepCommands';
import { momentOf, type StepMoment } from './stepMoment';

/** What a typed line means for the lab's step. */
export type Verdict = { readonly kind: 'done' | 'nothing' } | Remark;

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
    const change = lastChange(commands, runs);
    const stuck = needsTrial ? await deadEndOf(attempt, line, change) : undefined;
    if (hasChanged) this.stuckAt = stuck && after.position;
    if (wasStuck && this.stuckAt !== undefined) return nothing;
    const miss = await firstMiss(commands, runs);
    if (stuck) return remarkOnDeadEnd(commands, stuck, miss ?? change, { before, after });
    if (miss) return remarkOnMiss(attempt, commands, miss, hasChanged);
    return (needsTrial && change && remarkOnTypo(attempt, change)) || nothing;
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

/** Like `findDeadEnd`, but the first half of a task is none: a session that has not ended, or some of the records. */
async function deadEndOf(attempt: LabAttempt, line: string, change: Miss | undefined): Promise<Stuck | undefined> {
  const stuck = await attempt.findDeadEnd();
  const onlyNeedsTime = stuck?.repair !== undefined && stuck.mistake === undefined;
  if (!stuck || onlyNeedsTime) return undefined;
  const isRightWrite = change && !change.slip && /produce/.test(change.command.shape!.action);
  if (!isRightWrite || change.run.problem !== undefined) return stuck;
  // A learner may have typed the records into the producer.
  const write = line.startsWith('kafka-console-producer') && !line.includes('<') ? `echo a | ${line}` : line;
  return (await attempt.advisor.helpsToRepeat(attempt.folder, attempt.step, write)) ? undefined : stuck;
}
