import { expect, test, vi } from 'vitest';
import { compileJavaPattern } from '../../../../src/base/jvm/pattern';
import { spendWork } from '../../../../src/base/workBudget';
import { ReplayBudget, replayLimits, withWorkBudget } from '../../../../src/host/process/replayBudget';
import { parseObjectName } from '../../../../src/kafka/tools/jmx/objectName';
import { server, User } from './user';

async function userWithCluster(options = '') {
  const user = new User();
  await user.ok(`kafka-lab init --seed 1 --clock manual ${options}`);
  return user;
}

const addPassword = (target, iterations) =>
  `kafka-configs ${target} --alter --entity-type users --entity-name u ` +
  `--add-config 'SCRAM-SHA-512=[iterations=${iterations},password=x]'`;

test('a broker refuses two billion SCRAM iterations like 16385', async () => {
  const user = await userWithCluster();
  const refused = await user.run(addPassword(server, 16_385));
  expect(refused.stderr).toContain('Too many iterations');
  expect((await user.run(addPassword(server, 2_000_000_000))).stderr.replace('2000000000', '16385')).toBe(
    refused.stderr,
  );
  await user.ok(addPassword(server, 16_384));
});

test('ZooKeeper takes more SCRAM iterations than a broker, up to a limit', async () => {
  const user = await userWithCluster('--profile 2.8-zk');
  const zooKeeper = '--zookeeper localhost:2181';
  await user.ok(addPassword(zooKeeper, 16_385));
  expect(await user.run(addPassword(zooKeeper, 2_000_000_000))).toMatchObject({
    stderr: expect.stringContaining('kafka-lab: This asks for 2000000000 iterations'),
    exitCode: 1,
  });
});

test("the perf test's limit of bytes applies to a payload file", async () => {
  const user = await userWithCluster();
  user.write('payload', 'a'.repeat(400_000));
  const { stderr } = await user.run(
    'kafka-producer-perf-test --topic a --num-records 1000000 --payload-file payload --throughput -1 ' +
      '--producer-props bootstrap.servers=localhost:9092 compression.type=gzip',
  );
  expect(stderr).toContain('This asks for 400000000000 bytes');
});

test('the options of kafka-acls do not multiply without limit', async () => {
  const user = await userWithCluster();
  const options = Array.from(
    { length: 300 },
    (_, n) => `--allow-principal User:u${n} --allow-host h${n} --topic t${n}`,
  );
  const { stderr } = await user.run(`kafka-acls ${server} --add ${options.join(' ')}`);
  expect(stderr).toContain('This asks for 27000000 combinations');
});

test('a JMX name may have many wildcards', () => {
  const name = { domain: 'kafka.server.with.a.long.domain.name', keys: [] };
  const matches = (end) => parseObjectName(`${'*'.repeat(40)}${end}:*`).value.matches(name);
  expect([matches('x'), matches('n?me')]).toEqual([false, true]);
});

test('the steps of a pattern count for all names together, and each name counts once', () => {
  const { matches } = compileJavaPattern('(?=a)(a|a)*b').value;
  const name = 'a'.repeat(17).padEnd(30, '-');
  for (let round = 0; round < 100; round++) expect(matches(name)).toBe(false);
  expect(() => {
    for (let number = 0; number < 100; number++) matches(name + number);
  }).toThrow('takes too long');
});

test('a budget refuses all further work after one of its limits', () => {
  const counted = new ReplayBudget(() => 0);
  counted.spend(replayLimits.units);
  counted.add(1);
  expect(() => counted.spend(0)).toThrow('more than 20000000 steps');

  let nowMs = 0;
  const timed = new ReplayBudget(() => nowMs);
  nowMs = 121_000;
  expect(() => timed.spend(10_000)).toThrow('more than 120 s');
});

test("a drill's budget grows with its commands, and ignores the real time", async () => {
  const work = (steps: number) => async () => {
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
    try {
      spendWork(steps);
    } finally {
      now.mockRestore();
    }
  };
  await withWorkBudget(300, work(30_000_000));
  await expect(withWorkBudget(300, work(30_000_001))).rejects.toThrow('more than 30000000 steps');
});
