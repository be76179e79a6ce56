import type { ScriptStep } from './scriptSteps';
import { advanceCommand } from './shellLines';
import type { Story } from './story/story';

/** The search for needless pauses runs about this many commands, in at most `maxTrials` runs. */
const maxTriedCommands = 2000;
const maxTrials = 60;

/** Runs an action on a new cluster. Undefined unless that ends with the user's cluster. */
export type Trial = <T>(action: (story: Story) => Promise<T>) => Promise<T | undefined>;

function pauseCommands({ pauseMs }: ScriptStep): readonly string[] {
  return pauseMs > 0 ? [advanceCommand(pauseMs)] : [];
}

export function commandsOf(steps: readonly ScriptStep[]): readonly string[] {
  return steps.flatMap((step) => [...pauseCommands(step), ...(step.command === undefined ? [] : [step.command])]);
}

/** Runs a step, and returns the outline of the cluster before its command and after it. */
async function outlineOf(story: Story, step: ScriptStep): Promise<string> {
  for (const pause of pauseCommands(step)) await story.play(pause);
  const before = story.outline;
  if (step.command !== undefined) await story.play(step.command);
  return before + story.outline;
}

/**
 * Runs the steps with all pauses. A typed command has also taken real time, which a simulated clock lacks. So a pause
 * grows until the next command begins no earlier than it did.
 */
async function typedStory(story: Story, all: readonly ScriptStep[]) {
  const steps: ScriptStep[] = [];
  const outlines: string[] = [];
  for (const step of all) {
    steps.push({ ...step, pauseMs: Math.max(step.pauseMs, step.startMs - story.elapsedMs) });
    outlines.push(await outlineOf(story, steps.at(-1)!));
  }
  return { steps, outlines };
}

/**
 * The steps with as few pauses as a limited search finds, in whole seconds if possible. Each command must find and
 * leave the same cluster as with all pauses. So the wait for a failover stays, although the end may not need it.
 */
export async function withNeededPauses(all: readonly ScriptStep[], trial: Trial): Promise<readonly ScriptStep[]> {
  const without = (steps: readonly ScriptStep[], dropped: readonly number[]) =>
    steps.map((step, at) => (dropped.includes(at) ? { ...step, pauseMs: 0 } : step));
  const hasPauses = all.some(({ pauseMs }) => pauseMs > 0);
  const typed = hasPauses ? await trial((story) => typedStory(story, all)) : undefined;
  if (!typed) return without(all, [...all.keys()]);
  const tellsSameStory = (steps: readonly ScriptStep[]) =>
    trial(async (story) => {
      for (const [at, step] of steps.entries()) if ((await outlineOf(story, step)) !== typed.outlines[at]) return false;
      return true;
    });
  let steps: readonly ScriptStep[] = typed.steps;
  const pauses = [...steps.keys()].filter((at) => steps[at]!.pauseMs > 0);
  const halvesOf = (group: readonly number[]) =>
    group.length < 2 ? [] : [group.slice(0, group.length >> 1), group.slice(group.length >> 1)];
  const groups: (readonly number[])[] = [pauses];
  for (let left = Math.min(maxTrials, maxTriedCommands / all.length); left > 0 && groups[0]; left--) {
    const group = groups.shift()!;
    if (await tellsSameStory(without(steps, group))) steps = without(steps, group);
    else groups.push(...halvesOf(group));
  }
  const rounded = steps.map((step) => ({ ...step, pauseMs: Math.ceil(step.pauseMs / 1000) * 1000 }));
  return steps.every(({ pauseMs }) => pauseMs % 1000 === 0) || (await tellsSameStory(rounded)) ? rounded : steps;
}
