import type { StoredCluster } from '../model/storedCluster';
import { judge, type Verdict } from './checks/check';
import { blocksIn, type Lab, type Setting, type Step } from './lab';
import type { Stage } from './stage';

/** The first step whose solution does not work, and a check that fails then. */
export interface DeadEnd {
  readonly step: Step;
  readonly verdict: Verdict;
}

/** The commands of a step's solution, in their order. */
export function solutionOf(step: Step, setting: Setting): readonly string[] {
  return commandsIn([...step.parts, ...(step.solution ?? [])], setting);
}

/** All commands of a step, for a learner who follows the solution. */
export function wayThrough(step: Step, setting: Setting): readonly string[] {
  return [...step.setup, ...solutionOf(step, setting)];
}

/** The commands of parts, in their order. */
export function commandsIn(parts: Lab['intro'], setting: Setting): readonly string[] {
  return blocksIn(parts, setting).flatMap(({ entries }) => entries.map(({ command }) => command));
}

/** Runs commands on a stage, and ignores their output. */
export async function act(stage: Stage, commands: readonly string[]): Promise<void> {
  for (const command of commands) await stage.act(command);
}

/** The first check of a step that does not hold on the stage's cluster. */
export function failedCheck(stage: Stage, { checks }: Step): Verdict | undefined {
  return stage.read((view) => {
    for (const check of checks) {
      const verdict = judge(view, check);
      if (!verdict.holds) return verdict;
    }
    return undefined;
  });
}

/**
 * Plays the solutions of steps on the stage's cluster, and returns the first one that fails.
 * @param wayOf returns the commands from the end of the previous step to the end of this one
 */
export async function deadEndIn(
  stage: Stage,
  steps: readonly Step[],
  wayOf: (step: Step) => readonly string[],
): Promise<DeadEnd | undefined> {
  for (const step of steps) {
    await act(stage, wayOf(step));
    const verdict = failedCheck(stage, step);
    if (verdict) return { step, verdict };
  }
  return undefined;
}

/** Runs commands and returns those that change something: the cluster, its clock, or a file. */
export async function actAndSift(stage: Stage, solution: readonly string[]): Promise<readonly string[]> {
  const changing: string[] = [];
  let before = traceOf(stage);
  for (const command of solution) {
    await stage.act(command);
    const after = traceOf(stage);
    if (after !== before || / > ?[\w.]/.test(command)) changing.push(command);
    before = after;
  }
  return changing;
}

/** Text that identifies a state of the stage's cluster: the time and the whole history. */
export function traceOf(stage: Stage): string {
  return stage.read(traceIn);
}

/** The same for an open cluster. */
export function traceIn(view: StoredCluster): string {
  return [view.nowMs, ...Array.from(view.past.records(), ({ record }) => JSON.stringify(record))].join('\n');
}

/** Whether a command writes a file that one of the other commands names. */
export function writesFileFor(command: string, readers: readonly string[]): boolean {
  const file = / > ?([\w.-]+)/.exec(command)?.[1];
  return file !== undefined && readers.some((reader) => reader.includes(file));
}
