import { addressObstacle, linkObstacle } from '../../../src/features/common/obstacles/linkObstacles';
import {
  nodeObstacle,
  voterListObstacle,
  zooKeeperObstacle,
} from '../../../src/features/common/obstacles/nodeObstacles';
import type { ObstacleKind } from '../../../src/features/common/obstacles/obstacle';
import { fetchObstacle } from '../../../src/features/common/obstacles/replicaObstacles';
import { findPartition } from '../../../src/sim/model/findPartition';
import { Reachability } from '../../../src/sim/story/reachability';
import type { Probe } from './probe';

/** The kinds of obstacles that the nodes, the links and the judged partition have now. */
export function obstacleKindsOf(cluster: Probe): readonly ObstacleKind[] {
  return cluster.read((view) => {
    const partition = findPartition(view, cluster.partition);
    const reachability = new Reachability(view);
    const outside = partition?.replicas.filter((id) => !partition.isr.includes(id)) ?? [];
    const obstacles = [
      zooKeeperObstacle(view),
      voterListObstacle(view),
      ...view.nodes().map(({ id }) => nodeObstacle(view, id)),
      ...outside.map((id) => nodeObstacle(view, id) ?? fetchObstacle(view, partition!, id)),
      ...[...view.cuts(), ...view.delays()].map((fault) => linkObstacle(view, fault)),
      ...reachability.brokers.map((broker) => addressObstacle(reachability, 'here', broker)),
    ];
    return obstacles.filter((obstacle) => obstacle !== undefined).map(({ kind }) => kind);
  });
}
