import { compareTexts } from '../../../base/compareTexts';
import { javaHashOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import type { RandomGenerator } from '../../model/randomGenerator';

/** A broker that may get replicas. Within a rack, fenced brokers are used only after all unfenced ones. */
export interface PlacementBroker {
  readonly id: number;
  readonly rack: string | null;
  readonly fenced: boolean;
}

/** Returns the fenced or unfenced brokers of one rack round-robin. Each new partition starts one broker later. */
class BrokerList {
  /** How many of these brokers the current partition has used. */
  private index = 0;
  /** The position in `ids` at which the current partition starts. */
  private offset = 0;
  /** The number of the current partition since the last shuffle. Kafka calls it the epoch. */
  private round = 0;
  constructor(private readonly ids: number[]) {}

  start(random: RandomGenerator): void {
    if (this.ids.length === 0) return;
    this.ids.sort((a, b) => a - b);
    this.offset = random.nextInt(this.ids.length);
  }

  shuffle(random: RandomGenerator): void {
    shuffle(this.ids, random);
  }

  /** The next broker for the partition of this round; undefined if the partition has used all of them. */
  next(round: number): number | undefined {
    if (this.ids.length === 0) return undefined;
    if (this.round !== round) {
      this.round = round;
      this.index = 0;
      this.offset = (this.offset + 1) % this.ids.length;
    }
    if (this.index >= this.ids.length) return undefined;
    return this.ids[(this.index++ + this.offset) % this.ids.length];
  }
}

/**
 * KRaft's replica placement (org.apache.kafka.metadata.placement.StripedReplicaPlacer). Leaders and followers are
 * assigned round-robin over the racks and their brokers. The leader is never a fenced broker. After as many partitions
 * as there are unfenced brokers, the racks and brokers are shuffled, unless only one broker is unfenced. The caller
 * must check that 1 <= replicationFactor <= brokers.length, and that at least one broker is unfenced.
 */
export function placeStriped(
  brokers: readonly PlacementBroker[],
  partitions: number,
  replicationFactor: number,
  random: RandomGenerator,
): number[][] {
  const racks = [...new Set(brokers.map((broker) => broker.rack))].sort(byJavaOrder);
  const listsByRack = new Map(
    rackHashOrder(racks).map((rack) => {
      const listOf = (fenced: boolean) =>
        new BrokerList(
          brokers.filter((broker) => broker.rack === rack && broker.fenced === fenced).map(({ id }) => id),
        );
      return [rack, { fenced: listOf(true), unfenced: listOf(false) }];
    }),
  );
  for (const lists of listsByRack.values()) {
    lists.fenced.start(random);
    lists.unfenced.start(random);
  }
  const unfencedCount = brokers.filter((broker) => !broker.fenced).length;
  let firstRack = random.nextInt(racks.length); // The index in `racks` at which the next partition starts.
  let round = 0; // The number of partitions since the last shuffle.

  const placeOne = (): number[] => {
    if (round === unfencedCount && unfencedCount > 1) {
      shuffle(racks, random);
      for (const lists of listsByRack.values()) {
        lists.fenced.shuffle(random);
        lists.unfenced.shuffle(random);
      }
      round = 0;
    }
    if (firstRack === racks.length) firstRack = 0;
    const listsAt = (index: number) => listsByRack.get(racks[index] ?? null)!;
    let leaderRack = firstRack;
    let leader = listsAt(leaderRack).unfenced.next(round);
    while (leader === undefined) {
      leaderRack = (leaderRack + 1) % racks.length;
      leader = listsAt(leaderRack).unfenced.next(round);
    }
    const replicas = [leader];
    let rack = firstRack;
    let rackToSkip = leaderRack; // Skip the leader's rack once, because it already has a replica. -1 means none.
    while (replicas.length < replicationFactor) {
      let follower: number | undefined;
      if (rack === rackToSkip) rackToSkip = -1;
      else follower = listsAt(rack).unfenced.next(round) ?? listsAt(rack).fenced.next(round);
      rack = (rack + 1) % racks.length;
      if (follower !== undefined) replicas.push(follower);
    }
    round++;
    firstRack++;
    return replicas;
  };
  return Array.from({ length: partitions }, placeOne);
}

/** Fisher-Yates from the end, as java.util.Collections.shuffle. */
function shuffle<T>(items: T[], random: RandomGenerator): void {
  for (let remaining = items.length; remaining > 1; remaining--) {
    const other = random.nextInt(remaining);
    const swapped = items[remaining - 1] as T;
    items[remaining - 1] = items[other] as T;
    items[other] = swapped;
  }
}

/** String.compareTo. Brokers without a rack come first. */
function byJavaOrder(a: string | null, b: string | null): number {
  return compareTexts(a ?? '', b ?? '');
}

/** The order in which racks get their random starts: that of a HashMap<Optional<String>, Rack>. */
function rackHashOrder(racks: readonly (string | null)[]): readonly (string | null)[] {
  return javaHashOrder(racks, (rack) => (rack === null ? 0 : javaStringHash(rack)));
}
