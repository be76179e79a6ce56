import { describe, expect, test } from 'vitest';
import { english } from '../../../../../src/base/text/phrase';
import { freeReasonsOf } from '../../../../../src/features/course/drills/scoring/freeChanges';
import { nextFailureOf } from '../../../../../src/features/course/drills/scoring/nextFailures';
import { Readings, riskOf } from '../../../../../src/features/course/drills/scoring/safeguards';
import { weaknessesOf } from '../../../../../src/features/course/drills/scoring/weaknesses';

const minIsr = 'min.insync.replicas';
const unclean = 'unclean.leader.election.enable';
const day = 86_400_000;
const none = Number.POSITIVE_INFINITY;

/** A cluster with the topic orders. `nodes` has replica.lag.time.max.ms by node. Other names are safeguards. */
function cluster({ defects = [], removals = [], topicId = 'first', nodes = { 1: 30_000 }, ...changed } = {}) {
  const values = {
    replicas: 3,
    racks: 3,
    throttle: none,
    compaction: 0,
    [minIsr]: 2,
    [unclean]: 0,
    'retention.ms': 7 * day,
    'retention.bytes': none,
    'max.message.bytes': 1_048_588,
    ...changed,
  };
  const readings = [
    ...Object.entries(values).map(([name, value]) => ({ name, topic: 'orders', value })),
    ...Object.entries(nodes).map(([id, value]) => ({ name: 'replica.lag.time.max.ms', id: Number(id), value })),
  ].map((each) => ({ ...each, text: String(each.value) }));
  return { readings: new Readings(readings), topicIds: new Map([['orders', topicId]]), defects, removals };
}

function problemsOf(end, { healthy = {}, atAlert = healthy, solved = healthy, affectedTopics = ['orders'] } = {}) {
  const standard = { healthy: cluster(healthy), atAlert: cluster(atAlert), solved: cluster(solved), affectedTopics };
  return weaknessesOf(cluster({ ...healthy, ...end }), standard).map(({ problem }) => english(problem));
}

const disk = { defects: [{ part: 'disk', node: 2 }] };
const removed = (by, ageMs = 0) => ({ removals: [{ topic: 'orders', by, ageMs }] });
const minIsrTooHigh = {
  healthy: { replicas: 2, [minIsr]: 1 },
  atAlert: { replicas: 2, [minIsr]: 3 },
  solved: { replicas: 2, [minIsr]: 2 },
};
const oneReplica = { healthy: { replicas: 1, [minIsr]: 1 }, solved: { replicas: 3, [minIsr]: 1 } };
const limitTooLow = { atAlert: { 'max.message.bytes': 10 }, solved: { 'max.message.bytes': 10_485_760 } };

describe('the end of a drill', () => {
  test.each([
    ['the healthy cluster', {}, {}],
    ['a stronger cluster', { replicas: 4, [minIsr]: 3, 'retention.ms': none }, {}],
    ['a new broker like the others', { nodes: { 4: 30_000 } }, {}],
    ['a shorter time for followers', { nodes: { 1: 10_000 } }, {}],
    ['a defect that the solution leaves too', disk, { solved: disk }],
    ['a setting that the solution weakens too', { 'retention.ms': day }, { solved: { 'retention.ms': day } }],
    ['a third replica for a high min.insync.replicas', { replicas: 3, [minIsr]: 3 }, minIsrTooHigh],
    ['a replica to spare where there was none', { [minIsr]: 2 }, { healthy: { [minIsr]: 3 } }],
    ['a second copy of every acknowledged record', { [minIsr]: 2 }, { healthy: { replicas: 2, [minIsr]: 1 } }],
    ['fewer new replicas than the solution adds', { replicas: 2 }, oneReplica],
    ['no new replica for a topic without a fault', {}, { ...oneReplica, affectedTopics: [] }],
    ['the earlier limit, although the solution is higher', {}, limitTooLow],
    ['a limit of about the same size', { 'max.message.bytes': 1_000_000 }, limitTooLow],
    ['records that have expired', removed('retention', 8 * day), {}],
    ['records beyond a size limit', removed('retention'), { healthy: { 'retention.bytes': 1000 } }],
    ['deleted records, if the solution deletes some', removed('command'), { solved: removed('command') }],
  ])('may be %s', (_, end, standard) => {
    expect(problemsOf(end, standard)).toEqual([]);
  });

  test.each([
    [disk, {}, 'broker 2 has replicas, and its disk is not repaired'],
    [{ replicas: 2 }, {}, 'partitions of orders have too few replicas: 2 instead of 3'],
    [{ racks: 2 }, {}, 'partitions of orders are in too few racks: 2 instead of 3'],
    [{ throttle: 50 }, { atAlert: { throttle: 50 } }, 'the replication of orders is throttled to 50 bytes/s'],
    [{ [minIsr]: 1 }, {}, 'min.insync.replicas of orders is 1 instead of 2'],
    [{ [minIsr]: 1 }, minIsrTooHigh, 'min.insync.replicas of orders is 1 instead of 2'],
    [{ [minIsr]: 3 }, {}, 'min.insync.replicas of orders is 3, so it needs all of its 3 replicas'],
    [{ replicas: 2, [minIsr]: 2 }, oneReplica, 'min.insync.replicas of orders is 2, so it needs all of its 2 replicas'],
    [{ 'retention.ms': 1000 }, {}, 'retention.ms of orders is 1000 instead of 604800000'],
    [{ 'max.message.bytes': 200 }, limitTooLow, 'max.message.bytes of orders is 200 instead of 1048588'],
    [{}, oneReplica, 'partitions of orders have too few replicas: 1 instead of 3'],
    [{}, { healthy: { [unclean]: 1 }, solved: {} }, `${unclean} of orders is 1 instead of 0`],
    [{ nodes: { 1: 99_000, 4: 99_000 } }, {}, 'replica.lag.time.max.ms of node 1, node 4 is 99000 instead of 30000'],
    [{ nodes: { 1: 500 } }, {}, 'replica.lag.time.max.ms of node 1 is 500 instead of 30000'],
    [{ topicId: 'second' }, {}, 'the topic orders was deleted'],
    [removed('command', 8 * day), {}, 'orders lost 1 record before the end of the retention'],
    [removed('retention', day), {}, 'orders lost 1 record before the end of the retention'],
    [removed('compaction'), {}, 'orders lost 1 record before the end of the retention'],
  ])('must not be %j', (end, standard, problem) => {
    expect(problemsOf(end, standard)).toEqual([problem]);
  });
});

