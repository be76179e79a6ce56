import { currentActivity } from './current';

/**
 * What kafka-lab knows about a cluster, although an operator could not see it.
 * - `report`: what a command has changed. In a lesson, the learner predicts or finds that.
 * - `causes`: the faults, and whatever depends on them, such as a hint, a warning or an offered repair.
 */
export type Insight = 'report' | 'causes';

/** Each printer asks this before it adds an insight to the output of a command. */
export function mayShow(insight: Insight): boolean {
  const activity = currentActivity();
  if (activity.hidesCauses || activity.closedViews) return false;
  return insight === 'causes' || (activity.clusterId === undefined && !activity.assessment?.());
}
