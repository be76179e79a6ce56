import { rejectStepRuns } from '../../../../storage/files/stepRuns';
import type { CheckResult } from '../../../common/checks/check';
import type { Stuck } from '../attempt/labAdvisor';
import type { LabAttempt } from '../attempt/labAttempt';
import type { ConsoleGroup } from '../format/lab';
import { OperatorJudge } from '../operator/operatorJudge';
import { shapeOf, shapeOfCommand } from './callShape';
import type { Match } from './matchRuns';
import { isQuestionHeldBack } from './openQuestion';
import {
  damageBy,
  differenceFromText,
  hintAbout,
  type JudgedLine,
  missIn,
  missPhrase,
  stopOfAllBrokers,
} from './reasons';
import { type Remark, remarkOnDeadEnd, remarkOnMiss, remarkOnTypo, remarkOnValue } from './remarks';
import { repairAfter } from './repair';
import { isSameCall } from './slips';
import { noteAsRun, noteTypedLine, type StepCommand, StepCommands } from './stepCommands';
import { momentOf, type StepMoment } from './stepMoment';

/** What a typed line means for the lab's step. It is `unfinished` if a check fails after the step's last command. */
export type Verdict =
  | { readonly kind: 'done' | 'nothing' | 'questionRemains' }
  | {
      readonly kind: 'commandsRemain';
      /** Empty unless the learner may think that the step is done. */
      readonly commands: readonly StepCommand[];
      /** The command after the line's one. The line's output may have pushed it off the screen. */
      readonly next: StepCommand | undefined;
      /** Set if the line has finished the block before it. */
      readonly nextBlock: ConsoleGroup | undefined;
    }
  | { readonly kind: 'unfinished'; readonly failedCheck: CheckResult }
  | { readonly kind: 'harmful'; readonly stuck: Stuck }
  | Remark;

const nothing: Verdict = { kind: 'nothing' };

/** Judges the lines of one prompt. It changes no score, and calls a line wrong only with a reason. */
export class LineJudge {
  /** The position of a dead end that the learner knows of. Further commands there get no new remark. */
  private stuckAt: string | undefined;
  private readonly operatorJudge = new OperatorJudge();

  /** @param before undefined if no lab was active before the line */
  async judge(attempt: LabAttempt, text: string, exitCode: number, before: StepMoment | undefined): Promise<Verdict> {
    const verdict = await this.verdictOn(attempt, text, exitCode, before);
    const isSameStep = before?.lab === attempt.progress.id && before.step === attempt.step.number;
    if (isSameStep && (verdict.kind === 'wrong' || verdict.kind === 'harmful'))
      rejectStepRuns(attempt.folder.path, before.runCount, repairAfter(attempt, verdict));
    return verdict;
  }

  private async verdictOn(
    attempt: LabAttempt,
    text: string,
    exitCode: number,
    before: StepMoment | undefined,
  ): Promise<Verdict> {
    if (attempt.stepProgress.doneMs !== null || attempt.endsWithSkip) return nothing;
    const after = momentOf(attempt);
    const start = before?.lab === after.lab && before.step === after.step ? before : after;
    if (start === before) noteTypedLine(attempt, text, exitCode, before.runCount);
    const commands = await StepCommands.of(attempt);
    const runs = commands.runs.slice(start.runCount);
    const matches = commands.matches.filter(({ run }) => runs.includes(run));
    const line: JudgedLine = { text, before: start, after, commands, runs, matches, readCall: attempt.readCall };
    const ofOperator = await this.operatorJudge.judge(attempt, line);
    if (ofOperator) return ofOperator;
    if (isDone(attempt, line)) return verdictOnGoal(attempt, line);
    if (start !== before || /^kafka-lab (?:lab|undo)\b/.test(text)) return nothing;
    if (this.stuckAt === before.position && (after.position === before.position || (await deadEndOf(attempt)))) {
      this.stuckAt = after.position;
      return nothing;
    }
    this.stuckAt = undefined;
    return (await this.findMistake(attempt, line)) ?? whatRemains(attempt, line) ?? unfinished(attempt, line);
  }

