import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { profiles } from '../../src/base/profiles/profiles';
import { isHealthy } from '../../src/features/advice/tolerance/model/shape';
import { cellFor, createOrders } from '../features/advice/tolerance/numbers';
import { isLong, printFigure } from '../long';
import { seed as walkSeed } from '../seed';
import { mayFail } from '../uncheckedFailures';
import { Console } from './console';
import { findAccident, findUncoveredState, reachedBySearch } from './toleranceCoverage';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const timeoutMs = isLong ? 3_600_000 : undefined;
const minIsr2 = ['min.insync.replicas=2'];

describe('the search reaches each state of the simulator with as many failures', () => {
  const longClusters = [
    ['--profile 2.8-zk --brokers 4', '2:3', [], 'all', 2],
    ['--profile 3.9-zk', '1:2:3', ['unclean.leader.election.enable=true'], '1', 2],
    ['--profile 3.9-kraft', '1:2:3', ['unclean.leader.election.enable=true'], 'all', 2],
    ['--profile 4.3-kraft', '1:2:3', minIsr2, 'all', 3],
    ['--profile 4.3-kraft --combined', '2:3:1', minIsr2, '1', 2],
    ['--profile 4.3-kraft --combined --brokers 5', '2:3:1', [], 'all', 1],
  ];

  test.each([
    ['--profile 3.9-zk', '2:3:1', minIsr2, 'all', isLong ? 2 : 1],
    ['--profile 3.9-kraft --combined', '2:3:1', minIsr2, 'all', isLong ? 2 : 1],
    ...(isLong ? longClusters : []),
  ])(
    '%s, replicas %s, %j, acks=%s, %i failures',
    async (init, replicas, configs, acks, maxFailures) => {
      await createOrders(console, { init, replicas, configs });
      const plan = { kind: 'any', acks, maxFailures, stepCount: isLong ? 8000 : 100, seed: walkSeed };
      const { objection, stateCount } = await findUncoveredState(
        console,
        plan,
        reachedBySearch(console, acks, maxFailures),
      );
      expect(objection, `KAFKA_LAB_SEED=${walkSeed}`).toBeUndefined();
      printFigure(`tolerance covers ${stateCount} states of ${init}`);
    },
    timeoutMs,
  );
});

/** Faults that the cluster has before the question. */
const earlierFault = fc
  .tuple(
    fc.constantFrom(
      ...['broker stop ID', 'broker kill ID', 'fault pause ID', 'fault power-off ID'],
      ...['fault cut ID 1', 'fault cut ID controllers', 'fault lose-disk ID'],
      ...['produce orders early', 'clock advance 5s', 'clock advance 1m', 'broker start ID'],
    ),
    fc.constantFrom(1, 2, 3),
  )
  .map(([line, id]) => `kafka-lab ${line.replace('ID', String(id))}`);

const question = fc.record({
  profile: fc.constantFrom(...Object.keys(profiles)),
  isCombined: fc.constantFrom(false, false, true),
  replicas: fc.constantFrom('1:2:3', '2:3:1', '3:2:1', '2:1', '2:3', ...(isLong ? ['2', '4:2:3', '1:2:3:4'] : [])),
  minIsr: fc.constantFrom(1, 2, 2, 3),
  setting: fc.constantFrom('retention.ms=-1', 'unclean.leader.election.enable=true', 'flush.messages=1'),
  acks: fc.constantFrom('all', 'all', 'all', '1'),
  kind: fc.constantFrom('crash', 'power', 'disk', 'rack', 'any', 'any', 'any'),
  goal: fc.constantFrom('stop', 'read', 'lose', 'lose'),
  earlierFaults: fc.oneof(fc.constant([]), fc.array(earlierFault, { maxLength: 4 })),
});

async function createCluster({ profile, isCombined, replicas, minIsr, setting, kind, earlierFaults }) {
  const combined = isCombined && profile.endsWith('kraft') ? ' --combined' : '';
  const init = `--profile ${profile} --brokers ${replicas.includes('4') ? 4 : 3}${combined}`;
  await createOrders(console, { init, replicas, configs: [`min.insync.replicas=${minIsr}`, setting] });
  if (kind === 'rack') {
    for (const id of replicas.includes('4') ? [1, 2, 3, 4] : [1, 2, 3])
      await console.ok(
        `kafka-lab broker stop ${id}`,
        `kafka-lab broker start ${id} --broker-config broker.rack=r${id % 2}`,
      );
  }
  for (const line of earlierFaults) mayFail(await console.run(line));
}

test(
  'the accident of each answer happens, and a guided walk finds none with one failure fewer',
  async () => {
    const counts = { answers: 0, unconfirmed: 0, states: 0 };
    const property = fc.asyncProperty(question, fc.nat(), async (asked, seed) => {
      await createCluster(asked);
      const { kind, goal, acks } = asked;
      // A loss among the earlier faults is no accident.
      fc.pre((await console.run('kafka-lab assert no␠record␠lost')).exitCode === 0);
      const { failureCount, searchedUpTo, weakest } = cellFor(console, kind, goal, acks);
      counts.answers++;
      if (failureCount !== undefined) {
        const { exitCode, err } = await console.run(
          `kafka-lab tolerance orders --acks ${acks} --kind ${kind} --script ${goal}`,
        );
        // The model can do more than a script can, but only if the cluster has faults already.
        // It can also elect any voter, which matters with unclean elections.
        const { shape } = weakest[0].group;
        if (isHealthy(shape) && !(shape.allowsUnclean && asked.isCombined)) expect(err).toBe('');
        counts.unconfirmed += Number(exitCode !== 0);
      }
      const maxFailures = Math.min(3, failureCount === undefined ? searchedUpTo : failureCount - 1);
      if (maxFailures < 0) return;
      const stepCount = (isLong ? 600 : 30) / (goal === 'lose' ? 1 : 3);
      const { objection, stateCount } = await findAccident(console, { kind, acks, maxFailures, stepCount, seed }, goal);
      counts.states += stateCount;
      expect(objection).toBeUndefined();
    });
    await fc.assert(property, { numRuns: Number(process.env.QUESTIONS ?? (isLong ? 150 : 6)), endOnFailure: true });
    expect(counts.unconfirmed).toBeLessThanOrEqual(Math.ceil(counts.answers / 10));
    printFigure(`tolerance: ${counts.answers} answers, ${counts.unconfirmed} unconfirmed, ${counts.states} states`);
  },
  timeoutMs,
);
