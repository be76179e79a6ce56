import { offsetsTopic } from '../../../../sim/model/topicNames';
import { type RecordPlace, usesKraft } from '../model/shape';
import { newPartition } from '../model/smallCluster';
import { comingPartitions } from './comingTopics';
import { healthyCondition } from './condition';
import type { NodePlaces } from './places';
import { type Settings, type ShapeGroup, ShapeSurvey } from './survey';

/** Partitions of one topic that stay alike under every change. */
export interface PartitionSet {
  readonly topic: string;
  readonly names: readonly string[];
  /** False for `__consumer_offsets` if it counts only because groups need it. */
  readonly isAsked: boolean;
  readonly exists: boolean;
  readonly settings: Settings;
  readonly replicaCount: number;
  /** That of the first partition. If it is missing, each placement counts that Kafka is likely to choose. */
  readonly placement?: { readonly replicas: readonly number[]; readonly leader: number } | undefined;
  readonly record?: RecordPlace | undefined;
}

/** A copy of the cluster without its present faults. An advice is tried on it. */
export interface Blueprint extends Pick<NodePlaces, 'combinedIds' | 'separateIds' | 'hasRacks'> {
  readonly brokerIds: readonly number[];
  readonly racksById: ReadonlyMap<number, string>;
  readonly sets: readonly PartitionSet[];
}

/** Sets of any number of topics that give the same answers. */
export interface SurveyedSets {
  readonly sets: PartitionSet[];
  readonly groups: readonly ShapeGroup[];
}

/** The shapes of a blueprint, from the same survey that reads a cluster. */
export function surveyBlueprint(blueprint: Blueprint): readonly SurveyedSets[] {
  const { brokerIds, racksById, sets } = blueprint;
  const places: NodePlaces = { ...blueprint, rackOf: (id) => racksById.get(id) ?? null };
  const brokers = brokerIds.map((id) => ({ id, rack: places.rackOf(id), fenced: false }));
  const groupsOf = ({ topic, settings, replicaCount, placement, record }: PartitionSet): readonly ShapeGroup[] => {
    const survey = new ShapeSurvey(places, healthyCondition(usesKraft(settings) ? [] : brokerIds, record));
    const partitions = placement
      ? [{ ...newPartition(placement.replicas), leader: placement.leader }]
      : comingPartitions(brokers, usesKraft(settings), topic, replicaCount);
    const repaired = { ...settings, isQuorumDown: false };
    for (const partition of partitions) survey.add(partition, topic, () => repaired);
    return survey.groups;
  };
  const byPlacement = new Map<string, SurveyedSets>();
  const byShapes = new Map<string, SurveyedSets>();
  for (const set of sets) {
    const role = [set.isAsked, set.topic === offsetsTopic];
    const placementKey = JSON.stringify([role, set.settings, set.replicaCount, set.placement, set.record]);
    if (!byPlacement.has(placementKey)) {
      const groups = groupsOf(set);
      const shapesKey = JSON.stringify([role, groups.map(({ shape }) => shape)]);
      if (!byShapes.has(shapesKey)) byShapes.set(shapesKey, { sets: [], groups });
      byPlacement.set(placementKey, byShapes.get(shapesKey)!);
    }
    byPlacement.get(placementKey)!.sets.push(set);
  }
  return [...byShapes.values()];
}
