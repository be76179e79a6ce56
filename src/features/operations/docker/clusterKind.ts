import { unlessFailed } from '../../../base/unlessFailed';
import type { clusterKindCodes } from '../../../host/process/dockerNames';
import type { RunningCommand } from '../../../host/terminal/streams';
import { projectMeta } from '../../../sim/model/containers';
import { baseHome, clusterFileIn, clusterHome, currentPaths } from '../../../storage/locations/clusterPaths';
import { withSession } from '../../../storage/sessions/openSessions';
import { pathExists } from '../../../storage/store/clusterFile';

/**
 * Whether the current cluster came from a compose file, or the folder's own cluster behind an active lab or link.
 *
 */
export function clusterKind(command: RunningCommand): keyof typeof clusterKindCodes {
  const paths = () => new Set([currentPaths.path, clusterFileIn(clusterHome()), clusterFileIn(baseHome())]);
  // `paths` fails if the working directory was removed.
  return unlessFailed(() => [...paths()].some((path) => mayBeFromCompose(path, command))) ? 'compose' : 'other';
}

/** A cluster that does not open counts too. The simulated `docker` then reports the error. */
export function mayBeFromCompose(path: string, command: RunningCommand): boolean {
  if (!pathExists(path)) return false;
  return unlessFailed(() => withSession(path, command, ({ view }) => view.meta(projectMeta) !== undefined)) ?? true;
}
