import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { coordinatorPartitionOf } from '../../../src/sim/coordinators/internalTopics';
import { Console } from '../../property/console';
import { testedProfiles } from '../../testedProfiles';
import { mayFail } from '../../uncheckedFailures';

/** A cluster whose commands run in this process. `withSession` opens its file to read the state. */
let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => {
  console.remove();
});

const create = (replicas: string) =>
  `kafka-topics --bootstrap-server localhost:9093 --create --topic a --replica-assignment ${replicas}`;
/** The command line and the standard input of a producer. Broker N listens on port 9091 + N. */
const write = (port: number, value: string, acks: string) =>
  [
    `kafka-console-producer --bootstrap-server localhost:${port} --topic a --producer-property acks=${acks}`,
    value,
  ] as const;
const isr = async () =>
  /Isr: ([\d,]+)/
    .exec(await console.ok('kafka-topics --bootstrap-server localhost:9094 --describe --topic a'))![1]!
    .split(',')
    .sort();

describe.each(testedProfiles)('cut links: %s', (profile) => {
  const isKRaft = profile.endsWith('kraft');
  const init = `kafka-lab init --seed 7 --profile ${profile}`;

  test('a follower without its leader leaves the ISR, and returns once the link is repaired', async () => {
    await console.ok(init, create('1:2:3'), 'kafka-lab fault cut 3 2');
    await console.run(...write(9092, 'x', '1'));
    await console.ok('kafka-lab clock advance 1m');
    expect(await isr()).toEqual(['1', '2', '3']);
    await console.ok('kafka-lab fault clear', 'kafka-lab fault cut 2 1 --outgoing');
    await console.run(...write(9092, 'y', '1'));
    await console.ok('kafka-lab clock advance 1m');
    expect(await isr()).toEqual(['1', '3']);
    await console.ok('kafka-lab fault clear 2', 'kafka-lab clock advance 5s');
    expect(await isr()).toEqual(['1', '2', '3']);
  });

  if (isKRaft)
    test('a leader without its controllers still waits for a follower that they have fenced', async () => {
      const cut = 'kafka-lab fault cut 3 controllers';
      await console.ok(init, create('3:2:1'), 'kafka-lab fault pause 2', 'kafka-lab clock advance 5s', cut);
      const producer = 'kafka-verifiable-producer --bootstrap-server localhost:9094 --topic a --max-messages 1';
      expect(await console.ok(producer)).toContain('"acked":0');
    });

  if (!isKRaft)
    test('a leader that does not hear the controller knows whom it has added to the ISR', async () => {
      await console.ok(init, create('3:2'), 'kafka-lab fault slow-follower 2');
      await console.run(...write(9094, 'x', '1'));
      await console.ok('kafka-lab clock advance 1m', 'kafka-lab fault cut 1 3 --outgoing');
      await console.ok('kafka-lab clock advance 1s', 'kafka-lab fault clear 2', 'kafka-lab clock advance 5s');
      expect(await isr()).toEqual(['3']);
      const producer = 'kafka-verifiable-producer --bootstrap-server localhost:9094 --topic a --max-messages 1';
      // The controller removes broker 2 in a new leader epoch, of which the leader does not hear.
      await console.ok('kafka-lab broker stop 2');
      expect(await console.ok(producer)).toContain('"acked":0');
    });

  if (!isKRaft)
    test('a broker with a wrong address misses the first decisions of a new controller', async () => {
      const alter = 'kafka-configs --bootstrap-server localhost:9094 --alter --broker 3 --add-config';
      await console.ok(init, create('1:2:3'), `${alter} advertised.listeners=PLAINTEXT://nowhere:9094`);
      await console.ok('kafka-lab broker kill 1', 'kafka-lab clock advance 20s');
      const leaders = (view) =>
        [2, 3].map((id) => view.partitionKnownTo(id, view.partition(view.topic('a'), 0)).leader);
      expect(console.withSession((session) => session.read(leaders))).toEqual([2, 1]);
    });

  describe('commands in one millisecond count in their order', () => {
    const election = 'kafka-leader-election --bootstrap-server localhost:9092 --election-type preferred';
    const elect = `${election} --all-topic-partitions`;
    const cut = `kafka-lab fault cut 3 ${isKRaft ? 'controllers' : 1}`;
    beforeEach(async () => void (await console.ok(init, create('2:3'), 'kafka-lab broker restart 2')));

    test.each([
      ['misses an election right after its cut', [cut, elect], '1 lost'],
      ['knows an election right before its cut', [elect, cut], 'none of these lost'],
      ['knows an election between two cuts', [cut, 'kafka-lab fault clear', elect, cut], 'none of these lost'],
    ])('a leader %s', async (_, commands, losses) => {
      await console.ok(...commands);
      await console.run(...write(9094, 'x', '1'));
      expect(await console.ok('kafka-lab fault clear', 'kafka-lab ledger a')).toContain(`1 acknowledged, ${losses}`);
    });

    test.each([
      ['misses an election right after its freeze', ['kafka-lab fault pause 3', elect], 3],
      ['knows an election right before its freeze', [elect, 'kafka-lab fault pause 3'], 2],
    ])('a leader %s', async (_, commands, leader) => {
      await console.ok(...commands);
      const known = (view) => view.partitionAtFreezeOf(3, view.partition(view.topic('a'), 0));
      expect(console.withSession((session) => session.read(known)).leader).toBe(leader);
    });
  });

  test('a leader that does not know of its successor accepts writes, and deletes them when it returns', async () => {
    await console.ok(init, create('1:2:3'), `kafka-lab fault cut 1 ${isKRaft ? 'controllers' : 'zookeeper'}`);
    await console.ok('kafka-lab clock advance 30s');
    await console.run(...write(9092, 'old', '1'));
    await console.run(...write(9093, 'new', '1'));
    expect((await console.run(...write(9092, 'waits', 'all'))).err).toContain('TimeoutException');
    expect(await console.ok('kafka-lab status')).toContain('Two leaders: broker 1 still leads a-0');
    expect(await isr()).toEqual(['2', '3']);
    await console.ok('kafka-lab fault clear', 'kafka-lab clock advance 10s');
    expect(await console.ok('kafka-lab status')).not.toContain('Two leaders');
    expect(await isr()).toEqual(['1', '2', '3']);
    const ledger = await console.ok('kafka-lab ledger');
    expect(ledger).toMatch(
      /old .* lost +cause: clean election of broker 2, while the old leader still accepted writes/,
    );
    expect(ledger).toMatch(/new .* on 1,2,3 +committed/);
    expect((await console.ok('kafka-lab verify')).split('\n').filter((line) => /^(broken|fails)/.test(line))).toEqual(
      [],
    );
  });

  test('a coordinator sends the commit marker when it can reach the leader again', async () => {
    await console.ok(init, create('1'), 'kafka-lab produce a x --transactional-id t --end none');
    const [coordinator, controller] = console.withSession((session) =>
      session.read((view) => [coordinatorPartitionOf(view, 'transaction', 't')!.leader, view.activeController().id]),
    );
    await console.ok('kafka-lab settle', create('1,2,3').replace('--topic a', '--topic b'));
    // `other` must not be the controller. With ZooKeeper, the cut would then separate the coordinator from the
    // controller, and the coordinator could not confirm the records that it writes as a leader.
    const other = [1, 2, 3].find((id) => id !== coordinator && id !== controller)!;
    await console.ok(`kafka-lab fault cut ${coordinator} ${other} --outgoing`);
    await console.ok(`kafka-lab produce b x --partition ${other - 1} --transactional-id t --end commit`);
    const state = () => console.withSession((session) => session.read((view) => view.transaction('t')?.state));
    await console.ok('kafka-lab clock advance 20s');
    expect(state()).toBe('PrepareCommit');
    await console.ok('kafka-lab fault clear', 'kafka-lab clock advance 5s');
    expect(state()).toBe('CompleteCommit');
  });

  test('clients cannot reach one broker', async () => {
    await console.ok(init, create('1:2:3,2:3:1'), 'kafka-lab fault cut 1 clients');
    const { err } = await console.run('kafka-topics --bootstrap-server localhost:9092 --list');
    expect(err).toContain('TimeoutException');
    expect(err).not.toContain('could not be established');
    expect((await console.run(...write(9092, 'x', '1'))).err).toMatch(
      /Bootstrap broker localhost:9092 .* disconnected/,
    );
    await console.ok('kafka-lab clock advance 1m');
    // With ZooKeeper, broker 1 is the controller, which the tool asks about reassignments.
    expect(
      mayFail(await console.run('kafka-topics --bootstrap-server localhost:9093 --describe --topic a')).out,
    ).toContain(init.includes('-zk') ? 'listPartitionReassignments' : 'Leader: 1');
    await console.ok('kafka-lab assert a-0␠leader␠1');
  });

  test('a wrong node or link name gives a one-line error', async () => {
    await console.ok(init);
    for (const [words, message] of [
      ['1 9', 'There is no node 9'],
      ['1 1', 'node 1 has no link to itself'],
      ['1 clients --outgoing', 'node 1 opens no connections to clients'],
      ['1 somebody', 'Write the id of a node, or one of these words: controllers, zookeeper, clients.'],
      ...(isKRaft ? [['1 zookeeper', 'this cluster has no ZooKeeper']] : []),
    ] as const) {
      const { err, exitCode } = await console.run(`kafka-lab fault cut ${words}`);
      expect(exitCode).not.toBe(0);
      expect(err.trim().split('\n')).toEqual([expect.stringContaining(message!)]);
    }
  });
});

