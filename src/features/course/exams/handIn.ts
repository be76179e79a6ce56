import {
  array,
  check,
  custom,
  type GenericSchema,
  is,
  literal,
  object,
  optional,
  pipe,
  regex,
  safeParse,
  string,
  union,
  variant,
} from 'valibot';
import { releasePattern } from '../../../base/oldEffects';
import { jsonValueOf, wholeNumber } from '../../../base/schemas';
import { maxLevel } from '../drills/incident/scenario';
import { isMoveList, type Move } from '../drills/playing/moves';
import type { Attempt } from '../drills/scoring/score';

/** The values of `kind` in the JSON files of the hand-ins that `lab report` replays. */
export const replayedKinds = { exam: 'exam-hand-in', drill: 'drill-hand-in' } as const;

/** Everything that the replay of a drill needs. */
export interface PlayedDrill extends Omit<Attempt, 'file'> {
  /** The drill's id. */
  readonly drill: string;
}

/** A drill that was played outside an exam. */
export interface DrillHandIn extends PlayedDrill {
  readonly name: string;
  /** How many hints the learner has seen, if any. */
  readonly hints?: number | undefined;
}

/** What a learner did in one task. `answer` is the original text of the choice, so the order does not matter. */
export type Work = { readonly task: number } & (PlayedDrill | { readonly answer: string });

/** It has no score, and does not say which answers are right. */
export interface ExamHandIn {
  readonly name: string;
  /** The exam's id. */
  readonly exam: string;
  readonly tasks: readonly Work[];
  readonly release?: string;
}

const playedDrill = {
  drill: string(),
  seed: wholeNumber(1),
  level: wholeNumber(1, maxLevel),
  moves: custom<readonly Move[]>(isMoveList),
  release: optional(pipe(string(), regex(releasePattern))),
};
const task = wholeNumber(1);
const work: GenericSchema<Work> = union([object({ task, answer: string() }), object({ task, ...playedDrill })]);
const works = pipe(
  array(work),
  check((tasks) => new Set(tasks.map((each) => each.task)).size === tasks.length),
);
const drillHandIn = object({ name: string(), ...playedDrill, hints: optional(wholeNumber(0)) });
const handInSchema = variant('kind', [
  object({ kind: literal(replayedKinds.drill), data: drillHandIn }),
  object({ kind: literal(replayedKinds.exam), data: object({ name: string(), exam: string(), tasks: works }) }),
]);

/** Reads the hand-in of an exam or a drill. Undefined if the text is none, or is damaged. */
export function parseReplayedHandIn(
  text: string,
): ({ readonly kind: 'exam' } & ExamHandIn) | ({ readonly kind: 'drill' } & DrillHandIn) | undefined {
  const { success, output } = safeParse(handInSchema, jsonValueOf(text));
  if (!success) return undefined;
  return output.kind === replayedKinds.drill ? { ...output.data, kind: 'drill' } : { ...output.data, kind: 'exam' };
}

/** Validates parsed JSON from an untrusted source. */
export function isPlayedDrill<T>(fields: T): fields is T & PlayedDrill {
  return is(object(playedDrill), fields);
}
