import { expect, test } from 'vitest';
import { User } from '../../course/share/user';
import { composeFile } from './composeFile';

const image = 'confluentinc/cp-kafka:7.5.0';
const broker = (id: number, more = '') =>
  `  b${id}: {image: '${image}', container_name: b${id}, ${more} environment: {KAFKA_BROKER_ID: ${id},
      KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://b${id}:9092'}}`;
const withZooKeeper = `name: shop
services:
  zk: {image: 'confluentinc/cp-zookeeper:7.5.0', container_name: zk, environment: {ZOOKEEPER_CLIENT_PORT: 2181}}
${broker(1)}
${broker(2, 'profiles: [more],')}
  cli: {image: '${image}', profiles: [tools], command: sleep infinity, volumes: ['./plans:/plans']}
  pool: {image: wurstmeister/kafka, profiles: [pool],
    environment: {KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', KAFKA_LISTENERS: 'PLAINTEXT://:9092'}}
`;
const running = 'docker ps --format {{.Names}}';
const topics = 'docker exec kafka-1 kafka-topics --bootstrap-server k1:9092';

async function userWith(file: string): Promise<User> {
  const user = new User();
  user.write('compose.yml', file);
  await user.ok('kafka-lab init --compose compose.yml --seed 1');
  return user;
}

async function refusalOf(user: User, line: string): Promise<string> {
  const { stderr, exitCode } = await user.run(line);
  expect(exitCode, line).not.toBe(0);
  return stderr;
}

test('run reaches what its network reaches', async () => {
  const user = await userWith(composeFile());
  await user.ok(`${topics} --create --topic orders`);
  const list = (options: string, server: string) =>
    `docker run --rm ${options} ${image} kafka-topics --bootstrap-server ${server} --list`;
  for (const [options, reached, unreached] of [
    ['-it --network shop_default', 'k2:9092', 'localhost:19092'],
    ['--net=host', 'localhost:19092', 'k2:9092'],
    ['--network container:kafka-2', 'localhost:9092', 'localhost:19092'],
  ] as const) {
    expect(await user.ok(list(options, reached)), options).toBe('orders\n');
    await refusalOf(user, list(options, unreached));
  }
  expect(await refusalOf(user, list('', 'k2:9092'))).toContain('No resolvable bootstrap urls');
  expect(await refusalOf(user, list('--network other', 'k2:9092'))).toContain('The compose file has: shop_default');
});

test('run has its input and its mounts, keeps no files, and a link repeats its tool', async () => {
  const user = await userWith(`${composeFile()}networks: {default: {name: course}}`);
  user.write('client.properties', 'client.id=a\n');
  const run = 'docker run --rm --network course';
  const tool = '/opt/kafka/bin/kafka-console-producer.sh --bootstrap-server k1:9092 --topic orders';
  const options = '-i -v ./client.properties:/c.properties:ro';
  await user.run(`${run} ${options} apache/kafka ${tool} --producer.config /c.properties`, { input: 'a\nb\n' });
  expect(await user.ok(`${run} --entrypoint sh ${image} -c 'echo a >/tmp/f; cat /tmp/f'`)).toBe('a\n');
  await refusalOf(user, `${run} ${image} cat /tmp/f`);
  const written = await user.run(`${run} -v .:/work ${image} sh -c 'echo b >/work/plan'`);
  expect(written.stderr).toContain('do not reach your computer');
  expect(await user.ok(`${run} -v .:/work ${image} cat /work/plan`)).toBe('b\n');
  await user.ok(`kafka-lab open '${await user.link()}' --yes`);
  expect(await user.ok('kafka-lab ledger orders --summary')).toContain('2 records written');
});

test('a profile or a name starts an optional service', async () => {
  const user = await userWith(withZooKeeper);
  expect(await user.ok('docker compose stop b2', 'docker compose up -d', running)).toBe('zk\nb1\n');
  expect(await user.ok('docker compose up -d b2', running)).toBe('zk\nb1\nb2\n');
  expect(await user.ok('docker compose up -d --remove-orphans', running)).toBe('zk\nb1\nb2\n');
  expect(await user.ok('docker compose --profile tools up -d', running)).toContain('shop-cli-1');
  expect(await user.ok('docker compose --profile * config --services')).toBe('zk\nb1\nb2\ncli\npool\n');
  const list = 'docker compose run --rm cli kafka-topics --bootstrap-server b2:9092 --create --topic a';
  expect(await user.ok(list)).toBe('Created topic a.\n');
  expect(await refusalOf(user, 'docker compose up -d b3')).toBe('no such service: b3\n');
});

test('a command for all services leaves out those of other profiles', async () => {
  const user = await userWith(composeFile().replace('hostname: k3', 'hostname: k3\n    profiles: [third]'));
  const simulated = `${running} --filter status=running`;
  expect(await user.ok('docker compose --profile third up -d', 'docker compose stop', simulated)).toBe('kafka-3\n');
  expect(await user.ok('docker compose --profile third down', simulated)).toBe('');
});

