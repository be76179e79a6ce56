import { expect, test } from 'vitest';
import { server, User } from '../../course/share/user';
import { composeFile } from '../docker/composeFile';

const timeoutError = 'unable to register with the controller quorum';

/** Stops a node, and starts it with bootstrap servers in place of the voters. */
async function restartWithoutVoters(user: User, role: string, id: number): Promise<void> {
  const file = await user.ok(`kafka-lab ${role} config ${id}`);
  user.write('changed', file.replace(/quorum\.voters=.*/, 'quorum.bootstrap.servers=localhost:19092'));
  await user.ok(`kafka-lab ${role} stop ${id}`, 'kafka-server-start -daemon changed');
}

const statusOf = async (user: User) => JSON.parse(await user.ok('kafka-lab status --format json')).data;

test.each(['3.9-kraft', '4.3-kraft'])(
  'a broker of %s needs the voters until the quorum is dynamic',
  async (profile) => {
    const user = new User();
    await user.ok(`kafka-lab init --seed 7 --profile ${profile}`);
    await restartWithoutVoters(user, 'broker', 1);
    expect((await statusOf(user)).brokers[0].process).toBe('stopped');
    expect(await user.ok('kafka-lab log 1 --level ERROR')).toContain(timeoutError);
    expect(await user.ok('kafka-lab explain')).toContain('it lacked controller.quorum.voters');

    await user.ok(`kafka-lab init --seed 7 --force --profile ${profile} --dynamic-quorum`);
    await restartWithoutVoters(user, 'broker', 1);
    expect((await statusOf(user)).brokers[0].process).toBe('running');
  },
);

test('controllers without the voters elect one that has them, and none of their own', async () => {
  const user = new User();
  const leader = () => user.ok(`kafka-metadata-quorum ${server} describe --status`);
  await user.ok('kafka-lab init --seed 7');
  for (const id of [101, 103]) await restartWithoutVoters(user, 'controller', id);
  expect(await leader()).toMatch(/LeaderId: +102/);

  await user.ok('kafka-lab broker stop 1', 'kafka-lab controller stop 102', 'kafka-lab clock advance 1m');
  expect((await statusOf(user)).effects).toMatchObject([{ kind: 'no-voter-list', names: ['101', '103'] }]);
  const sinceStart = (await user.ok('kafka-lab log 103')).split('Kafka Server started').at(-1);
  expect(sinceStart).not.toContain('ProspectiveState');
  const { stderr } = await user.run('kafka-lab broker start 1');
  expect(stderr).toContain('no running controller has controller.quorum.voters');

  await user.ok('kafka-lab controller stop 101', 'kafka-lab controller start 102', 'kafka-lab verify');
  expect(await leader()).toMatch(/LeaderId: +102/);
});

test('explain says that the missing voters keep the controllers from an election', async () => {
  const user = new User();
  await user.ok('kafka-lab init --seed 7');
  for (const id of [101, 102, 103]) await restartWithoutVoters(user, 'controller', id);
  expect(await user.ok('kafka-lab explain')).toMatch(/Why\s+The running controllers lack/);
});

const withoutVoters = (text: string) => text.replaceAll(/VOTERS: .*/g, 'BOOTSTRAP_SERVERS: k1:9093,k2:9093,k3:9093');
const running = (user: User) => user.ok('docker ps --format {{.Names}}');

test('containers exit if a compose file drops the voters of their volumes', async () => {
  const user = new User();
  const file = composeFile({ hasVolumes: true });
  user.write('compose.yml', file);
  await user.ok('kafka-lab init --seed 7 --compose compose.yml');
  user.write('compose.yml', withoutVoters(file));
  const { stdout, stderr } = await user.run('docker compose up -d');
  expect(stdout + stderr).toContain('the quorum is static');
  expect(await running(user)).not.toContain('kafka-');

  user.write('compose.yml', file);
  await user.ok('docker compose up -d');
  expect(await running(user)).toContain('kafka-1');
});

test('a compose file that has never had voters stands for a dynamic quorum', async () => {
  const user = new User();
  user.write('compose.yml', withoutVoters(composeFile()));
  await user.ok('kafka-lab init --seed 7 --compose compose.yml');
  expect(await user.ok(`docker exec kafka-1 kafka-topics ${server} --create --topic t`)).toContain('Created');
});
