import { expect, test } from 'vitest';
import { PromisedWorld } from './promisesWorld';

// Walks that are too rare for the short run of promises.full.test.ts.

const cases = [
  {
    name: 'a new leader has the records that the old one deleted',
    profile: '2.8-zk',
    steps: [
      { kind: 'delay', node: 3, other: 2, delayMs: 3000 },
      { kind: 'node', does: 'stop', id: 3 },
      { kind: 'cut', id: 1, isOutgoing: false, from: 'all' },
      { kind: 'deleteRecords', partition: 1 },
      { kind: 'failover', id: 2, fetches: 0 },
      { kind: 'failover', id: 3, fetches: 0 },
      { kind: 'write', partition: 1, acks: -1 },
      { kind: 'advance', ms: 35000 },
      { kind: 'failover', id: 2, fetches: 0 },
      { kind: 'advance', ms: 10 },
      { kind: 'node', does: 'stop', id: 1 },
      { kind: 'transaction', id: 'x', partitions: [], commitsOffset: false, pauseMs: 0, end: 'commit' },
    ],
  },
  {
    name: 'a second new coordinator lacks the end of a transaction',
    profile: '4.1-kraft',
    steps: [
      { kind: 'transaction', id: 'y', partitions: [], commitsOffset: true, pauseMs: 2000, end: 'commit' },
      { kind: 'delay', node: 2, other: 3, delayMs: 40000 },
      { kind: 'failover', id: 1, fetches: 0 },
      { kind: 'transaction', id: 'y', partitions: [], commitsOffset: false, pauseMs: 0, end: 'commit' },
      { kind: 'advance', ms: 35000 },
      { kind: 'node', does: 'stop', id: 2 },
      { kind: 'node', does: 'stop', id: 1 },
      { kind: 'advance', ms: 10 },
      { kind: 'member', name: 'm0' },
    ],
  },
  {
    name: 'a follower behind a delayed link fetches step by step after a long pause',
    profile: '4.4-kraft',
    steps: [
      { kind: 'transaction', id: 'x', partitions: [1], commitsOffset: false, pauseMs: 0, end: 'commit' },
      { kind: 'writeOnce', partition: 1 },
      { kind: 'transaction', id: 'x', partitions: [0, 1], commitsOffset: true, pauseMs: 400, end: 'commit' },
      { kind: 'writeOnce', partition: 1 },
      { kind: 'delay', node: 3, other: 1, delayMs: 3000 },
      { kind: 'failover', id: 2, fetches: -1 },
      { kind: 'writeOnce', partition: 0 },
      { kind: 'cut', id: 3, isOutgoing: false, from: 103 },
      { kind: 'advance', ms: 9000 },
      { kind: 'elect', type: 'preferred', partition: 1 },
      { kind: 'slow', ids: [1, 3] },
      { kind: 'advance', ms: 35000 },
      { kind: 'elect', type: 'preferred', partition: 0 },
      { kind: 'write', partition: 1, acks: -1 },
      { kind: 'stepwise', isOn: true },
      { kind: 'advance', ms: 1500 },
      { kind: 'advance', ms: 300 },
      { kind: 'stepwise', isOn: true },
      { kind: 'advance', ms: 1500 },
    ],
  },
  {
    name: 'the log has the start of a transaction whose write failed',
    profile: '2.8-zk',
    steps: [
      { kind: 'failover', id: 3, fetches: 0 },
      { kind: 'failover', id: 3, fetches: 0 },
      { kind: 'transaction', id: 'x', partitions: [], commitsOffset: true, pauseMs: 0, end: 'crash' },
      { kind: 'failover', id: 2, fetches: 0 },
      { kind: 'cut', id: 1, isOutgoing: false, from: 1 },
      { kind: 'member', name: 'm0' },
      { kind: 'delay', node: 1, other: 1, delayMs: 200 },
    ],
  },
];

test.each(cases)('every promise is kept if $name', ({ profile, steps }) => {
  const world = new PromisedWorld(profile);
  try {
    world.begin();
    for (const step of steps) world.take(step);
    world.heal();
    expect(world.check()).toEqual([]);
  } finally {
    world.remove();
  }
});
