import type { Message } from '../../base/text/phrase';
import { TranslatedCommandError } from '../../base/text/translatedCommandError';
import { setBudgetLookUp, type WorkBudget } from '../../base/workBudget';
import { currentHost } from '../host';
import { currentCommand, innerCommandState, runWithState } from './commandState';

/** What the replay of a link or of a hand-in's drill may use. */
export const replayLimits = {
  steps: 20_000_000,
  /** A drill with many commands may use this much for each. A long wait needs about half of it. */
  stepsPerMove: 100_000,
  /** A link's last resort, for work that no step counts. A hand-in has none, so that a busy computer grades it. */
  realSeconds: 120,
} as const;

const stepsBetweenClockReads = 10_000;

/** Limits the commands of a stranger. It counts their work, so the result is the same on every computer. */
export class ReplayBudget implements WorkBudget {
  /** The first limit that the commands have exceeded. */
  exceededLimit: Message | undefined;
  private steps = 0;
  private stepsAtClockRead = 0;
  private readonly untilMs: number;

  constructor(
    private readonly wallClock: () => number,
    private readonly maxSteps: number = replayLimits.steps,
  ) {
    this.untilMs = wallClock() + replayLimits.realSeconds * 1000;
  }

  add(steps: number): void {
    this.steps += steps;
    if (this.steps > this.maxSteps)
      this.exceededLimit ??= ['its commands need more than {0} steps of calculation', this.maxSteps];
    if (this.steps - this.stepsAtClockRead < stepsBetweenClockReads) return;
    this.stepsAtClockRead = this.steps;
    if (this.wallClock() > this.untilMs)
      this.exceededLimit ??= ['its commands need more than {0} s', replayLimits.realSeconds];
  }

  spend(steps: number): void {
    this.add(steps);
    if (this.exceededLimit) throw new TranslatedCommandError(this.exceededLimit);
  }
}

/** A budget for the commands that have it in their state. */
export function newWorkBudget(wallClock: () => number, maxSteps?: number): ReplayBudget {
  setBudgetLookUp(() => currentHost().processes.innerCommand()?.workBudget);
  return new ReplayBudget(wallClock, maxSteps);
}

/**
 * Runs the replay of a drill, whose commands share one new budget. It has no limit of real time.
 * @throws TranslatedCommandError if they exceed it, also if the action ignores the failure of a command
 */
export async function withWorkBudget<T>(moveCount: number, action: () => Promise<T>): Promise<T> {
  const maxSteps = Math.max(replayLimits.steps, moveCount * replayLimits.stepsPerMove);
  const workBudget = newWorkBudget(/* a clock that stands still */ () => 0, maxSteps);
  const { folder, environment, ownsProcess } = currentCommand();
  const state = { ...innerCommandState({ folder, environment, ownsProcess }), workBudget };
  const result = await runWithState(state, action);
  workBudget.spend(0);
  return result;
}
