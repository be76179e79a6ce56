import { describe, expect, test } from 'vitest';
import { noteUnreadWrite, replacedWhileFrozen } from '../../../src/sim/broker/wakingLeader';
import { User } from '../../features/course/share/user';

const topic = '--bootstrap-server localhost:9093 --topic t';

async function freezeUnderWriter(profile: string, seconds: number, acks: number): Promise<User> {
  const user = new User();
  await user.ok(
    `kafka-lab init --seed 7 --profile ${profile}`,
    `kafka-topics ${topic} --create --replica-assignment 1:2:3`,
    'kafka-lab fault pause 1 --after 1s',
    `kafka-lab fault resume 1 --after ${1 + seconds}s`,
    `kafka-verifiable-producer ${topic} --max-messages ${10 * seconds + 30} --throughput 10 --acks ${acks}`,
    'kafka-lab verify',
  );
  return user;
}

// Kafka 4.3.1 and 3.9.2 lost about the records of the whole freeze.
test.each([
  ['4.3-kraft', 15, 1, '179 acknowledged, 151 lost: clean election of broker 2, while the old leader still accepted'],
  ['3.9-zk', 24, 1, '269 acknowledged, 241 lost: clean election of broker 2, while the old leader still accepted'],
  ['4.3-kraft', 15, -1, 'none of these lost'],
  ['4.3-kraft', 5, 1, '80 acknowledged, none of these lost'],
  ['4.3-kraft', 35, 1, 'none of these lost'],
])('%s: a leader freezes for %i s under acks=%i: %s', async (profile, seconds, acks, summary) => {
  const user = await freezeUnderWriter(profile, seconds, acks);
  expect(await user.ok('kafka-lab ledger t --summary')).toContain(summary);
  expect(await user.ok(`kafka-topics ${topic} --describe --under-replicated-partitions`)).toBe('');
});

test('the woken leader logs its truncation, and does not try to shrink the ISR', async () => {
  const log = await (await freezeUnderWriter('4.3-kraft', 15, 1)).ok('kafka-lab clock advance 1m', 'kafka-lab log 1');
  expect(log).toContain('Truncating to offset 10 ');
  expect(log).not.toContain('Shrinking ISR');
});

describe('what a woken leader remembers', () => {
  const name = { topic: 't', partition: 0 };
  const frozenMs = 1000;
  const wokenMs = 20_000;

  /** Broker 1 leads until 5 s. A write waits in its connection since it froze. */
  function frozenLeader(node: object = {}) {
    const state = { nowMs: wokenMs, leader: 2, replicas: [1, 2], startOffset: 7, isOffline: false, endOffset: 3 };
    const partition = (leader: number) => ({ topicId: 'id', partition: 0, leader, replicas: state.replicas });
    const broker = { id: 1, processSinceMs: frozenMs, ...node };
    const view = {
      get nowMs() {
        return state.nowMs;
      },
      meta: () => undefined,
      node: () => broker,
      topic: () => ({}),
      partition: (_, index) => ({ ...partition(state.leader), partition: index }),
      partitionAtFreezeOf: () => partition(broker.processSinceMs < 5000 ? 1 : 2),
      partitionKnownTo: () => partition(1),
      replicaLogs: () => new Map([[1, { endOffset: state.endOffset }]]),
      startOffset: () => state.startOffset,
      isOffline: () => state.isOffline,
    } as never;
    const connection = { nodeId: 1 } as never;
    const note = () => noteUnreadWrite(view, connection, partition(state.leader) as never);
    note();
    const oldEnd = (createdMs = frozenMs, asked = name) =>
      replacedWhileFrozen(view, connection, asked, createdMs)?.log.endOffset;
    return { state, broker, note, oldEnd };
  }

  test('its log at the first waiting write of a freeze, for that partition only', () => {
    const { state, broker, note, oldEnd } = frozenLeader();
    state.endOffset = 0;
    note();
    expect([oldEnd(), oldEnd(frozenMs, { ...name, partition: 1 })]).toEqual([3, undefined]);
    broker.processSinceMs++;
    note();
    expect(oldEnd()).toBe(0);
  });

  test.each([
    ['nothing if it froze as a follower', { processSinceMs: 6000 }, undefined],
    ['its old role if it had missed the election before it froze', { processSinceMs: 6000, metadataCutSinceMs: 0 }, 3],
  ])('%s', (_, node, end) => expect(frozenLeader(node).oldEnd()).toBe(end));

  test.each([
    ['it has restarted', { startOffset: 8 }],
    ['it leads again', { leader: 1 }],
    ['it has no successor', { leader: -1 }],
    ['its replica has moved away', { replicas: [2] }],
    ['its directory has failed', { isOffline: true }],
  ])('nothing if %s', (_, change) => {
    const { state, oldEnd } = frozenLeader();
    Object.assign(state, change);
    expect(oldEnd()).toBeUndefined();
  });

  test.each([
    ['still for a batch that was ready, 49 ms after the first write', wokenMs - 1, 49, 3],
    ['nothing more after 50 ms', wokenMs - 1, 50, undefined],
    ['nothing more once a new batch has come', wokenMs, 0, undefined],
  ])('%s', (_, createdMs, laterMs, end) => {
    const { state, oldEnd } = frozenLeader();
    expect(oldEnd(wokenMs)).toBe(3);
    state.nowMs += laterMs;
    expect([oldEnd(createdMs), oldEnd(frozenMs)]).toEqual([end, end]);
  });
});
