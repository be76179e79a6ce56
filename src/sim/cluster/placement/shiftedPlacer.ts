import type { RandomGenerator } from '../../model/randomGenerator';

/** A broker that may get replicas. `rack` is null if it has none. */
export interface BrokerWithRack {
  readonly id: number;
  readonly rack: string | null;
}

/**
 * Where the placement starts when partitions are added to a topic, so that they continue the pattern of the existing
 * ones. A placement without a ShiftStart starts at a random broker.
 */
export interface ShiftStart {
  /** The index of partition 0's first replica among the brokers. */
  readonly startIndex: number;
  readonly startPartition: number;
}

/**
 * The replica placement of ZooKeeper clusters and of kafka-reassign-partitions --generate
 * (AdminUtils.assignReplicasToBrokers). First replicas are assigned round-robin from a random start. The distance from
 * the first replica to the followers grows after each full round. With racks, neighbours in the round have different
 * racks, and no rack is used twice before all are used. Requires replicationFactor <= brokers.length, and a rack for
 * every broker or for none.
 */
export function placeShifted(
  brokers: readonly BrokerWithRack[],
  partitionCount: number,
  replicationFactor: number,
  random: RandomGenerator,
  start?: ShiftStart,
): number[][] {
  const isRackAware = haveRacks(brokers);
  const brokerOrder = spreadOrder(brokers);
  const rackOf = new Map(brokers.map(({ id, rack }) => [id, rack]));
  const rackCount = new Set(rackOf.values()).size;
  const brokerCount = brokerOrder.length;
  const startIndex = start?.startIndex ?? random.nextInt(brokerCount);
  let shift = start ? start.startIndex : random.nextInt(brokerCount);
  const firstPartition = Math.max(0, start?.startPartition ?? 0);

  const result: number[][] = [];
  for (let partition = firstPartition; partition < firstPartition + partitionCount; partition++) {
    if (partition > 0 && partition % brokerCount === 0) shift++;
    const leaderIndex = (partition + startIndex) % brokerCount;
    const leader = brokerOrder[leaderIndex]!;
    const replicas = [leader];
    if (!isRackAware) {
      for (let follower = 0; follower < replicationFactor - 1; follower++)
        replicas.push(brokerOrder[followerIndex(leaderIndex, shift, follower, brokerCount)]!);
    } else {
      const usedRacks = new Set([rackOf.get(leader)]);
      let step = 0;
      while (replicas.length < replicationFactor) {
        const candidate = brokerOrder[followerIndex(leaderIndex, shift * rackCount, step++, brokerCount)]!;
        const rackIsFree = !usedRacks.has(rackOf.get(candidate)) || usedRacks.size === rackCount;
        const brokerIsFree = !replicas.includes(candidate);
        if (!rackIsFree || !brokerIsFree) continue;
        replicas.push(candidate);
        usedRacks.add(rackOf.get(candidate));
      }
    }
    result.push(replicas);
  }
  return result;
}

const haveRacks = (brokers: readonly BrokerWithRack[]): boolean => brokers.every(({ rack }) => rack !== null);

/** The round in which the brokers get first replicas, from the place `start` on. */
export function spreadOrder(brokers: readonly BrokerWithRack[], start = 0): number[] {
  const byId = [...brokers].sort((a, b) => a.id - b.id);
  const round = haveRacks(byId) ? alternateRacks(byId) : byId.map(({ id }) => id);
  return round.map((_, index) => round[(index + start) % round.length]!);
}

/** The index of a follower's broker among all brokers (AdminUtils.replicaIndex). `follower` counts from 0. */
function followerIndex(leaderIndex: number, shift: number, follower: number, brokerCount: number): number {
  return (leaderIndex + 1 + ((shift + follower) % (brokerCount - 1))) % brokerCount;
}

/** Orders brokers so that neighbours have different racks. Racks are sorted by name, brokers by id. */
function alternateRacks(brokers: readonly BrokerWithRack[]): number[] {
  const byRack = new Map<string, number[]>();
  for (const { id, rack } of brokers) byRack.set(rack!, [...(byRack.get(rack!) ?? []), id]);
  const racks = [...byRack.keys()].sort();
  const result: number[] = [];
  for (let step = 0; result.length < brokers.length; step++) {
    const id = byRack.get(racks[step % racks.length]!)!.shift();
    if (id !== undefined) result.push(id);
  }
  return result;
}
