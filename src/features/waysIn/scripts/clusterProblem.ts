import type { Phrase } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import type { RunningCommand } from '../../../host/terminal/streams';
import { containersOf } from '../../../sim/model/containers';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { currentPaths } from '../../../storage/locations/clusterPaths';
import { withSession } from '../../../storage/sessions/openSessions';
import { noChange } from '../../views/description/forecast';
import { descriptionOf } from '../../views/description/headline';

/** Undefined if the current command has no cluster, as a script may at any moment. */
export function fromCurrentCluster<T>(command: RunningCommand, read: (view: StoredCluster) => T): T | undefined {
  return unlessFailed(() => withSession(currentPaths.path, command, (session) => session.read(read)));
}

/** The first line of `explain`, if the current command's cluster has a problem. */
export function currentClusterProblem(command: RunningCommand): Phrase | undefined {
  return fromCurrentCluster(command, clusterProblemOf);
}

/** Docker succeeds although a container exits at once, so a script meets only the errors that follow from that. */
export function clusterProblemOf(view: StoredCluster): Phrase | undefined {
  const { tone, text } = descriptionOf(view, noChange).headline;
  const failed = containersOf(view).find(({ exit }) => exit !== undefined && exit.code !== 0);
  if (!failed) return tone === 'good' ? undefined : text;
  const exit: Phrase = ['The container {0} has exited: {1}', failed.name, failed.exit!.reason];
  return tone === 'good' ? exit : ['{0} {1}', text, exit];
}
