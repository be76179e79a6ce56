import { languageCodes, type Texts, textIn } from '../../../../base/text/language';
import type { Progress } from '../../../../storage/files/labProgress';
import { rightChoiceOf } from '../attempt/answers';
import type { LabAttempt } from '../attempt/labAttempt';
import { type QuestionPlace, questionAt } from '../attempt/review';
import { isAfterSolution } from '../attempt/score';
import { questionsOf } from '../format/lab';

/** A question in a hand-in. It has all languages, so that a report can group learners who read different ones. */
export interface HandInQuestion extends QuestionPlace {
  readonly text: Texts;
  /** The learner's choice. Undefined without an answer, and if the question asks for a value. */
  readonly choice?: Texts | undefined;
  /** Only beside `choice`, so that the file gives no answer away. Releases before 1.12.0 did not record it. */
  readonly rightChoice?: Texts | undefined;
}

export interface LearnerAnswer extends QuestionPlace {
  /** Null if the hand-in does not have the question's text. */
  readonly question: string | null;
  readonly answer: string | null;
  /** 'ungraded': a value is graded only when its step is done. */
  readonly result: 'right' | 'wrong' | 'after-solution' | 'ungraded' | 'unanswered';
  /** The learner had opened the solution before answering. Null if the hand-in does not say it. */
  readonly afterSolution: boolean | null;
}

/** The answers of a class to one question. */
export interface QuestionResult extends QuestionPlace {
  readonly lab: string;
  readonly question: string | null;
  readonly answers: readonly (Pick<LearnerAnswer, 'answer' | 'result'> & { readonly names: string[] })[];
}

export function handInQuestions({ folder, lab, progress }: LabAttempt): readonly HandInQuestion[] {
  const versions = ['en', ...languageCodes].map((language) => [language, folder.lab(language) ?? lab] as const);
  const places = lab.steps.flatMap((step) => questionsOf(step).map((_, index) => ({ step: step.number, index })));
  return places.map((place) => {
    const shown = questionAt(lab, place)!;
    const questions = versions.map(([language, version]) => ({ language, ...(questionAt(version, place) ?? shown) }));
    const textsOf = (pick: (question: typeof shown) => string) =>
      Object.fromEntries(questions.map((question) => [question.language, pick(question).trim()])) as Texts;
    const given = progress.steps[place.step]?.answers[place.index]?.text;
    // The learner may have changed the language after answering.
    const chosen = [shown, ...questions]
      .map(({ choices }) => choices.findIndex(({ text }) => text === given))
      .find((at) => at >= 0);
    const choice = chosen === undefined ? undefined : textsOf(({ choices }) => choices[chosen]!.text);
    return {
      ...place,
      text: textsOf(({ markdown }) => markdown),
      choice,
      rightChoice: choice && textsOf(rightChoiceOf),
    };
  });
}

/** A learner's answers in a language. A hand-in of an earlier release has no `questions`, only the given answers. */
export function learnerAnswers(
  { steps }: Progress,
  questions: readonly HandInQuestion[] | undefined,
  language: string,
): readonly LearnerAnswer[] {
  const inLanguage = (texts: Texts | undefined) => texts && textIn(texts, language);
  const places: readonly (QuestionPlace & Partial<HandInQuestion>)[] =
    questions ??
    Object.entries(steps).flatMap(([step, { answers }]) => answers.map((_, index) => ({ step: Number(step), index })));
  return places.map(({ step, index, text, choice }) => {
    const asked = { step, index, question: inLanguage(text) ?? null };
    const given = steps[step]?.answers[index];
    if (!given) return { ...asked, answer: null, result: 'unanswered', afterSolution: false };
    const afterSolution = isAfterSolution(steps[step]!, given);
    const result = resultOf(given.isRight, afterSolution);
    return { ...asked, answer: inLanguage(choice) ?? given.text, result, afterSolution };
  });
}

function resultOf(isRight: boolean | null, afterSolution: boolean | null): LearnerAnswer['result'] {
  if (isRight === null) return 'ungraded';
  if (!isRight) return 'wrong';
  return afterSolution ? 'after-solution' : 'right';
}

const resultOrder: readonly LearnerAnswer['result'][] = ['right', 'wrong', 'after-solution', 'ungraded', 'unanswered'];

/** Groups the answers of a class by question, then by answer. The most frequent wrong answer is the first wrong one. */
export function byQuestion(
  learners: readonly { readonly name: string; readonly lab: string; readonly questions: readonly LearnerAnswer[] }[],
): readonly QuestionResult[] {
  const results = new Map<string, QuestionResult & { answers: QuestionResult['answers'][number][] }>();
  for (const { name, lab, questions } of learners) {
    for (const { step, index, question, answer, result } of questions) {
      const key = JSON.stringify([lab, step, index, question]);
      if (!results.has(key)) results.set(key, { lab, step, index, question, answers: [] });
      const { answers } = results.get(key)!;
      const same = answers.find((each) => each.answer === answer && each.result === result);
      if (same) same.names.push(name);
      else answers.push({ answer, result, names: [name] });
    }
  }
  for (const { answers } of results.values()) {
    answers.sort(
      (one, other) =>
        resultOrder.indexOf(one.result) - resultOrder.indexOf(other.result) || other.names.length - one.names.length,
    );
  }
  const labs = [...new Set(learners.map(({ lab }) => lab))].sort();
  return [...results.values()].sort(
    (one, other) => labs.indexOf(one.lab) - labs.indexOf(other.lab) || one.step - other.step || one.index - other.index,
  );
}
