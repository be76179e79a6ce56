import { describe, expect, test } from 'vitest';
import { server, User } from '../../course/share/user';

const shell = 'zookeeper-shell localhost:2181';
const startZooKeeper = (file = 'z') => `zookeeper-server-start -daemon ${file}`;
const startBroker = (id: number) => `kafka-server-start -daemon b${id}`;
const createTopic = `kafka-topics ${server} --create --topic t --replica-assignment 1:0`;
const aMinute = 'kafka-lab clock advance 1m';

async function withFiles(profile = '2.8-zk'): Promise<User> {
  const user = new User();
  for (const dir of ['y', 'z']) user.write(dir, `dataDir=/${dir}\nclientPort=2181`);
  for (const id of [0, 1])
    user.write(
      `b${id}`,
      `broker.id=${id}\nlog.dirs=/k/${id}\nlisteners=PLAINTEXT://:${9092 + id}\nzookeeper.connect=localhost:2181`,
    );
  await user.ok(`kafka-lab init --seed 7 --empty --profile ${profile}`);
  return user;
}

async function withBrokers(profile?: string): Promise<User> {
  const user = await withFiles(profile);
  await user.ok(startZooKeeper(), startBroker(0), startBroker(1), createTopic);
  return user;
}

async function withContainers(servers: readonly string[]): Promise<User> {
  const user = new User();
  const zooKeepers = servers.map(
    (name, at) => `  ${name}: {image: zookeeper, container_name: ${name}, ports: ["${2181 + at}:2181"]}`,
  );
  const brokers = [0, 1].map(
    (id) => `  k${id}: {image: wurstmeister/kafka, container_name: k${id}, ports: ["${9092 + id}:9092"], environment: {
      KAFKA_BROKER_ID: ${id}, KAFKA_ZOOKEEPER_CONNECT: "${servers.join()}", KAFKA_LISTENERS: "A://:9092,B://:29092",
      KAFKA_ADVERTISED_LISTENERS: "A://localhost:${9092 + id},B://k${id}:29092", KAFKA_INTER_BROKER_LISTENER_NAME: B,
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "A:PLAINTEXT,B:PLAINTEXT"}}`,
  );
  user.write('compose.yml', ['services:', ...zooKeepers, ...brokers].join('\n'));
  await user.ok('kafka-lab init --seed 7 --compose compose.yml', createTopic);
  return user;
}

async function textOf(user: User, line: string): Promise<string> {
  const { stdout, stderr } = await user.run(line);
  return stdout + stderr;
}

const brokerIds = async (user: User) =>
  /\[[\d, ]*\]|ConnectionLoss|does not exist/.exec(await textOf(user, `${shell} ls /brokers/ids`))?.[0];

async function expectSoundCopies(user: User): Promise<void> {
  const ids = await brokerIds(user);
  const other = new User();
  const opened = await other.run('kafka-lab open - --yes', { input: await user.link() });
  expect(opened).toMatchObject({ stderr: '', exitCode: 0 });
  expect(await brokerIds(other)).toBe(ids);
  await user.ok('kafka-lab verify', 'kafka-lab export copy');
  await other.ok(`kafka-lab import --force '${user.folder}/copy'`, 'kafka-lab verify');
  expect(await brokerIds(other)).toBe(ids);
}

