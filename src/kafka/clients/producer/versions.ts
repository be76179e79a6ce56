import { factsByRelease } from '../../../base/profiles/releases';

/** What differs between the releases' producers. */
interface ProducerVersion {
  /** Default of linger.ms. */
  readonly lingerMs: number;
  /** Whether the release has partitioner.ignore.keys (KIP-794). */
  readonly supportsIgnoreKeys: boolean;
  /** Whether the default partitioner moves to another partition for every new batch (StickyPartitionCache). */
  readonly switchesEveryBatch: boolean;
  /** RoundRobinPartitioner skips partitions, because the producer calls it again for each new batch (KAFKA-9965). */
  readonly roundRobinSkipsPartitions: boolean;
  /** Whether a BufferExhaustedException names the sizes of the batch and the buffer. */
  readonly reportsBufferSizes: boolean;
}

/** The producers of each release. A release lists only the fields that differ from the release before it. */
export const producerVersions = factsByRelease<ProducerVersion>({
  '2.8': {
    lingerMs: 0,
    supportsIgnoreKeys: false,
    switchesEveryBatch: true,
    roundRobinSkipsPartitions: true,
    reportsBufferSizes: false,
  },
  '3.9': {
    supportsIgnoreKeys: true,
    switchesEveryBatch: false,
    roundRobinSkipsPartitions: false,
    reportsBufferSizes: true,
  },
  '4.1': { lingerMs: 5 },
});
