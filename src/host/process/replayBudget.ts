import type { Message } from '../../base/text/phrase';
import { TranslatedCommandError } from '../../base/text/translatedCommandError';
import { setBudgetLookUp, type WorkBudget } from '../../base/workBudget';
import { currentHost } from '../host';
import { currentCommand, innerInvocation, runWithInvocation } from './commandState';

/** What the replay of a link or of a hand-in's drill may use. */
export const replayLimits = {
  units: 20_000_000,
  /** A drill with many commands may use this much for each. A long wait needs about half of it. */
  unitsPerMove: 100_000,
  /** A link's last resort, for work that no unit counts. A hand-in has none, so that a busy computer grades it. */
  realSeconds: 120,
} as const;

const unitsBetweenClockReads = 10_000;

/** Limits the commands of a stranger. It counts their work, so the result is the same on every computer. */
export class ReplayBudget implements WorkBudget {
  exceededLimit: Message | undefined;
  private units = 0;
  private unitsAtClockRead = 0;
  private readonly untilMs: number;

  constructor(
    private readonly wallClock: () => number,
    private readonly maxUnits: number = replayLimits.units,
  ) {
    this.untilMs = wallClock() + replayLimits.realSeconds * 1000;
  }

  add(units: number): void {
    this.units += units;
    if (this.units > this.maxUnits)
      this.exceededLimit ??= ['its commands need more than {0} steps of calculation', this.maxUnits];
    if (this.units - this.unitsAtClockRead < unitsBetweenClockReads) return;
    this.unitsAtClockRead = this.units;
    if (this.wallClock() > this.untilMs)
      this.exceededLimit ??= ['its commands need more than {0} s', replayLimits.realSeconds];
  }

  spend(units: number): void {
    this.add(units);
    if (this.exceededLimit) throw new TranslatedCommandError(this.exceededLimit);
  }
}

/** From now on, each command counts its work if its state has a budget. */
export function useBudgets(): void {
  setBudgetLookUp(() => currentHost().processes.innerCommand()?.workBudget);
}

/** A budget for the commands that have it in their state. */
export function newWorkBudget(wallClock: () => number, maxUnits?: number): ReplayBudget {
  useBudgets();
  return new ReplayBudget(wallClock, maxUnits);
}

/**
 * Runs the replay of a drill, whose commands share one new budget. It has no limit of real time.
 * @throws TranslatedCommandError if they exceed it, also if the action ignores the failure of a command
 */
export async function withWorkBudget<T>(moveCount: number, action: () => Promise<T>): Promise<T> {
  const maxUnits = Math.max(replayLimits.units, moveCount * replayLimits.unitsPerMove);
  const workBudget = newWorkBudget(/* a clock that stands still */ () => 0, maxUnits);
  const { folder, environment, ownsProcess } = currentCommand();
  const state = { ...innerInvocation({ folder, environment, ownsProcess }), workBudget };
  const result = await runWithInvocation(state, action);
  workBudget.spend(0);
  return result;
}
