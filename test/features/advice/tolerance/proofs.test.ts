import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { Proofs } from '../../../../src/features/advice/tolerance/script/proofs';
import { innerInvocation, runWithInvocation } from '../../../../src/host/process/commandState';
import { shapeOf } from './smallClusterPlayer';

const single = shapeOf('3.9-kraft replicas=1');
/** No fault makes a running broker lose the leadership of its only replica. */
const impossible = { ...single, leaderPosition: -1 };

/** A simulator in which these commands end with exit code 1. Each command prints `text`. */
function simulator(failing: RegExp, { environment = {}, text = 'last' } = {}) {
  const lines: string[] = [];
  const runCall = async ({ name, argv }) => {
    lines.push([name, ...argv].join(' '));
    return { exitCode: Number(failing.test(lines.at(-1)!)), texts: [{ text: 'first' }, { text: `${text}\n` }] };
  };
  const state = innerInvocation({ folder: tmpdir(), environment, ownsProcess: false });
  const proofs = new Proofs({ chosenLanguage: 'en', runCall, invocation: state });
  return {
    prove: (cell) => runWithInvocation(state, () => proofs.prove(cell)),
    trialCount: () => lines.filter((line) => line.includes(' init ')).length,
  };
}

/** The partitions t-0, t-1 and so on have these shapes, and one lost disk is enough for each. */
function cellOf(goal: string, shapes = [single], failureCount = 1) {
  const question = { kind: 'disk', goal, failureCount };
  const weakest = shapes.map((shape, index) => ({ group: { names: [`t-${index}`] }, answer: { ...question, shape } }));
  return { ...question, searchedUpTo: 3, weakest };
}

const doubtOf = async (proved) => english((await proved).doubt);

test.each([
  ['lose', /assert/],
  ['stop', /record-1/],
  ['read', /console-consumer/],
])('an accident for %s is proved if only %s fails', async (goal, failing) => {
  const cell = cellOf(goal);
  expect(await simulator(failing).prove(cell)).toEqual({
    ...cell,
    proof: { accident: expect.objectContaining({ goal }), group: { names: ['t-0'] } },
  });
});

test.each([
  ['lose', /election/, 'last'],
  ['stop', /election/, 'last'],
  ['lose', /lose-disk|assert/, 'last'],
  ['read', /console-consumer/, 'record-1'],
])('the number for %s is unknown if %s fails and the last line is %s', async (goal, failing, text) => {
  const { doubt, ...cell } = await simulator(failing, { text }).prove(cellOf(goal));
  expect(cell).toEqual({ kind: 'disk', goal, searchedUpTo: 0, weakest: [] });
  expect(english(doubt)).toBe(
    `Unknown: the search has found an accident (disk, ${goal}) of t-0 that the simulator did not confirm.`,
  );
});

test('with KAFKA_LAB_DEBUG, only a disagreement is a bug, and the first one is reported', async () => {
  const { prove } = simulator(/lose-disk/, { environment: { KAFKA_LAB_DEBUG: '1' } });
  await expect(prove(cellOf('lose', [shapeOf('3.9-kraft replicas=2 acks=1')]))).rejects.toThrow(
    'an accident does not happen (disk, lose) at: kafka-lab fault lose-disk 1: last',
  );
  expect(await doubtOf(prove(cellOf('lose', [impossible])))).toBe(
    'Unknown: the search cannot rebuild the present faults of t-0.',
  );
  expect(await doubtOf(prove(cellOf('lose', [single], 0)))).toContain('did not confirm');
});

test('one of the first four partitions must give the proof', async () => {
  const provedBy = async (count: number) => {
    const cell = cellOf('lose', [...Array(count).fill(impossible), single]);
    return (await simulator(/assert/).prove(cell)).proof?.group.names;
  };
  expect([await provedBy(3), await provedBy(4)]).toEqual([['t-3'], undefined]);
});

test('each accident is played only once, and at most eight are', async () => {
  const trialsFor = async (cell) => {
    const { prove, trialCount } = simulator(/init/);
    await prove(cell);
    await prove(cell);
    return trialCount();
  };
  expect(await trialsFor({ kind: 'disk', goal: 'lose', searchedUpTo: 3, weakest: [] })).toBe(0);
  // The search reaches several states with the loss, but all of them come from one accident.
  expect(await trialsFor(cellOf('lose'))).toBe(1);
  expect(await trialsFor(cellOf('stop', [shapeOf('3.9-kraft min=3 replicas=5 exact')], 3))).toBe(8);
});
