import { printEnvelope } from '../../../../base/text/envelope';
import { fixedCommand, verbatim } from '../../../../base/text/phrase';
import { progressOfLab } from '../../../../storage/files/labProgress';
import { activeLab, clusterFileIn, setActiveLab } from '../../../../storage/locations/clusterPaths';
import { drillLabId } from '../../../../storage/locations/drillFolder';
import { pathExists } from '../../../../storage/store/clusterFile';
import { CheckFailed, type CliContext, CliRefusal } from '../../../common/command/context';
import { withOtherFolders } from '../../../common/command/hints/noCluster';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { userLanguage, userTranslator } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { requireIntactLab } from '../attempt/damagedFiles';
import { commandsToRepeat } from '../attempt/failedCommand';
import { LabAttempt, type StepResult } from '../attempt/labAttempt';
import type { Question } from '../format/lab';
import { LabError } from '../running/preparation';
import { clusterFingerprint, solutionOf, writesFileFor } from '../running/solutions';
import { isQuestionHeldBack } from '../verdict/openQuestion';
import { type AdvisedCommand, StepCommands } from '../verdict/stepCommands';
import { commandsWithUnseenOutput } from '../verdict/unseenOutput';
import { answerPlaceholder, askQuestion } from './askLearner';
import type { ConsentOptions } from './consent';
import { printLabJson, textOf } from './labJson';
import { wayToFolder } from './operatorShell';
import type { LabPrinter } from './printer';
import { printerFor } from './screenPrinter';

// The option --shell (`shell`) allows the commands of a lab to run programs other than Kafka Lab's own tools.

export interface LabContext {
  readonly attempt: LabAttempt;
  readonly printer: LabPrinter;
}

/**
 * Returns the learner's attempt at the active lab. It continues in the language of --lang.
 * @throws CliRefusal if no lab is active
 */
export function requireAttempt(context: CliContext): LabAttempt {
  const id = activeLab(context.home);
  if (id !== undefined) requireIntactLab(context, id);
  const attempt = id === undefined ? undefined : LabAttempt.find(context, context.home, id);
  if (!attempt)
    throw new CliRefusal(
      withOtherFolders(context, [
        'No lab is active here. List the labs: {0}    Start one: {1}',
        fixedCommand`kafka-lab lab list`,
        fixedCommand`kafka-lab lab start 1`,
      ]),
    );
  return attempt.withLanguage(context.chosenLanguage ?? attempt.progress.language);
}

/** Runs `action` with the active lab. A LabError becomes a CliRefusal in the lab's language. */
export async function withActiveLab<T>(context: CliContext, action: (lab: LabContext) => T | Promise<T>): Promise<T> {
  const attempt = requireAttempt(context);
  const printer = await printerFor(context, attempt);
  try {
    return await action({ attempt, printer });
  } catch (error) {
    throw error instanceof LabError ? new CliRefusal(verbatim(printer.translate(error.phrase))) : error;
  } finally {
    await printer.show();
  }
}

/** `kafka-lab lab status`: shows the current step, and what to do. */
export function status(
  context: CliContext,
  { format, full }: FormatOption & { readonly full?: boolean },
): Promise<void> {
  return withActiveLab(context, async ({ attempt, printer }) => {
    if (format === 'json') return printLabJson(context, attempt);
    if (attempt.isFinished) return printer.printEnd();
    printer.showsAll = full === true;
    if (context.isInteractive) printer.nextBlock = (await StepCommands.of(attempt)).nextBlock;
    printer.printStep();
    return askOpenQuestion(context, { attempt, printer });
  });
}

