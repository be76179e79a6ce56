import { byRules } from '../../../../base/orderedRules';
import { profiles } from '../../../../base/profiles/profiles';
import { groupBy } from '../../../../base/protocol/perTopic';
import type { Partition } from '../../../../sim/model/cluster';
import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import { minIsrForWrites } from '../../../../sim/rules/writes';
import { type Member, maxSpareControllers, type Shape } from '../model/shape';
import type { Condition } from './condition';
import type { NodePlaces } from './places';

export interface ShapeGroup {
  readonly shape: Shape;
  readonly settings: Settings;
  /** Such as "orders-0". */
  readonly names: string[];
  /** The topic of the first partition, and the ids of its members. */
  readonly topic: string;
  readonly brokerIds: readonly number[];
}

export type Settings = Omit<Shape, 'members' | 'hasExactOrder' | 'leaderPosition' | 'controllerPosition'>;

/** Sorts partitions by their shape. */
export class ShapeSurvey {
  private readonly groupsByShape = new Map<string, ShapeGroup>();

  constructor(
    private readonly places: NodePlaces,
    private readonly condition: Condition,
  ) {}

  get groups(): readonly ShapeGroup[] {
    return [...this.groupsByShape.values()];
  }

  /** Returns the partition's groups. It has several if its brokers have different settings. */
  add(partition: Partition, name: string, settingsOf: (brokerId: number) => Settings): readonly ShapeGroup[] {
    const { reader, hasClusterTrouble, fixedControllerId } = this.condition;
    const { leader, isr, addingReplicas } = partition;
    const replicas = partition.replicas.filter((id) => isr.includes(id) || !addingReplicas.includes(id));
    const allSettings = [...new Set(replicas.map(settingsOf))];
    const hasTrouble = hasClusterTrouble || replicas.some((id) => reader.troubleOf(partition, id, [], true));
    const hasExactOrder = hasTrouble || leader !== replicas[0];
    const followers = replicas.filter((id) => id !== leader);
    const ordered = hasExactOrder ? replicas : [leader, ...this.sorted(followers, leader)];
    const voters = this.sorted(
      this.places.combinedIds.filter((id) => !replicas.includes(id)),
      ordered[0]!,
    );
    const separate = this.sorted(this.places.separateIds, ordered[0]!);
    const spare = this.spareControllers(replicas);
    const brokerIds = [...ordered, ...voters, ...spare, ...this.brokersWithOtherCuts(replicas, spare), ...separate];
    const leaderPosition = brokerIds.indexOf(partition.leader);
    const controllerPosition = fixedControllerId === undefined ? undefined : brokerIds.indexOf(fixedControllerId);
    const plainMembers = this.membersOf(partition, brokerIds, replicas, settingsOf(ordered[0]!));
    return allSettings.map((settings) => {
      const minIsr = minIsrForWrites(
        settings.minInsyncReplicas,
        replicas.length,
        profiles[settings.profile].strictMinIsr,
      );
      // If a healthy partition takes writes, a new record is at least as easy to lose as the present ones.
      const needsRecords = isIsrTooSmall(replicas, minIsr) || plainMembers.some(({ trouble }) => trouble);
      const records = needsRecords
        ? reader.recordPlaces(partition, brokerIds.slice(0, replicas.length), settings.acks)
        : undefined;
      const members = records
        ? plainMembers.map((member, position) => ({ ...member, record: records[position] }))
        : plainMembers;
      const shape: Shape = { ...settings, hasExactOrder, leaderPosition, controllerPosition, members };
      const key = JSON.stringify(shape);
      const group = this.groupsByShape.get(key) ?? { shape, settings, names: [], topic: partition.topic, brokerIds };
      this.groupsByShape.set(key, group);
      if (group.names.at(-1) !== name) group.names.push(name);
      return group;
    });
  }

