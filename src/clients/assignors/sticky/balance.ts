import type { TopicPartition } from '../../../protocol/topicPartition';
import type { PartitionCounts } from '../assignor';
import { Movements } from './movements';
import { removeFrom } from './partitions';

/** The state of a general assignment while it is computed. */
interface Sharing {
  /** The present partitions of each member. */
  readonly current: Map<string, TopicPartition[]>;
  /** The owner of each partition in an earlier generation. */
  readonly previous: ReadonlyMap<TopicPartition, string>;
  /** The present owner of each partition. */
  readonly owners: Map<TopicPartition, string>;
  /** The members that subscribed to each topic. */
  readonly readers: ReadonlyMap<string, readonly string[]>;
  readonly counts: PartitionCounts;
  readonly slack: 0 | 1;
}

/** AbstractStickyAssignor.balance and the methods that it calls. */
export class Balance {
  private readonly movements = new Movements();
  /** Members whose partitions can still change. */
  private readonly members: Set<string>;

  constructor(private readonly sharing: Sharing) {
    this.members = new Set(sharing.current.keys());
  }

  /**
   * Assigns the free partitions, then moves partitions to members with fewer, as long as this improves the balance.
   * @param hasRevoked whether a member lost a partition that it no longer reads
   */
  run(all: readonly TopicPartition[], unassigned: readonly TopicPartition[], hasRevoked: boolean): void {
    const { current, owners } = this.sharing;
    const isInitial = this.sizeOf(this.sorted().at(-1)!) === 0;
    for (const partition of unassigned) {
      const memberId = this.sorted().find((each) => this.reads(each, partition));
      if (memberId === undefined) continue;
      current.get(memberId)!.push(partition);
      owners.set(partition, memberId);
    }
    const canMove = ({ topic }: TopicPartition) => this.sharing.readers.get(topic)!.length >= 2;
    for (const memberId of [...this.members]) {
      const mine = current.get(memberId)!;
      if (mine.length >= this.mostOf(memberId) && !mine.some(canMove)) this.members.delete(memberId);
    }
    const before = new Map([...current].map(([memberId, partitions]) => [memberId, [...partitions]]));
    if (!hasRevoked) this.move(unassigned.filter(canMove));
    const hasMoved = this.move(all.filter(canMove));
    if (!isInitial && hasMoved && this.unevenness(current) >= this.unevenness(before))
      for (const [memberId, partitions] of before) current.set(memberId, partitions);
  }

  /** Members with the fewest partitions first. Equal ones are sorted by id. */
  private sorted(): readonly string[] {
    return [...this.members].sort((a, b) => this.sizeOf(a) - this.sizeOf(b) || (a < b ? -1 : 1));
  }

  private sizeOf(memberId: string): number {
    return this.sharing.current.get(memberId)!.length;
  }

  private reads(memberId: string, { topic }: TopicPartition): boolean {
    return this.sharing.readers.get(topic)!.includes(memberId);
  }

  /** How many partitions a member could have at most. */
  private mostOf(memberId: string): number {
    let most = 0;
    for (const [topic, readers] of this.sharing.readers)
      if (readers.includes(memberId)) most += this.sharing.counts.get(topic) ?? 0;
    return most;
  }

  private isBalanced(): boolean {
    const members = this.sorted();
    if (members.length === 0 || this.sizeOf(members[0]!) >= this.sizeOf(members.at(-1)!) - 1) return true;
    const { current, slack } = this.sharing;
    return members.every((memberId) => {
      if (this.sizeOf(memberId) === this.mostOf(memberId)) return true;
      return members.every(
        (other) =>
          other === memberId ||
          this.sizeOf(memberId) + slack >= this.sizeOf(other) ||
          !current.get(other)!.some((partition) => this.reads(memberId, partition)),
      );
    });
  }

  /** Goes through these partitions until none moves any more. Returns whether any has moved. */
  private move(partitions: readonly TopicPartition[]): boolean {
    let hasMoved = false;
    for (let isModified = true; isModified; ) {
      isModified = false;
      for (const partition of partitions) {
        if (this.isBalanced()) break;
        const to = this.betterOwner(partition);
        if (to === undefined) continue;
        this.pass(partition, to);
        isModified = hasMoved = true;
      }
    }
    return hasMoved;
  }

  private betterOwner(partition: TopicPartition): string | undefined {
    const { owners, previous, readers, current } = this.sharing;
    const size = this.sizeOf(owners.get(partition)!);
    const before = previous.get(partition);
    if (before !== undefined && size > (current.get(before)?.length ?? size) + 1) return before;
    if (!readers.get(partition.topic)!.some((memberId) => size > this.sizeOf(memberId) + 1)) return undefined;
    return this.sorted().find((memberId) => this.reads(memberId, partition));
  }

  private pass(wanted: TopicPartition, to: string): void {
    const { current, owners } = this.sharing;
    const partition = this.movements.better(wanted, owners.get(wanted)!, to);
    const from = owners.get(partition)!;
    this.movements.add(partition, from, to);
    removeFrom(current.get(from)!, partition);
    current.get(to)!.push(partition);
    owners.set(partition, to);
  }

  /** The sum of the differences between any two members (getBalanceScore). */
  private unevenness(assignment: ReadonlyMap<string, readonly TopicPartition[]>): number {
    const sizes = [...this.members].map((memberId) => assignment.get(memberId)!.length);
    return sizes.reduce(
      (sum, size, at) => sum + sizes.slice(at + 1).reduce((inner, other) => inner + Math.abs(size - other), 0),
      0,
    );
  }
}