/** `kafka-lab lab check`: checks the step. @throws CheckFailed if a check fails or the learner is stuck */
export function check(context: CliContext, { format }: FormatOption): Promise<void> {
  return withActiveLab(context, async ({ attempt, printer }) => {
    if (attempt.endsWithSkip) return printEnd(context, { attempt, printer }, format);
    if (mustAskFirst(context, { attempt, printer }, format)) return askFirst(context);
    if (!attempt.unansweredQuestion && (await reportsFailedCommand({ attempt, printer }, format))) {
      attempt.countFailedCheck();
      return printer.print('', [
        'Then: {0}    Or go on without it: {1}',
        fixedCommand`kafka-lab lab check`,
        fixedCommand`kafka-lab lab next`,
      ]);
    }
    const leftOut = await leftOutCommands(attempt);
    const result = await attempt.check();
    if (format === 'json') printLabJson(context, attempt, result);
    else {
      if (result.isDone) printer.printLeftOut(leftOut);
      if (result.isDone) await printer.printWarnings(attempt.step);
      printer.printChecks(result);
      if (result.isDone && !result.isLastStep && !printer.isBesideGuide)
        printer.print('', ['Go on: {0}', fixedCommand`kafka-lab lab next`]);
    }
    return requireDone(result);
  });
}

/** `kafka-lab lab next`: goes on to the next step if this one is done. @throws CheckFailed like `check` */
export function next(context: CliContext, { format, shell }: FormatOption & ConsentOptions): Promise<void> {
  return withActiveLab(context, async ({ attempt, printer }) => {
    if (attempt.endsWithSkip) return printEnd(context, { attempt, printer }, format);
    if (mustAskFirst(context, { attempt, printer }, format)) return askFirst(context);
    const oldStep = attempt.step;
    const hasUnreadText = attempt.stepProgress.doneMs === null && printer.hasTextAfter(oldStep);
    const repeats = attempt.unansweredQuestion ? [] : await failedCommands(attempt, format);
    const leftOut = hasUnreadText ? await leftOutCommands(attempt) : [];
    const endsStep = attempt.stepProgress.doneMs === null && !attempt.unansweredQuestion && attempt.passesAllChecks;
    // The next step's set-up changes the cluster.
    if (endsStep && format !== 'json') await printer.printWarnings(oldStep);
    const result = await attempt.next(/* allowShell */ shell === true);
    if (format === 'json') printLabJson(context, attempt, result);
    else {
      if (repeats.length > 0) {
        printer.printPredictions(oldStep, result.answerResults);
        printer.print([
          'A command of step {0} did not work. To try it again: {1}',
          oldStep.number,
          suggested`kafka-lab lab goto ${oldStep.number}`,
        ]);
        if (result.isLastStep) printer.printEnd();
      } else if (
        result.checkResults.length > 0 ||
        result.answerResults.length > 0 ||
        hasUnreadText ||
        attempt.step === oldStep
      ) {
        if (result.isDone) printer.printLeftOut(leftOut);
        printer.printChecks(result, oldStep);
      }
      if (attempt.step !== oldStep) printer.printStep();
    }
    requireDone(result);
    if (attempt.step !== oldStep && format !== 'json') await askOpenQuestion(context, { attempt, printer });
  });
}

/** `kafka-lab lab skip`: runs the solution of this step, and goes on. If the step is done, it is `lab next`. */
export function skip(context: CliContext, options: FormatOption & ConsentOptions): Promise<void> {
  const { format, shell } = options;
  return withActiveLab(context, async ({ attempt, printer }) => {
    if (attempt.endsWithSkip || (await attempt.hasReachedGoal())) return next(context, options);
    const { step } = attempt;
    const wasDone = attempt.stepProgress.doneMs !== null;
    const takesWorkBack = attempt.readStepStart(clusterFingerprint) !== attempt.read(clusterFingerprint);
    const { commands, answerResults } = await attempt.skip(/* allowShell */ shell === true);
    if (format === 'json') return printLabJson(context, attempt);
    printer.printPredictions(step, answerResults);
    printer.print([wasDone ? 'Step {0} is done.' : 'Step {0} is skipped.', step.number]);
    if (takesWorkBack) printer.print(['Everything that you changed in the cluster during this step is taken back.']);
    printSkippedCommands({ attempt, printer }, commands, step.number);
    if (attempt.isFinished) return printer.printEnd();
    printer.printStep();
    return askOpenQuestion(context, { attempt, printer });
  });
}

