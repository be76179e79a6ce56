import { describe, expect, test } from 'vitest';
import { english } from '../../../src/base/text/phrase';
import { isHealthy, layoutsOf, withoutRacks } from '../../../src/features/tolerance/model/shape';
import { adviceFor } from '../../../src/features/tolerance/report/advice';
import { changesOf } from '../../../src/features/tolerance/report/changes';
import { shapeOf } from './smallClusterPlayer';

const offline = 'the partition stays offline until a complete replica returns';
const traffic = 'more disks and more traffic';

describe('the changes that an advice can name', () => {
  /** The shape after each change, with its costs. */
  const changes = (shape, brokerCount = 3) =>
    Object.fromEntries(
      changesOf(typeof shape === 'string' ? shapeOf(shape) : shape, brokerCount).map((change) => [
        english(change.text),
        [change.shape, ...change.costs.map(english)],
      ]),
    );
  const elr = (minimum: number) => `the ELR of Kafka 4.1 or later, with min.insync.replicas=${minimum}`;
  const replicas = (count: number, minimum: number) => `${count} replicas with min.insync.replicas=${minimum}`;
  const [moveVoter, ownRacks] = ['move a voter to a rack of its own', 'a rack of its own for each broker'];

  test.each([
    [
      '3.9-kraft acks=1 unclean',
      [
        ...['acks=all', 'unclean.leader.election.enable=false', 'min.insync.replicas=2', 'flush.messages=1'],
        ...[elr(2), replicas(4, 2), replicas(4, 3)],
      ],
    ],
    ['4.3-kraft flush=1 min=2', [replicas(4, 2), replicas(4, 3)]],
    ['4.3-kraft flush=2 min=7', ['min.insync.replicas=2', 'flush.messages=1', replicas(4, 3)]],
    ['3.9-kraft flush=1 replicas=1', [replicas(3, 2)]],
    ['3.9-kraft flush=1 replicas=2 min=2 racks=0,1 separate=0', [expect.stringMatching(/^3 voters/), replicas(3, 2)]],
    ['4.3-kraft flush=1 replicas=4 min=3', ['min.insync.replicas=2', replicas(5, 3), replicas(5, 4)]],
    ['4.3-kraft flush=1 replicas=5 min=3', ['min.insync.replicas=4', 'min.insync.replicas=2']],
    ['4.3-kraft flush=1 replicas=2 voters=2 racks=0,0', [ownRacks, expect.stringMatching(/^3 voters/), replicas(3, 2)]],
    ['3.9-zk flush=1 replicas=2 members=3 racks=0,1,0', [replicas(3, 2)]],
  ])('for %s are, from the cheapest: %j', (shape, texts) => expect(Object.keys(changes(shape))).toEqual(texts));

  test.each([
    ['4.3-kraft acks=1', 'acks=all', '4.3-kraft', 'each write waits for the slowest replica in the ISR'],
    ['4.3-kraft unclean', 'unclean.leader.election.enable=false', '4.3-kraft', offline],
    ['4.3-kraft', 'min.insync.replicas=2', '4.3-kraft min=2'],
    ['4.3-kraft min=3', 'min.insync.replicas=2', '4.3-kraft min=2', 'a record can have one copy fewer'],
    ['4.3-kraft', 'flush.messages=1', '4.3-kraft flush=1', 'each write waits for the disks'],
    ['3.9-kraft session=20 min=5', elr(3), '4.1-kraft session=20 min=3', offline],
    [
      '3.9-kraft members=5 voters=1',
      replicas(4, 2),
      '3.9-kraft members=5 voters=1 replicas=4 min=2',
      'one more broker',
      traffic,
    ],
    ['3.9-kraft voters=4', elr(2), '4.1-kraft voters=4 min=2', offline],
    ['3.9-zk members=5', elr(2), '4.1-kraft min=2', offline],
    ['4.3-kraft replicas=1', replicas(3, 2), '4.3-kraft min=2', traffic],
    ['4.3-kraft replicas=4 min=3', replicas(5, 4), '4.3-kraft replicas=5 min=4', '2 more brokers', traffic],
    ['4.3-kraft voters=3', '5 voters', '4.3-kraft voters=5', '2 more machines'],
    ['4.3-kraft voters=4', '5 voters', '4.3-kraft voters=5', 'one more machine'],
  ])('turn %s with "%s" into %s', (shape, text, after, ...costs) => {
    expect(changes(shape)[text]).toEqual([shapeOf(after), ...costs]);
  });

  test.each([
    ['racks=0,1,2 separate=0,1,1', moveVoter, 'racks=0,1,2 separate=0,3,1', 'one more rack'],
    ['racks=0,1,2 separate=1,1,0', moveVoter, 'racks=0,1,2 separate=3,1,0', 'one more rack'],
    ['racks=0,0,1 separate=0,1,1', moveVoter, 'racks=0,0,1 separate=0,2,1', 'one more rack'],
    ['racks=0,0,0', ownRacks, 'racks=0,1,2', 'replication between more racks'],
    ['racks=0,0,1 separate=0,1,2', ownRacks, 'racks=0,1,2 separate=0,2,3', 'replication between more racks'],
    ['racks=0,1,1,0 members=4', ownRacks, 'racks=0,1,2,0 members=4', 'replication between more racks'],
    [
      'racks=0,1,2 separate=0,1,2',
      '5 voters, each new one in a rack of its own',
      'racks=0,1,2 separate=0,1,2,3,4',
      '2 more machines',
    ],
    ['racks=0,0,1 separate=0', replicas(4, 2), 'racks=0,0,1,1 separate=0 replicas=4 min=2', 'one more broker', traffic],
    ['racks=0,1,1', replicas(4, 2), 'racks=0,1,1,0 replicas=4 min=2', 'one more broker', traffic],
  ])('turn %s with "%s" into %s', (shape, text, after, ...costs) => {
    expect(changes(`3.9-zk ${shape}`)[text]).toEqual([shapeOf(`3.9-zk ${after}`), ...costs]);
  });
});

