import { describe, expect, test } from 'vitest';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';
const create = (replicas: string, topic = 't') =>
  `kafka-topics ${server} --create --topic ${topic} --replica-assignment ${replicas}`;
const restart = ['broker stop 3', 'broker start 3'];
const fill =
  'kafka-producer-perf-test --topic t --num-records 300 --record-size 100000 --throughput -1 ' +
  '--producer-props bootstrap.servers=localhost:9092';
const throttle = [
  `kafka-configs ${server} --alter --topic t --add-config follower.replication.throttled.replicas=0:3`,
  `kafka-configs ${server} --alter --broker 3 --add-config follower.replication.throttled.rate=10`,
];

async function cluster(options: string, ...setup: string[]) {
  const folder = terminalFolder();
  const run = async (...lines: string[]) => {
    let out = '';
    for (const line of lines)
      ({ out } = await folder.succeed(/^(kafka|zookeeper)-/.test(line) ? line : `kafka-lab ${line}`, {
        isTerminal: false,
      }));
    return out.replace(/\s+/g, ' ');
  };
  await run(`init --seed 7 ${options}`, ...setup);
  const answer = (what = '') => folder.data(`kafka-lab explain ${what}`);
  return {
    folder,
    run,
    answer,
    async diagnosis(what = 't-0') {
      const [first] = (await answer(what)).diagnoses;
      return { ...first, named: first.causes.map(({ kind, nodes }) => [kind, ...nodes].join(' ')) };
    },
    apply({ commands, plan = '' }) {
      folder.write('plan.json', plan);
      return run(...commands.map((words) => words.join(' ')), 'clock advance 10s');
    },
  };
}

describe.each(['', '--profile 2.8-zk'])('init %s', (profile) => {
  test('a long outage gets all its causes, and a repair that ends it sooner', async () => {
    const lab = await cluster(
      profile,
      create('1:2:3 --config min.insync.replicas=2'),
      ...throttle,
      'broker stop 3',
      fill,
    );
    await lab.run('broker start 3', 'broker stop 2');
    const { named, repairs, endsAtMs } = await lab.diagnosis();
    expect(endsAtMs).toBeGreaterThan(0);
    expect(named).toEqual(['not-running 2', 'throttle']);
    expect(repairs.map(({ kind }) => kind)).toEqual(['restore']);
    await lab.apply(repairs[0]);
    await lab.run('assert "t-0 isr 1,2"');
  });

  test('a stopped broker is not blamed on a throttle or another broker, but the fix ends the throttle', async () => {
    const lab = await cluster(profile, create('1:3'), ...throttle, 'broker stop 3', fill, 'fault slow-follower 2');
    const { named, repairs } = await lab.diagnosis();
    expect(named).toEqual(['not-running 3']);
    expect(repairs[0].commands.flat().join(' ')).toMatch(/broker start 3 .*--delete-config .*throttled/);
  });

  test('a failed preferred election is traced to the move', async () => {
    const lab = await cluster(profile, create('1:2'), fill);
    lab.folder.write('move.json', '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[3,1]}]}');
    await lab.run(`kafka-reassign-partitions ${server} --execute --reassignment-json-file move.json --throttle 10000`);
    const line = '--line "for partition: t-0: PreferredLeaderNotAvailableException"';
    expect(await lab.diagnosis(line)).toMatchObject({ kind: 'waiting-move', named: ['throttle'] });
  });

  test.each([true, false])('displaced leaders with auto.leader.rebalance.enable=%s', async (isOn) => {
    const setting = `auto.leader.rebalance.enable=${isOn}`;
    const lab = await cluster(
      `${profile} --broker-config ${setting}`,
      create('3:1,3:2,1:3'),
      create('3:1,3:2', 'u'),
      ...restart,
    );
    for (const what of ['', 't'])
      expect(await lab.run(`explain ${what}`)).toMatch(isOn ? /In [^:]+: All \d partitions are healthy\./ : setting);
    await lab.apply((await lab.answer('t')).displacedLeaders.election);
    const rest = (await lab.answer()).displacedLeaders;
    if (isOn) await lab.run('clock advance 6m');
    else {
      expect(rest).toMatchObject({ endsAtMs: null, lasting: ['u-0', 'u-1'] });
      await lab.apply(rest.election);
    }
    expect(await lab.answer()).not.toHaveProperty('displacedLeaders');
  });
});

test('a frozen leader with a long session gets a repair', async () => {
  const lab = await cluster('--broker-config broker.session.timeout.ms=240000', create('3:1'), 'fault pause 3');
  expect((await lab.diagnosis()).repairs[0].commands).toEqual([['kafka-lab', 'fault', 'resume', '3']]);
});

describe.each(['2.8-zk', '3.9-zk'])('unknown brokers in %s', (profile) => {
  test.each([
    ['0:1:2', [], ['missing-broker 0']],
    ['1:2:3:9', [], ['missing-broker 9']],
    ['1:2:3:8:9', [], ['missing-broker 8 9']],
    ['7:8', [], ['missing-broker 7 8']],
    ['1:9 --config min.insync.replicas=2', [], ['missing-broker 9']],
    ['1:2:9', ['broker stop 2'], ['not-running 2', 'missing-broker 9']],
  ])('a reassignment repairs %s', async (replicas, faults, causes) => {
    const lab = await cluster(`--profile ${profile}`);
    // The tool times out if the partition gets no leader.
    await lab.folder.run(create(replicas));
    await lab.run(...faults);
    const { named, repairs } = await lab.diagnosis();
    expect(named).toEqual(causes);
    expect(repairs[0]).toMatchObject({ kind: 'replace-replicas', isSafe: true });
    await lab.apply(repairs[0]);
    expect((await lab.answer('t')).problems).toEqual([]);
  });
});

test.each([
  ['3:1', true],
  ['3', false],
])('an unregistered broker of %s can return or be replaced', async (replicas, isSafe) => {
  const lab = await cluster(
    '',
    create(replicas),
    'produce t a',
    'broker stop 3',
    `kafka-cluster unregister ${server} --id 3`,
  );
  expect(await lab.run('explain')).toContain('and it is not registered');
  const { repairs } = await lab.diagnosis();
  expect(repairs.at(-1)).toMatchObject({ kind: 'replace-replicas', isSafe });
  expect(repairs[0].isSafe).toBe(true);
  await lab.apply(repairs.at(-1));
  expect((await lab.answer('t')).problems).toEqual([]);
});
