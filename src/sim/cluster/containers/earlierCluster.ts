import { fixedCommand, type Message } from '../../../base/text/phrase';
import type { ClusterNode } from '../../model/cluster';
import { projectOf } from '../../model/containers';
import { allDirsOf } from '../../model/logDirs';
import type { ClusterView } from '../../model/turn';
import { isZooKeeperEmptied, zooKeeperOutage } from '../../model/zooKeeperState';
import { metaPropertiesOf, ownerProblem } from '../metaProperties';
import { newClusterId } from '../zookeeper/dataLoss';
import type { ContainerProblem } from './connectionProblems';

/** A broker compares the id in its directories with the one in ZooKeeper, as soon as ZooKeeper answers. */
export function earlierClusterProblem(view: ClusterView, broker: ClusterNode): ContainerProblem | undefined {
  if (zooKeeperOutage(view)) return undefined;
  if (isZooKeeperEmptied(view)) return lostClusterProblem(view, broker);
  const { id } = broker;
  const { usedDirs, earlierClusterId } = projectOf(view)?.containers.find(({ nodeId }) => nodeId === id) ?? {};
  const dir = usedDirs?.[0];
  if (dir === undefined || earlierClusterId === undefined || hasLostDisk(view, id)) return undefined;
  const message = ownerProblem(dir, { clusterId: earlierClusterId, nodeId: id }, view.clusterId, id) ?? '';
  return {
    message: [
      '{0} {1}',
      ['InconsistentClusterIdException: {0} has the id of an earlier cluster. ZooKeeper needs a volume too.', dir],
      [
        'To delete the old data: {0} (in a mounted folder: {1})',
        fixedCommand`docker compose down -v`,
        fixedCommand`kafka-lab reset`,
      ],
    ],
    failure: { reason: 'other-owner', message, storedId: id, storedClusterId: earlierClusterId },
  };
}

function lostClusterProblem(view: ClusterView, broker: ClusterNode): ContainerProblem {
  const { id } = broker;
  const { clusterId } = view;
  const advice: Message = projectOf(view)
    ? [
        'To delete the old data: {0} (in a mounted folder: {1})',
        fixedCommand`docker compose down -v`,
        fixedCommand`kafka-lab reset`,
      ]
    : [
        'For a new cluster, kill all brokers and run kafka-server-start with empty log.dirs, or: {0}',
        fixedCommand`kafka-lab reset`,
      ];
  const dir = allDirsOf(broker).find((each) => metaPropertiesOf(view, each, broker));
  if (dir === undefined)
    return {
      message: [
        '{0} {1}',
        ['it would begin a second cluster in the emptied ZooKeeper, and kafka-lab simulates only one.'],
        advice,
      ],
    };
  const message = ownerProblem(dir, { clusterId, nodeId: id }, newClusterId(view), id) ?? '';
  return {
    message: [
      '{0} {1}',
      ['InconsistentClusterIdException: {0} has the id of the cluster that ZooKeeper has lost.', dir],
      advice,
    ],
    failure: { reason: 'other-owner', message, storedId: id, storedClusterId: clusterId },
  };
}

/** The earlier cluster's data are older than the history, so any loss of the disk has removed them. */
function hasLostDisk(view: ClusterView, id: number): boolean {
  for (const { record } of view.history(['LogDirsLostRecord']))
    if (record.type === 'LogDirsLostRecord' && record.brokerId === id && record.dir === undefined) return true;
  return false;
}
