import { array, boolean, type InferOutput, number, object, optional, picklist, safeParse, string } from 'valibot';
import { jsonValueOf } from '../../../../base/schemas';

const practiceSchema = object({
  /** The real time of the hand-in. */
  atMs: number(),
  /** Only those that the learner has tried. */
  exercises: array(
    object({
      id: string(),
      state: picklist(['due', 'new', 'later', 'learned']),
      /** The last try was right. A hand-in from before 4.0.0 lacks it. */
      isKnown: optional(boolean()),
    }),
  ),
});
const handInSchema = object({ data: object({ name: string(), practice: practiceSchema }) });

/** The field `practice` in a file of `lab hand-in`. It is missing if the learner has tried no exercise. */
export type PracticeState = InferOutput<typeof practiceSchema>;

export interface LearnerPractice extends PracticeState {
  readonly name: string;
}

export function practiceInHandIn(text: string): LearnerPractice | undefined {
  const { success, output } = safeParse(handInSchema, jsonValueOf(text));
  return success ? { name: output.data.name, ...output.data.practice } : undefined;
}
