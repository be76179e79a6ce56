import { printEnvelope } from '../../../../base/text/envelope';
import { loadPaint } from '../../../../base/text/paint';
import { fixedCommand, type Phrase } from '../../../../base/text/phrase';
import type { ReviewCard } from '../../../../storage/files/labProgress';
import { startedLabIds } from '../../../../storage/locations/clusterPaths';
import { equalsStoredValue } from '../../../common/checks/check';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { printOtherFolders } from '../../../common/command/hints/noCluster';
import { localized } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { isRightChoice, parseAnswer, rightChoiceOf } from '../attempt/answers';
import { LabAttempt } from '../attempt/labAttempt';
import { questionAt, withMovedChoices } from '../attempt/review';
import { bundledLabsFolder, inLanguage, labHeadsIn } from '../catalog/labCatalog';
import type { Question } from '../format/lab';
import { BundledNotes, markdownOf, noteOfStep, type QuestionNote } from '../format/questionNotes';
import { readLab } from '../format/readLab';
import { LabError } from '../running/preparation';
import { answerPlaceholder, askQuestion, withoutBackticksAndFullStop } from './askLearner';
import { readLabText } from './labText';
import { LabPrinter } from './printer';

/** A missed question, with its choices in the order of this review. */
export interface Missed {
  readonly attempt: LabAttempt;
  readonly card: ReviewCard;
  readonly question: Question;
  /** Reading it takes time, so only the question that is asked gets one. */
  readonly note: () => QuestionNote;
}

interface ReviewResult {
  readonly said: string;
  readonly isRight: boolean;
  readonly value: string;
  /** Why it is right, in Markdown. Empty if the lab does not say. */
  readonly reason: string;
  /** When the question is due again. Null if the learner has learned it. */
  readonly dueMs: number | null;
}

/**
 * `kafka-lab lab review`: asks the missed questions that are due. It changes no cluster and no score.
 * @param words the answer to the first question that is due, or nothing
 * @throws CliRefusal if there is an answer without a question, or if the words cannot be an answer
 */
export async function review(context: CliContext, words: readonly string[], { format }: FormatOption): Promise<void> {
  let input = words.length > 0 ? words.join(' ') : undefined;
  let [missed] = dueQuestions(context);
  if (input !== undefined && !missed) throw new CliRefusal(['There is no question to answer now']);
  if (format === 'json') return printJson(context, missed && input !== undefined ? grade(missed, input) : null);
  const paint = await loadPaint(context.colour);
  while (missed) {
    const { attempt, card, question } = missed;
    const { situation, reason } = missed.note();
    const printer = new LabPrinter(context, paint, attempt);
    if (input === undefined) {
      if (printer.isBesideGuide) return printer.print(['The guide shows the question.']);
      printer.printMissedQuestion(card, question, situation);
      if (!context.isInteractive)
        return printer.print('', ['Answer: {1} {0}', answerPlaceholder(question), fixedCommand`kafka-lab lab review`]);
      input = await askQuestion(context, question, printer.translate);
      if (input === undefined) return undefined;
    }
    const { said, isRight, value, dueMs } = grade(missed, input);
    printer.printVerdict(isRight, said);
    if (!isRight) printer.print(['The right answer is "{0}".', withoutBackticksAndFullStop(value)]);
    if (reason.length > 0 && !printer.isBesideGuide) {
      printer.print('');
      printer.printSection(['The reason'], reason);
      printer.print('');
    }
    if (dueMs === null) printer.print(['You know this question now. It will not come again.'], '');
    else printer.print(['This question comes again in {0}.', waitText(dueMs - context.wallClock())], '');
    input = undefined;
    [missed] = dueQuestions(context);
  }
  return printNothingDue(context);
}

