import type { ClusterSession } from '../../storage/sessions/clusterSession';
import { type StoredStep, stepsInOrder, stepsMetaName, stepTotals } from '../../storage/sessions/steps';
import { placeAfter, type StoryPlace, storyCommands } from './story';

/** A command is stored as one step for each of its waits. No command of the story needs more than this. */
const maxStepsPerCommand = 4;

/** Reads the place from the cluster's own commands. So it is also right after a reload, an undo or a typed command. */
export function storyPlaceOf(session: ClusterSession): StoryPlace | undefined {
  const totals = stepTotals(session.view.meta(stepsMetaName));
  if (!totals || totals.count > storyCommands.length * maxStepsPerCommand) return undefined;
  const steps = stepsInOrder(session.store.firstSteps(totals.count).map((json) => JSON.parse(json) as StoredStep));
  return placeAfter(steps.filter(({ words }) => words !== undefined).map(({ words }) => words!.join(' ')));
}
