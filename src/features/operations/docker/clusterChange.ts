import { profiles } from '../../../base/profiles/profiles';
import { fixedCommand, type Message } from '../../../base/text/phrase';
import { composeMigrationMessage } from '../../../sim/model/composeFile';
import { projectOf } from '../../../sim/model/containers';
import type { ClusterView } from '../../../sim/model/turn';
import { keepsMetadata, needsNewCluster } from '../../../sim/operations/containers';
import { isMigrating, type PlannedProject } from '../../otherClusters/compose/plannedProject';
import { NotSimulated } from './refusals';

/**
 * Refuses a change that Kafka would make with its data, but that the simulation could make only with a new cluster.
 * @param names the containers that `docker compose up` creates or replaces
 * @param removedNames the containers that it removes first
 * @throws CliRefusal
 */
export function requireSimulatedChange(
  view: ClusterView,
  project: PlannedProject,
  names: readonly string[],
  removedNames: readonly string[],
): void {
  if (mayContinue(view, project, names)) return;
  const staying = projectOf(view)!.containers.filter(({ name }) => !removedNames.includes(name));
  if (!keepsMetadata(staying, project, names)) return;
  if (project.containers.some(isMigrating))
    throw new NotSimulated(['{0} {1}', ['No container was changed.'], composeMigrationMessage]);
  if (!hasUserData(view)) return;
  const change: Message =
    view.profile === profiles[project.profile]
      ? ["kafka-lab cannot change the voters or a node's role in a cluster that has data."]
      : ['kafka-lab cannot change a cluster that has data from {0} to {1}.', view.profile.id, project.profile];
  throw new NotSimulated([
    '{0} {1}',
    ['{0} {1}', ['No container was changed.'], change],
    [
      'To delete the old data: {0} (in a mounted folder: {1})',
      fixedCommand`docker compose down -v`,
      fixedCommand`kafka-lab reset`,
    ],
  ]);
}

/** Whether the present cluster can run the project. */
export function mayContinue(view: ClusterView, project: PlannedProject, names: readonly string[]): boolean {
  return view.profile === profiles[project.profile] && !needsNewCluster(view, project, names);
}

/** Whether the cluster has anything that a new one from the same file would lack. */
export function hasUserData(view: ClusterView): boolean {
  const lists = [view.topics(), view.acls(), view.clientQuotas(), view.scramCredentials(), view.userCreatedZnodes()];
  const brokerNames = ['', ...view.nodes().map(({ id }) => String(id))];
  return lists.some(({ length }) => length > 0) || brokerNames.some((name) => view.configs('broker', name).size > 0);
}
