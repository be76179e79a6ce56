import type { Phrase } from '../../../../base/text/phrase';
import type { LearnerAnswer } from './classAnswers';

/** In the report, this text and the exam's id are in the place of a lab's id. */
export const examPrefix = 'exam ';

/** For each fault of a drill, the hints say where to look, what that means, and what to do. */
export const hintsPerFault = 3;

/** A drill's score with the number of hints that the learner has seen. */
export function withHints(score: Phrase, hints = 0): Phrase {
  if (hints >= hintsPerFault) return ['{0} ({1} hints, saw solution)', score, hints];
  if (hints === 0) return score;
  return [hints === 1 ? '{0} ({1} hint)' : '{0} ({1} hints)', score, hints];
}

/** The score that the replay of a drill has computed. */
export interface ReplayedDrill {
  /** Its position in the exam, from 1. */
  readonly task: number;
  /** The drill's number. */
  readonly drill: string;
  readonly seed: number;
  readonly level: number;
  readonly commands: number;
  /** In JSON, it has all the fields that `drill finish` prints. */
  readonly score: { readonly total: number; readonly passed: boolean };
}

/** A row in the trainer's table for an exam, or for a drill outside an exam. */
export interface ReplayedResult {
  readonly kind: 'exam' | 'drill';
  readonly name: string;
  /** Such as "exam example". It has a space, so it cannot be the id of a lab. */
  readonly lab: string;
  /** From 0 to 100. */
  readonly score: number;
  /** Missing if the learner has seen none. */
  readonly hints?: number;
  readonly tasksDone: number;
  readonly tasks: number;
  /** `step` is the position of the question in the exam. */
  readonly questions: readonly LearnerAnswer[];
  readonly drills: readonly ReplayedDrill[];
}

/** Grades the hand-ins that contain no score. Exams and drills build on labs, so the report gets it from outside. */
export interface Grader {
  /** The values of `kind` in such files. */
  readonly kinds: readonly string[];
  /**
   * @param language that of the questions' texts
   * @returns undefined if the text is not such a hand-in, or is damaged
   * @param progress says which hand-in this is, in the line of progress
   * @throws CliRefusal with the reason why it has no score
   */
  grade(text: string, language: string, progress: Phrase): Promise<ReplayedResult | undefined>;
  /** The answers and commands in a graded hand-in, by their places. */
  factsOf(text: string): ReadonlyMap<string, string>;
  /**
   * The right answer to a question of a graded exam, and the id of the lab that the question comes from.
   * @param exam the field `lab` of a result
   */
  keyOf(
    exam: string,
    task: number,
    language: string,
  ): { readonly rightAnswer: string; readonly lab: string | undefined } | undefined;
}
