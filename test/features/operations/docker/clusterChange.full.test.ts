import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';
import { server, User } from '../../course/share/user';

type Services = Record<string, object>;

const init = 'kafka-lab init --seed 7 --clock script --quiet --compose compose.yml';
const up = 'docker compose up -d';
const zk = { image: 'confluentinc/cp-zookeeper:7.9.0', environment: { ZOOKEEPER_CLIENT_PORT: 2181 } };

const broker = (name: string, id: number, more: object = {}) => ({
  image: 'confluentinc/cp-kafka:7.9.0',
  container_name: name,
  environment: {
    KAFKA_BROKER_ID: id,
    KAFKA_ZOOKEEPER_CONNECT: 'zk:2181',
    KAFKA_ADVERTISED_LISTENERS: `PLAINTEXT://${name}:9092`,
  },
  ...more,
});

/** A KRaft node. The others reach it as nID. */
const node = (name: string, id: number, voters: readonly number[], { roles = 'broker,controller', ...more } = {}) => ({
  image: 'confluentinc/cp-kafka:7.9.0',
  container_name: name,
  hostname: `n${id}`,
  environment: {
    CLUSTER_ID: 'MkU3OEVBNTcwNTJENDM2Qg',
    KAFKA_NODE_ID: id,
    KAFKA_PROCESS_ROLES: roles,
    KAFKA_CONTROLLER_QUORUM_VOTERS: voters.map((each) => `${each}@n${each}:9093`).join(),
    KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
    KAFKA_LISTENERS: `${roles === 'controller' ? '' : 'PLAINTEXT://:9092,'}CONTROLLER://:9093`,
    ...(roles !== 'controller' && { KAFKA_ADVERTISED_LISTENERS: `PLAINTEXT://n${id}:9092` }),
  },
  ...more,
});

const write = (user: User, services: Services) =>
  user.write('compose.yml', JSON.stringify({ name: 'shop', services, volumes: { data: {} } }));
const tool = (line: string) => `docker exec b1 ${line} ${server}`;
const running = async (user: User) => (await user.ok('docker ps --format {{.Names}}')).trim().split('\n').sort();

async function userWith(services: Services, ...lines: string[]): Promise<User> {
  const user = new User();
  write(user, services);
  await user.ok(init, ...lines);
  return user;
}

describe('a changed file', () => {
  const create = tool('kafka-topics --create --topic orders --replication-factor 1');
  const withZooKeeper = { zk, b1: broker('b1', 1) };
  const controller = node('quorum', 3000, [3000], { roles: 'controller' });
  const migration = { KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', KAFKA_ZOOKEEPER_METADATA_MIGRATION_ENABLE: 'true' };
  const migrating = {
    ...withZooKeeper,
    quorum: { ...controller, environment: { ...controller.environment, ...migration } },
  };
  const single = { b1: node('b1', 1, [1]) };
  const newer = { b1: { ...single.b1, image: 'confluentinc/cp-kafka:8.1.0' } };

  test.each<[string, Services, Services, string]>([
    ['a migrating controller', withZooKeeper, migrating, 'kafka-lab migrate next'],
    ['a controller beside ZooKeeper', withZooKeeper, { ...withZooKeeper, controller }, 'from 3.9-zk to 3.9-kraft'],
    ['a newer image', single, newer, 'from 3.9-kraft to 4.1-kraft'],
    ['another voter', single, { b1: node('b1', 1, [1, 2]), b2: node('b2', 2, [1, 2]) }, 'the voters'],
  ])('with %s is refused, and the data stays', async (_, before, after, reason) => {
    const user = await userWith(
      { ...before, orphan: { image: 'confluentinc/cp-kafka:7.9.0', command: 'sleep inf' } },
      create,
    );
    const containers = await running(user);
    write(user, after);
    expect(await user.run(`${up} --remove-orphans`)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining(reason),
    });
    expect(await running(user)).toEqual(containers);
    expect(await user.ok(tool('kafka-topics --list'))).toBe('orders\n');
  });

  test("the refusal's advice leads to a new cluster", async () => {
    const user = await userWith(single, create);
    write(user, newer);
    expect(await user.ok('docker compose down -v', up, tool('kafka-topics --list'))).toBe('\n');
  });

  test('a cluster without topics keeps its quotas, also in the snapshot of a replacement', async () => {
    const user = await userWith(single, tool('kafka-configs --alter --client a --add-config producer_byte_rate=5'));
    write(user, newer);
    expect((await user.run(up)).exitCode).toBe(1);
    await user.ok('docker compose down -v');
    expect((await user.run(up)).stderr).toContain('snapshot restore before-up');
  });

  test('init and migrate name the way to a migration', async () => {
    const user = new User();
    write(user, migrating);
    expect((await user.run(init)).stderr).toContain('kafka-lab init --profile 3.9-zk, then kafka-lab migrate next');
    expect((await (await userWith(withZooKeeper)).run('kafka-lab migrate next')).stderr).toContain(
      'in an empty folder',
    );
  });
});

