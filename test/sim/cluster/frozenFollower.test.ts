import { afterEach, expect, test } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import { pauseNode } from '../../../src/sim/cluster/nodes';
import { leaderLog } from '../../../src/sim/log/read';
import { batchOf, produceTo } from '../../features/common/wire/requests';
import { TestCluster } from './testCluster';

let lab: TestCluster;
afterEach(() => lab.remove());

const brokerCount = 3;
const seed = 1n;
/** The session timeout is long, so that a frozen follower leaves the ISR before its session expires. */
const timeouts = { 'replica.lag.time.max.ms': '5000', 'zookeeper.session.timeout.ms': '120000' };

// In 2.8, the high watermark does not move when the ISR shrinks, but only with the next write (KAFKA-13091).
test.each<[ProfileId, number]>([
  ['2.8-zk', 1],
  ['3.9-zk', 2],
])('in %s the high watermark is %i after a frozen follower leaves the ISR', (profile, highWatermark) => {
  lab = new TestCluster(profile, brokerCount, seed, timeouts);
  lab.create('t', [1, 2, 3]);
  const produce = () =>
    lab.ask('Produce', produceTo(batchOf(['a'], lab.session.view.nowMs), /* acks */ 1, /* timeoutMs */ 30_000));
  const leaderHighWatermark = () => lab.session.read((view) => leaderLog(view, lab.partition('t')).highWatermark);
  produce();
  lab.applyToNode(3, pauseNode);
  produce();
  lab.session.advance(10_000);
  expect(lab.partition('t').isr).toEqual([1, 2]);
  expect(leaderHighWatermark()).toBe(highWatermark);
  produce();
  expect(leaderHighWatermark()).toBe(3);
});

test('a frozen follower leaves the ISR only if it lacks records', () => {
  lab = new TestCluster('2.8-zk', brokerCount, seed, timeouts);
  lab.create('t', [1, 2, 3]);
  lab.create('idle', [1, 2, 3]);
  const produce = () =>
    lab.ask('Produce', produceTo(batchOf(['a'], lab.session.view.nowMs), /* acks */ 1, /* timeoutMs */ 30_000));
  produce();
  lab.applyToNode(3, pauseNode);
  lab.session.advance(20_000);
  expect(lab.partition('t').isr).toEqual([1, 2, 3]);
  produce();
  lab.session.advance(5000);
  expect(lab.partition('t').isr).toEqual([1, 2]);
  expect(lab.partition('idle').isr).toEqual([1, 2, 3]);
});