test('--scale adds and removes containers, also in a link', async () => {
  const user = await userWith(withZooKeeper);
  const pool = `${running} -f name=pool`;
  expect(await user.ok('docker compose up -d --scale pool=3 pool', pool)).toBe(
    'shop-pool-1\nshop-pool-2\nshop-pool-3\n',
  );
  await user.ok('docker compose --profile pool up -d --no-recreate --scale pool=2');
  expect(await user.ok(`kafka-lab open '${await user.link()}' --yes`, pool)).toBe('shop-pool-1\nshop-pool-2\n');
  expect(await user.ok('docker compose exec --index 2 pool hostname')).not.toBe(
    await user.ok('docker compose exec pool hostname'),
  );
  expect(await user.ok('docker compose up -d --scale pool=0 pool', pool)).toBe('');
  expect(await refusalOf(user, 'docker compose up -d --scale b1=2')).toContain('two containers have the name b1');
  expect(await refusalOf(user, 'docker compose up -d --scale b1')).toContain('SERVICE=NUMBER');
  expect(await refusalOf(user, 'docker compose up -d --scale b3=1')).toContain('no such service: b3');
});

test('network disconnect cuts a broker off until connect or up', async () => {
  const user = await userWith(composeFile());
  await user.ok(`${topics} --create --topic orders --replica-assignment 2:1`);
  const state = () => user.ok('kafka-lab clock advance 1m', `${topics} --describe`);
  for (const repair of ['docker network connect shop_default kafka-2', 'docker compose up -d']) {
    await user.ok('docker network disconnect shop_default kafka-2');
    expect(await state()).toContain('Leader: 1\tReplicas: 2,1\tIsr: 1\t');
    expect(await refusalOf(user, 'docker network disconnect shop_default kafka-2')).toContain('is not connected');
    await user.ok(repair);
    expect(await state()).toContain('Isr: 1,2\t');
  }
  expect(await refusalOf(user, 'docker network connect shop_default kafka-2')).toContain('is already connected');
  await user.ok('kafka-lab verify', `kafka-lab open '${await user.link()}' --yes`);
});

test('without its network, ZooKeeper ends the sessions of all brokers', async () => {
  const user = await userWith(withZooKeeper);
  await user.ok('docker network disconnect shop_default zk');
  expect(await user.ok('kafka-lab events')).toMatch(/broker 1.*ZooKeeper/i);
});

test('rm keeps named volumes, and only volume prune --all deletes them', async () => {
  const user = await userWith(composeFile({ hasVolumes: true }));
  await user.ok(`${topics} --create --topic orders`);
  const all = `${running} -a -f name=kafka`;
  expect(await refusalOf(user, 'docker rm kafka-1')).toContain('is running');
  expect(await user.ok('docker compose stop k2', 'docker compose rm', all)).toContain('kafka-2');
  await user.run('docker compose rm', { input: 'y\n' });
  expect(await user.ok('docker rm -f kafka-3 missing', all)).toBe('kafka-1\n');
  await user.ok('docker compose rm -fsv', 'docker system prune -f', 'docker volume prune -f', 'docker compose up -d');
  expect(await user.ok(`${topics} --list`)).toBe('orders\n');
  await user.ok('docker compose down', 'docker volume prune -af', 'docker compose up -d');
  expect((await user.ok(`${topics} --list`)).trim()).toBe('');
});

test('the filter for names is a regular expression', async () => {
  const user = await userWith(composeFile());
  const names = (pattern: string) => user.ok(`${running} --filter 'name=${pattern}'`);
  expect(await names('a-[12]')).toBe('kafka-1\nkafka-2\n');
  expect(await names('^/kafka-3$|^shop')).toBe('kafka-3\nshop-db-1\n');
  expect(await names(`${'(.*)*'.repeat(200)}x`)).toBe('');
  expect((await user.run(`${running} --filter 'name=a)(b'`)).stderr).toContain('is no regular expression');
});

test('a refusal names the command with a similar effect', async () => {
  const user = await userWith(composeFile());
  for (const [line, substitute] of [
    ['docker stats', 'kafka-lab metrics'],
    ['docker volume rm shop_data1', 'kafka-lab fault lose-disk'],
    ['docker compose scale k1=1', 'up -d --scale'],
    ['docker exec kafka-1 iptables -A INPUT -j DROP', 'kafka-lab fault cut'],
    ['docker run --rm edenhill/kcat:1.7.1 -L', 'kafka-console-consumer'],
    [`docker run -d ${image}`, 'Add other containers to compose.yml'],
  ] as const)
    expect(await refusalOf(user, line)).toContain(substitute);
});

test('advice names no file that the container does not mount', async () => {
  const file = (settings: string, port = 9092) => `services:
  zk: {image: zookeeper}
  broker:
    image: wurstmeister/kafka
    ports: ['7001:${port}']
    environment: {KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', KAFKA_ADVERTISED_PORT: 7001,
      KAFKA_ADVERTISED_HOST_NAME: host.docker.internal${settings}}`;
  const user = await userWith(file(''));
  const check = async () => JSON.parse(await user.ok('kafka-lab status --format json')).data.compose;
  const edits: { section: string; name?: string; value: string }[] = (await check()).edits;
  expect(edits.map(({ section }) => section)).toEqual(['environment', 'environment', 'environment', 'ports']);
  const added = edits.slice(0, -1).map(({ name, value }) => `, ${name}: '${value}'`);
  user.write('compose.yml', file(added.join(''), Number(edits.at(-1)!.value.split(':')[1])));
  await user.ok('docker compose up -d');
  expect((await check()).mistakes).toEqual([]);

  user.write(
    'compose.yml',
    `${file('')}\n    command: kafka-server-start.sh x --override advertised.listeners=PLAINTEXT://broker:9092`,
  );
  expect(await user.ok('docker compose up -d', 'kafka-lab status')).toContain(
    'change --override advertised.listeners to',
  );
});
