import { placeShifted } from '../../../../sim/cluster/placement/shiftedPlacer';
import { type PlacementBroker, placeStriped } from '../../../../sim/cluster/placement/stripedPlacer';
import type { Partition } from '../../../../sim/model/cluster';
import { aliveBrokerIds, isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import { SeededRandom } from '../../../../storage/sessions/seededRandom';
import { newPartition } from '../model/smallCluster';
import type { NodePlaces } from './places';

/** So many partitions show each placement that a topic is likely to get. */
const partitionCount = 50;

/** The name of the topic that a producer will create in a cluster without topics. */
export const firstTopic = 'first-topic';

/** The brokers that can get a new replica. KRaft also uses one that is registered, but does not run. */
export function usableBrokers(view: ClusterView, places: NodePlaces): readonly PlacementBroker[] {
  const aliveIds = new Set(aliveBrokerIds(view));
  const { brokersUseKraft } = view.controller.quorum;
  return view
    .nodes()
    .filter((node) => aliveIds.has(node.id) || (brokersUseKraft && isBroker(node) && node.registered))
    .map(({ id }) => ({ id, rack: places.rackOf(id), fenced: !aliveIds.has(id) }));
}

/** The partitions of a topic that does not exist yet, as Kafka would place them. Too few brokers give none. */
export function comingPartitions(
  brokers: readonly PlacementBroker[],
  usesKraft: boolean,
  topic: string,
  replicaCount: number,
): readonly Partition[] {
  const aliveIds = brokers.filter(({ fenced }) => !fenced).map(({ id }) => id);
  if (replicaCount < 1 || replicaCount > brokers.length || aliveIds.length === 0) return [];
  const place = usesKraft ? placeStriped : placeShifted;
  return place(brokers, partitionCount, replicaCount, SeededRandom.fromSeed(7n)).map((replicas) => ({
    ...newPartition(replicas),
    isr: replicas.filter((id) => aliveIds.includes(id)),
    topicKey: -1,
    topic,
  }));
}