describe('an advice', () => {
  const base = '4.3-kraft acks=1 unclean';
  /** The name of the change that leads to a shape. */
  const changeOf = (shape) =>
    [
      shape.acks === -1 && 'acks',
      !shape.allowsUnclean && 'clean',
      shape.members.length > 3 && 'replicas',
      shape.minInsyncReplicas === 2 && 'min2',
      shape.flushMessages && 'flush',
    ].find(Boolean) || 'now';

  /**
   * @param numbers for "CHANGE KIND GOAL", the number of failures, or ">N" for a search that gives up after N. A change
   *   keeps each other number.
   */
  function advise(numbers: Record<string, number | string>, shape = shapeOf(base)) {
    const find = (tried, kind, goal, { maxFailures }) => {
      const number = numbers[`${changeOf(tried)} ${kind} ${goal}`] ?? numbers[`now ${kind} ${goal}`];
      if (typeof number === 'string') return { searchedUpTo: Math.min(Number(number.slice(1)), maxFailures) };
      return number <= maxFailures ? { failureCount: number, searchedUpTo: number } : { searchedUpTo: maxFailures };
    };
    const cells = Object.keys(numbers)
      .filter((key) => key.startsWith('now'))
      .map((key) => {
        const [, kind, goal] = key.split(' ');
        const finding = find(shape, kind, goal, { maxFailures: 4 });
        const weakest = finding.failureCount === undefined ? [] : [{ group: { shape }, answer: { goal } }];
        return { kind, goal, ...finding, weakest };
      });
    const advice = adviceFor({ find }, { cells, watched: cells, brokerCount: 3 });
    const numberOf = ({ failureCount, searchedUpTo }) => failureCount ?? `>${searchedUpTo}`;
    const textOf = ({ kind, goal, before, after }) => `${kind} ${goal} ${numberOf(before)} to ${numberOf(after)}`;
    return advice && [changeOf(advice.shape), ...[advice.gain, ...advice.losses].map(textOf)].join(', ');
  }

  test.each([
    ['a loss by crashes', 'crash lose', 3, 'crash stop', 0],
    ['fewer failures', 'power stop', 2, 'rack lose', 3],
    ['a loss, if one failure is survived', 'power lose', 2, 'crash stop', 2],
    ['the more common failure, if one is enough', 'crash stop', 1, 'rack lose', 1],
    ['a loss, of the same kind', 'disk lose', 1, 'disk stop', 1],
    ['the more common failure, for the same goal', 'any lose', 2, 'disk lose', 2],
  ])('prefers to prevent %s', (_, first, count, second, otherCount) => {
    const gains = { [`acks ${first}`]: 9, [`acks ${second}`]: 9 };
    const [one, other] = [{ [`now ${first}`]: count }, { [`now ${second}`]: otherCount }];
    const expected = `acks, ${first} ${count} to >3`;
    expect([advise({ ...one, ...other, ...gains }), advise({ ...other, ...one, ...gains })]).toEqual([
      expected,
      expected,
    ]);
  });

  test.each([
    ['is missing if nothing helps', { 'now disk lose': 2, 'now any lose': '>3' }, undefined],
    [
      'takes the first change that helps',
      { 'now disk lose': 2, 'clean disk lose': 3, 'flush disk lose': 9 },
      'clean, disk lose 2 to 3',
    ],
    [
      'skips a search that gave up',
      { 'now disk lose': 2, 'acks disk lose': '>1', 'clean disk lose': '>2' },
      'clean, disk lose 2 to >2',
    ],
    [
      'goes on to the next number',
      { 'now disk lose': 1, 'now any stop': 4, 'flush any stop': 5 },
      'flush, any stop 4 to >4',
    ],
    [
      'names the numbers that fall',
      {
        'now disk lose': 2,
        'acks disk lose': 3,
        'now crash stop': 3,
        'acks crash stop': 2,
        'now power lose': '>3',
        'acks power lose': 3,
        'now any stop': 3,
      },
      'acks, disk lose 2 to 3, crash stop 3 to 2, power lose >3 to 3',
    ],
    ...['crash stop', 'rack stop', 'power lose'].map((number) => [
      `does not let one failure be enough for ${number}`,
      { 'now disk lose': 1, 'acks disk lose': 2, [`now ${number}`]: 3, [`acks ${number}`]: 1 },
      undefined,
    ]),
    [
      'may let one cut stop writes',
      { 'now disk lose': 1, 'acks disk lose': 2, 'now any stop': 3, 'acks any stop': 1 },
      'acks, disk lose 1 to 2, any stop 3 to 1',
    ],
    [
      'lowers no number below the one that it raises',
      { 'now disk lose': 3, 'acks disk lose': 4, 'now crash stop': 3, 'acks crash stop': 2 },
      undefined,
    ],
    [
      'may lower a number to 3',
      { 'now disk lose': 4, 'acks disk lose': 5, 'now crash stop': 4, 'acks crash stop': 3 },
      'acks, disk lose 4 to >4, crash stop >3 to 3',
    ],
  ])('%s', (_, numbers, expected) => expect(advise(numbers)).toBe(expected));

  test('gives up a copy of each record only if one failure stops the partition', () => {
    const withStopAt = (count: number) =>
      advise({ 'now crash stop': count, 'min2 crash stop': 3 }, shapeOf(`${base} min=3`));
    expect([withStopAt(1), withStopAt(2)]).toEqual(['min2, crash stop 1 to 3', undefined]);
  });

  test('for a partition with faults begins with the repaired partition, and has at most 15 members', () => {
    const healthy = shapeOf('4.3-kraft flush=1 min=2 voters=14');
    const members = healthy.members.map((member) => ({ ...member, trouble: {}, record: 'disk' }));
    const shape = {
      ...healthy,
      members,
      hasExactOrder: true,
      isQuorumDown: true,
      leaderPosition: 1,
      controllerPosition: 1,
    };
    const triedFor = (group) => {
      const tried = [];
      const find = (each) => tried.push(each) && { failureCount: 1, searchedUpTo: 1 };
      adviceFor({ find }, { cells: [{ failureCount: 1, weakest: [{ group, answer: {} }] }], watched: [] });
      return tried;
    };
    expect(triedFor({ shape })[0]).toEqual(healthy);
    const sizesFor = (voters: number) =>
      triedFor({ shape: shapeOf(`4.3-kraft flush=1 min=2 voters=${voters}`) }).map((each) => each.members.length);
    expect([sizesFor(14), sizesFor(15)]).toEqual([
      [15, 14, 14],
      [15, 15],
    ]);
  });
});

