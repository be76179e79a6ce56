import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runAsProgram } from '../../../../src/entry/commands';
import { commandNames } from '../../../../src/features/common/commandsOnPath/links';
import { firstForbiddenCommand } from '../../../../src/features/course/share/allowedCommands';
import { clusterKind } from '../../../../src/features/operations/docker/clusterKind';
import { newFolder, TestSession } from '../../../host/shell/testSession';
import { composeFile } from './composeFile';

// This shell starts no programs, like that of the page.

const server = '--bootstrap-server localhost:9092';
const topics = `docker exec kafka-1 kafka-topics ${server}`;
const running = 'docker ps --filter status=running --format {{.Names}}';
let folder: string;
let shell: TestSession;

async function outputOf(line: string, exitCode = 0): Promise<string> {
  const result = await shell.run(line);
  expect(result.exitCode, `${line}: ${result.output}`).toBe(exitCode);
  return result.output;
}

async function init(options = {}): Promise<void> {
  writeFileSync(join(folder, 'compose.yaml'), composeFile(options));
  await outputOf('kafka-lab init --compose compose.yaml --seed 1');
  await outputOf(`${topics} --create --topic orders --replica-assignment 1:2`);
}

beforeEach(() => {
  folder = newFolder();
  shell = new TestSession({
    folder,
    environment: { HOME: folder, TZ: 'UTC', KAFKA_LAB_HOME: `${folder}/cluster`, XDG_DATA_HOME: folder },
    tools: {
      names: commandNames,
      run: ({ name, argv }, streams) => runAsProgram(name, argv, streams),
      simulatesDocker: (command) => clusterKind(command) === 'compose',
    },
  });
});
afterEach(() => rmSync(folder, { recursive: true }));

test('another cluster has no docker', async () => {
  await outputOf('kafka-lab init --seed 1');
  expect(await outputOf('docker ps', 127)).toBe('bash: docker: command not found\n');
});

test('port prints the published ports, and up says that -p has no effect', async () => {
  writeFileSync(
    join(folder, 'compose.yaml'),
    "{name: shop, services: {k: {image: 'apache/kafka:4.3.1', ports: ['19092:9092']}}}",
  );
  await outputOf('kafka-lab init --compose compose.yaml --seed 1');
  expect(await outputOf('docker port shop-k-1')).toBe('9092/tcp -> 0.0.0.0:19092\n');
  expect(await outputOf('docker container port shop-k-1 9092/tcp')).toBe('0.0.0.0:19092\n');
  expect(await outputOf('docker port shop-k-1 19092', 1)).toBe("no public port '19092' published for shop-k-1\n");
  expect(await outputOf('docker compose -p east up -d')).toContain('-p east has no effect. The project is still shop');
  expect(await outputOf('docker compose -p shop up -d')).not.toContain('no effect');
});

test('exec runs tools and shells', async () => {
  await init();
  await outputOf(`echo a | docker exec -i kafka-1 /usr/bin/kafka-console-producer ${server} --topic orders`);
  await outputOf(`echo unread | docker exec kafka-1 kafka-console-producer ${server} --topic orders`);
  await outputOf(`docker compose exec -T k2 bash -c 'echo b | kafka-console-producer ${server} --topic orders'`);
  const consume = `kafka-console-consumer ${server} --topic orders --from-beginning --max-messages 2 2>/dev/null`;
  expect(await outputOf(`echo '${consume} | tr a-z A-Z' | docker exec -i kafka-3 sh`)).toBe('A\nB\n');
  expect(await outputOf(`docker exec -it -e A=1 -w /tmp kafka-2 sh -c 'echo $A $PWD; hostname; exit 4'`, 4)).toBe(
    '1 /tmp\nk2\n',
  );
  expect(await outputOf('docker exec kafka-1 kafka-topics.sh', 127)).toContain('it is /usr/bin/kafka-topics');
});

test("a container's date follows the cluster's clock", async () => {
  await init();
  const seconds = async () => Number(await outputOf('docker exec kafka-1 date +%s'));
  const before = await seconds();
  await outputOf('kafka-lab clock advance 2h');
  expect((await seconds()) - before).toBe(7200);
});

