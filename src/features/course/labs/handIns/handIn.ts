import {
  array,
  custom,
  type GenericSchema,
  literal,
  object,
  objectWithRest,
  optional,
  safeParse,
  string,
  unknown,
} from 'valibot';
import { jsonValueOf, wholeNumber } from '../../../../base/schemas';
import { shellText } from '../../../../base/text/shell';
import { preparedRanges } from '../../../../sim/model/preparedRecords';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { type Outcome, type Progress, parseProgress } from '../../../../storage/files/labProgress';
import { isLabId } from '../../../../storage/locations/clusterPaths';
import { isCompleted, isSkippedCompletely, outcomeOf, scoresLess } from '../attempt/score';
import { type HandInQuestion, type LearnerAnswer, learnerAnswers } from './classAnswers';
import { practiceInHandIn } from './practiceState';

/** What a learner did in one attempt at a lab. */
export interface AttemptRecord {
  readonly progress: Progress;
  /** The learner's commands that changed the lab's cluster. `timeMs` is the time on the cluster's clock. */
  readonly commands: readonly { readonly timeMs: number; readonly text: string }[];
  /** Version 0.1.0 did not record them. */
  readonly questions?: readonly HandInQuestion[] | undefined;
  readonly release?: string;
}

/** What a learner submits (hands in) to a trainer: the best finished attempt at a lab, or else the present one. */
export interface HandIn extends AttemptRecord {
  /** The learner's name. */
  readonly name: string;
  /** How often the learner has started the lab. Releases before 2.0.0 handed in the last attempt. */
  readonly attempts?: number | undefined;
}

/** The value of `kind` in the JSON file of a hand-in. */
export const handInKind = 'lab-hand-in';

/** The value of `kind` in a file with all hand-ins of one learner. */
export const bundleKind = 'all-hand-ins';
const bundleSchema = object({
  kind: literal(bundleKind),
  data: object({ handIns: array(unknown()) }),
});

/** The text of each hand-in in such a file. Undefined for any other text. */
export function textsInBundle(text: string): readonly string[] | undefined {
  const { success, output } = safeParse(bundleSchema, jsonValueOf(text));
  if (!success || (output.data.handIns.length === 0 && !practiceInHandIn(text))) return undefined;
  return output.data.handIns.map((handIn) => JSON.stringify(handIn));
}

/** The learner's commands that changed a cluster. A command has a cause for each request, and is listed once. */
export function commandHistory(view: StoredCluster): HandIn['commands'] {
  const commands: HandIn['commands'][number][] = [];
  const prepared = preparedRanges(view);
  const starts = view.past.commandStarts();
  let lastText: string | undefined;
  for (const { cause, timeMs, offset } of view.past.records()) {
    if (starts.has(offset)) lastText = undefined;
    if (cause.kind !== 'command' || prepared.some(([first, end]) => first <= offset && offset < end)) continue;
    const text = shellText(cause.words);
    if (text !== lastText) commands.push({ timeMs, text });
    lastText = text;
  }
  return commands;
}

const texts = objectWithRest({ en: string() }, string());
const question = object({
  step: wholeNumber(0),
  index: wholeNumber(0),
  text: texts,
  choice: optional(texts),
  rightChoice: optional(texts),
});
const recordFields = {
  progress: custom<Progress>((value) => parseProgress(value) !== undefined),
  // Only the trainer reads the commands.
  commands: array(unknown()),
  questions: optional(array(question)),
};
export const attemptRecordSchema = object(recordFields) as GenericSchema<AttemptRecord>;
const handInSchema = object({
  kind: literal(handInKind),
  data: object({ name: string(), attempts: optional(wholeNumber(1)), ...recordFields }),
});

/** Reads a hand-in; undefined if the text is not a hand-in. Nothing in it is run. */
export function parseHandIn(text: string): Omit<HandIn, 'commands'> | undefined {
  const { success, output } = safeParse(handInSchema, jsonValueOf(text));
  // With another id, a lab's editable score could look like that of an exam.
  return success && isLabId(output.data.progress.id) ? output.data : undefined;
}

/** A row in the trainer's table of results. */
export interface HandInResult extends Outcome {
  readonly name: string;
  readonly lab: string;
  readonly profile: string;
  readonly stepsBegun: number;
  /** In some attempt, the learner came to the end of the lab, and did not skip every step. */
  readonly finished: boolean;
  readonly hints: number;
  readonly failedChecks: number;
  /** Without the answers that came after the solution. */
  readonly rightAnswers: number;
  readonly answers: number;
  /** Real time from the start of the lab until the learner last completed a step. */
  readonly minutes: number;
  readonly skippedCompletely: boolean;
  /** The attempt that has this score: 1 for the first start of the lab. Null if it is unknown. */
  readonly attempt: number | null;
  /** How often the learner has started the lab. Null if it is unknown. */
  readonly attempts: number | null;
  readonly questions: readonly LearnerAnswer[];
}

/** Sums up the steps of a hand-in for the trainer's table. `language` is that of the questions' texts. */
export function resultOf(handIn: Omit<HandIn, 'commands'>, language: string): HandInResult {
  const { name, progress, questions, attempts } = handIn;
  const own = outcomeOf(progress);
  // Releases before 2.0.0 kept only the sums of an earlier attempt.
  const best = progress.earlierOutcome && scoresLess(own, progress.earlierOutcome) ? progress.earlierOutcome : own;
  const { stepsDone, stepsSkipped, solutions, score } = best;
  const steps = Object.values(progress.steps);
  const sum = (count: (step: (typeof steps)[number]) => number) =>
    steps.reduce((total, step) => total + count(step), 0);
  const lastMs = steps.reduce((latestMs, { doneMs }) => Math.max(latestMs, doneMs ?? 0), progress.startedMs);
  return {
    name,
    lab: progress.id,
    profile: progress.profile,
    stepsDone,
    stepsBegun: Math.max(steps.length, stepsDone + stepsSkipped),
    stepsSkipped,
    finished: isCompleted(progress) || progress.earlierOutcome !== undefined,
    hints: sum(({ hints, blockHints = [] }) => hints.length + blockHints.length),
    solutions,
    failedChecks: sum(({ failedChecks }) => failedChecks),
    rightAnswers: sum(
      ({ answers }) => answers.filter(({ isRight, isAfterSolution }) => isRight && !isAfterSolution).length,
    ),
    answers: sum(({ answers }) => answers.length),
    minutes: Math.round((lastMs - progress.startedMs) / 60_000),
    score,
    skippedCompletely: isSkippedCompletely(progress) && !progress.earlierOutcome,
    attempt: best === own ? (progress.attempt ?? null) : null,
    attempts: attempts ?? progress.attempt ?? null,
    questions: learnerAnswers(progress, questions, language),
  };
}
