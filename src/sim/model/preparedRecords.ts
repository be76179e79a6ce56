import type { ClusterState } from './clusterState';

/**
 * The row of `meta` with the parts of the history that a lab has written in place of the learner, as JSON. Undo does
 * not go back behind its last change.
 */
export const preparedMeta = 'prepared';

/** Offsets of the history. `end` is exclusive. */
export type PreparedRange = readonly [first: number, end: number];

export function preparedRanges(view: Pick<ClusterState, 'meta'>): readonly PreparedRange[] {
  return JSON.parse(view.meta(preparedMeta) ?? '[]') as PreparedRange[];
}
