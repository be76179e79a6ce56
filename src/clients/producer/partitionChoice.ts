import { partitionOfKey } from '../../jvm/murmur2';
import type { ClientEnvironment } from '../environment';
import type { PartitionLeader } from './producerMetadata';
import type { ProducerSettings } from './producerSettings';
import { producerVersions } from './versions';

interface RecordToPartition {
  readonly topic: string;
  readonly partition?: number;
  readonly key: Uint8Array | null;
}

/** Chooses the partition of each record (org.apache.kafka.clients.producer.Partitioner, BuiltInPartitioner). */
export class PartitionChooser {
  private readonly stickyPartitions = new Map<string, number>();
  /** How many records of a topic were distributed round robin. */
  private readonly roundRobinCounts = new Map<string, number>();

  constructor(
    private readonly environment: ClientEnvironment,
    private readonly settings: ProducerSettings,
  ) {}

  /** Whether a record goes to its topic's sticky partition, which changes when a batch is full. */
  isSticky({ partition, key }: RecordToPartition): boolean {
    if (partition !== undefined || this.settings.partitioner === 'round-robin') return false;
    return key === null || this.settings.partitioner === 'sticky';
  }

  /** Ends the use of the topic's sticky partition after a full batch. BuiltInPartitioner may choose it again. */
  switchPartition(topic: string): void {
    // With `switchesEveryBatch`, `stickyPartition` needs the old partition to avoid it.
    if (!this.settings.switchesEveryBatch) this.stickyPartitions.delete(topic);
  }

  /**
   * Returns the record's partition.
   * @param isOpen whether a partition has an open batch. If it is omitted, the partitioner does not move on
   */
  choose(
    record: RecordToPartition,
    partitions: readonly PartitionLeader[],
    isOpen?: (partition: number) => boolean,
  ): number {
    const { topic, partition, key } = record;
    if (partition !== undefined) return partition;
    if (this.settings.partitioner === 'round-robin') return this.nextRoundRobin(topic, partitions, isOpen);
    return key === null || this.isSticky(record)
      ? this.stickyPartition(topic, partitions, isOpen)
      : partitionOfKey(key, partitions.length);
  }

  private nextRoundRobin(
    topic: string,
    partitions: readonly PartitionLeader[],
    isOpen: ((partition: number) => boolean) | undefined,
  ): number {
    const candidates = available(partitions);
    const { roundRobinSkipsPartitions } = producerVersions[this.environment.profile.toolVersion];
    const count = this.roundRobinCounts.get(topic) ?? 0;
    const partitionAt = (index: number) => candidates[index % candidates.length]!.partition;
    if (!isOpen) return partitionAt(count);
    // In old releases the producer calls the partitioner again for each new batch, which skips a partition
    // (KAFKA-9965).
    const skipsPartition = roundRobinSkipsPartitions && !isOpen(partitionAt(count));
    this.roundRobinCounts.set(topic, count + (skipsPartition ? 2 : 1));
    return partitionAt(skipsPartition ? count + 1 : count);
  }

  /** A random partition with a leader, which is kept until a batch is sent (KIP-480) or full (KIP-794). */
  private stickyPartition(
    topic: string,
    partitions: readonly PartitionLeader[],
    isOpen: ((partition: number) => boolean) | undefined,
  ): number {
    const current = this.stickyPartitions.get(topic);
    if (current !== undefined && (!this.settings.switchesEveryBatch || isOpen?.(current) !== false)) return current;
    const all = available(partitions);
    const candidates = all.length > 1 ? all.filter(({ partition }) => partition !== current) : all;
    const index = candidates.length === 1 ? 0 : this.environment.random.nextInt(candidates.length);
    const chosen = candidates[index]!.partition;
    this.stickyPartitions.set(topic, chosen);
    return chosen;
  }
}

/** Partitions with a leader, or all if none has one. */
function available(partitions: readonly PartitionLeader[]): readonly PartitionLeader[] {
  const withLeader = partitions.filter(({ leader }) => leader >= 0);
  return withLeader.length > 0 ? withLeader : partitions;
}
