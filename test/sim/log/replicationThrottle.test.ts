import { expect, test } from 'vitest';
import { kafka43kraft } from '../../../src/base/profiles/kafka43kraft';
import { throttledFetchRate } from '../../../src/sim/log/replicationThrottle';
import { throttledFetchMs } from '../../../src/sim/log/throttleDeadline';
import type { Partition } from '../../../src/sim/model/cluster';
import type { ClusterView } from '../../../src/sim/model/turn';

const mb = 1_048_576;
/** Broker 3 is the follower that is out of sync. */
const partition = {
  topicKey: 1,
  topic: 't',
  partition: 0,
  leader: 1,
  isr: [1, 2],
  replicas: [2, 3, 1],
} as unknown as Partition;

/** A stub of a cluster with these settings, in which broker 3 has yet to fetch `missingBytes`. */
function stubView(
  missingBytes: number,
  brokerConfigs: Readonly<Record<string, Readonly<Record<string, string>>>>,
  topicConfigs: Readonly<Record<string, string>>,
): ClusterView {
  const configs = (type: string, name: string) =>
    new Map(Object.entries((type === 'topic' ? topicConfigs : brokerConfigs[name]) ?? {}));
  const endOffset = missingBytes > 0 ? 1 : 0;
  const leaderLog = {
    broker: 1,
    startOffset: 0,
    endOffset,
    highWatermark: endOffset,
    fetchedOffset: 0,
    lineage: [{ epoch: 0, startOffset: 0 }],
  };
  return {
    profile: kafka43kraft,
    node: () => undefined,
    configs,
    hasNoLogs: () => false,
    partitionsOnBroker: () => [[partition]],
    replicaLogs: () => new Map([[1, leaderLog]]),
    bytesOf: () => missingBytes,
  } as unknown as ClusterView;
}

const throttledView = (missingBytes: number, rate: number) =>
  stubView(
    missingBytes,
    { '3': { 'follower.replication.throttled.rate': String(rate) } },
    { 'follower.replication.throttled.replicas': '0:3' },
  );

test("the rate applies to the replicas in the topic's list while they are out of sync", () => {
  const bothThrottles = stubView(
    0,
    { '1': { 'leader.replication.throttled.rate': '50' }, '3': { 'follower.replication.throttled.rate': '70' } },
    { 'leader.replication.throttled.replicas': '*', 'follower.replication.throttled.replicas': '1:3,0:3' },
  );
  expect(throttledFetchRate(bothThrottles, partition, 3)).toBe(50);
  expect(throttledFetchRate(bothThrottles, { ...partition, isr: [1, 2, 3] }, 3)).toBeUndefined();
  expect(throttledFetchRate(bothThrottles, { ...partition, leader: 2 }, 3)).toBe(70);
  expect(throttledFetchRate(throttledView(0, 70), { ...partition, partition: 2 }, 3)).toBeUndefined();
});

test('in a replay of 1.7.0, the first fetch is not throttled, the following ones are', () => {
  expect(throttledFetchMs(throttledView(0, 1000), 3)).toBeNull();
  expect(throttledFetchMs(throttledView(mb, 1000), 3)).toBe(0);
  // Two more fetches of 1 MB follow the first. Each waits 11 s, which is the length of Kafka's quota window.
  expect(throttledFetchMs(throttledView(3 * mb, 1000), 3)).toBe(22_000);
  // The first MB arrives at once. The other 49 MB arrive at 1 MB/s.
  expect(throttledFetchMs(throttledView(50 * mb, mb), 3)).toBe(49_000);
});
