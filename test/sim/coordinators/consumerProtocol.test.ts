import { afterEach, expect, test } from 'vitest';
import type { Request } from '../../../src/base/protocol/messages';
import { evaluateCheck, parseCheck } from '../../../src/features/common/checks/check';
import { findGroup } from '../../../src/sim/coordinators/groups';
import { GroupCluster } from './groupCluster';

/** A cluster with the topic t. `ask` sends a request to the coordinator of group g. */
let group: GroupCluster;
afterEach(() => group.remove());

type Fields = Partial<Request<'ConsumerGroupHeartbeat'>>;
/** The coordinator's state of group g, which uses the consumer protocol (KIP-848). */
const state = () => group.lab.session.read((view) => findGroup(view, 'g')?.consumer);
const heartbeat = (fields: Fields = {}) =>
  group.ask('ConsumerGroupHeartbeat', {
    ...{ groupId: 'g', memberId: 'm', memberEpoch: state()?.members.get('m')?.epoch ?? 0 },
    ...{ rebalanceTimeoutMs: 60_000, topicPartitions: [], ...fields },
  });
const described = () => group.ask('ConsumerGroupDescribe', { groupIds: ['g'] }).groups[0]!;

/**
 * Moves the clock by `ms`, sends two heartbeats, and returns the topics that are assigned to the member. The first
 * heartbeat lets the coordinator match the subscribed pattern against the topics.
 */
function topicsAfter(ms: number, fields: Fields = {}): readonly string[] {
  group.lab.session.advance(ms);
  heartbeat(fields);
  heartbeat();
  return described()
    .members[0]!.assignment.topicPartitions.map(({ topicName }) => topicName)
    .sort();
}

test('a pattern must match the whole topic name, and the coordinator looks for new topics every ten seconds', () => {
  group = new GroupCluster('4.3-kraft');
  group.lab.create('at', [1]);
  expect(topicsAfter(0, { subscribedTopicRegex: 't\\d?' })).toEqual(['t']);
  group.lab.create('t2', [1]);
  group.moveCoordinator();
  expect([topicsAfter(9_000), topicsAfter(1_001)]).toEqual([['t'], ['t', 't2']]);
  expect(topicsAfter(0, { subscribedTopicRegex: 'a.', subscribedTopicNames: ['t'] })).toEqual(['at', 't']);
  expect(topicsAfter(0, { subscribedTopicRegex: '' })).toEqual(['t']);
  expect(state()?.patterns.size).toBe(0);
});

test('the coordinator offers the assignors of group.consumer.assignors', () => {
  group = new GroupCluster('4.3-kraft', { 'group.consumer.assignors': 'range' });
  expect(heartbeat({ subscribedTopicNames: ['t'], serverAssignor: 'uniform' }).errorCode).toBe('UNSUPPORTED_ASSIGNOR');
  heartbeat({ subscribedTopicNames: ['t'] });
  expect(described().assignorName).toBe('range');
});

test('a classic member keeps its id if the group becomes classic during its heartbeat', () => {
  group = new GroupCluster('4.3-kraft');
  heartbeat({ subscribedTopicNames: ['t'] });
  const { memberId, generationId } = group.join(group.join('').memberId);
  heartbeat({ memberId: 'n', memberEpoch: 0, subscribedTopicNames: ['t'] });
  heartbeat({ memberId: 'n', memberEpoch: -1 });
  group.lab.session.advance(2000);
  heartbeat();
  const sent = group.send('Heartbeat', { groupId: 'g', generationId, memberId });
  heartbeat({ memberEpoch: -1 });
  expect(sent.response.errorCode).toBe('REBALANCE_IN_PROGRESS');
  expect(group.join(memberId)).toMatchObject({ errorCode: 'NONE', memberId });
});

test('3.9: a heartbeat without changes keeps the epoch', () => {
  group = new GroupCluster('3.9-kraft', { 'group.coordinator.rebalance.protocols': 'classic,consumer' });
  expect(
    [heartbeat({ subscribedTopicNames: ['t'] }), heartbeat(), heartbeat()].map((each) => each.memberEpoch),
  ).toEqual([1, 1, 1]);
});

test("a lab's check counts the members of the consumer protocol", () => {
  group = new GroupCluster('4.3-kraft');
  heartbeat({ subscribedTopicNames: ['t'] });
  expect(group.lab.session.read((view) => evaluateCheck(view, parseCheck('group g members 1').value).passed)).toBe(
    true,
  );
});
