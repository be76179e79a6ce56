import { factsByRelease } from '../../profiles/releases';

/** What differs between the releases' producers. */
interface ProducerVersion {
  /** Default of linger.ms, ms. */
  readonly lingerMs: number;
  /** partitioner.ignore.keys (KIP-794). */
  readonly mayIgnoreKeys: boolean;
  /** RoundRobinPartitioner skips partitions, because the producer calls it again for each new batch (KAFKA-9965). */
  readonly leavesOutPartitions: boolean;
}

/** The producers of each release. */
export const producerVersions = factsByRelease<ProducerVersion>({
  '2.8': { lingerMs: 0, mayIgnoreKeys: false, leavesOutPartitions: true },
  '3.9': { mayIgnoreKeys: true, leavesOutPartitions: false },
  '4.1': { lingerMs: 5 },
});
