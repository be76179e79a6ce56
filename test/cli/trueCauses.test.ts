import { afterAll, expect, it } from 'vitest';
import { ReplayShell } from '../conformance/replayShell';

const shell = new ReplayShell();
afterAll(() => shell.remove());
const servers = '--bootstrap-server localhost:9092';

/** Runs commands, and returns the output of the last one as one line. */
async function run(...commands: string[]) {
  let text = '';
  for (const command of commands) {
    const { out, err, exitCode } = await shell.run(command);
    text = [...out, ...err].join(' ').replaceAll(/\s+/g, ' ');
    expect(exitCode, `${command}: ${text}`).toBe(0);
  }
  return text;
}
const init = (options: string, replicas = '1:2:3') =>
  run(
    `kafka-lab init --force --seed 7 ${options}`,
    `kafka-topics ${servers} --create --topic orders --replica-assignment ${replicas}`,
  );

it('explain and status name the lost quorum', async () => {
  await init('');
  expect(await run('kafka-lab controller kill 101 102', 'kafka-lab status')).not.toContain('is healthy.');
  const withDeadFollower = await run('kafka-lab broker kill 3', 'kafka-lab explain orders-0');
  expect(withDeadFollower).toContain('The quorum has no majority, so no leader or ISR can change');
  const text = await run('kafka-lab broker kill 1', 'kafka-lab clock advance 10m', 'kafka-lab explain orders-0');
  expect(text).toContain('The quorum has no majority');
  expect(text).not.toContain('not noticed');
});

it.each(['2.8-zk', '4.3-kraft'])('%s: explain and status name a running reassignment', async (profile) => {
  await init(`--profile ${profile}`, '1:2');
  await run(
    'kafka-lab produce orders one',
    'kafka-lab fault slow-follower 3',
    `echo '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,3]}]}' > plan.json`,
    `kafka-reassign-partitions ${servers} --reassignment-json-file plan.json --execute`,
  );
  for (const command of ['kafka-lab status', 'kafka-lab explain orders-0'])
    expect(await run(command)).toContain(
      'A reassignment moves orders-0 to the replicas 1,3. Not in sync yet: broker 3.',
    );
  expect(await run('kafka-lab fault clear', 'kafka-lab settle', 'kafka-lab status')).not.toContain('A reassignment');
});

it('explain and status say that one broker is too few for the offsets topic', async () => {
  await init('--brokers 1', '1');
  const cause = 'offsets.topic.replication.factor is 3, but the cluster has 1 broker.';
  const status = await run('kafka-lab status');
  expect(status).toContain(cause);
  expect(status).toContain('Transactions cannot start.');
  expect(status).not.toContain('is healthy.');
  expect(await run('kafka-lab explain orders-0')).toContain(cause);
  await init('--brokers 1 --broker-config offsets.topic.replication.factor=1', '1');
  expect(await run('kafka-lab status')).toContain('is healthy.');
});

it.each([
  ['2.8-zk', 'The replication factor is 1'],
  ['4.3-kraft', 'never requires more in-sync replicas'],
])('%s: explain compares min.insync.replicas with the replication factor', async (profile, sentence) => {
  await init(`--profile ${profile} --broker-config min.insync.replicas=2`, '1');
  expect(await run('kafka-lab explain orders-0 --all')).toContain(sentence);
});

it.each(['2.8-zk', '4.3-kraft'])('%s: a record is not lost while a possible leader has it', async (profile) => {
  await init(`--profile ${profile}`);
  await run('kafka-lab produce orders one', 'kafka-lab broker kill 1', 'kafka-lab fault lose-disk 1');
  expect(await run('kafka-lab ledger')).toContain('none of these lost');
  expect(await run('kafka-lab status')).not.toContain('lost after');

  await init(`--profile ${profile}`, '1:2');
  await run('kafka-lab produce orders one', 'kafka-lab broker stop 2', 'kafka-lab produce orders two');
  await run('kafka-lab broker stop 1', 'kafka-lab fault lose-disk 1', 'kafka-lab broker start 2');
  expect(await run('kafka-lab ledger')).toContain('2 acknowledged, 1 lost');
});

it('status distinguishes a broker that exited from one that was killed', async () => {
  await init('');
  await run('kafka-lab fault fill-disk 2', 'kafka-lab clock advance 20s', 'kafka-lab broker kill 3');
  expect(await run('kafka-lab broker list')).toMatch(/9093\W+exited.*9094\W+killed/);
  await run('kafka-lab fault clear 2', 'kafka-lab broker start 2', 'kafka-lab broker kill 2');
  expect(await run('kafka-lab broker list')).toMatch(/9093\W+killed/);
});