test.each(['3.9-kraft', '4.3-kraft'])('a quorum leader without the others is replaced: %s', async (profile) => {
  await console.ok(
    `kafka-lab init --seed 7 --profile ${profile}`,
    create('1:2:3'),
    'kafka-lab fault cut 101 controllers',
  );
  expect(await console.ok('kafka-lab status')).toContain('Controller: 101 (epoch 1). It runs, but has no majority');
  await console.ok('kafka-lab clock advance 5s');
  const next = /Controller: (\d+) \(epoch \d+\);/.exec(await console.ok('kafka-lab status'))?.[1];
  expect(['102', '103']).toContain(next);
  // Two of three controllers are isolated: no controller has a majority.
  await console.ok(`kafka-lab fault cut ${next} controllers`, 'kafka-lab clock advance 30s');
  expect(await console.ok('kafka-lab status')).toContain('has no majority');
  await console.ok('kafka-lab fault clear', 'kafka-lab clock advance 10s');
  expect(await console.ok('kafka-lab status')).toMatch(/Controller: \d+ \(epoch \d+\);/);
});

test.each([
  ['3.9-kraft', 103],
  ['4.3-kraft', 101],
])('%s: if controllers 101 and 102 lose each other, %i leads', async (profile, leader) => {
  await console.ok(`kafka-lab init --seed 7 --profile ${profile}`, 'kafka-lab fault cut 101 102', 'kafka-lab settle');
  expect(await console.ok(create('1'), 'kafka-lab status')).toContain(`Controller: ${leader} `);
  // Because of the cut, 102 may lack records that 103 has. So 103 leads after the kill.
  await console.ok('kafka-lab controller kill 101', 'kafka-lab settle');
  expect(await console.ok('kafka-lab status')).toContain('Controller: 103 ');
});

