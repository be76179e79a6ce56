import { afterEach, expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { deleteTopics } from '../../../src/kafka/clients/admin/topics';
import { killNode, startNode } from '../../../src/sim/cluster/nodes';
import { Consumers } from '../../property/consumers';

let consumers: Consumers;
afterEach(() => consumers.lab.remove());

const cooperative = { 'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor' };

// The last two rows are what kafka-verifiable-consumer 4.3.1 printed. Its second cooperative member also got an empty
// assignment first. Here the first member rejoins before that.
test.each([
  ['an eager assignor', {}, ['+0,1,2,3', '-0,1,2,3', '+0,1', '-0,1', '+0,1,2,3'], ['+2,3']],
  ['the cooperative assignor', cooperative, ['+0,1,2,3', '-2,3', '+', '+', '+2,3'], ['+2,3']],
  ['the consumer protocol', { 'group.protocol': 'consumer' }, ['+0,1,2,3', '-2,3', '+', '+2,3'], ['+', '+2,3']],
])('with %s, a second member joins and leaves', (_, settings, a, b) => {
  consumers = new Consumers('4.3-kraft', [[[1], [1], [1], [1]]]);
  for (const name of ['a', 'b']) {
    consumers.start(name, ['t0'], settings);
    consumers.settle();
  }
  consumers.close('b');
  consumers.settle();
  expect(consumers.rebalances).toEqual({ a, b });
});

test.each([
  ['an eager member reads its uncommitted records again', {}, 2],
  ['a cooperative member keeps its position', cooperative, 0],
])('after a rebalance, %s', (_, settings, count) => {
  consumers = new Consumers('4.3-kraft', [[[1]], [[1]]]);
  consumers.produce('t0', 0, 2);
  consumers.start('a', ['t0'], { ...settings, 'enable.auto.commit': 'false' });
  consumers.settle();
  consumers.start('b', ['t1'], settings);
  let again = 0;
  for (let round = 0; round < 8; round++) again += consumers.poll('b') + consumers.poll('a');
  expect(again).toBe(count);
});

function deleteUnderReader(settings: Record<string, string>): void {
  consumers.produce('t0', 0, 4);
  consumers.start('a', ['t0', 't1'], settings);
  consumers.settle();
  atOnce(deleteTopics(consumers.lab.admin, ['t0']));
  consumers.settle();
  expect(consumers.logLines.join()).toContain('Received unknown topic or partition error in fetch for partition t0-0');
}

test('a reader creates its deleted topic again, and reads the new records', () => {
  consumers = new Consumers('4.3-kraft', [[[2]], [[2]]]);
  deleteUnderReader({});
  consumers.produce('t0', 0, 2);
  expect(consumers.poll('a')).toBe(2);
});

test('a reader waits for the leader epoch that it has committed for the deleted topic', () => {
  consumers = new Consumers('4.3-kraft', [[[2]], [[2]]]);
  for (const change of [killNode, startNode]) {
    consumers.lab.applyToNode(2, change);
    consumers.lab.session.advance(60_000);
  }
  deleteUnderReader({});
  consumers.produce('t0', 0, 6);
  expect(consumers.poll('a')).toBe(0);
});

test.each([
  ['2.8-zk', 2],
  ['4.3-kraft', 0],
] as const)('in %s, the reader of a topic that stays deleted gets %i records of its other topic', (profile, count) => {
  consumers = new Consumers(profile, [[[2]], [[2]]]);
  deleteUnderReader({ 'allow.auto.create.topics': 'false' });
  consumers.produce('t1', 0, 2);
  expect(consumers.poll('a')).toBe(count);
  expect(consumers.logLines.join()).toContain('Offset commit failed on partition t0-0 at offset 4: This server');
  consumers.lab.session.advance(300_000);
  expect(consumers.poll('a') + consumers.poll('a')).toBe(2 - count);
});
