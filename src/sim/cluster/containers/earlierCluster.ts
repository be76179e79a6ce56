import type { ClusterNode } from '../../model/cluster';
import { projectOf } from '../../model/containers';
import type { ClusterView } from '../../model/turn';
import { ownerProblem } from '../metaProperties';
import type { ContainerProblem } from './connectionProblems';

/** A broker compares the id in its directories with the one in ZooKeeper. */
export function earlierClusterProblem(view: ClusterView, { id }: ClusterNode): ContainerProblem | undefined {
  const { usedDirs, earlierClusterId } = projectOf(view)?.containers.find(({ nodeId }) => nodeId === id) ?? {};
  const dir = usedDirs?.[0];
  if (dir === undefined || earlierClusterId === undefined || hasLostDisk(view, id)) return undefined;
  const message = ownerProblem(dir, { clusterId: earlierClusterId, nodeId: id }, view.clusterId, id) ?? '';
  return {
    message: [
      '{0} {1}',
      ['InconsistentClusterIdException: {0} has the id of an earlier cluster. ZooKeeper needs a volume too.', dir],
      ['To delete the old data: docker compose down -v (in a mounted folder: kafka-lab reset)'],
    ],
    failure: { reason: 'other-owner', message, storedId: id, storedClusterId: earlierClusterId },
  };
}

/** The earlier cluster's data are older than the history, so any loss of the disk has removed them. */
function hasLostDisk(view: ClusterView, id: number): boolean {
  for (const { record } of view.history(['LogDirsLostRecord']))
    if (record.type === 'LogDirsLostRecord' && record.brokerId === id && record.dir === undefined) return true;
  return false;
}
