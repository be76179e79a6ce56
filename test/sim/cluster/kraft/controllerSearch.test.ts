import { describe, expect, test } from 'vitest';
import { server, User } from '../../../features/course/share/user';

const aMinute = 'kafka-lab clock advance 1m';
const [first, second] = ['localhost:19092', 'localhost:19093'];
const bootstrapServers = (...addresses: string[]) => `controller.quorum.bootstrap.servers=${addresses}`;

const brokerFile = (setting: string) =>
  `process.roles=broker\nnode.id=4\nlisteners=PLAINTEXT://:9095\ncontroller.listener.names=CONTROLLER\n${setting}`;

/** Controller 101 is active, and broker 4 has this setting. */
async function clusterWith(setting: string, options = '--dynamic-quorum') {
  const user = new User();
  user.write('b4', brokerFile(setting));
  const clusterId = await user.ok(`kafka-lab init --seed 7 ${options}`, `kafka-cluster cluster-id ${server}`);
  await user.ok(
    `kafka-storage format -t ${/ID: (\S+)/.exec(clusterId)![1]} -c b4`,
    'kafka-server-start -daemon b4',
    `kafka-topics ${server} --create --topic t --replica-assignment 1:2:4 --config min.insync.replicas=2`,
  );
  const isrAfter = async (...lines: string[]) =>
    /Isr: (\S+)/.exec(await user.ok(...lines, `kafka-topics ${server} --describe --topic t`))![1];
  return { user, isrAfter };
}

describe('a broker that names only one controller', () => {
  test.each(['stop', 'kill'])('is fenced after its %s, and returns with it', async (verb) => {
    const { user, isrAfter } = await clusterWith(bootstrapServers(first));
    expect(await isrAfter(`kafka-lab controller ${verb} 101`, aMinute)).toBe('1,2');
    expect(await user.ok('kafka-lab events')).toContain('cannot find the active controller');
    expect(await isrAfter('kafka-lab controller start 101', aMinute)).toBe('1,2,4');
    await user.ok('kafka-lab verify');
  });

  test.each([['101'], ['101 102', '101 103']])(
    'is fenced after fault cut %s, and returns with the link',
    async (...cuts) => {
      const { user, isrAfter } = await clusterWith(bootstrapServers(first));
      expect(await isrAfter(...cuts.map((cut) => `kafka-lab fault cut ${cut}`), aMinute)).toBe('1,2');
      expect(await isrAfter('kafka-lab fault clear', aMinute)).toBe('1,2,4');
      await user.ok('kafka-lab verify');
    },
  );

  test('returns after a restart with more controllers', async () => {
    const { user, isrAfter } = await clusterWith(bootstrapServers(first));
    user.write('b4', brokerFile(bootstrapServers(first, second)));
    const repair = 'kafka-server-start -daemon b4';
    expect(await isrAfter('kafka-lab controller stop 101', aMinute, 'kafka-lab broker kill 4', repair, aMinute)).toBe(
      '1,2,4',
    );
  });

  test('stays while the leader that it knows stays', async () => {
    const { isrAfter } = await clusterWith(bootstrapServers(second));
    expect(await isrAfter('kafka-lab controller stop 102', aMinute)).toBe('1,2,4');
  });

  test.each([
    ['4.1-kraft', '1,2'],
    ['4.3-kraft', '1,2,4'],
  ])('asks its last leader again only since 4.2: %s has the ISR %s', async (profile, isr) => {
    const { isrAfter } = await clusterWith(bootstrapServers(second), `--dynamic-quorum --profile ${profile}`);
    const outage = ['kafka-lab controller stop 102', 'kafka-lab controller kill 101', aMinute];
    expect(await isrAfter(...outage, 'kafka-lab controller start 101', aMinute)).toBe(isr);
    expect(await isrAfter('kafka-lab controller start 102', aMinute)).toBe('1,2,4');
  });

  test('does not join while that one is stopped, and exits after a minute', async () => {
    const user = new User();
    user.write('b4', brokerFile(bootstrapServers(second)));
    const id = await user.ok('kafka-lab init --seed 7 --dynamic-quorum', `kafka-cluster cluster-id ${server}`);
    await user.ok('kafka-lab controller stop 102', `kafka-storage format -t ${/ID: (\S+)/.exec(id)![1]} -c b4`);
    const start = 'kafka-server-start -daemon b4';
    const fourth = async (...lines: string[]) =>
      JSON.parse(await user.ok(...lines, 'kafka-lab broker list --format json')).data.at(-1);
    expect(await fourth(start, aMinute, aMinute)).toMatchObject({ id: 4, process: 'stopped' });
    expect(await fourth('kafka-lab controller start 102', start, aMinute)).toMatchObject({ id: 4, state: 'alive' });
  });

  test('makes the tolerance unknown', async () => {
    const { user } = await clusterWith(bootstrapServers(first));
    const { exitCode, stdout } = await user.run('kafka-lab tolerance t --require 1');
    expect([exitCode, stdout.replaceAll(/\s+/g, ' ')]).toEqual([1, expect.stringContaining('too few controllers: 4')]);
  });
});

test('two of three controllers are enough', async () => {
  const { user, isrAfter } = await clusterWith(bootstrapServers(first, second));
  expect(await user.ok('kafka-lab tolerance t')).not.toContain('too few controllers');
  expect(await isrAfter('kafka-lab controller stop 101', aMinute)).toBe('1,2,4');
});

test('in a static quorum, a broker reaches only the voters of its own list', async () => {
  const { isrAfter } = await clusterWith(`controller.quorum.voters=101@${first}`, '--clock manual');
  expect(await isrAfter('kafka-lab controller stop 101', aMinute)).toBe('1,2');
  expect(await isrAfter('kafka-lab controller start 101', aMinute)).toBe('1,2');
  expect(await isrAfter('kafka-lab controller stop 102', aMinute)).toBe('1,2,4');
});
