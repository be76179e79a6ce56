import { translatorFor } from '../../base/text/language';
import { isGuess } from '../../features/course/labs/attempt/answers';
import { hintCountOf, toolHint } from '../../features/course/labs/attempt/hiddenBlocks';
import type { LabAttempt } from '../../features/course/labs/attempt/labAttempt';
import { hadHelp, outcomeOf } from '../../features/course/labs/attempt/score';
import { textIfUsable } from '../../features/course/labs/catalog/labCatalog';
import { withoutBackticksAndFullStop } from '../../features/course/labs/commands/askLearner';
import {
  blockFor,
  endOfCommands,
  isReached,
  type Part,
  partsUpTo,
  type Question,
  questionsOf,
} from '../../features/course/labs/format/lab';
import { isQuestionHeldBack } from '../../features/course/labs/verdict/openQuestion';
import { openRepair } from '../../features/course/labs/verdict/repair';
import { type StepCommand, StepCommands } from '../../features/course/labs/verdict/stepCommands';
import type { LabLesson, QuestionPart, ShownEntry, ShownPart, ShownStep } from './lesson';
import { inlineRichText, richText, visibleText } from './richText';

/** What the guide shows of a started lab. */
export async function labLesson(attempt: LabAttempt): Promise<LabLesson> {
  const { lab, progress, step, folder } = attempt;
  const isDone = (number: number) => (progress.steps[number]?.doneMs ?? null) !== null;
  const previous = lab.steps[lab.steps.indexOf(step) - 1];
  return {
    kind: 'lab',
    id: progress.id,
    language: progress.language,
    title: visibleText(lab.frontMatter.title),
    subject: lab.frontMatter.subject,
    needsInstalledTool: needsInstalledTool(folder.markdownPath),
    isPictureClosed: lab.frontMatter.operator,
    intro: shownParts(attempt, lab.intro),
    steps: lab.steps.map(({ number }) => ({ number, isDone: isDone(number) })),
    recap: previous && isDone(previous.number) ? shownParts(attempt, previous.shownWhenDone) : [],
    step: shownStep(attempt, await StepCommands.of(attempt)),
    end: attempt.isFinished ? { parts: shownParts(attempt, lab.closing), outcome: outcomeOf(progress) } : undefined,
  };
}

/** Whether a lab's file has a block of code that opens the brokers' ports. */
export function needsInstalledTool(path: string): boolean {
  return /^(?:\$ )?kafka-lab serve\b/m.test(textIfUsable(path) ?? '');
}

function shownStep(attempt: LabAttempt, commands: StepCommands): ShownStep {
  const { step, stepProgress, unansweredQuestion } = attempt;
  const isDone = stepProgress.doneMs !== null;
  const isHeldBack = isQuestionHeldBack(attempt, commands);
  const readable = partsUpTo(step, unansweredQuestion);
  const parts = isHeldBack ? readable.slice(0, endOfCommands(readable.slice(0, -1))) : readable;
  const solution = step.solution ?? step.parts.filter(({ kind }) => kind === 'console');
  const asked = commands.all.filter(({ isAsked }) => isAsked);
  const toWrite = asked.filter(({ isHidden, state }) => isHidden && !isDone && state !== 'worked');
  const isOpen = !isDone || !attempt.passesAllChecks;
  const states = asked.map((command) =>
    toWrite.includes(command) || (isOpen && commands.wasRejected(command)) ? 'open' : command.state,
  );
  const toolHints = toolHintsFor(attempt, toWrite);
  const ticks = [...states.keys()].filter((at) => states[at] === 'worked' || states[at] === 'failed');
  const failedCommands = ticks.filter((at) => states[at] === 'failed');
  const awaitsCheck =
    !isDone && (step.checks.length > 0 || step.shownWhenDone.length > 0 || commands.firstFailed !== undefined);
  const beforeAnswer = isHeldBack ? 'commands' : 'answer';
  const afterAnswers = awaitsCheck ? 'check' : 'next';
  return {
    number: step.number,
    title: visibleText(step.title),
    startedMs: stepProgress.startedMs,
    watch: step.watch === undefined ? undefined : inlineRichText(step.watch),
    parts: shownParts(attempt, parts).map((part, index) => {
      if (part.kind !== 'console') return part;
      const own = asked.filter(({ block }) => block === parts[index]);
      return { ...part, entries: part.entries.map((entry, at) => (toWrite.includes(own[at]!) ? hiddenEntry : entry)) };
    }),
    awaits: unansweredQuestion ? beforeAnswer : afterAnswers,
    isDone,
    isOpen,
    failedChecks: stepProgress.failedChecks,
    ticks,
    failedCommands,
    repair: isDone ? undefined : openRepair(attempt, commands),
    goals: checkedGoals(attempt),
    hints: [...stepProgress.hints.map((index) => shownParts(attempt, step.hints[index]?.parts ?? [])), ...toolHints],
    hasToolHint: toolHints.length > 0,
    hasOpenPoints: unansweredQuestion
      ? !stepProgress.hasSolution
      : step.checks.length > 0 && !isDone && !hadHelp(stepProgress),
    solution: stepProgress.hasSolution ? shownParts(attempt, solution) : [],
    conclusion: isDone ? shownParts(attempt, step.shownWhenDone) : [],
  };
}