describe('the scripts', () => {
  test('a dead leader is replaced only after the return, and undo and redo know each state', async () => {
    const user = await withBrokers();
    await user.ok('zookeeper-server-stop', 'kafka-lab undo');
    expect(await brokerIds(user)).toBe('[0, 1]');
    await user.ok('kafka-lab redo', 'kafka-lab broker kill 1', aMinute);
    expect(await brokerIds(user)).toBe('ConnectionLoss');
    await expectSoundCopies(user);
    await user.ok(startZooKeeper());
    expect(await brokerIds(user)).toBe('[0, 1]');
    await user.ok(aMinute, "kafka-lab assert 't-0 leader 0'");
  });

  test.each([
    ['5s', '[0, 1]'],
    ['20s', '[0]'],
  ])('a broker starts %s before the return', async (time, ids) => {
    const user = await withBrokers();
    await user.ok(
      'kafka-lab broker stop 1',
      'zookeeper-server-stop',
      startBroker(1),
      `kafka-lab clock advance ${time}`,
      startZooKeeper(),
    );
    expect(await brokerIds(user)).toBe(ids);
  });

  test.each([
    ['kafka-lab clock advance 5s', '[0]'],
    ['kafka-lab clock advance 20s', '[]'],
    ['kafka-server-stop', '[]'],
  ])("a broker with -daemon, then %s, then ZooKeeper's first start", async (line, ids) => {
    const user = await withFiles();
    await user.ok(startBroker(0));
    // Our broker has already failed, so the script finds no process. That is a listed difference.
    expect(await user.run(line)).toMatchObject({ exitCode: line === 'kafka-server-stop' ? 1 : 0 });
    await user.ok(startZooKeeper());
    expect(await brokerIds(user)).toBe(ids);
    await expectSoundCopies(user);
  });

  test('a frozen ZooKeeper holds its port, and no migration begins', async () => {
    const user = await withBrokers('3.9-zk');
    await user.run('zookeeper-server-stop', { environment: { SIGNAL: 'STOP' } });
    expect(await textOf(user, 'zookeeper-server-start z')).toContain('Address already in use');
    expect(await brokerIds(user)).toBe('ConnectionLoss');
    expect(await textOf(user, `${shell} ls /`)).not.toContain('Connection refused');
    expect(await textOf(user, 'kafka-lab migrate next')).toContain('fault resume zookeeper');
    await user.ok('kafka-lab zookeeper kill');
    expect(await textOf(user, `${shell} ls /`)).toMatch(
      /WARN Session 0x0.*Connection refused.*Exiting JVM with code 1/s,
    );
    await user.ok('kafka-lab fault lose-disk zookeeper', 'kafka-lab zookeeper start');
    expect(await textOf(user, 'kafka-lab migrate next')).toContain('nothing to migrate');
  });

  test("a shell's ephemeral znode gets a full timeout at the return", async () => {
    const user = await withBrokers();
    await user.ok(
      `${shell} create -e /lock`,
      'kafka-lab zookeeper kill --after 20s',
      'kafka-lab zookeeper start --after 100s',
    );
    await user.ok('kafka-lab clock advance 129s', `${shell} stat /lock`, 'kafka-lab clock advance 2s');
    expect(await textOf(user, `${shell} stat /lock`)).toContain('does not exist');
    await expectSoundCopies(user);
  });
});

describe('lost data', () => {
  test.each([
    [['kafka-lab fault lose-disk zookeeper', startZooKeeper()]],
    [['kafka-lab fault lose-disk /z', 'kafka-lab zookeeper start']],
    [[startZooKeeper('y')]],
  ])('%j: the brokers go on, but cannot start again', async (lines) => {
    const user = await withBrokers();
    await user.ok('zookeeper-server-stop', ...lines, aMinute, 'kafka-lab produce t tea --acks all');
    expect(await user.ok(`${shell} ls /`)).toContain('\n[zookeeper]');
    expect((await user.ok('kafka-topics --zookeeper localhost:2181 --list')).trim()).toBe('');
    expect(await textOf(user, `${shell} create /a`)).toContain('not simulated');
    await user.ok('kafka-lab broker kill 1');
    expect(await textOf(user, 'kafka-lab broker start 1')).toContain('InconsistentClusterIdException');
    const [, id, storedId] = /Cluster ID (\S+) doesn't match stored clusterId Some\((\S+)\)/.exec(
      await textOf(user, 'kafka-server-start b1'),
    )!;
    expect(id).not.toBe(storedId);
    expect(await user.ok(`${shell} get /cluster/id`)).toContain(id);
    expect(await brokerIds(user)).toBe('[]');
    await expectSoundCopies(user);
  });

  test('the earlier dataDir brings the cluster back', async () => {
    const user = await withBrokers();
    await user.ok('zookeeper-server-stop', startZooKeeper('y'), 'kafka-lab broker kill 1', aMinute);
    await user.ok(
      'zookeeper-server-stop',
      startZooKeeper(),
      aMinute,
      "kafka-lab assert 't-0 leader 0'",
      startBroker(1),
    );
    expect(await brokerIds(user)).toBe('[0, 1]');
    await expectSoundCopies(user);
  });

  test('an empty broker begins a new cluster once no broker runs', async () => {
    const user = await withBrokers();
    await user.ok(
      'zookeeper-server-stop',
      startZooKeeper('y'),
      'kafka-lab broker kill 1',
      'kafka-lab fault lose-disk 1',
    );
    expect(await textOf(user, startBroker(1))).toContain('second cluster');
    await user.ok('kafka-lab broker kill 0', startBroker(1));
    expect(await textOf(user, 'kafka-server-start b0')).toContain('InconsistentClusterIdException');
    await user.ok(
      'kafka-lab fault lose-disk /k/0',
      startBroker(0),
      'zookeeper-server-stop',
      startZooKeeper('y'),
      createTopic,
    );
    expect(await brokerIds(user)).toBe('[0, 1]');
  });
});