  /** Sorts nodes by their part, so that their ids make no further shapes. */
  private sorted(ids: readonly number[], firstId: number): readonly number[] {
    const { places, condition } = this;
    return ids.toSorted(
      byRules(
        (id) => !condition.reader.isServing(id),
        (id) => places.combinedIds.includes(id),
        (id) => places.rackOf(id) !== places.rackOf(firstId),
        (id) => places.rackOf(id) ?? '',
      ),
    );
  }

  /** With ZooKeeper: brokers without a replica that stand for all others as the controller, from different racks. */
  private spareControllers(replicas: readonly number[]): readonly number[] {
    const { places } = this;
    const spare = this.condition.controllerCandidates.filter((id) => !replicas.includes(id));
    if (!places.hasRacks) return spare.slice(0, maxSpareControllers);
    // Racks without a replica or a voter are all alike.
    const usedRacks = new Set([...replicas, ...places.separateIds].map((id) => places.rackOf(id)));
    const firstOfRacks = firstOfEachKind(spare, (id) =>
      usedRacks.has(places.rackOf(id)) ? places.rackOf(id) : undefined,
    );
    return [...new Set([...firstOfRacks, ...spare])].slice(0, Math.max(maxSpareControllers, firstOfRacks.length));
  }

  /**
   * A spare broker stands only for those with the same links. One that is cut from a replica can become a controller
   * that this replica does not hear. One that is cut from the controller misleads its clients. A cut between two
   * other brokers does the same as soon as one of them is the controller, so its ends count as a pair.
   */
  private brokersWithOtherCuts(replicas: readonly number[], spare: readonly number[]): readonly number[] {
    const { reader, unusualBrokerIds, fixedControllerId } = this.condition;
    if (unusualBrokerIds.length === 0) return [];
    const peers = [...replicas, ...spare.filter((id) => id === fixedControllerId)];
    const cutsOf = (id: number) => peers.flatMap((peer) => [reader.isCut(id, peer), reader.isCut(peer, id)]);
    const kindOf = (id: number): string => `${cutsOf(id)} ${this.places.rackOf(id)}`;
    const others = unusualBrokerIds.filter((id) => !peers.includes(id));
    const cutEndsOf = (id: number): readonly (readonly number[])[] =>
      cutsOf(id).includes(true)
        ? [[id]]
        : others.filter((other) => reader.isCut(id, other) || reader.isCut(other, id)).map((other) => [id, other]);
    const candidates = [...spare.map((id) => [id]), ...others.flatMap(cutEndsOf)];
    const firstOfKinds = firstOfEachKind(candidates, (ids) => ids.map(kindOf).join(' and '));
    return [...new Set(firstOfKinds.flat())].filter((id) => !spare.includes(id));
  }

  private membersOf(
    partition: Partition,
    ids: readonly number[],
    replicas: readonly number[],
    { acks }: Settings,
  ): readonly Member[] {
    const { places } = this;
    const { reader, fixedControllerId } = this.condition;
    const racks = ids.map((id) => places.rackOf(id) ?? id);
    const distinctRacks = [...new Set(racks)];
    return ids.map((id, position) => {
      const hasReplica = replicas.includes(id);
      const isSeparate = places.separateIds.includes(id);
      const isVoter = isSeparate || places.combinedIds.includes(id);
      // A spare broker can start at any time, and the simulator does not know the servers of ZooKeeper.
      const isRead = hasReplica || (id >= 0 && (isVoter || fixedControllerId !== undefined));
      const trouble = isRead ? reader.troubleOf(partition, id, ids, hasReplica) : undefined;
      return {
        hasReplica,
        isVoter,
        isSeparate: isSeparate || undefined,
        rack: places.hasRacks ? distinctRacks.indexOf(racks[position]!) : undefined,
        trouble: trouble && isSeparate ? { ...trouble, hasSession: false } : trouble,
        ...(acks !== 1 && reader.lacksWatermark(partition, id) && { lacksWatermark: true }),
      };
    });
  }
}

function firstOfEachKind<T>(items: readonly T[], kindOf: (item: T) => unknown): readonly T[] {
  return [...groupBy(items, kindOf).values()].map(([first]) => first!);
}
