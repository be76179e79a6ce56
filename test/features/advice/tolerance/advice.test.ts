import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { Adviser } from '../../../../src/features/advice/tolerance/report/advice';
import { advicePhrase } from '../../../../src/features/advice/tolerance/report/adviceText';
import { Questions } from '../../../../src/features/advice/tolerance/report/questions';
import { verdictOf } from '../../../../src/features/advice/tolerance/report/verdict';
import { whyNotCounted } from '../../../../src/features/advice/tolerance/survey/dependencies';
import { answerTo } from '../../../../src/features/advice/tolerance/tolerance';
import { Console } from '../../../property/console';
import { createOrders, searches, server, subjectOf } from './numbers';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const minIsr = (count: number) => ({ configs: [`min.insync.replicas=${count}`] });
const sites = (brokers: string, voters?: string) => ({ racks: [...brokers], controllerRacks: voters && [...voters] });
const oneOffsetsReplica = { ...minIsr(2), init: '--broker-config offsets.topic.replication.factor=1' };
const fourBrokers = { ...minIsr(2), init: '--brokers 4' };

/** A table with few rows and without proofs is quick. */
function ask(options, name: string | undefined) {
  const subject = subjectOf(console, name, options);
  const questions = new Questions(options);
  const kinds = new Set(['crash', options.kind ?? (options.racks ? 'rack' : 'crash')]);
  const table = questions.toAnswer([...kinds]).map((question) => answerTo(searches, subject, question, undefined));
  const adviser = new Adviser(searches, subject, questions, table);
  const asked = table.filter(questions.isAsked);
  const advice = adviser.adviceFor(asked);
  return {
    advice: english(advice ? advicePhrase(advice) : adviser.textWithoutAdvice(asked)),
    verdict: english(verdictOf(table, subject)),
  };
}

describe('the advice', () => {
  test.each([
    ['Nothing to change for one failure.', minIsr(2), sites('abc', 'abc')],
    ['Nothing to change for one failure, as far as', minIsr(2), sites('abc')],
    ['Nothing to change for one failure, as far as', { ...minIsr(2), init: '--controllers 1' }, {}],
    ['Nothing to change for one failure.', { replicas: '1' }, { goal: 'lose' }],
    ['most: acks=all.', minIsr(2), { acks: 1 }],
    ['most: acks=all, plus 3 replicas', { ...minIsr(2), replicas: '1:2' }, { acks: 1 }],
    [
      'most: unclean.leader.election.enable=false (for orders).',
      { configs: ['unclean.leader.election.enable=true'] },
      {},
    ],
    ['most: min.insync.replicas=2 (for orders).', minIsr(3), {}],
    ['most: flush.messages=1 (for orders).', minIsr(2), { kind: 'power' }],
    ['most: offsets.topic.replication.factor=3', oneOffsetsReplica, {}],
    ['most: reassign orders-0', fourBrokers, sites('aabc', 'abc')],
    ['most: 4 replicas with min.insync.replicas=2 (for orders).', fourBrokers, sites('aabb', 'abc')],
    ['most: move a voter to a third site (--controller-racks a,site3,b).', {}, sites('aab', 'aab')],
    ['most: 3 voters (--controller-racks a,b,c).', { init: '--controllers 1' }, sites('abc', 'a')],
    ['most: spread the brokers over three racks (--racks a,c,b).', minIsr(2), sites('aab', 'abc')],
    ['from 2 to 3. Price: one more broker;', minIsr(2), { require: 2 }],
  ])('has "%s" for %j and %j', async (text, cluster, options) => {
    await createOrders(console, cluster);
    expect(ask(options, 'orders').advice).toContain(text);
  });

  test('changes all topics that keep the number low, after a repair', async () => {
    await createOrders(console, { replicas: '1' });
    await console.ok(
      `kafka-topics ${server} --create --topic __consumer_offsets --replica-assignment 1`,
      `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`,
      'kafka-lab broker stop 3',
    );
    expect(ask({}, undefined).advice).toMatch(
      /repair .*, plus 3 replicas .*\(for orders\), plus 3 replicas \(for __consumer_offsets\)\./,
    );
  });
});

test.each([
  ['Survives one broker or one rack. It does not survive both.', minIsr(2), sites('abc', 'abc')],
  ['Survives one broker. It is unknown whether it survives one rack.', minIsr(2), sites('abc')],
  ['Survives one broker, but not one rack: writes can stop.', minIsr(2), sites('aab', 'abc')],
  ['Survives one broker. After two failures, writes can stop.', minIsr(2), {}],
  ['Does not survive one broker: reads can stop.', oneOffsetsReplica, {}],
  ['Does not survive one broker: a record can be lost.', {}, { acks: 1 }],
  ['Even without a further failure, writes can stop.', { ...minIsr(2), init: '--profile 2.8-zk', replicas: '1' }, {}],
])('the verdict "%s"', async (text, cluster, options) => {
  await createOrders(console, cluster);
  expect(ask(options, 'orders').verdict).toBe(text);
});

describe('a remark', () => {
  test.each([
    ['103', '1 of their 2'],
    ['102 103', '1 of their 3'],
    ['1 2', '2 of their 3'],
  ])('after the cut %s, says that elections stop if %s fail', async (cut, text) => {
    await createOrders(console, {});
    await console.ok(`kafka-lab fault cut ${cut}`);
    expect(english(subjectOf(console, 'orders').controllersText)).toContain(text);
  });

  test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'])(
    'says that groups cannot work only if that is so in %s',
    async (profile) => {
      await createOrders(console, { init: `--profile ${profile}` });
      await console.ok('kafka-lab produce orders tea', 'kafka-lab broker stop 3');
      const missingOffsetsText = whyNotCounted(subjectOf(console, 'orders').dependencies, '__consumer_offsets');
      const { out } = await console.run(
        `kafka-console-consumer ${server} --topic orders --group g --from-beginning --timeout-ms 20000`,
      );
      expect(missingOffsetsText === undefined).toBe(out.includes('tea'));
    },
  );

  test.each([
    ['dc1,dc2,dc3', 'DC-01,dc2,dc3', /dc1 and DC-01 differ only in spelling/],
    ['1-11,11-1,c', '1-11,11-1,c', /^$/],
    ['dc1,dc2,dc3', 'east,east,west', /east has no broker, but elections stop/],
  ])('about the racks %s and %s', async (racks, voters, pattern) => {
    await createOrders(console, {});
    const { doubts, notes } = subjectOf(console, 'orders', {
      racks: racks.split(','),
      controllerRacks: voters.split(','),
    });
    expect([...doubts.filter(({ isQuiet }) => !isQuiet).map(({ text }) => text), ...notes].map(english).join()).toMatch(
      pattern,
    );
  });
});
