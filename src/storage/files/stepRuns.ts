import { jsonValueOf } from '../../base/schemas';
import { unlessFailed } from '../../base/unlessFailed';
import { keepAndReport } from '../../host/files/damagedFiles';
import { withFileErrors } from '../../host/files/fileErrors';
import { requireTrusted } from '../../host/files/ownership';
import { waitForLock } from '../../host/files/processLock';
import { replaceText } from '../../host/files/wholeText';
import { fileSystem } from '../../host/host';
import { join } from '../../host/paths';
import { clusterFileIn, labFolder } from '../locations/clusterPaths';

// A command that only reads leaves nothing in the cluster. So a lab's folder has a list of the commands that the
// learner has run in the current step.

export interface StepRun {
  /** The command line, without passwords. */
  readonly words: readonly string[];
  /** Its exit code says so. */
  readonly hasFailed: boolean;
  /** What went wrong, also if the exit code is 0. Two runs with the same kind of trouble have the same text. */
  readonly problem?: string | undefined;
  /** The prompt has called the line with this command wrong. */
  readonly isRejected?: true;
  readonly repair?: Repair | undefined;
}

/** What the prompt has advised after a rejected run. */
export interface Repair {
  readonly command: string;
  /** The state of the cluster to which it applies. */
  readonly position: string;
}

const maxRuns = 200;

/** The name of the list's file in a lab's folder. */
export const stepRunsName = 'step-runs.json';

const fileIn = (folder: string): string => join(folder, stepRunsName);

/** The runs in the current step of the lab in `folder`. Undefined if they are not collected, or cannot be read. */
export function stepRunsIn(folder: string): readonly StepRun[] | undefined {
  if (!fileSystem().exists(fileIn(folder))) return undefined;
  const runs = jsonValueOf(withFileErrors(fileIn(folder), 'read', () => fileSystem().readText(fileIn(folder))));
  if (!Array.isArray(runs) || !runs.every((run) => Array.isArray(run?.words))) return undefined;
  // Earlier releases stored only `hasFailed`.
  return runs.map((run: StepRun) => (run.hasFailed ? { problem: 'exit', ...run } : run));
}

/** Begins an empty list. A damaged list is kept, and a user's own file of that name stays. @throws ClusterFileError */
export function resetStepRuns(folder: string): void {
  const path = fileIn(folder);
  if (fileSystem().exists(path) && !stepRunsIn(folder)) {
    if (!/^(?:\[\{"words"|\[?\0*$)/.test(withFileErrors(path, 'read', () => fileSystem().readText(path)))) return;
    keepAndReport(path);
  }
  withFileErrors(path, 'written', () => whileLocked(path, () => replaceText(path, '[]')));
}

/** Adds a run if the lab collects them. A full list begins again, because half of it could show only a failure. */
export function addStepRun(home: string, labId: string, run: StepRun): void {
  const folder = labFolder(home, labId);
  if (!fileSystem().exists(fileIn(folder))) return;
  requireTrusted(clusterFileIn(folder), home);
  whileLocked(fileIn(folder), () => {
    const runs = stepRunsIn(folder);
    if (runs) replaceText(fileIn(folder), JSON.stringify(runs.length >= maxRuns ? [] : [...runs, run]));
  });
}

/** Marks the runs from this position on as rejected. */
export function rejectStepRuns(folder: string, first: number, repair?: Repair): void {
  whileLocked(fileIn(folder), () => {
    const runs = stepRunsIn(folder)?.map((run, at) => (at < first ? run : { ...run, isRejected: true, repair }));
    if (runs && runs.length > first) replaceText(fileIn(folder), JSON.stringify(runs));
  });
}

/** Call it when the learner has repaired a mistake in a way that leaves no trace in the cluster. */
export function forgetRepairs(folder: string): void {
  whileLocked(fileIn(folder), () => {
    const runs = stepRunsIn(folder)?.map(({ repair: _, ...run }) => run);
    if (runs) replaceText(fileIn(folder), JSON.stringify(runs));
  });
}

const lockWaitMs = 3000;

/**
 * The commands of a pipe end at the same time, and each changes the list. Without the lock, `change` runs anyway: a
 * suspended command or a folder without symbolic links must not stop the lab.
 */
function whileLocked(path: string, change: () => void): void {
  const lock = unlessFailed(() => waitForLock(`${path}.lock`, lockWaitMs));
  try {
    change();
  } finally {
    lock?.release();
  }
}
