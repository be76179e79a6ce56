import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Consumers } from './consumers';

const replicas = [1, 2, 3];
/** The replicas of each partition: topic t0 has four partitions, and t1 has two. */
const topics = [
  [replicas, replicas, replicas, replicas],
  [replicas, replicas],
];
const recordsPerProduce = 3;
const newProtocol = { 'group.protocol': 'consumer' };
/** The number of a consumer, from c0 to c3. */
const who = fc.nat({ max: 3 });
/** In a step 'start', `modern` selects the consumer protocol (KIP-848), and `both` subscribes to t0 and t1. */
const steps = fc.array(
  fc.oneof(
    {
      weight: 3,
      arbitrary: fc.record({ kind: fc.constant('start' as const), who, modern: fc.boolean(), both: fc.boolean() }),
    },
    { weight: 6, arbitrary: fc.record({ kind: fc.constant('poll' as const), who }) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom('close' as const, 'kill' as const), who }) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant('produce' as const), partition: fc.nat({ max: 3 }) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('advance' as const), ms: fc.nat({ max: 60_000 }) }) },
  ),
  { minLength: 5, maxLength: 25 },
);

/** Checks that no partition has two owners, and that no offset is committed before its record was read. */
function expectInvariants(consumers: Consumers): void {
  const assigned = [...consumers.assignment().values()].flat();
  expect(new Set(assigned).size, assigned.join()).toBe(assigned.length);
  expect(consumers.committedTooFar()).toEqual([]);
}

test.each(['2.8-zk', '4.3-kraft'] as const)(
  '%s: no partition has two owners, and no offset is committed before its record was read',
  (profile) => {
    fc.assert(
      fc.property(steps, (chosenSteps) => {
        const consumers = new Consumers(profile, topics);
        try {
          for (const step of chosenSteps) {
            if (step.kind === 'start') {
              const name = `c${step.who}`;
              if (consumers.names.includes(name)) continue;
              const settings = step.modern && profile !== '2.8-zk' ? newProtocol : {};
              consumers.start(name, step.both ? ['t0', 't1'] : ['t0'], settings);
            } else if (step.kind === 'produce') consumers.produce('t0', step.partition, recordsPerProduce);
            else if (step.kind === 'advance') consumers.lab.session.advance(step.ms);
            else if (consumers.names.includes(`c${step.who}`)) consumers[step.kind](`c${step.who}`);
            expectInvariants(consumers);
          }
        } finally {
          consumers.remove();
        }
      }),
      { numRuns: 15, seed: 12 },
    );
  },
  60_000,
);

test('a running group changes to the consumer protocol and back to the classic one (KIP-848)', () => {
  const consumers = new Consumers('4.3-kraft', topics);
  const partitionCounts = () => new Map([...consumers.assignment()].map(([name, assigned]) => [name, assigned.length]));
  try {
    consumers.start('old', ['t0']);
    consumers.settle();
    expect(partitionCounts()).toEqual(new Map([['old', 4]]));
    consumers.start('new', ['t0'], newProtocol);
    consumers.settle();
    expect(partitionCounts()).toEqual(
      new Map([
        ['old', 2],
        ['new', 2],
      ]),
    );
    expect(consumers.lab.ask('ListGroups', { statesFilter: [], typesFilter: ['consumer'] })).toBeDefined();
    consumers.close('new');
    consumers.settle();
    expect(partitionCounts()).toEqual(new Map([['old', 4]]));
    expectInvariants(consumers);
  } finally {
    consumers.remove();
  }
});

test('a killed member of the consumer protocol keeps its partitions until its session expires', () => {
  const consumers = new Consumers('4.3-kraft', topics);
  const memberNames = () => [...consumers.assignment().keys()].sort();
  try {
    for (const name of ['a', 'b']) consumers.start(name, ['t0'], newProtocol);
    consumers.settle();
    expect(memberNames()).toEqual(['a', 'b']);
    consumers.kill('a');
    consumers.settle();
    expect(memberNames()).toEqual(['a', 'b']);
    consumers.lab.session.advance(45_000);
    consumers.settle();
    expect([...consumers.assignment()].map(([name, assigned]) => [name, assigned.length])).toEqual([['b', 4]]);
  } finally {
    consumers.remove();
  }
});
