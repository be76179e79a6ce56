import { placeShifted } from '../../../sim/cluster/placement/shiftedPlacer';
import { placeStriped } from '../../../sim/cluster/placement/stripedPlacer';
import type { Partition } from '../../../sim/model/cluster';
import { aliveBrokerIds } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { SeededRandom } from '../../../storage/sessions/seededRandom';
import { newPartition } from '../model/smallCluster';
import type { Places } from './places';

/** So many partitions show each placement that a topic is likely to get. */
const partitionCount = 50;

/** The partitions of a topic that does not exist yet, as Kafka would place them. Too few brokers give none. */
export function comingPartitions(
  view: ClusterView,
  places: Places,
  topic: string,
  replicaCount: number,
): readonly Partition[] {
  const brokers = [...aliveBrokerIds(view)].map((id) => ({ id, rack: places.rackOf(id), fenced: false }));
  if (replicaCount < 1 || replicaCount > brokers.length) return [];
  const place = view.controller.quorum.brokersUseKraft ? placeStriped : placeShifted;
  const assignments = place(brokers, partitionCount, replicaCount, SeededRandom.fromSeed(7n));
  return assignments.map((replicas) => ({ ...newPartition(replicas), topicKey: -1, topic }));
}