describe('containers', () => {
  test.each([
    ['stop', 'start'],
    ['kill', 'restart'],
    ['pause', 'unpause'],
  ])('an ensemble needs a majority: docker %s and %s', async (end, begin) => {
    const user = await withContainers(['z1', 'z2', 'z3']);
    await user.ok(`docker ${end} z3`, 'docker stop k1');
    expect(await brokerIds(user)).toBe('[0]');
    await user.ok(`docker ${end} z2`);
    expect(await brokerIds(user)).toBe('ConnectionLoss');
    await user.ok('docker start k1', `docker ${begin} z3`, aMinute);
    expect(await brokerIds(user)).toBe('[0, 1]');
    await expectSoundCopies(user);
  });

  test("kafka-lab's commands change all containers of ZooKeeper", async () => {
    const user = await withContainers(['z1', 'z2']);
    for (const [words, state] of [
      ['fault pause zookeeper', 'paused'],
      ['fault resume zookeeper', 'running'],
      ['zookeeper kill', 'exited'],
      ['zookeeper start', 'running'],
      ['undo', 'exited'],
    ])
      expect(await user.ok(`kafka-lab ${words}`, 'docker inspect -f {{.State.Status}} z1 z2')).toBe(
        `${state}\n${state}\n`,
      );
  });

  test('a new container without a volume has no data', async () => {
    const user = await withContainers(['z1']);
    await user.ok('docker rm -f z1');
    expect(await textOf(user, 'kafka-lab zookeeper start')).toContain('docker compose up');
    await user.ok('docker compose up -d', 'kafka-lab produce t tea --acks all');
    expect(await brokerIds(user)).toBe('does not exist');
    expect(await textOf(user, 'docker restart k1')).toContain('InconsistentClusterIdException');
    await expectSoundCopies(user);
    await user.ok('docker stop k0');
    expect(await textOf(user, 'docker compose up -d')).toContain('InconsistentClusterIdException');
    await user.ok('docker compose down -v', 'docker compose up -d', createTopic);
  });
});

test('broker add says that its broker has exited', async () => {
  const user = new User();
  await user.ok('kafka-lab init --seed 7 --profile 3.9-zk', 'kafka-lab zookeeper stop');
  expect(await textOf(user, 'kafka-lab broker add')).toContain('broker 4 could not register in time');
});

test('after ZooKeeper has lost its data, a refused start logs one id for the new cluster', async () => {
  const user = new User();
  const lines = [
    'init --seed 7 --profile 2.8-zk --brokers 1',
    'broker stop 1',
    'zookeeper stop',
    'fault lose-disk zookeeper',
    'zookeeper start',
  ];
  await user.ok(...lines.map((line) => `kafka-lab ${line}`));
  expect((await user.run('kafka-lab broker start 1')).exitCode).toBe(1);
  const log = await user.ok('kafka-lab log 1');
  const [, refusedId] = /The Cluster ID (\S+) doesn't match/.exec(log)!;
  expect(log.match(/(?<=INFO Cluster ID = )\S+/g)).toEqual([expect.not.stringContaining(refusedId!), refusedId]);
});
