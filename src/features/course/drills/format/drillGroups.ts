import { hasOldEffect } from '../../../../base/oldEffects';
import type { ClusterView } from '../../../../sim/model/turn';
import { type GroupOverview, groupOverviews, shownGroups } from '../../../common/findings/groups';

/** The groups with the offsets and the lag that count for a drill. */
export function drillGroups(view: ClusterView): readonly GroupOverview[] {
  return hasOldEffect(view, 'drillCountsFailedCommits') ? groupOverviews(view) : shownGroups(view);
}
