import { existsSync, readFileSync, rmSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runAsProgram } from '../../../../src/entry/commands';
import { shellDisks } from '../../../../src/features/common/command/scripts/shellDisks';
import { commandNames } from '../../../../src/features/common/commandsOnPath/links';
import { newFolder, TestSession } from '../../../host/shell/testSession';

const server = '--bootstrap-server localhost:9092';
const segment = '00000000000000000000';
let folder: string;
let shell: TestSession;

beforeEach(() => {
  folder = newFolder();
  shell = new TestSession({
    folder,
    environment: { HOME: folder, TZ: 'UTC', KAFKA_LAB_HOME: `${folder}/cluster` },
    tools: {
      names: commandNames,
      run: ({ name, argv }, streams) => runAsProgram(name, argv, streams),
      disks: shellDisks,
    },
  });
});
afterEach(() => rmSync(folder, { recursive: true }));

async function outputOf(line: string, exitCode = 0): Promise<string> {
  const result = await shell.run(line);
  expect(result.exitCode, `${line}: ${result.output}`).toBe(exitCode);
  return result.output;
}
const linesOf = async (line: string) => (await outputOf(line)).trimEnd().split('\n');

async function initWithOrders(profile = '4.3-kraft'): Promise<void> {
  await outputOf(`kafka-lab init --seed 1 --profile ${profile}`);
  await outputOf(`kafka-topics ${server} --create --topic orders --replica-assignment 1:2,2:1,2:3`);
  await outputOf(`kafka-lab produce orders a b --partition 0`);
}

test('ls and cat show the files of a broker', async () => {
  await initWithOrders();
  expect(await linesOf('ls /var/kafka/data-1')).toEqual([
    '__cluster_metadata-0',
    'bootstrap.checkpoint',
    'cleaner-offset-checkpoint',
    'log-start-offset-checkpoint',
    'meta.properties',
    'orders-0',
    'orders-1',
    'recovery-point-offset-checkpoint',
    'replication-offset-checkpoint',
  ]);
  expect(await linesOf('ls /var/kafka/data-1/orders-0')).toEqual([
    `${segment}.index`,
    `${segment}.log`,
    `${segment}.timeindex`,
    'leader-epoch-checkpoint',
    'partition.metadata',
  ]);
  expect(await outputOf('cat /var/kafka/data-1/meta.properties')).toMatch(
    /^#\n#.* UTC \d{4}\nnode.id=1\ndirectory.id=\S{22}\nversion=1\ncluster.id=\S{22}\n$/,
  );
  expect(await outputOf('cat /var/kafka/data-1/replication*')).toBe('0\n2\norders 0 2\norders 1 0\n');
  expect(await outputOf('cat /var/kafka/data-1/orders-0/leader-epoch-checkpoint')).toBe('0\n1\n0 0\n');
  expect(await outputOf('ls -l /var/kafka/data-1/orders-0')).toMatch(/ 10485760 .*\.index\n.*\n.* 10485756 /);
  const bytes = (await outputOf('wc -c < /var/kafka/data-1/orders-0/*.log')).trim();
  expect(await outputOf(`kafka-log-dirs ${server} --describe --broker-list 1`)).toContain(`"size":${bytes},`);
  expect(await outputOf('cat /var/kafka/data-1/__cluster_metadata-0/quorum-state', 1)).toContain('does not simulate');
  expect(await outputOf('ls /var/kafka/data-1/orders-2', 2)).toContain('No such file');
});

test('kafka-dump-log expands patterns', async () => {
  await initWithOrders('2.8-zk');
  const dumped = (files: string) => linesOf(`kafka-dump-log --files ${files} 2>&1 | grep ^Dumping | cut -d/ -f4,5`);
  expect(await dumped('/var/kafka/data-1/orders-*/*.log')).toEqual(['data-1/orders-0', 'data-1/orders-1']);
  expect(await dumped(`/var/kafka/data-?/orders-2/${segment}.log,/var/kafka/*1/*-0/*.index`)).toEqual([
    'data-2/orders-2',
    'data-3/orders-2',
    'data-1/orders-0',
  ]);
  expect(await outputOf('kafka-dump-log --files /var/kafka/data-1/none-0/*.log', 1)).toContain('For input string: "*"');
});

test('rm -r removes a stopped node’s directory, and undo brings it back', async () => {
  await outputOf('kafka-lab init --seed 1 --empty');
  await outputOf(`cat > server.properties <<END
process.roles=broker,controller
node.id=1
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
controller.listener.names=CONTROLLER
controller.quorum.voters=1@localhost:9093
log.dirs=./data/logs
END`);
  const format = 'kafka-storage format -t MkU3OEVBNTcwNTJENDM2Qk -c server.properties';
  await outputOf(format);
  expect(await linesOf('ls data/logs')).toEqual(['bootstrap.checkpoint', 'meta.properties']);
  expect(await outputOf(format, 1)).toContain('already formatted');
  await outputOf(`rm -rf data; ${format}; kafka-server-start -daemon server.properties`);
  await outputOf(`kafka-topics ${server} --create --topic orders`);
  expect(await outputOf('rm -rf data/logs', 1)).toContain('is running');
  await outputOf('kafka-server-stop');
  expect(await outputOf('rm data/logs', 1)).toContain('Is a directory');
  expect(await outputOf('rm data/logs/meta.properties', 1)).toContain('Only a whole');
  await outputOf('touch real; rm -rf data/logs/* real missing');
  expect(existsSync(`${folder}/real`)).toBe(false);
  await outputOf('ls data/logs', 2);
  await outputOf('kafka-lab undo; test -d data/logs/orders-0');
  await outputOf(`rm -r data; ${format}`);
  expect(await linesOf('ls data/logs')).toEqual(['bootstrap.checkpoint', 'meta.properties']);
  await outputOf('kafka-lab verify');
});

test('lose-disk takes paths, and leaves real files alone', async () => {
  await initWithOrders('3.9-zk');
  const loseDisk = 'kafka-lab fault lose-disk';
  await outputOf('echo kept > real; kafka-lab broker stop 1');
  expect(await outputOf(`${loseDisk} /var/kafka`, 1)).toContain('kafka-lab broker stop 2');
  expect(await outputOf(`${loseDisk} /tmp/zookeeper`, 1)).toContain('ZooKeeper is running');
  expect(await outputOf(`${loseDisk} /no/such`, 1)).toContain('/var/kafka/data-1, /var/kafka/data-2');
  await outputOf(`${loseDisk} one`, 2);
  await outputOf(`${loseDisk} 1 /var/kafka/data-1`, 2);
  expect(await outputOf(`${loseDisk} /var/kafka/data-1/ real`)).toContain('Skipped');
  expect(readFileSync(`${folder}/real`, 'utf8')).toBe('kept\n');
  await outputOf('test -e /var/kafka/data-1/orders-0', 1);
  await outputOf('kafka-lab undo; test -s /var/kafka/data-1/orders-0/*.log');
  await outputOf(`${loseDisk} /var/kafka/data-1; kafka-lab broker start 1; kafka-lab settle; kafka-lab broker stop 1`);
  await outputOf('test -s /var/kafka/data-1/orders-0/*.log');
  await outputOf(`kafka-server-stop; zookeeper-server-stop; ${loseDisk} /var/kafka /tmp/zookeeper`);
  expect(await outputOf(`${loseDisk} /tmp/zookeeper`, 1)).toContain('The disks are empty');
  await outputOf('kafka-lab undo');
  expect(await outputOf(`${loseDisk} /no/such`, 1)).toContain('data-3, /tmp/zookeeper');
});