  private async findMistake(attempt: LabAttempt, line: JudgedLine): Promise<Remark | undefined> {
    const miss = missIn(line);
    const hasChanged = line.after.position !== line.before.position;
    if (!hasChanged) return miss && remarkOnMiss(attempt, line, miss);
    if (miss && (await isOtherChoice(attempt, line, miss))) {
      noteAsRun(attempt, line.commands.all[miss.position]!.text);
      return undefined;
    }
    const [damage, difference] = [damageBy(line) ?? stopOfAllBrokers(line), differenceFromText(line)];
    const askedMiss = miss && line.commands.all[miss.position]!.isAsked ? missPhrase(line, miss) : undefined;
    const isMistake = Boolean(askedMiss ?? damage ?? hintAbout(line));
    const stuck = isMistake || difference ? await deadEndOf(attempt) : undefined;
    if (stuck && (isMistake || (await hasCaused(attempt, line, stuck)))) {
      this.stuckAt = line.after.position;
      return remarkOnDeadEnd(line, stuck, askedMiss ?? difference ?? damage);
    }
    if (miss) return remarkOnMiss(attempt, line, miss);
    return remarkOnTypo(attempt, line) ?? remarkOnValue(attempt, line);
  }
}

/** A line that changes nothing, such as a look, does not repeat the verdict on a harm. */
async function verdictOnGoal(attempt: LabAttempt, { before, after, text }: JudgedLine): Promise<Verdict> {
  const stuck = await attempt.findHarm();
  if (!stuck) return { kind: 'done' };
  const isKnown =
    text.startsWith('kafka-lab lab') || (before.position === after.position && attempt.step.solution !== undefined);
  return isKnown ? nothing : { kind: 'harmful', stuck };
}

const passes = ({ checks }: StepMoment): boolean => checks.every(({ passed }) => passed);

/** The checks must pass. If the step's text explains the output of its last command, the learner must have seen it. */
function isDone({ step, unansweredQuestion }: LabAttempt, { commands, matches, before, after }: JudgedLine): boolean {
  if (unansweredQuestion || !passes(after)) return false;
  const last = commands.all.at(-1);
  if (step.solution || !last) return step.checks.length > 0;
  if (step.checks.length === 0) return commands.pending.every((each) => !each.shape.tool && each !== last);
  const worked = matches.filter(({ hasWorked }) => hasWorked).map(({ position }) => commands.all[position]!);
  if (commands.firstFailed) return false;
  if (last.state === 'worked' || worked.some(({ shape }) => isSameCall(shape, last.shape))) return true;
  // The learner may reach the goal with another command than the last one.
  return (last.shape.changes || !last.shape.tool) && !passes(before) && worked.length === 0;
}

function whatRemains(attempt: LabAttempt, line: JudgedLine): Verdict | undefined {
  const { commands, matches, before, after } = line;
  const { ahead, nextBlock } = commands;
  const worked = matches.filter(({ hasWorked }) => hasWorked).map(({ position }) => commands.all[position]!);
  const hasRunLast = worked.some((each) => each === commands.all.findLast(({ isAsked }) => isAsked));
  const hasReachedGoal = passes(after) && !passes(before);
  if (attempt.unansweredQuestion && (hasRunLast || hasReachedGoal) && !isQuestionHeldBack(attempt, commands))
    return { kind: 'questionRemains' };
  const hasRunLastChange = worked.some(({ shape }) => shape.changes) && !ahead.some(({ shape }) => shape.changes);
  const seemsDone = passes(after) && (hasRunLast || hasReachedGoal || hasRunLastChange);
  const remaining = seemsDone ? awaitedCommands(attempt, line).filter(({ isAsked }) => isAsked) : [];
  const isBlockDone = worked.some(({ block }) => block !== nextBlock);
  const next = commandAfter(line);
  if (remaining.length === 0 && !isBlockDone && !next) return undefined;
  return { kind: 'commandsRemain', commands: remaining, next, nextBlock: isBlockDone ? nextBlock : undefined };
}