const hiddenEntry: ShownEntry = { command: '', expectedOutput: '', isHidden: true };

function toolHintsFor(attempt: LabAttempt, toWrite: readonly StepCommand[]): readonly (readonly ShownPart[])[] {
  const hinted = toWrite.filter(({ block }) => hintCountOf(attempt, block) > 0).map(({ text }) => text);
  if (hinted.length === 0) return [];
  return [
    [{ kind: 'prose', text: richText(toolHint(hinted, translatorFor(attempt.progress.language), attempt.readCall)) }],
  ];
}

function checkedGoals({ step, stepProgress: { checks } }: LabAttempt): ShownStep['goals'] {
  if (checks.length === 0) return [];
  const failedChecks = checks.filter(({ holds }) => !holds).map(({ check }) => check);
  return step.goals.map((goal) => ({ text: inlineRichText(goal.markdown), isReached: isReached(goal, failedChecks) }));
}

/** Parts of a lab's text, for the profile and the variant of the attempt. */
export function shownParts(attempt: LabAttempt, parts: readonly Part[]): readonly ShownPart[] {
  return parts.map((part): ShownPart => {
    if (part.kind === 'prose') return { kind: 'prose', text: richText(part.markdown) };
    if (part.kind === 'question') return shownQuestion(attempt, part);
    const entries = (blockFor(part, attempt.progress)?.entries ?? []).map((entry) => ({
      command: visibleText(entry.command),
      expectedOutput: visibleText(entry.expectedOutput).trimEnd(),
    }));
    return { kind: 'console', entries };
  });
}

function shownQuestion(attempt: LabAttempt, question: Question): QuestionPart {
  const { step, stepProgress } = attempt;
  const given = stepProgress.answers[questionsOf(step).indexOf(question)];
  const awaitsExperiment = isGuess(step, question) && stepProgress.doneMs === null && !stepProgress.isSkipped;
  const showsRightAnswer = given?.isRight === false && stepProgress.doneMs !== null;
  const choices = question.choices.map(({ text }) => inlineRichText(text));
  // A choice is Markdown, but a typed value is plain text.
  const textOf = (answer: string) => (choices.length > 0 ? inlineRichText(answer) : [visibleText(answer)]);
  return {
    kind: 'question',
    text: richText(question.markdown),
    choices,
    answer: given && {
      text: textOf(given.text),
      isRight: awaitsExperiment ? null : given.isRight,
      rightAnswer: showsRightAnswer ? rightAnswerOf(attempt, question) : undefined,
    },
  };
}

/** The cluster may have changed since the step was done, so a value comes from the question's review card. */
function rightAnswerOf({ step, progress }: LabAttempt, question: Question): string | undefined {
  const index = questionsOf(step).indexOf(question);
  const card = progress.review?.find((each) => each.step === step.number && each.index === index);
  const text = question.choices.find(({ isRight }) => isRight)?.text ?? card?.value;
  return text === undefined ? undefined : visibleText(withoutBackticksAndFullStop(text));
}