test("a container has its node's log folder and its own files, but nothing of the computer", async () => {
  await init();
  expect(await outputOf('docker exec kafka-1 ls /var/lib/kafka/data')).toContain('orders-0');
  expect(await outputOf('docker exec kafka-3 ls /var/lib/kafka/data')).not.toContain('orders-0');
  expect(await outputOf(`docker exec kafka-2 sh -c 'cd /var/lib/kafka/data; cat meta.*'`)).toContain('node.id=2');
  const inContainer = (line: string) => `docker exec kafka-1 bash -c "${line}" >/dev/null 2>&1 || echo failed`;
  const lines = [
    `cat '${folder}/compose.yaml'`,
    `echo >'${folder}/new'`,
    'kafka-lab status',
    'printenv KAFKA_LAB_HOME',
  ];
  for (const line of [...lines, 'rm -r /var/lib/kafka/data/*'])
    expect(await outputOf(inContainer(line))).toBe('failed\n');
  expect(existsSync(join(folder, 'new'))).toBe(false);
  await outputOf(`${topics} --list --command-config '${folder}/compose.yaml'`, 1);
  await outputOf(`echo client.id=a | docker exec -i kafka-1 sh -c 'cat >client.properties'`);
  expect(await outputOf(`${topics} --list --command-config client.properties`)).toBe('orders\n');
  await outputOf('docker exec kafka-2 cat client.properties', 1);
});

test('containers stop, freeze and start, and undo takes that back', async () => {
  await init();
  expect(await outputOf('docker stop kafka-2')).toBe('kafka-2\n');
  expect(await outputOf(`${topics} --describe`)).toContain('Isr: 1\t');
  expect(await outputOf('docker exec kafka-2 ls', 1)).toContain('container kafka-2 is not running');
  expect(await outputOf('docker ps -a')).toMatch(/Exited \(143\).*kafka-2\n/);
  expect(await outputOf('docker logs kafka-2')).toContain('shut down completed');
  expect(await outputOf('kafka-lab undo')).toContain('docker stop kafka-2');
  await outputOf('docker kill $(docker ps -qf name=kafka-3); docker-compose pause k2');
  expect(await outputOf(running)).toBe('kafka-1\n');
  await outputOf('docker compose unpause && sudo docker restart kafka-3');
  expect(await outputOf(running)).toBe('kafka-1\nkafka-2\nkafka-3\n');
});

test.each(['run postgres', 'cp a b', 'exec -d kafka-1 ls', 'stop shop-db-1', 'compose logs db', 'start k1', 'compose'])(
  'docker %s gets one line',
  async (words) => {
    await init();
    expect(await outputOf(`docker ${words}`, 1)).toMatch(/^.+\n$/);
  },
);

test('a container has its mounted files, its settings, and what docker cp brings', async () => {
  mkdirSync(join(folder, 'conf'));
  for (const name of ['conf/admin.properties', 'conf/.secret', 'own.properties'])
    writeFileSync(join(folder, name), 'client.id=a\n');
  writeFileSync(join(folder, 'compose.override.yaml'), 'services: { k1: { volumes: [./conf:/conf, /etc:/outer] } }');
  await init({ extra: 'JMX_PORT: 9999' });
  expect(await outputOf(`${topics} --list --command-config /conf/admin.properties`)).toBe('orders\n');
  await outputOf('docker exec kafka-1 cat /conf/.secret', 1);
  await outputOf('docker exec kafka-1 cat /outer/passwd', 1);
  await outputOf('docker cp own.properties kafka-1:/tmp && docker compose cp k2:/etc/kafka/kafka.properties .');
  expect(await outputOf(`${topics} --list --command-config /tmp/own.properties`)).toBe('orders\n');
  expect(await outputOf('grep ^node kafka.properties')).toBe('node.id=2\n');
  expect(await outputOf(`docker exec kafka-3 kafka-topics ${server} --list`, 1)).toContain('already in use: 9999');
  expect(await outputOf(`docker exec -e JMX_PORT= kafka-3 kafka-topics ${server} --list`)).toBe('orders\n');
});