describe('a shape', () => {
  const withTrouble = (shape, position: number) => ({
    ...shape,
    members: shape.members.with(position, { ...shape.members[position], trouble: {} }),
  });

  test('is healthy only without any fault', () => {
    const shape = shapeOf('3.9-zk');
    const faults = [{ isQuorumDown: true }, { leaderPosition: 1 }, { controllerPosition: 0 }, withTrouble(shape, 2)];
    expect([{}, ...faults].map((fault) => isHealthy({ ...shape, ...fault }))).toEqual([
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test('for failures of single brokers keeps two spare brokers, and each one that votes or has a fault', () => {
    const large = shapeOf('3.9-zk replicas=1 members=5 racks=0,1,2,3,4 separate=0,1,2');
    expect(withoutRacks(large)).toEqual(shapeOf('3.9-zk replicas=1 members=3'));
    expect(withoutRacks(shapeOf('3.9-zk racks=0,1,2 separate=0,1,2'))).toEqual(shapeOf('3.9-zk'));
    expect(withoutRacks(withTrouble(large, 3))).toEqual(withTrouble(shapeOf('3.9-zk replicas=1 members=4'), 3));
    expect(withoutRacks(shapeOf('3.9-kraft replicas=1 voters=5')).members).toHaveLength(5);
    const controllers = [-1, 0, 2, 3].map((controllerPosition) => withoutRacks({ ...large, controllerPosition }));
    expect(controllers.map(({ controllerPosition }) => controllerPosition)).toEqual([-1, 0, 2, undefined]);
  });

  test.each([
    ['3.9-zk members=5', undefined, '01234 10234 30124'],
    ['3.9-zk members=5 exact', undefined, '01234 10234 20134 30124'],
    ['3.9-zk members=5', 4, '01234 10234 30124 40123'],
    ['3.9-kraft voters=2 members=4', undefined, '2301 3201'],
    ['3.9-kraft replicas=1 racks=0 separate=0,0,1', undefined, '0123 0312'],
    ['3.9-zk replicas=1 racks=0 separate=0,0,1', undefined, '0123'],
  ])('%s with the controller %s has a layout for each kind of first node', (text, controllerPosition, expected) => {
    const layouts = layoutsOf({ ...shapeOf(text), controllerPosition });
    expect(layouts.map(({ positions }) => positions.join('')).join(' ')).toBe(expected);
  });
});
