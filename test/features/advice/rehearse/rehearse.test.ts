import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());

interface Rehearsal {
  readonly data: Readonly<Record<string, unknown>> & {
    readonly partitions: readonly (Readonly<Record<string, unknown>> & {
      readonly broker?: number;
      readonly topic: string;
      readonly partition: number;
    })[];
  };
}

/** Runs `kafka-lab rehearse`, which predicts the effects of an action without doing it. Returns its JSON data. */
function rehearsed(words: string): Rehearsal['data'] {
  const { stdout, stderr } = sandbox.run(`kafka-lab rehearse ${words} --format json`);
  expect(stderr).toBe('');
  return (JSON.parse(stdout) as Rehearsal).data;
}

/** The session timeouts of the releases, ms: zookeeper.session.timeout.ms and broker.session.timeout.ms. */
const profiles = [
  ['2.8-zk', 18_000],
  ['3.9-zk', 18_000],
  ['3.9-kraft', 9000],
  ['4.3-kraft', 9000],
] as const;

describe.each(profiles)('kafka-lab rehearse in %s', (profile, sessionMs) => {
  test('lose: finds the partitions that the death of a broker affects, and changes nothing', () => {
    sandbox.run(`kafka-lab init --seed 7 --profile ${profile}`);
    sandbox.run(`${create} orders --replica-assignment 1:2:3,3:1:2 --config min.insync.replicas=3`);
    sandbox.run(`${create} moved --replica-assignment 3:2,1:2`);
    sandbox.run(`${create} single --replica-assignment 3,1,3`);
    const before = readFileSync(sandbox.file);
    const { partitions, ...facts } = rehearsed('lose 3');
    expect(facts).toEqual({
      brokers: [3],
      hasController: true,
      offline: 2,
      belowMinIsr: 2,
      waiting: 0,
      interrupted: 1,
      lostRecords: 0,
      risks: [],
    });
    // `withoutLeaderMs` is null if the partition stays offline. `nextLeader` is null if no new leader is elected.
    expect(
      partitions.map(({ topic, partition, withoutLeaderMs, nextLeader }) => [
        `${topic}-${partition}`,
        withoutLeaderMs,
        nextLeader,
      ]),
    ).toEqual([
      ['single-0', null, null],
      ['single-2', null, null],
      ['orders-1', sessionMs, 1],
      ['orders-0', 0, null],
      ['moved-0', sessionMs, 2],
    ]);
    const { stdout } = sandbox.run('kafka-lab rehearse lose 3');
    expect(stdout).toMatch(
      /^In the simulation, 2 of 7 partitions had no leader while broker 3 was down.\nAlso: 2 of 7 partitions refused /,
    );
    expect(stdout).toMatch(/\nsingle +0, 2 +until a broker returns +- +offline\n/);
    expect(readFileSync(sandbox.file).equals(before)).toBe(true);
    // When the broker is really killed, the predicted partitions are offline.
    sandbox.run('kafka-lab broker kill 3');
    sandbox.run(`kafka-lab clock advance ${sessionMs}ms`);
    const offline = sandbox.run('kafka-topics --bootstrap-server localhost:9092 --describe --unavailable-partitions');
    expect(
      [...offline.stdout.matchAll(/Topic: (\S+)\s+Partition: (\d)/g)].map(([, ...name]) => name.join('-')),
    ).toEqual(['single-0', 'single-2']);
  });

  test('lose: counts acknowledged records that an unclean election loses', () => {
    sandbox.run(`kafka-lab init --seed 7 --profile ${profile}`);
    sandbox.run(`${create} orders --replica-assignment 3:2 --config unclean.leader.election.enable=true`);
    sandbox.run('kafka-lab broker kill 2');
    sandbox.run('kafka-lab clock advance 30s');
    sandbox.run('kafka-lab produce orders a b c');
    sandbox.run('kafka-lab fault slow-follower 2');
    sandbox.run('kafka-lab broker start 2 --no-wait');
    sandbox.run('kafka-lab clock advance 5s');
    const { partitions, lostRecords } = rehearsed('lose 3');
    expect(lostRecords).toBe(3);
    expect(partitions).toMatchObject([{ topic: 'orders', nextLeader: 2, lostRecords: 3 }]);
  });

  test('lose: counts a lost record although the election brings back more records', () => {
    sandbox.run(`kafka-lab init --seed 7 --profile ${profile}`);
    sandbox.run(`${create} orders --replica-assignment 3:2 --config unclean.leader.election.enable=true`);
    const firstLoss = ['broker stop 2', 'produce orders a b c', 'broker stop 3', 'broker start 2', 'clock advance 6m'];
    for (const line of [...firstLoss, 'produce orders d', 'fault slow-follower 3', 'broker start 3'])
      sandbox.run(`kafka-lab ${line}`);
    expect(sandbox.run('kafka-lab ledger').stdout).toContain('3 lost');
    expect(rehearsed('lose 2').partitions).toMatchObject([{ topic: 'orders', nextLeader: 3, lostRecords: 1 }]);
  });

  test('restart: interrupts only partitions without another replica in sync, or with too few', () => {
    sandbox.run(`kafka-lab init --seed 7 --profile ${profile}`);
    sandbox.run(`${create} orders --replica-assignment 1:2:3,2:3:1,3:1:2 --config min.insync.replicas=2`);
    sandbox.run(`${create} strict --replica-assignment 1:2 --config min.insync.replicas=2`);
    sandbox.run(`${create} single --replica-assignment 3`);
    const { brokers, partitions } = rehearsed('restart');
    expect(brokers).toMatchObject([{ broker: 1 }, { broker: 2 }, { broker: 3 }]);
    expect(partitions.map(({ broker, topic }) => [broker, topic])).toEqual([
      [1, 'strict'],
      [2, 'strict'],
      [3, 'single'],
    ]);
    for (const { topic, withoutLeaderMs, belowMinIsrMs } of partitions) {
      expect(topic === 'single' ? withoutLeaderMs : belowMinIsrMs).toBeGreaterThan(0);
      if (topic === 'strict') expect(withoutLeaderMs).toBe(0);
    }
    expect(sandbox.run('kafka-lab rehearse restart').stdout).toMatch(
      /^In the simulation, single-0 had no leader .* broker 3.\nAlso: strict-0 refused .* brokers 1, 2.\n/,
    );
  });
});

describe('kafka-lab rehearse restart', () => {
  test.each(['2.8-zk', '4.3-kraft'])('begins after the cluster has noticed an earlier death, in %s', (profile) => {
    sandbox.run(`kafka-lab init --seed 7 --profile ${profile}`);
    sandbox.run(`${create} orders --replica-assignment 2:3:1`);
    sandbox.run('kafka-lab broker kill 3');
    const { brokers, partitions } = rehearsed('restart');
    expect(brokers).toMatchObject([{ broker: 1 }, { broker: 2 }]);
    expect(partitions).toEqual([]);
  });
});

describe('kafka-lab rehearse lose', () => {
  test('finds partitions whose writes wait because the controllers died, too', () => {
    sandbox.run('kafka-lab init --seed 7 --combined');
    sandbox.run(`${create} orders --replica-assignment 1:2:3,2:3:1`);
    expect(rehearsed('lose 2 3')).toMatchObject({ hasController: false, offline: 1, waiting: 1 });
  });

  test('lists the existing brokers if an id is unknown', () => {
    sandbox.run('kafka-lab init --seed 7');
    expect(sandbox.run('kafka-lab rehearse lose 9')).toEqual({
      stdout: '',
      stderr: 'There is no broker 9. Valid ids: 1, 2, 3\n',
      exitCode: 1,
    });
  });
});
