import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isConditionMet } from '../../../common/checks/check';
import type { Hint, Step } from '../format/lab';

function applies(view: StoredCluster, { condition }: Hint): boolean {
  return condition === undefined || isConditionMet(view, condition);
}

/**
 * Index of the first hint of a step that applies and was not shown yet; -1 if there is none.
 * @param shown the indices of the hints that were shown
 * @param onlyAboutMistakes only hints that have `triggerCommands`, the commands that cause the mistake
 */
export function nextHint(
  view: StoredCluster,
  { hints }: Step,
  shown: readonly number[],
  onlyAboutMistakes: boolean,
): number {
  return hints.findIndex(
    (hint, index) =>
      !shown.includes(index) && (!onlyAboutMistakes || hint.triggerCommands.length > 0) && applies(view, hint),
  );
}

/** The latest of the hints that were shown and still apply; undefined if there is none. */
export function earlierHint(view: StoredCluster, { hints }: Step, shown: readonly number[]): Hint | undefined {
  return [...shown]
    .reverse()
    .flatMap((index) => hints[index] ?? [])
    .find((hint) => applies(view, hint));
}