function printEnd(context: CliContext, { attempt, printer }: LabContext, format: FormatOption['format']): void {
  if (format === 'json') printLabJson(context, attempt);
  else printer.printEnd();
}

/** The solutions ran in a temporary folder, so only an operator's folder has the files that they wrote. */
function printSkippedCommands({ attempt, printer }: LabContext, commands: readonly string[], lastStep: number): void {
  const laterCommands = attempt.lab.steps.flatMap((each) =>
    each.number > lastStep ? solutionOf(each, attempt.progress) : [],
  );
  const hasFiles = attempt.lab.frontMatter.operator;
  const fileCommands = commands.filter((command) => !hasFiles && writesFileFor(command, laterCommands));
  const others = commands.filter((command) => !fileCommands.includes(command));
  printer.printPastCommands(['kafka-lab ran this for you:'], others);
  printer.printCommands(['Later steps need files that are not in your folder yet. Create them with:'], fileCommands);
}

/** `kafka-lab lab goto`: returns to a step. If the learner has not reached it, skips the steps before it. */
export function goTo(context: CliContext, number: number, options: FormatOption & ConsentOptions): Promise<void> {
  if (!requireAttempt(context).isAhead(number))
    return returnToStep(context, options, (attempt) => attempt.goTo(number));
  return withActiveLab(context, async ({ attempt, printer }) => {
    const allowShell = options.shell === true;
    const commands: string[] = [];
    while (attempt.step.number !== number) {
      const { step, stepProgress } = attempt;
      const checked = (await attempt.hasReachedGoal()) ? await attempt.next(allowShell) : undefined;
      const left = checked?.isDone ? { ...checked, commands: [] } : await attempt.skip(allowShell);
      commands.push(...left.commands);
      if (options.format === 'json') continue;
      const isDone = checked?.isDone || stepProgress.doneMs !== null;
      printer.printPredictions(step, left.answerResults);
      printer.print([isDone ? 'Step {0} is done.' : 'Step {0} is skipped.', step.number]);
    }
    if (options.format === 'json') return printLabJson(context, attempt);
    printSkippedCommands({ attempt, printer }, commands, number - 1);
    printer.printStep();
    return askOpenQuestion(context, { attempt, printer });
  });
}

/** `kafka-lab lab back` and `reset`: go back to the beginning of a step. */
export function returnToStep(
  context: CliContext,
  { format }: FormatOption,
  goBack: (attempt: LabAttempt) => void,
): Promise<void> {
  return withActiveLab(context, async ({ attempt, printer }) => {
    goBack(attempt);
    if (format === 'json') return printLabJson(context, attempt);
    printer.printStep();
    return askOpenQuestion(context, { attempt, printer });
  });
}

/** `kafka-lab lab solution`: shows the solution of the step. */
export function solution(context: CliContext, { format }: FormatOption): Promise<void> {
  return withActiveLab(context, ({ attempt, printer }) => {
    const { step, progress } = attempt;
    attempt.markSolutionSeen();
    // If the step has no solution section, the commands in its text (its console blocks) are the solution.
    const parts = step.solution ?? step.parts.filter(({ kind }) => kind === 'console');
    if (format !== 'json') return printer.printSolution(parts);
    const commands = [...wayToFolder(attempt), ...solutionOf(step, progress)];
    return printEnvelope(context.print, 'lab-solution', { step: step.number, text: textOf(parts), commands });
  });
}

/** `kafka-lab lab answer`: answers the open question. */
export function answer(context: CliContext, words: readonly string[], { format }: FormatOption): Promise<void> {
  return withActiveLab(context, async ({ attempt, printer }) => {
    const question = attempt.unansweredQuestion;
    if (question && (await reportsFailedCommand({ attempt, printer }, format))) printer.print('');
    if (words.length === 0 && question && context.isInteractive && format !== 'json') {
      if (printer.isBesideGuide && !isQuestionHeldBack(attempt, await StepCommands.of(attempt)))
        return printer.print(['The guide shows the question.']);
      printer.printOpenQuestion(question);
      return ask(context, { attempt, printer }, question);
    }
    if (words.length === 0)
      throw new LabError(['Add your answer: {1} {0}', answerPlaceholder(question), fixedCommand`kafka-lab lab answer`]);
    const answerText = attempt.answer(words.join(' '));
    if (format === 'json') return printLabJson(context, attempt);
    printer.printAnswer(question!, answerText);
    await printer.printAfterQuestion(question!);
    return askOpenQuestion(context, { attempt, printer });
  });
}