/** The missed questions of all started labs. The one that is due first comes first. */
function missedQuestions(context: CliContext): readonly Missed[] {
  const missed: Missed[] = [];
  const notes = new BundledNotes(context.packageFolder);
  for (const id of startedLabIds(context.home)) {
    const attempt = LabAttempt.find(context, context.home, id);
    if (!attempt) continue;
    for (const card of attempt.progress.review ?? []) {
      const question = questionAt(attempt.lab, card);
      if (!question) continue;
      const step = attempt.lab.steps.find(({ number }) => number === card.step)!;
      const { id, language } = attempt.progress;
      const note = () =>
        (isBundledQuestion(context, attempt, card) && notes.find(id, card.step, language)) ||
        noteOfStep(step, question);
      missed.push({ attempt, card, question: withMovedChoices(question, card), note });
    }
  }
  return missed.sort((one, other) => one.card.dueMs - other.card.dueMs);
}

/** An attempt has its own copy of the lab. That may be a user's lab with the same id, or the lab of another release. */
function isBundledQuestion({ packageFolder }: CliContext, { lab, progress }: LabAttempt, card: ReviewCard): boolean {
  const path = labHeadsIn(bundledLabsFolder(packageFolder), 'en').find(({ front }) => front.id === progress.id)?.path;
  const original = path === undefined ? undefined : readLab(readLabText(path)).lab;
  if (path === undefined || !original || card.index > 0) return false;
  const bundled = inLanguage({ path, lab: original }, progress.language);
  return questionAt(bundled, card)?.markdown === questionAt(lab, card)?.markdown;
}

/** The missed questions that the review asks now, in their order. */
export function dueQuestions(context: CliContext): readonly Missed[] {
  return missedQuestions(context).filter(({ card }) => card.dueMs <= context.wallClock());
}

/** Grades an answer, and stores when the question is due again. */
function grade({ attempt, card, question, note }: Missed, input: string): ReviewResult {
  let said: string;
  try {
    said = parseAnswer(question, input);
  } catch (error) {
    throw error instanceof LabError ? new CliRefusal(error.phrase) : error;
  }
  const value = card.value ?? rightChoiceOf(question);
  const isRight = question.query
    ? equalsStoredValue(question.query, said, value)
    : isRightChoice(question, said) === true;
  const dueMs = attempt.recordReview(card, isRight)?.dueMs ?? null;
  return { said, isRight, value, dueMs, reason: markdownOf(note().reason, attempt.progress) };
}

function printJson(context: CliContext, answer: ReviewResult | null): void {
  const due = dueQuestions(context);
  const all = missedQuestions(context);
  const [first] = due;
  printEnvelope(context.print, 'lab-review', {
    answer,
    missed: all.length,
    due: due.length,
    nextDueMs: all[0]?.card.dueMs ?? null,
    question: first
      ? {
          lab: first.attempt.progress.id,
          step: first.card.step,
          text: first.question.markdown.trim(),
          choices: first.question.choices.map(({ text }) => text),
          situation: markdownOf(first.note().situation, first.attempt.progress),
        }
      : null,
  });
}

function printNothingDue(context: CliContext): void {
  const [next] = missedQuestions(context);
  const message: Phrase = next
    ? ['No question is due now. The next one is due in {0}.', waitText(next.card.dueMs - context.wallClock())]
    : ['There is nothing to review. If you miss a question in a lab, this command asks it again.'];
  context.out(localized(context, message));
  if (startedLabIds(context.home).length === 0) printOtherFolders(context, ['You have started no lab in this folder']);
}

export function waitText(waitMs: number): Phrase {
  const minutes = Math.max(1, Math.round(waitMs / 60_000));
  const hours = Math.round(minutes / 60);
  const days = Math.round(hours / 24);
  if (hours >= 24) return days === 1 ? ['1 day'] : ['{0} days', days];
  if (minutes >= 60) return hours === 1 ? ['1 hour'] : ['{0} hours', hours];
  return minutes === 1 ? ['1 minute'] : ['{0} minutes', minutes];
}
