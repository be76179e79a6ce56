import { languageCodes, type Texts, textIn } from '../../../base/text/language';
import type { DrillCatalog, DrillFile } from '../drills/format/catalog';

export interface QuestionTask {
  readonly kind: 'question';
  readonly points: number;
  readonly text: Texts;
  /** What the learner reads before a question of a lab. It may be empty. */
  readonly situation?: Texts;
  /** `exam`: the exam's own question. `note`: a lab's question with a written situation. `step`: one without. */
  readonly source: 'exam' | 'note' | 'step';
  /** The id of the lab that the question comes from. */
  readonly lab?: string;
  readonly choices: readonly Texts[];
  /** The original texts of the right choices. Empty in a copy for learners. */
  readonly rightChoices: readonly string[];
}

/** The whole text that the learner gets. */
export function askedText({ text, situation }: QuestionTask): Texts {
  if (!situation) return text;
  const joined = (language: string) => `${textIn(situation, language)}\n\n${textIn(text, language)}`.trim();
  return textsFrom(joined);
}

export function textsFrom(textOf: (language: string) => string): Texts {
  return { en: textOf('en'), ...Object.fromEntries(languageCodes.map((code) => [code, textOf(code)])) };
}

export interface DrillTask {
  readonly kind: 'drill';
  readonly points: number;
  readonly catalog: DrillCatalog;
  readonly file: DrillFile;
  readonly seed: number;
  readonly level: number;
}

export type Task = QuestionTask | DrillTask;

/** An exam, as its file describes it. */
export interface Exam {
  readonly id: string;
  readonly title: Texts;
  readonly tasks: readonly Task[];
}
