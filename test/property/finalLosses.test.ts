import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isLong } from '../long';
import { Console } from './console';
import { runFaultSteps } from './faultSteps';

const broker = fc.integer({ min: 1, max: 3 });
const on = (...verbs: string[]) => fc.tuple(fc.constantFrom(...verbs), broker).map((words) => words.join(' '));
/** The arguments of `kafka-lab`. The waits are shorter than a session, so that a dead broker can be elected. */
const step = fc.oneof(
  { weight: 2, arbitrary: fc.constant('produce') },
  { weight: 4, arbitrary: on('fault power-off') },
  { weight: 3, arbitrary: on('broker kill', 'broker stop', 'fault lose-disk', 'fault pause', 'fault slow-follower') },
  { weight: 4, arbitrary: on('broker start', 'broker start', 'fault resume') },
  { weight: 5, arbitrary: fc.constantFrom(1, 3, 6, 12).map((seconds) => `clock advance ${seconds}s`) },
);
const recovery = [
  'fault clear',
  ...[1, 2, 3].flatMap((id) => [`fault resume ${id}`, 'clock advance 20s', `broker start ${id}`]),
  'clock advance 1m',
];

/** Plays the steps without unclean elections, and checks the ledger after each. Returns the number of lost records. */
async function lostAfter(profile: string, acks: string, steps: readonly string[]): Promise<number> {
  const lab = new Console();
  try {
    // An ELR promises nothing to acks=1, and the election of its member can bring such a record back.
    const minIsr = acks === 'all' ? 2 : 1;
    await lab.ok(
      `kafka-lab init --seed 7 --profile ${profile}`,
      'kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 2:3:1 ' +
        `--config min.insync.replicas=${minIsr}`,
    );
    let lost: string[] = [];
    await runFaultSteps(lab, acks, ['produce', ...steps, ...recovery], (place) => {
      const [fates, [count = 0]] = lab.withSession((session) =>
        session.read(
          ({ ledger }) => [[...ledger.fates(session.view.topic('t')!)], [...ledger.lostCounts().values()]] as const,
        ),
      );
      const lostNow = fates.filter(({ fate }) => fate === 'lost');
      const before = lost;
      lost = lostNow.map(({ record }) => Buffer.from(record.value!).toString());
      expect(lost, place).toEqual(expect.arrayContaining(before));
      expect(count).toBe(lost.length);
      for (const { partition, heldBy, lostBy } of lostNow) {
        expect(heldBy.filter((id) => partition.isr.includes(id))).toEqual([]);
        expect(lostBy).toBeDefined();
      }
    });
    return lost.length;
  } finally {
    lab.remove();
  }
}

const powerOff = (id: number, waitS: number) => [`fault power-off ${id}`, `clock advance ${waitS}s`];

test.each([
  ['a dead broker is elected', '3.9-zk', 'all', 0, [...powerOff(2, 6), ...powerOff(3, 12), 'clock advance 10s']],
  ['a dead broker is elected', '4.3-kraft', 'all', 0, [...powerOff(2, 6), ...powerOff(3, 4), 'clock advance 10s']],
  [
    'the last member of the ISR restarts without it, and the ELR has it',
    '4.3-kraft',
    'all',
    0,
    ['broker stop 1', 'broker stop 3', ...powerOff(2, 1), 'broker start 2', 'clock advance 12s'],
  ],
  [
    'the last member of the ISR loses power, and a stopped replica has it',
    '3.9-kraft',
    'all',
    1,
    ['broker stop 1', 'broker stop 3', ...powerOff(2, 12), 'broker start 1', 'broker start 2'],
  ],
  [
    'the new leader lacks it, and dies before its frozen follower truncates',
    '3.9-kraft',
    '1',
    0,
    [
      ...['fault slow-follower 3', 'produce', 'broker kill 2', 'clock advance 6s', 'fault pause 1'],
      ...['clock advance 4s', 'broker kill 3', 'fault resume 1', 'clock advance 12s'],
    ],
  ],
])('no record is called lost too early: %s (%s)', async (_, profile, acks, lost, steps) => {
  expect(await lostAfter(profile, acks, steps)).toBe(lost);
});

test.each(['3.9-zk', '3.9-kraft', '4.3-kraft'])(
  'a lost record never comes back in %s',
  async (profile) => {
    const steps = fc.array(step, { minLength: 6, maxLength: 16, size: 'max' });
    await fc.assert(
      fc.asyncProperty(
        fc.constantFrom('1', 'all'),
        steps,
        async (acks, each) => void (await lostAfter(profile, acks, each)),
      ),
      { numRuns: isLong ? 200 : 3 },
    );
  },
  600_000,
);
