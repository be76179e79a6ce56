import type { Streams } from '../../../../host/terminal/streams';
import { currentActivity } from '../../../common/activity/current';

/** The cluster of a drill stays hidden, also between the tasks of an exam. */
export async function isClusterHidden({ hidesHints }: Streams): Promise<boolean> {
  const { labId, hidesCauses } = currentActivity();
  if (hidesHints || hidesCauses) return true;
  return labId !== undefined && (await import('./hiddenCause')).labHidesCause();
}