test.each([
  [{ name: 'retention.ms', topic: 'orders' }, 'unread records'],
  [{ name: 'retention.ms', topic: '__consumer_offsets' }, 'loses its offsets'],
  [{ name: 'broker.session.timeout.ms', value: 60_000 }, 'later'],
  [{ name: 'broker.session.timeout.ms', value: 500 }, 'short pause'],
])('the risk of %j', (reading, text) => {
  expect(riskOf(reading)).toContain(text);
});

test.each([
  [1, 1, 'go offline'],
  [2, 2, 'refuse writes'],
  [2, 1, 'only one replica'],
  [3, 2, '2 replicas stay in sync'],
])('the next failure with %i replicas and min.insync.replicas=%i: %s', (replicas, value, text) => {
  expect(english(nextFailureOf(cluster({ replicas, [minIsr]: value }), 'orders'))).toContain(text);
});

describe('a change', () => {
  const change = (kind, name, nodesOf, values, more = {}) => {
    const [before, after] = values.map((value) => value && { kind, value, nodes: nodesOf(value) });
    return { edits: [{ name, before, after }], strengthens: false, isHarmful: false, ...more };
  };
  const set = (before, after, more?) => change('setting', 'limit', () => [], [before, after], more);
  const node = (id, before, after) => change('process', `node ${id}`, () => [id], [before, after]);
  const move = (before, after) => change('replicas', 'orders-0', (ids) => [...ids].map(Number), [before, after]);
  const repair = { edits: [], strengthens: false, isHarmful: false };
  const counted = undefined;

  test.each([
    ['that stays', [set('1', '2')], [counted]],
    ['that strengthens', [set('1', '2', { strengthens: true })], ['stronger']],
    ['that strengthens, but does harm', [set('1', '2', { strengthens: true, isHarmful: true })], [counted]],
    ['that is taken back', [set(undefined, '1'), repair, set('1', undefined)], ['temporary', counted, 'temporary']],
    ['that stays after a trial', [set('1', '2'), set('2', '3'), set('3', '2')], [counted, 'temporary', 'temporary']],
    [
      'that takes harm back',
      [set('2', '1', { isHarmful: true }), set('1', '2', { strengthens: true })],
      [counted, counted],
    ],
    ['that only restarts', [node(2, 'runs', 'down'), node(2, 'down', 'runs')], [counted, counted]],
    [
      'that stops a broker for a repair',
      [node(2, 'runs', 'down'), repair, node(2, 'down', 'runs')],
      ['temporary', counted, 'temporary'],
    ],
    [
      'that replaces broker 1',
      [node(4, undefined, 'runs'), move('123', '234'), node(1, 'runs', 'down'), node(1, 'down', undefined)],
      ['evacuation', 'evacuation', 'evacuation', 'evacuation'],
    ],
    ['that adds an idle broker', [node(5, undefined, 'runs')], [counted]],
    ['that moves between brokers that stay', [move('23', '24')], [counted]],
  ])('%s', (_, changes, reasons) => {
    expect(freeReasonsOf(changes, new Set([2, 3, 4]))).toEqual(reasons);
  });
});