test.each([
  ['after', 1, 3, 'broker kill 1, fault cut 1 3, clock advance 18s, broker start 1'],
  ['before', 3, 1, 'broker kill 1 2 3, clock advance 1m, broker start 1 3 --no-wait, fault cut 1 3'],
])('a broker that starts just %s the election of a cut-off controller leads nothing', async (_, id, other, lines) => {
  await console.ok('kafka-lab init --seed 7 --profile 3.9-zk', create(`${id}:${other}`));
  await console.ok(...`${lines}, clock advance 30s`.split(', ').map((line) => `kafka-lab ${line}`));
  const status = await console.ok('kafka-lab status');
  expect(status).toContain(`Controller: broker ${other}`);
  expect(status).toMatch(new RegExp(`^${id} .* running +alive`, 'm'));
  expect(status).not.toMatch(/Two leaders|still acts as the leader/);
});

test('a client writes to the old leader that it asked, also after the same link was cut again', async () => {
  const cut = 'kafka-lab fault cut 2 controllers';
  await console.ok('kafka-lab init --seed 7', create('2:3:1'), cut, 'kafka-lab clock advance 30s', cut);
  await console.run(...write(9093, 'old', '1'));
  expect(await console.ok('kafka-lab ledger')).toMatch(/old .* on 2 [\s\S]*Two leaders: broker 2 still leads a-0/);
  expect(await console.ok('kafka-lab explain a-0')).toContain('Two leaders: broker 2');
  expect(await console.ok('kafka-topics --bootstrap-server localhost:9092 --describe --topic a')).toContain(
    'Leader: 3',
  );
});

