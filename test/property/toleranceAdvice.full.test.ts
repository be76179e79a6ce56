import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { isLong, printFigure } from '../long';
import '../seed';
import { AdviceJudge, type Layout, type Question } from './toleranceAdvice';

// KAFKA_LAB_RELEASE names another built checkout to test.

const judge = new AdviceJudge(process.env.KAFKA_LAB_RELEASE);
afterAll(() => judge.remove());

const usual: Layout = {
  profile: '4.3-kraft',
  brokerCount: 3,
  acks: 'all',
  offsetsCount: 3,
  topics: [{ name: 'orders', replicaCount: 3, configs: { 'min.insync.replicas': '2' } }],
};

test('the judge exposes an advice that changes the wrong topic, and a hidden price', async () => {
  const layout = { ...usual, offsetsCount: 1 };
  const answer = await judge.ask(layout, { goal: 'read' });
  const objectionsTo = (change: string) =>
    judge.objections(layout, { goal: 'read' }, { ...answer, advice: { ...answer.advice, change } });
  expect(await objectionsTo('3 replicas with min.insync.replicas=2')).toContain('crash read does not rise');
  expect(await objectionsTo('min.insync.replicas=3')).toContain('the price lacks: crash stop 2 to 1');
}, 300_000);

const topic = (name: string) =>
  fc.record({
    name: fc.constant(name),
    replicaCount: fc.constantFrom(3, 3, 2, 1),
    configs: fc.record({
      'min.insync.replicas': fc.constantFrom('2', '2', '1', '3'),
      'unclean.leader.election.enable': fc.constantFrom('false', 'false', 'false', 'true'),
    }),
  });

const nodes = fc.oneof(
  fc.record({ brokerCount: fc.constantFrom(3, 4), isCombined: fc.boolean() }),
  fc
    .tuple(fc.constantFrom('abc', 'aab', 'aaa', 'aabb', 'aabbcc'), fc.constantFrom('abc', 'aab', 'aaa', 'ab'))
    .map(([racks, voters]) => ({ brokerCount: racks.length, racks: [...racks], voterRacks: [...voters] })),
);

const topics = fc.oneof(
  fc.record({ topics: fc.tuple(topic('orders')) }),
  fc.record({
    topics: fc.tuple(topic('orders'), topic('pay')),
    isBuilt: fc.constant(true),
    hasStoppedBroker: fc.constantFrom(false, false, true),
  }),
);

const settings = fc.record({
  profile: fc.constantFrom('4.3-kraft', '3.9-kraft', '3.9-zk'),
  acks: fc.constantFrom('all', 'all', 'all', '1'),
  offsetsCount: fc.constantFrom(3, 3, 1),
});

const cases = fc.tuple(nodes, topics, settings).chain((parts) => {
  const layout: Layout = Object.assign({}, ...parts);
  const kinds = ['crash', 'power', 'disk', 'any', ...(layout.racks ? ['rack', 'rack', 'rack', 'rack-cut'] : [])];
  const question: fc.Arbitrary<Question> = fc.record({
    kind: fc.option(fc.constantFrom(...kinds), { nil: undefined, freq: 3 }),
    goal: fc.constantFrom(undefined, 'stop', 'lose', 'read'),
  });
  return fc.tuple(fc.constant({ ...layout, isCombined: layout.isCombined && layout.profile !== '3.9-zk' }), question);
});

test('a user who follows the advice gets the promised gain, at the named price', async () => {
  let adviceCount = 0;
  const property = fc.asyncProperty(cases, async ([layout, question]) => {
    const answer = await judge.ask(layout, question);
    if (!answer.advice) return;
    expect(await judge.objections(layout, question, answer), JSON.stringify(answer.advice)).toEqual([]);
    adviceCount++;
  });
  await fc.assert(property, { numRuns: isLong ? 60 : 2, endOnFailure: true, unbiased: true, maxSkipsPerRun: 1 });
  printFigure(`the advice was followed in ${adviceCount} layouts`);
  expect(adviceCount).toBeGreaterThan(0);
}, 3_600_000);
