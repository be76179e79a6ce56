import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { type CheckResult, evaluateCheck } from '../../../common/checks/check';
import { blocksIn, type Lab, type Scenario, type Step } from '../format/lab';
import type { Sandbox } from './sandbox';

/** The first step whose solution does not work. */
export interface DeadEnd {
  readonly step: Step;
  /** The first check of the step that fails after the solution has run. */
  readonly failedCheckResult: CheckResult;
}

/**
 * The commands that solve a step: those in the step's text (`parts`), then those in its section "Solution".
 * `scenario` is the lab's profile and variant.
 */
export function solutionOf(step: Step, scenario: Scenario): readonly string[] {
  return commandsIn([...step.parts, ...(step.solution ?? [])], scenario);
}

/** All commands of a step: those that run when the step begins (`setup`), then the solution. */
export function setupAndSolution(step: Step, scenario: Scenario): readonly string[] {
  return [...step.setup, ...solutionOf(step, scenario)];
}

/** The commands in the console blocks of these parts of a lab's text, in their order. */
export function commandsIn(parts: Lab['intro'], scenario: Scenario): readonly string[] {
  return blocksIn(parts, scenario).flatMap(({ entries }) => entries.map(({ command }) => command));
}

/** Runs commands in a sandbox (a shell with a scratch folder and a cluster). Ignores their output. */
export async function runAll(sandbox: Sandbox, commands: readonly string[]): Promise<void> {
  for (const command of commands) await sandbox.runSilently(command);
}

/** The first check of a step that fails on the sandbox's cluster. */
export function failedCheck(sandbox: Sandbox, { checks }: Step): CheckResult | undefined {
  return sandbox.read((view) => {
    for (const check of checks) {
      const result = evaluateCheck(view, check);
      if (!result.passed) return result;
    }
    return undefined;
  });
}

/**
 * Runs the solutions of steps on the sandbox's cluster, and returns the first step with a failing check.
 * @param commandsFor returns the commands from the end of the previous step to the end of this one
 */
export async function firstUnsolvableStepIn(
  sandbox: Sandbox,
  steps: readonly Step[],
  commandsFor: (step: Step) => readonly string[],
): Promise<DeadEnd | undefined> {
  for (const step of steps) {
    await runAll(sandbox, commandsFor(step));
    const result = failedCheck(sandbox, step);
    if (result) return { step, failedCheckResult: result };
  }
  return undefined;
}

/**
 * Runs commands and returns those that change something: the cluster, its clock, or a file.
 * @param isNeeded selects further commands
 */
export async function runAndListChanges(
  sandbox: Sandbox,
  solution: readonly string[],
  isNeeded?: (command: string) => boolean,
): Promise<readonly string[]> {
  const changes: string[] = [];
  let before = sandboxFingerprint(sandbox);
  for (const command of solution) {
    await sandbox.runSilently(command);
    const after = sandboxFingerprint(sandbox);
    if (after !== before || writesFile(command) || isNeeded?.(command)) changes.push(command);
    before = after;
  }
  return changes;
}

/** Text that identifies a state of the sandbox's cluster: the time and the whole history. */
export function sandboxFingerprint(sandbox: Sandbox): string {
  return sandbox.read(clusterFingerprint);
}

/** Like `sandboxFingerprint`, for an open cluster. */
export function clusterFingerprint(view: StoredCluster): string {
  return [view.nowMs, ...Array.from(view.past.records(), ({ record }) => JSON.stringify(record))].join('\n');
}

const fileRedirection = / >>? ?([\w.][\w.-]*)/;

export function fileWrittenBy(command: string): string | undefined {
  return fileRedirection.exec(command)?.[1];
}

/** Whether a command redirects its output into a file, with `>` or `>>`. */
export function writesFile(command: string): boolean {
  return fileRedirection.test(command);
}

/** Whether a command writes a file that one of the commands in `readers` uses. */
export function writesFileFor(command: string, readers: readonly string[]): boolean {
  const file = fileWrittenBy(command);
  return file !== undefined && readers.some((reader) => reader.includes(file));
}