describe('a new container with the id of a stopped one', () => {
  const spare = { profiles: ['spare'] };
  const brokers = (more = {}) => ({
    zk,
    b1: broker('b1', 1),
    old: broker('old', 2, more),
    new: broker('new', 2, { ...spare, ...more }),
  });
  const fill = [
    tool('kafka-topics --create --topic pay --replica-assignment 1:2'),
    tool('kafka-topics --create --topic only --replica-assignment 2'),
    tool('kafka-verifiable-producer --topic only --max-messages 1'),
  ];
  const endOffset = tool('kafka-get-offsets --topic only');

  test('joins the ISR with an empty disk, and undo brings the data back', async () => {
    const user = await userWith(brokers(), ...fill);
    expect((await user.run(`${up} new`)).stderr).toContain('the container old has the same id, 2');
    await user.ok('docker stop old');
    expect((await user.run(`${up} new`)).stderr).toContain('the data of old is gone');
    expect(await user.ok(endOffset)).toBe('only:0:0\n');
    expect(await user.ok('kafka-lab undo', 'docker start old', endOffset)).toBe('only:0:1\n');
    await user.ok('docker stop old', 'docker start new', 'kafka-lab settle', 'kafka-lab verify');
    expect(await user.ok(tool('kafka-topics --describe --topic pay'))).toContain('Isr: 1,2');
    expect((await user.run('docker start old')).stderr).toContain('the container new has the same id, 2');
  });

  test('finds the data of a common volume', async () => {
    const user = await userWith(brokers({ volumes: ['data:/var/lib/kafka/data'] }), ...fill, 'docker stop old');
    expect((await user.run(`${up} new`)).stderr).not.toContain('gone');
    expect(await user.ok(endOffset)).toBe('only:0:1\n');
  });

  test('leaves the data alone if its start fails', async () => {
    const user = await userWith(brokers(), ...fill, 'docker kill old');
    expect((await user.run(`${up} new`)).stderr).toMatch(/new has exited: .*NodeExists/);
    expect(await user.ok('kafka-lab settle', 'docker start old', endOffset)).toBe('only:0:1\n');
  });

  test.each(['controller', 'broker,controller'])('votes as a %s', async (roles) => {
    const voters = [1, 2, 3];
    const [b1, b2] = [node('b1', 1, voters), node('b2', 2, voters)];
    const user = await userWith({
      b1,
      b2,
      old: node('old', 3, voters, { roles }),
      new: node('new', 3, voters, { roles, ...spare }),
    });
    await user.ok('docker stop old', `${up} new`, 'docker stop b2', 'kafka-lab settle');
    expect(await running(user)).toEqual(['b1', 'new']);
    await user.ok(tool('kafka-topics --create --topic orders --replication-factor 1'), 'kafka-lab verify');
  });

  test('does not replace the only controller', async () => {
    const user = await userWith({ b1: node('b1', 1, [1]), new: node('new', 1, [1], spare) }, 'docker stop b1');
    expect((await user.run(`${up} new`)).stderr).toContain('only b1 has the metadata');
  });
});

describe('ZooKeeper with the tag latest', () => {
  const latest = { image: 'confluentinc/cp-kafka:latest' };
  const services = { zk, b1: broker('b1', 1, latest), b2: broker('b2', 2, latest) };

  test.each(['', ' --profile 4.3-kraft --force'])('init%s prints one command that works', async (options) => {
    const user = new User();
    write(user, services);
    const commands = (await user.run(init + options)).stderr.match(/kafka-lab init.*/g);
    expect(commands).toEqual([`${init} --profile 3.9-zk --force`]);
    await user.ok(commands![0]!, "kafka-lab assert 'broker 2 alive'");
  });

  test.runIf(hasScript).each([
    ['\r', 'Kafka 3.9.2 (ZooKeeper) with 2 brokers'],
    ['n\r', 'To start the file with Kafka 3.9'],
  ])('a terminal offers Kafka 3.9 (answer %j)', async (keys, result) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    writeFileSync(join(sandbox.folder, 'compose.yml'), JSON.stringify({ services }));
    expect(await sandbox.onTerminal('kafka-lab init --compose compose.yml', [['(Y/n)', keys]])).toContain(result);
  });

  test('up prints such a command too', async () => {
    const user = await userWith(services);
    await user.ok((await user.run(up)).stderr.match(/kafka-lab init.*/)![0], "kafka-lab assert 'broker 2 alive'");
  });
});

test('a migration waits until a hand-made /migration is deleted', async () => {
  const user = new User();
  await user.ok(
    'kafka-lab init --seed 7 --clock script --profile 3.9-zk',
    'zookeeper-shell localhost:2181 create /migration {}',
  );
  const { exitCode, stderr } = await user.run('kafka-lab migrate next');
  expect(exitCode).toBe(1);
  expect(await user.ok(/zookeeper-shell.*/.exec(stderr)![0], 'kafka-lab migrate next')).toContain(
    'controllers-provisioned',
  );
});