test('several files and --env-file apply to config and up', async () => {
  await init();
  writeFileSync(join(folder, 'rack.yml'), 'services: { k2: { environment: [KAFKA_BROKER_RACK=$RACK] } }');
  writeFileSync(join(folder, 'east.env'), 'RACK=east');
  const compose = 'docker compose -f compose.yaml -f rack.yml --env-file east.env';
  expect(await outputOf(`${compose} config`)).toMatch(/KAFKA_NODE_ID: "2"[^#]*KAFKA_BROKER_RACK: east\n {2}k3:/);
  await outputOf(`${compose} up -d`);
  const link = (await outputOf('kafka-lab share 2>/dev/null')).trim();
  await outputOf(`rm rack.yml east.env; kafka-lab open '${link}' --yes`);
  expect(await outputOf('kafka-lab broker config 2')).toContain('east');
  expect(await outputOf('docker --version; docker-compose -v')).toMatch(/^Docker version .*\nDocker Compose version/);
});

test('only volumes outlive down', async () => {
  await init({ hasVolumes: true });
  await outputOf('docker compose down && docker compose up -d');
  expect(await outputOf(`${topics} --list`)).toBe('orders\n');
  await outputOf('kafka-lab snapshot save before-up');
  expect(await outputOf('docker compose down -v && docker compose up -d')).toContain('snapshot restore before-up-2');
  expect((await outputOf(`${topics} --list`)).trim()).toBe('');
  expect(await outputOf(running)).toBe('kafka-1\nkafka-2\nkafka-3\n');
});

test('up applies an edited file, and a link repeats it without the file', async () => {
  await init();
  writeFileSync(join(folder, 'compose.yaml'), composeFile({ extra: 'KAFKA_BROKER_RACK: east' }));
  expect(await outputOf('docker compose up -d')).toMatch(/kafka-2 {2}Running\n.*kafka-3 {2}Started/);
  await outputOf('sudo docker stop kafka-2');
  const link = (await outputOf('kafka-lab share 2>/dev/null')).trim();
  await outputOf('rm compose.yaml; docker start kafka-2');
  await outputOf(`kafka-lab open '${link}' --yes`);
  expect(await outputOf(running)).toBe('kafka-1\nkafka-3\n');
  expect(await outputOf('kafka-lab broker config 3')).toContain('east');
  await outputOf('docker compose down && docker compose up -d');
  expect(await outputOf(running)).toBe('kafka-1\nkafka-2\nkafka-3\n');
});

test('a link may not run a shell in a container', () => {
  const words = ['docker', 'compose', '-f', 'up', 'exec', 'k1', 'bash'];
  expect(firstForbiddenCommand([{ words }])).toBe('docker compose -f');
});

test('inspect and info answer the questions of waiting scripts', async () => {
  const check = 'container_name: kafka-1\n    healthcheck: { test: [CMD, "true"] }';
  writeFileSync(join(folder, 'compose.yaml'), composeFile().replace('container_name: kafka-1', check));
  await outputOf('kafka-lab init --compose compose.yaml --seed 1');
  expect(await outputOf('docker info')).toContain('Containers: 4');
  const health = '{{if .State.Health}}{{json .State.Health.Status}}{{else}}none{{end}}';
  const ask = `docker inspect --format='{{ .State.Running }} {{.State.Status}} ${health}' kafka-1`;
  expect(await outputOf(`${ask} kafka-2`)).toBe('true running "healthy"\ntrue running none\n');
  for (const [command, answer] of [
    ['pause', 'true paused "unhealthy"'],
    ['unpause', 'true running "healthy"'],
    ['kill', 'false exited "unhealthy"'],
    ['start', 'true running "healthy"'],
  ])
    expect(await outputOf(`docker ${command} kafka-1 >/dev/null; ${ask}`), command).toBe(`${answer}\n`);
  expect(await outputOf('docker inspect -f {{.State.Health.Status}} kafka-2', 1)).toContain('no health status');
  expect(await outputOf('docker inspect -f {{.State.Status}} other', 1)).toContain('No such container');
  for (const options of ['', '-f json', '-f {{.Config.Env}}'])
    expect(await outputOf(`docker inspect ${options} kafka-1`, 1)).toContain('with -f and {{.State.Running}}');
});
