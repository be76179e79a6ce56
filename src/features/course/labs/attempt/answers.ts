import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { GivenAnswer } from '../../../../storage/files/labProgress';
import { answerFormatError, isRightAnswer, queryValue } from '../../../common/checks/check';
import { type Question, questionsOf, type Step } from '../format/lab';
import { LabError } from '../running/preparation';

/** A graded answer. Grading waits until the step is done, because the right answer may come from the cluster. */
export interface AnswerResult {
  readonly question: Question;
  readonly givenAnswer: string;
  readonly isRight: boolean;
  readonly rightAnswer: string;
}

const numberWords = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

function withDigits(text: string): string {
  return text.replace(/[a-z]+/gi, (word) => {
    const number = numberWords.indexOf(word.toLowerCase());
    return number < 0 ? word : String(number);
  });
}

/** A number may have an extra word: "broker 2", "3 records", or the Korean "브로커 2", "2번" (number 2) and "1개". */
function numberIn(text: string): string | undefined {
  return /^(?:broker|\ube0c\ub85c\ucee4)?\s*(\d+)\s*(?:\ubc88|\uac1c|records?|\.)?$/i.exec(text.trim())?.[1];
}

/** The answer that selects a choice by its index, whatever numbers the choices have. */
export const positionAnswer = (index: number): string => `${index + 1}.`;

/**
 * Reads an answer to a question: the number or text of a choice, or a value.
 * @returns the text of the selected choice, or the value
 * @throws LabError if no question is open, or if the text cannot be an answer or may mean two choices
 */
export function parseAnswer(question: Question | undefined, text: string): string {
  if (!question) throw new LabError(['There is no question to answer now']);
  const { choices } = question;
  const number = numberIn(text);
  // If the question has choices, "2." and "2번" select the second one. "broker 2" must match a choice's text.
  const isPosition = /^\d+(?:\ubc88|\.)$/.test(text.trim());
  const input = number !== undefined && (choices.length === 0 || isPosition) ? number : text.trim();
  const withNumber =
    isPosition || !/^\d+$/.test(input) ? -1 : choices.findIndex((each) => numberIn(each.text) === input);
  const atPosition = choices[Number(input) - 1];
  if (atPosition && withNumber >= 0 && choices[withNumber] !== atPosition)
    throw new LabError([
      '{0} is the position of one choice, and the number in another. Answer {1} for "{2}", or {3} for "{4}"',
      input,
      positionAnswer(withNumber),
      choices[withNumber]!.text,
      positionAnswer(Number(input) - 1),
      atPosition.text,
    ]);
  const choice = atPosition ?? choices[withNumber] ?? choices.find((each) => each.text === input);
  if (choices.length > 0 && !choice) throw new LabError(['Answer with a number from 1 to {0}', choices.length]);
  const formatError = question.query && answerFormatError(question.query, input);
  if (!formatError) return choice?.text ?? input;
  if (withDigits(input) !== input) return parseAnswer(question, withDigits(input));
  // PowerShell passes 1,2,3 as three words.
  const list = input.replaceAll(' ', ',');
  if (!/^\d+(?: \d+)+$/.test(input) || answerFormatError(question.query, list)) throw new LabError(formatError);
  return list;
}

/** Whether the chosen answer is right. Undefined if it is not a choice, as for a question that the cluster answers. */
export function isRightChoice({ choices }: Question, answer: string): boolean | undefined {
  return choices.find(({ text }) => text === answer)?.isRight;
}

/** Whether the question has choices, and commands of the step follow it. Their output then shows the right answer. */
export function isGuess({ parts }: Step, question: Question): boolean {
  return question.choices.length > 0 && parts.slice(parts.indexOf(question)).some(({ kind }) => kind === 'console');
}

/** Whether the learner gets the verdict only at the end of the step. */
export function isPrediction(step: Step, question: Question): boolean {
  return Boolean(question.query) || isGuess(step, question);
}

/** Empty if the question asks for a value. */
export function rightChoiceOf({ choices }: Question): string {
  return choices
    .filter(({ isRight }) => isRight)
    .map(({ text }) => text)
    .join(' / ');
}

function gradeChoice(question: Question, { text, isRight }: GivenAnswer): AnswerResult {
  // The stored grade of a choice also holds after a change of the language.
  return {
    question,
    givenAnswer: text,
    isRight: isRight ?? isRightChoice(question, text) === true,
    rightAnswer: rightChoiceOf(question),
  };
}

/** Compares the given answers of a step with what the cluster shows now. */
export function gradeAnswers(
  view: StoredCluster,
  step: Step,
  answers: readonly GivenAnswer[],
): readonly AnswerResult[] {
  return questionsOf(step)
    .slice(0, answers.length)
    .map((question, index): AnswerResult => {
      if (!question.query) return gradeChoice(question, answers[index]!);
      const givenAnswer = answers[index]!.text;
      const rightAnswer = queryValue(view, question.query) ?? '';
      return { question, givenAnswer, isRight: isRightAnswer(view, question.query, givenAnswer), rightAnswer };
    });
}
