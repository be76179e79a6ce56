import type { ClusterSession } from '../../storage/sessions/clusterSession';
import {
  type StoredStretch,
  stretchesInOrder,
  stretchesMetaName,
  stretchTotals,
} from '../../storage/sessions/stretches';
import type { OwnCluster } from './lesson';
import { detourLength, placeAfter, storyCommands } from './story';

/** A command is stored as one stretch for each of its waits. No command of the story needs more than this. */
const maxStretchesPerCommand = 4;

/** Reads the place from the cluster's own commands. So it is also right after a reload, an undo or a typed command. */
export function storyPlaceOf(session: ClusterSession): Pick<OwnCluster, 'story' | 'detourLength'> | undefined {
  const totals = stretchTotals(session.view.meta(stretchesMetaName));
  if (!totals || totals.count > storyCommands.length * maxStretchesPerCommand) return undefined;
  const stretches = stretchesInOrder(
    session.store.firstStretches(totals.count).map((json) => JSON.parse(json) as StoredStretch),
  );
  const commands = stretches.filter(({ words }) => words !== undefined).map(({ words }) => words!.join(' '));
  return { story: placeAfter(commands), detourLength: detourLength(commands) };
}