/** `kafka-lab lab quit`: returns to the learner's own cluster. */
export function quit(context: CliContext, { format }: FormatOption): void {
  const { home } = context;
  const id = activeLab(home);
  if (id === undefined) throw new CliRefusal(withOtherFolders(context, ['No lab is active here']));
  const translate = userTranslator(context);
  const language = userLanguage(context);
  setActiveLab(home, undefined);
  if (format === 'json') return printEnvelope(context.print, 'lab-quit', { lab: id });
  if (id === drillLabId)
    return context.out(translate(['You have left the drill. Commands use your own cluster again.']));
  // Without the option, the list would follow the locale again.
  const option = language === (context.language ?? 'en') ? '' : ` --lang ${language}`;
  if (progressOfLab(home, id)?.finishedMs)
    return context.out(
      translate(['You left the finished lab. Choose the next one: {0}', fixedCommand`kafka-lab lab list`]) + option,
    );
  context.out(
    translate(
      pathExists(clusterFileIn(home))
        ? ['Your own cluster is back. Go on with the lab: {0}', suggested`kafka-lab lab start ${id}`]
        : ['You left the lab. To continue it: {0}', suggested`kafka-lab lab start ${id}`],
    ),
  );
  return undefined;
}

/** Asks the learner the open question, if the command runs on a terminal. */
export async function askOpenQuestion(context: CliContext, { attempt, printer }: LabContext): Promise<void> {
  const question = attempt.unansweredQuestion;
  if (question && printer.asksAtOnce) await ask(context, { attempt, printer }, question);
}

function mustAskFirst(context: CliContext, { attempt, printer }: LabContext, format: FormatOption['format']): boolean {
  return (
    attempt.unansweredQuestion !== undefined && context.isInteractive && !printer.isBesideGuide && format !== 'json'
  );
}

/** Asks the open question in place of a check. @throws CheckFailed unless the answer finishes the step */
async function askFirst(context: CliContext): Promise<void> {
  await answer(context, [], { format: 'text' });
  if (requireAttempt(context).stepProgress.doneMs === null) throw new CheckFailed();
}

async function ask(context: CliContext, { attempt, printer }: LabContext, question: Question): Promise<void> {
  await printer.show(question);
  const input = await askQuestion(context, question, printer.translate);
  if (input === undefined)
    return printer.print(['The question stays open. Answer it when you like: {0}', fixedCommand`kafka-lab lab answer`]);
  printer.printAnswer(question, attempt.answer(input));
  await printer.printAfterQuestion(question);
  return askOpenQuestion(context, { attempt, printer });
}

/** A failed command changes no exit code and no score. */
async function failedCommands(attempt: LabAttempt, format: FormatOption['format']): Promise<readonly AdvisedCommand[]> {
  return format === 'json' ? [] : commandsToRepeat(attempt);
}

async function leftOutCommands(attempt: LabAttempt): Promise<readonly string[]> {
  if (attempt.stepProgress.doneMs !== null || !attempt.passesAllChecks) return [];
  return commandsWithUnseenOutput(attempt);
}

async function reportsFailedCommand(
  { attempt, printer }: LabContext,
  format: FormatOption['format'],
): Promise<boolean> {
  const commands = await failedCommands(attempt, format);
  printer.printCommands(['A command of this step has not worked yet. Run:'], commands);
  return commands.length > 0;
}

function requireDone({ checkResults, stuck }: StepResult): void {
  if (stuck || checkResults.some(({ passed }) => !passed)) throw new CheckFailed();
}
