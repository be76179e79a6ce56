import type { Sentence } from '../../../../base/text/korean/sentences';
import type { Message } from '../../../../base/text/phrase';
import { type Lab, type Question, questionsOf } from '../format/lab';

type Choices = Question['choices'];
type Questions = readonly Pick<Question, 'choices'>[];

/** A way to answer without reading. If it selects several choices, the learner takes one of them at random. */
interface Strategy {
  readonly name: Message;
  readonly select: (choices: Choices) => Choices;
}

const positionStrategies: readonly Strategy[] = [
  { name: ['the first choice'], select: (choices) => choices.slice(0, 1) },
  { name: ['the second choice'], select: (choices) => choices.slice(1, 2) },
  { name: ['the third choice'], select: (choices) => choices.slice(2, 3) },
  { name: ['the last choice'], select: (choices) => choices.slice(-1) },
];
const lengthStrategies: readonly Strategy[] = [
  { name: ['the longest choice'], select: (choices) => withExtremeLength(choices, Math.max) },
  { name: ['the shortest choice'], select: (choices) => withExtremeLength(choices, Math.min) },
  { name: ['a choice of medium length'], select: withMediumLength },
];

const allStrategies: readonly Strategy[] = [...positionStrategies, ...lengthStrategies];

const maxPercent = 40;

/** One or two right guesses show no pattern, even if a lab has no other questions. */
const minRightGuesses = 3;

export interface GuessingScore {
  readonly strategy: Message;
  /** A tie between choices counts as a fraction of a right answer. */
  readonly rightAnswers: number;
}

export function choiceQuestionsOf(lab: Lab): readonly Question[] {
  return lab.steps.flatMap(questionsOf).filter(({ choices }) => choices.length > 0);
}

/** How many of the questions each strategy answers correctly. */
export function guessingScores(questions: Questions, strategies = allStrategies): readonly GuessingScore[] {
  return strategies.map(({ name, select }) => ({ strategy: name, rightAnswers: expectedScore(questions, select) }));
}

/** A warning for each strategy that succeeds too often. */
export function guessingWarnings(questions: Questions): readonly Message[] {
  const sentence =
    '{0} is right in {1} of {2} questions, so a learner can guess. Change the order or the length of the choices';
  return warnIfTooSuccessful(questions, allStrategies, sentence);
}

/** Like `guessingWarnings`, for choices that each learner gets in another order. */
export function lengthGuessingWarnings(questions: Questions): readonly Message[] {
  const sentence = '{0} is right in {1} of {2} questions, so a learner can guess. Change the length of the choices';
  return warnIfTooSuccessful(questions, lengthStrategies, sentence);
}

/** A strategy may beat random guessing by one answer, because two choices could never meet `maxPercent`. */
function warnIfTooSuccessful(questions: Questions, strategies: readonly Strategy[], sentence: Sentence): Message[] {
  const randomScore = expectedScore(questions, (choices) => choices);
  const limit = Math.max((questions.length * maxPercent) / 100, randomScore + 1);
  return guessingScores(questions, strategies)
    .filter(({ rightAnswers }) => rightAnswers > limit && rightAnswers >= minRightGuesses)
    .map(({ strategy, rightAnswers }) => [sentence, strategy, Math.round(rightAnswers), questions.length]);
}

function expectedScore(questions: Questions, select: Strategy['select']): number {
  let score = 0;
  for (const { choices } of questions) {
    const selected = select(choices);
    if (selected.length > 0) score += selected.filter(({ isRight }) => isRight).length / selected.length;
  }
  return score;
}

function withExtremeLength(choices: Choices, extremeOf: (one: number, other: number) => number): Choices {
  const extreme = choices.map(shownLength).reduce((one, other) => extremeOf(one, other));
  return choices.filter((choice) => shownLength(choice) === extreme);
}

function withMediumLength(choices: Choices): Choices {
  const extremes = new Set([...withExtremeLength(choices, Math.max), ...withExtremeLength(choices, Math.min)]);
  return choices.filter((choice) => !extremes.has(choice));
}

function shownLength({ text }: Choices[number]): number {
  return text.replaceAll('`', '').length;
}
