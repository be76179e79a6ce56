import { compareTexts } from '../../../../base/compareTexts';
import { joinPhrases, type Message, type Phrase } from '../../../../base/text/phrase';
import type { StepProgress } from '../../../../storage/files/labProgress';
import { hadHelp } from '../attempt/score';
import { textOf } from '../commands/labJson';
import { byQuestion, type LearnerAnswer, type QuestionResult } from '../handIns/classAnswers';
import type { HandIn } from '../handIns/handIn';
import { bestLabs, bestReplayed } from '../handIns/learners';
import { examPrefix } from '../handIns/replayedResult';
import { solutionOf } from '../running/solutions';
import type { AnswerKey } from './answerKey';
import { oneLine, questionText, rightAnswerLine } from './questionReport';
import type { HandedInWork } from './readClass';

/** A question or a step that learners missed. */
export interface Miss {
  readonly lab: string;
  readonly step: number;
  readonly missedCount: number;
  /** The learners who came to it, and who have a result for it. */
  readonly learnerCount: number;
  /** The question, or the step's title. */
  readonly text: Phrase;
  /** What a step without shown commands asks for. Otherwise empty. */
  readonly task: string;
  /** Undefined for a step. */
  readonly rightAnswer: Message | undefined;
  /** The most common wrong answer, and the other ways in which the learners missed it. */
  readonly mistakes: readonly Phrase[];
  /** The commands that solve a step. Empty for a question, and if they are unknown. */
  readonly solution: readonly string[];
}

export const missesTitle: Message = ['What most learners missed'];
export const nothingMissed: Message = ['No learner missed a question or a step.'];

/** Drills and practice have neither questions nor steps. */
export function canHaveMisses({ results, replayed }: HandedInWork): boolean {
  return results.length > 0 || replayed.some(({ questions }) => questions.length > 0);
}

/** Those that most learners missed come first. A learner counts once, however often they have handed in. */
export function missesOf(work: HandedInWork, key: AnswerKey): readonly Miss[] {
  const results = bestLabs(work.results);
  const replayed = bestReplayed(work.replayed);
  const handIns = results.map((result) => work.handIns.get(result)!);
  const questions = byQuestion([...results, ...replayed]).map((question) => missOfQuestion(question, key));
  return [...questions, ...missesOfSteps(handIns, key)]
    .filter(({ missedCount }) => missedCount > 0)
    .sort(
      (one, other) =>
        other.missedCount - one.missedCount ||
        one.learnerCount - other.learnerCount ||
        key.positionOf(one.lab) - key.positionOf(other.lab) ||
        compareTexts(one.lab, other.lab) ||
        one.step - other.step,
    );
}

export function missHeading({ lab, step, rightAnswer, missedCount, learnerCount }: Miss, key: AnswerKey): Message {
  const placeInLab = rightAnswer ? 'the question in step {0}' : 'step {0}';
  const place: Message = [lab.startsWith(examPrefix) ? 'task {0}' : placeInLab, step];
  return ['{2} of {3} missed {0}, {1}', key.nameOf(lab), place, missedCount, learnerCount];
}

export function repeatLine({ lab, step }: Miss, key: AnswerKey): Message | undefined {
  const name = key.labToRepeat(lab, step);
  return name === undefined ? undefined : ['Lab to repeat: {0}', name];
}

function missOfQuestion(question: QuestionResult, key: AnswerKey): Miss {
  const { lab, step, answers } = question;
  const count = (wanted: LearnerAnswer['result']): number =>
    answers.reduce((sum, { result, names }) => sum + (result === wanted ? names.length : 0), 0);
  // In a lab, the learner has not come to such a question, or has skipped its step. The step then counts as missed.
  const unanswered = lab.startsWith(examPrefix) ? count('unanswered') : 0;
  const missedCount = count('wrong') + count('after-solution') + unanswered;
  const wrong = answers.find(({ result }) => result === 'wrong');
  const mistakes: Phrase[] = [];
  if (wrong) mistakes.push(['Most common wrong answer ({0}): {1}', wrong.names.length, oneLine(wrong.answer ?? '')]);
  mistakes.push(
    ...countsLine([
      ['Opened the solution: {0}', count('after-solution')],
      ['No answer: {0}', unanswered],
    ]),
  );
  return {
    lab,
    step,
    missedCount,
    learnerCount: missedCount + count('right'),
    text: questionText(question),
    task: '',
    rightAnswer: rightAnswerLine(question, key),
    mistakes,
    solution: [],
  };
}

type StepOutcome = 'alone' | 'skipped' | 'solution' | 'stuck';

/** Undefined while the learner works on the step without trouble. */
function outcomeOfStep(step: StepProgress): StepOutcome | undefined {
  if (step.doneMs !== null && (step.isDoneAlone ?? !hadHelp(step))) return 'alone';
  if (step.isSkipped) return 'skipped';
  if (step.hasSolution) return 'solution';
  return step.failedChecks > 0 ? 'stuck' : undefined;
}

function missesOfSteps(handIns: readonly Omit<HandIn, 'commands'>[], key: AnswerKey): readonly Miss[] {
  const steps = new Map<
    string,
    Pick<Miss, 'lab' | 'step' | 'text' | 'task' | 'solution'> & { outcomes: StepOutcome[] }
  >();
  for (const handIn of handIns) {
    const { progress } = handIn;
    for (const [number, stepProgress] of Object.entries(progress.steps)) {
      const outcome = outcomeOfStep(stepProgress);
      if (outcome === undefined) continue;
      const step = key.stepOf(handIn, Number(number));
      const text = oneLine(step?.title ?? '');
      const id = JSON.stringify([progress.id, number, text]);
      const task = step?.solution ? textOf(step.parts) : '';
      const solution = step ? solutionOf(step, progress) : [];
      if (!steps.has(id)) steps.set(id, { lab: progress.id, step: Number(number), text, task, solution, outcomes: [] });
      steps.get(id)!.outcomes.push(outcome);
    }
  }
  return [...steps.values()].map(({ outcomes, ...step }) => {
    const count = (wanted: StepOutcome): number => outcomes.filter((outcome) => outcome === wanted).length;
    return {
      ...step,
      missedCount: outcomes.length - count('alone'),
      learnerCount: outcomes.length,
      rightAnswer: undefined,
      mistakes: countsLine([
        ['Skipped: {0}', count('skipped')],
        ['Opened the solution: {0}', count('solution')],
        ['Stuck after a failed check: {0}', count('stuck')],
      ]),
    };
  });
}

/** One line with the counts that are not 0, or no line. */
function countsLine(counts: readonly Message[]): readonly Phrase[] {
  const line = joinPhrases(
    counts.filter(([, count]) => count !== 0),
    '{0}, {1}',
  );
  return line === undefined ? [] : [line];
}
