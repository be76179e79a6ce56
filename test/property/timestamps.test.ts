import fc from 'fast-check';
import { expect, test } from 'vitest';
import { BatchBuilder } from '../../src/base/protocol/records';
import { isLong } from '../long';
import { mayFail } from '../uncheckedFailures';
import { Console } from './console';

const dayMs = 86_400_000;
const topic = '--bootstrap-server localhost:9095 --topic t';

/** The timestamp that a record gets instead of the time at which its producer sends it. */
const datings = {
  'a day earlier': (nowMs: number) => nowMs - dayMs,
  'a day later': (nowMs: number) => nowMs + dayMs,
  'not at all': () => -1,
};

const broker = fc.integer({ min: 1, max: 3 });
const on = (...verbs: string[]) => fc.tuple(fc.constantFrom(...verbs), broker).map((words) => words.join(' '));
const lab = (words: string) => `kafka-lab ${words}`;
const write = (count: number, acks: number) =>
  `kafka-verifiable-producer ${topic} --max-messages ${count} --throughput 2 --acks ${acks}`;

/** Some commands that belong together. Broker 4 has no replica and always runs, so that tools get an answer. */
const step = fc.oneof(
  fc.constantFrom(0, 1, -1).map((acks) => [write(2, acks)]),
  on('fault slow-follower').map((words) => [lab(words), write(1, 1)]),
  on('fault power-off', 'broker kill', 'broker stop', 'fault cut 1', 'fault cut 2').map((words) => [lab(words)]),
  fc.constantFrom(3, 16, 40).map((seconds) => [lab(`clock advance ${seconds}s`)]),
  fc.constant(['fault clear', 'broker start 1', 'broker start 2', 'broker start 3'].map(lab)),
  fc
    .tuple(fc.constantFrom(1, 1, 2), fc.constantFrom(5, 15, 24))
    .map(([id, seconds]) => [
      lab(`fault pause ${id} --after 1s`),
      lab(`fault resume ${id} --after ${1 + seconds}s`),
      write(2 * seconds + 8, 1),
    ]),
);

/** The leader, the ISR and the fates of the records after each command. */
async function statesOf(profile: string, lines: readonly string[], dateOf = (nowMs: number) => nowMs) {
  const cluster = new Console();
  const { add } = BatchBuilder.prototype;
  // No tool can send a record without a timestamp, so the date changes where the producer encodes it.
  BatchBuilder.prototype.add = function (nowMs, ...record) {
    return add.call(this, dateOf(nowMs), ...record);
  };
  try {
    await cluster.ok(
      lab(`init --seed 7 --brokers 4 --profile ${profile}`),
      `kafka-topics ${topic} --create --replica-assignment 1:2:3` +
        (profile.startsWith('4') ? ` --config message.timestamp.after.max.ms=${2 * dayMs}` : ''),
    );
    const states = [];
    for (const line of [...lines, lab('clock advance 16s'), lab('clock advance 1m')]) {
      expect(mayFail(await cluster.run(line)).err).not.toContain('bug in kafka-lab');
      const state = cluster.withSession((session) =>
        session.read((view) => {
          const { leader, isr, elr } = view.partition(view.topic('t')!, 0)!;
          const records = [...view.ledger.fates(view.topic('t')!)];
          return { line, leader, isr, elr, fates: records.map(({ fate, heldBy }) => `${fate} on ${heldBy}`) };
        }),
      );
      states.push(state);
    }
    return states;
  } finally {
    BatchBuilder.prototype.add = add;
    cluster.remove();
  }
}

async function expectSameStates(profile: string, lines: readonly string[]) {
  const expected = await statesOf(profile, lines);
  for (const [name, dateOf] of Object.entries(datings))
    expect(await statesOf(profile, lines, dateOf), `dated ${name}`).toEqual(expected);
  return expected;
}

test('a slow follower leaves the ISR at the same check, whatever the date of the record that it lacks', async () => {
  const lines = [lab('fault slow-follower 3'), lab('clock advance 10m'), write(1, 1)];
  const states = await expectSameStates('3.9-kraft', lines);
  expect(states.slice(-2).map(({ isr }) => isr.join())).toEqual(['1,2,3', '1,2']);
});

test('a frozen leader loses the same records, whatever their date', async () => {
  const lines = [lab('fault pause 1 --after 1s'), lab('fault resume 1 --after 16s'), write(38, 1)];
  const { fates } = (await expectSameStates('4.3-kraft', lines)).at(-1)!;
  expect(fates.filter((fate) => fate.startsWith('lost'))).toHaveLength(31);
});

test.each(['2.8-zk', '4.3-kraft'])(
  'the dates of records change no leader, ISR or loss in %s',
  async (profile) => {
    const steps = fc.array(step, { minLength: 3, maxLength: 7, size: 'max' });
    await fc.assert(
      fc.asyncProperty(steps, async (each) => void (await expectSameStates(profile, each.flat()))),
      { numRuns: isLong ? 50 : 1, endOnFailure: true },
    );
  },
  600_000,
);
