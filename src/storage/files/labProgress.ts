import {
  array,
  boolean,
  custom,
  finite,
  is,
  literal,
  nullable,
  number,
  object,
  optional,
  picklist,
  pipe,
  string,
} from 'valibot';
import type { ProfileId } from '../../base/profiles/profile';
import { profiles } from '../../base/profiles/profiles';
import { withValues } from '../../base/schemas';
import { unlessFailed } from '../../base/unlessFailed';
import { withFileErrors } from '../../host/files/fileErrors';
import { requireTrusted } from '../../host/files/ownership';
import { replaceText } from '../../host/files/wholeText';
import { join } from '../../host/paths';
import { clusterFileIn, labFolder, startedLabIds } from '../locations/clusterPaths';
import { StateFile } from './stateFile';

export interface GivenAnswer {
  readonly text: string;
  /** For a value, null until the step is done. Only then can the right answer be read from the cluster. */
  readonly isRight: boolean | null;
  /** The learner had seen the step's solution. Version 0.1.0 did not record this. */
  readonly isAfterSolution?: boolean;
}

/** A missed question that `kafka-lab lab review` asks again. */
export interface ReviewCard {
  readonly step: number;
  /** The position among the step's questions, from 0. */
  readonly index: number;
  /** The right answer, if the question asks for a value of the cluster. */
  readonly value?: string | undefined;
  /** Real time. */
  readonly dueMs: number;
  readonly rightInARow: number;
  readonly reviews: number;
}

/** The sums of an attempt at a lab. */
export interface Outcome {
  readonly stepsDone: number;
  /** Skipped and not done later. */
  readonly stepsSkipped: number;
  /** The number of steps whose solution the learner opened. */
  readonly solutions: number;
  /** In percent. Null if it is unknown. */
  readonly score: number | null;
}

/** A learner's progress in a step. Times are real time, ms. */
export interface StepProgress {
  readonly startedMs: number;
  /** Null while the step is not done. */
  readonly doneMs: number | null;
  /** Indices of the hints that were shown. */
  readonly hints: readonly number[];
  /** For each hint about a hidden block: the block's position among those of the step, from 0. */
  readonly blockHints?: readonly number[];
  readonly hasSolution: boolean;
  /** How often the learner went back to the beginning of the step (`kafka-lab lab reset`). */
  readonly resets: number;
  readonly isSkipped?: boolean;
  /** The learner has returned to the beginning of the step since skipping it. */
  readonly isRetried?: boolean;
  /** The step was done before the learner opened its solution or skipped it. Version 0.1.0 did not record this. */
  readonly isDoneAlone?: boolean;
  /** How often the step was checked and was not done. */
  readonly failedChecks: number;
  /**
   * The results of the step's last check: the text of each check, whether it passed (`holds`), and its message
   * (`says`).
   */
  readonly checks: readonly { readonly check: string; readonly holds: boolean; readonly says: string }[];
  /** In the order of the step's questions. */
  readonly answers: readonly GivenAnswer[];
}

/** A learner's progress in a lab. It is stored beside the lab's cluster. Older files lack the optional fields. */
export interface Progress {
  readonly version: 1;
  readonly id: string;
  readonly title: string;
  readonly profile: ProfileId;
  /** The index of the lab's variant, from 0. Variants differ in their set-up commands. */
  readonly variant: number;
  readonly language: string;
  readonly startedMs: number;
  readonly finishedMs: number | null;
  /** The learner had finished the lab before, and began it again. */
  readonly hasFinished?: boolean;
  /** The number of the current step, as in its heading: "## 1. Title". */
  readonly step: number;
  /** The progress in each step. The key is the step's number. */
  readonly steps: Readonly<Record<string, StepProgress>>;
  /** The points for a score of 100%. */
  readonly maxPoints?: number;
  /** 1 for the first start of the lab. */
  readonly attempt?: number | undefined;
  /** The best earlier attempt that the learner finished. */
  readonly earlierOutcome?: Outcome | undefined;
  /** The missed questions of all attempts. */
  readonly review?: readonly ReviewCard[];
}