/** Undefined if the learner has left the order of the text. */
function commandAfter({ commands, matches }: JudgedLine): StepCommand | undefined {
  const position = matches.findLast(({ hasWorked }) => hasWorked)?.position;
  if (position === undefined || commands.skippedBefore(position)) return undefined;
  return commands.ahead.find((each) => each.isAsked && commands.all.indexOf(each) > position);
}

/** What `isDone` waits for although the checks pass. */
function awaitedCommands({ step }: LabAttempt, { commands, matches }: JudgedLine): readonly StepCommand[] {
  if (step.checks.length === 0) return commands.pending.filter(({ shape }) => shape.tool);
  // Another way to the goal replaces the step's changes.
  return matches.some(({ hasWorked }) => hasWorked) ? commands.ahead : commands.finalLooks;
}

function unfinished({ step, unansweredQuestion }: LabAttempt, { commands, matches, after }: JudgedLine): Verdict {
  const failedCheck = after.checks.find(({ passed }) => !passed);
  const end = commands.all.length - 1;
  const hasReachedEnd = matches.some(
    ({ position, hasWorked, isRepeated }) => position === end && hasWorked && !isRepeated,
  );
  if (!failedCheck || !hasReachedEnd || step.solution || unansweredQuestion || commands.skippedBefore(end))
    return nothing;
  return { kind: 'unfinished', failedCheck };
}

/** Whether the lab also works with the nodes that the learner has chosen in place of the command's. */
async function isOtherChoice(
  { advisor, folder, step }: LabAttempt,
  { commands }: JudgedLine,
  { run, typed, position }: Match,
): Promise<boolean> {
  const command = commands.all[position]!;
  const [chosen, meant] = [typed, command.shape].map(({ targets }) => targets.get('')?.value.split(' '));
  if (!chosen || !meant || run.problem !== undefined || step.checks.length === 0) return false;
  // The learner may name the nodes one by one.
  const missing = meant.filter((id) => !chosen.includes(id)).slice(0, Math.max(0, meant.length - chosen.length));
  const rest = missing.length > 0 ? [command.text.replace(meant.join(' '), missing.join(' '))] : [];
  return advisor.canFinishWith(
    folder,
    step,
    commands.pending.flatMap((each) => (each === command ? rest : [each.text])),
  );
}

/** Like `findDeadEnd`, but it finds nothing if the learner only has to wait, such as for a killed broker's session. */
async function deadEndOf(attempt: LabAttempt): Promise<Stuck | undefined> {
  const stuck = await attempt.findDeadEnd();
  const onlyNeedsTime = stuck?.repair !== undefined && stuck.mistake === undefined;
  return onlyNeedsTime ? undefined : stuck;
}

/** False if an earlier line has left the solution's way, or if this one has written or read only some records. */
async function hasCaused(
  { advisor, folder, step }: LabAttempt,
  { text, runs, matches, readCall }: JudgedLine,
  stuck: Stuck,
): Promise<boolean> {
  if (
    stuck.mistake === undefined ||
    !runs.some(({ words }) => isSameCall(shapeOf(words, readCall), shapeOfCommand(stuck.mistake!, readCall)))
  )
    return false;
  if (!matches.some(({ typed }) => typed.action === 'write' || typed.action === 'kafka-console-consumer')) return true;
  // A learner may have typed the records into the producer.
  const command = text.startsWith('kafka-console-producer') && !text.includes('<') ? `echo a | ${text}` : text;
  return !(await advisor.helpsToRepeat(folder, step, command));
}
