import type { CourseEntry } from './lesson';

type Entry = Pick<CourseEntry, 'id' | 'isCore' | 'state'>;

/** False if the course has no core path. */
export function isCorePathDone(labs: readonly Entry[]): boolean {
  const core = labs.filter(({ isCore }) => isCore);
  return core.length > 0 && core.every(({ state }) => state === 'done');
}

/**
 * The next lab follows the core path, unless the learner has left that path.
 * @param after the id of the lab that has just ended
 */
export function nextInCourse<Lab extends Entry>(
  labs: readonly Lab[],
  after: string | undefined,
): { readonly lab: Lab | undefined; readonly endsCorePath: boolean } {
  const index = labs.findIndex(({ id }) => id === after);
  const isOnCorePath = labs[index]?.isCore ?? true;
  const open = [...labs.slice(index + 1), ...labs.slice(0, Math.max(0, index))].filter(({ state }) => state !== 'done');
  return {
    lab: open.find(({ isCore }) => isCore && isOnCorePath) ?? open[0],
    endsCorePath: isOnCorePath && isCorePathDone(labs),
  };
}