test.each([
  ['3.9-kraft', true],
  ['4.3-kraft', false],
] as const)('a voter that was isolated raises the epoch, unless it has pre-vote: %s', async (profile, epochRises) => {
  const epoch = async () => Number(/^Controller: .*\(epoch (\d+)\)/m.exec(await console.ok('kafka-lab status'))![1]);
  await console.ok(`kafka-lab init --seed 7 --profile ${profile}`, 'kafka-lab fault cut 103 controllers');
  await console.ok('kafka-lab clock advance 20s');
  expect(await epoch()).toBe(1);
  await console.ok('kafka-lab fault clear');
  expect((await epoch()) > 1).toBe(epochRises);
});

test('a broker that does not know of its election does not lead, and its followers keep their records', async () => {
  await console.ok('kafka-lab init --seed 7 --profile 3.9-zk', create('2:3:1'), 'kafka-lab fault slow-follower 3');
  await console.run(...write(9093, 'x', '1'));
  await console.ok('kafka-lab clock advance 1s', 'kafka-lab fault cut 3 controllers', 'kafka-lab broker kill 2');
  await console.ok('kafka-lab clock advance 20s');
  const { data: shown } = JSON.parse(await console.ok('kafka-lab replication show a-0 --format json')) as {
    readonly data: {
      readonly leader: number;
      readonly replicas: readonly { readonly broker: number; readonly endOffset: number }[];
    };
  };
  expect(shown.leader).toBe(3);
  expect(shown.replicas.find(({ broker }) => broker === 1)?.endOffset).toBe(1);
});

test('a ZooKeeper leader that loses only the controller stays leader, and cannot change its ISR', async () => {
  await console.ok('kafka-lab init --seed 7 --profile 3.9-zk', create('2:1:3'), 'kafka-lab fault cut 2 controllers');
  await console.run(...write(9093, 'x', '1'));
  await console.ok('kafka-lab clock advance 2m');
  expect(await console.ok('kafka-topics --bootstrap-server localhost:9094 --describe --topic a')).toContain(
    'Leader: 2',
  );
  expect(await isr()).toEqual(['1', '2', '3']);
});

test.each([
  ['fault power-off 2', 'broker start 2', false],
  ['broker kill 2', 'broker start 2', false],
  ['fault pause 2', 'fault resume 2', true],
])('only the same process leads on without its ZooKeeper controller: %s, %s', async (failure, end, leadsOn) => {
  await console.ok('kafka-lab init --seed 7 --profile 3.9-zk', create('2:3'), 'kafka-lab fault cut 1 2');
  await console.run(...write(9093, 'before', '1'));
  await console.ok(...[failure, 'clock advance 30s', end, 'clock advance 10s'].map((words) => `kafka-lab ${words}`));
  expect((await console.ok('kafka-lab status')).includes('Two leaders')).toBe(leadsOn);
  await console.run(...write(9093, 'after', '1'));
  expect(/, epoch 0, .*\n(?: +offset .*\n)*? +offset \d+ +after /.test(await console.ok('kafka-lab ledger'))).toBe(
    leadsOn,
  );
  await console.ok('kafka-lab fault clear', 'kafka-lab clock advance 10s', 'kafka-lab verify');
  expect(await isr()).toEqual(['2', '3']);
});