export function newStep(nowMs: number): StepProgress {
  return {
    startedMs: nowMs,
    doneMs: null,
    hints: [],
    hasSolution: false,
    resets: 0,
    failedChecks: 0,
    checks: [],
    answers: [],
  };
}

export const progressName = 'progress.json';

/** Replaces the progress file atomically. @throws ClusterFileError */
export function writeProgress(path: string, progress: Progress): void {
  withFileErrors(path, 'written', () => replaceText(path, `${JSON.stringify(progress, null, 2)}\n`));
}

const finiteNumber = pipe(number(), finite());

const stepSchema = object({
  startedMs: finiteNumber,
  doneMs: nullable(finiteNumber),
  hints: array(finiteNumber),
  blockHints: optional(array(finiteNumber)),
  hasSolution: boolean(),
  resets: finiteNumber,
  failedChecks: finiteNumber,
  checks: array(object({ check: string(), holds: boolean(), says: string() })),
  answers: array(object({ text: string(), isRight: nullable(boolean()), isAfterSolution: optional(boolean()) })),
  isSkipped: optional(boolean()),
  isRetried: optional(boolean()),
  isDoneAlone: optional(boolean()),
});

const cardSchema = object({
  step: finiteNumber,
  index: finiteNumber,
  value: optional(string()),
  dueMs: finiteNumber,
  rightInARow: finiteNumber,
  reviews: finiteNumber,
});

const outcomeSchema = object({
  stepsDone: finiteNumber,
  stepsSkipped: finiteNumber,
  solutions: finiteNumber,
  score: nullable(finiteNumber),
});

const progressSchema = object({
  version: literal(1),
  id: string(),
  title: string(),
  profile: picklist(Object.keys(profiles)),
  variant: finiteNumber,
  language: string(),
  startedMs: finiteNumber,
  finishedMs: nullable(finiteNumber),
  hasFinished: optional(boolean()),
  maxPoints: optional(finiteNumber),
  attempt: optional(finiteNumber),
  earlierOutcome: optional(outcomeSchema),
  review: optional(array(cardSchema)),
  step: finiteNumber,
  steps: withValues(stepSchema),
});

/** Validates parsed JSON from an untrusted source. Undefined if it is not a valid Progress. */
export function parseProgress(value: unknown): Progress | undefined {
  return is(progressSchema, value) ? (value as Progress) : undefined;
}

/**
 * The progress in a lab of the learner whose own cluster is in `home`. Undefined if the lab was not started.
 * @throws ClusterFileError if another user may have written the lab's files, or may change them
 */
export function progressOfLab(home: string, id: string): Progress | undefined {
  const folder = labFolder(home, id);
  requireTrusted(clusterFileIn(folder), home);
  return progressIn(folder);
}

/** The progress that is stored in a lab's folder. Undefined if there is none, or if it is damaged. */
export function progressIn(folder: string): Progress | undefined {
  return unlessFailed(() => progressFileIn(folder).state);
}

/** @throws ClusterFileError */
export function progressFileIn(folder: string): StateFile<Progress> {
  return new StateFile(
    join(folder, progressName),
    custom<Progress>((value) => is(progressSchema, value)),
  );
}

/** The real time at which the learner last began or finished a step, ms. */
function lastWorkMs({ startedMs, steps }: Progress): number {
  return Math.max(startedMs, ...Object.values(steps).map((step) => step.doneMs ?? step.startedMs));
}

/** The progress in the lab that the learner has worked on last. */
export function latestLab(home: string): Progress | undefined {
  return startedLabIds(home)
    .flatMap((id) => unlessFailed(() => progressOfLab(home, id)) ?? [])
    .sort((one, other) => lastWorkMs(other) - lastWorkMs(one))[0];
}
