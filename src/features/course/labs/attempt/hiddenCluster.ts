import type { Streams } from '../../../../host/terminal/streams';
import { activeLab, clusterHome } from '../../../../storage/locations/clusterPaths';
import { drillLabId } from '../../../../storage/locations/drillFolder';

/** The cluster of a drill stays hidden, also between the tasks of an exam. */
export async function isClusterHidden({ hidesHints }: Streams): Promise<boolean> {
  const lab = activeLab(clusterHome());
  if (hidesHints || lab === drillLabId) return true;
  return lab !== undefined && (await import('./hiddenCause')).labHidesCause();
}
