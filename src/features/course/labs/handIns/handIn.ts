import { array, literal, object, objectWithRest, optional, safeParse, string, unknown } from 'valibot';
import { jsonValueOf, wholeNumber } from '../../../../base/schemas';
import { shellText } from '../../../../base/text/shell';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { type Outcome, type Progress, parseProgress } from '../../../../storage/files/labProgress';
import { isLabId } from '../../../../storage/locations/clusterPaths';
import { isCompleted, isSkippedCompletely, outcomeOf } from '../attempt/score';
import { type HandInQuestion, type LearnerAnswer, learnerAnswers } from './classAnswers';
import { practiceInHandIn } from './practiceState';

/** The results of a lab that a learner submits (hands in) to a trainer. */
export interface HandIn {
  /** The learner's name. */
  readonly name: string;
  readonly progress: Progress;
  /** All commands that changed the lab's cluster. `timeMs` is the time on the cluster's clock. */
  readonly commands: readonly { readonly timeMs: number; readonly text: string }[];
  /** Version 0.1.0 did not record them. */
  readonly questions?: readonly HandInQuestion[] | undefined;
  readonly release?: string;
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

/** The commands that changed a cluster. A command that caused several records of the history is listed once. */
export function commandHistory(view: StoredCluster): HandIn['commands'] {
  const commands = new Map<number, HandIn['commands'][number]>();
  for (const { cause, timeMs } of view.past.records())
    if (cause.kind === 'command' && !commands.has(cause.id))
      commands.set(cause.id, { timeMs, text: shellText(cause.words) });
  return [...commands.values()];
}

const texts = objectWithRest({ en: string() }, string());
const question = object({
  step: wholeNumber(0),
  index: wholeNumber(0),
  text: texts,
  choice: optional(texts),
  rightChoice: optional(texts),
});
const handInSchema = object({
  kind: literal(handInKind),
  data: object({
    name: string(),
    progress: unknown(),
    // Only the trainer reads the commands.
    commands: array(unknown()),
    questions: optional(array(question)),
  }),
});

/** Reads a hand-in; undefined if the text is not a hand-in. Nothing in it is run. */
export function parseHandIn(text: string): Omit<HandIn, 'commands'> | undefined {
  const { success, output } = safeParse(handInSchema, jsonValueOf(text));
  if (!success) return undefined;
  const progress = parseProgress(output.data.progress);
  // With another id, a lab's editable score could look like that of an exam.
  return progress && isLabId(progress.id) ? { ...output.data, progress } : undefined;
}

/** A row in the trainer's table of results. */
export interface HandInResult extends Outcome {
  readonly name: string;
  readonly lab: string;
  readonly profile: string;
  readonly stepsBegun: number;
  /** The learner came to the end of the lab, and did not skip every step. */
  readonly finished: boolean;
  readonly hints: number;
  readonly failedChecks: number;
  /** Without the answers that came after the solution. */
  readonly rightAnswers: number;
  readonly answers: number;
  /** Real time from the start of the lab until the learner last completed a step. */
  readonly minutes: number;
  readonly skippedCompletely: boolean;
  /** 1 for the first start of the lab. Null if it is unknown. */
  readonly attempt: number | null;
  readonly questions: readonly LearnerAnswer[];
}

/** Sums up the steps of a hand-in for the trainer's table. `language` is that of the questions' texts. */
export function resultOf({ name, progress, questions }: Omit<HandIn, 'commands'>, language: string): HandInResult {
  const { stepsDone, stepsSkipped, solutions, score } = outcomeOf(progress);
  const steps = Object.values(progress.steps);
  const sum = (count: (step: (typeof steps)[number]) => number) =>
    steps.reduce((total, step) => total + count(step), 0);
  const lastMs = steps.reduce((latestMs, { doneMs }) => Math.max(latestMs, doneMs ?? 0), progress.startedMs);
  return {
    name,
    lab: progress.id,
    profile: progress.profile,
    stepsDone,
    stepsBegun: steps.length,
    stepsSkipped,
    finished: isCompleted(progress),
    hints: sum(({ hints, blockHints = [] }) => hints.length + blockHints.length),
    solutions,
    failedChecks: sum(({ failedChecks }) => failedChecks),
    rightAnswers: sum(
      ({ answers }) => answers.filter(({ isRight, isAfterSolution }) => isRight && !isAfterSolution).length,
    ),
    answers: sum(({ answers }) => answers.length),
    minutes: Math.round((lastMs - progress.startedMs) / 60_000),
    score,
    skippedCompletely: isSkippedCompletely(progress),
    attempt: progress.attempt ?? null,
    questions: learnerAnswers(progress, questions, language),
  };
}
