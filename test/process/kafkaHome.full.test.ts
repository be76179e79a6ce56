import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { canMountDisks, Sandbox } from './sandbox';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const server = '--bootstrap-server localhost:9092';
const at = (name) => join(sandbox.folder, name);
const read = (name) => readFileSync(at(name), 'utf8');

function write(name, text) {
  mkdirSync(dirname(at(name)), { recursive: true });
  writeFileSync(at(name), text);
}

test('the commands that init suggests work, and a tool finds its cluster from another folder', () => {
  const { stdout, stderr, exitCode } = sandbox.shell(
    `set -e; kafka-lab init --clock manual --kafka-home | grep '^  ' | bash
    PATH="$PWD/bin:$PATH"; cd /; kafka-topics.sh --create --topic far ${server}`,
    { KAFKA_LAB_HOME: '', XDG_DATA_HOME: at('data') },
  );
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toContain('Created topic far.');
});

test("Confluent's layout has the tools without .sh, and the settings in etc/kafka", () => {
  const { stdout, stderr } = sandbox.shell(
    `set -e; kafka-lab init --clock manual --kafka-home confluent | grep '^  ' | bash
    bin/kafka-topics --create --topic a ${server}`,
  );
  expect(stdout, stderr).toContain('Created topic a.');
  expect(['etc/kafka/server.properties', 'config', 'bin/kafka-topics.sh'].map(at).map(existsSync)).toEqual([
    true,
    false,
    false,
  ]);
});

test.each(['init --kafka-home --force', 'env --bin bin'])('%s replaces an old link, and keeps an edit', (command) => {
  const script = 'bin/kafka-storage.sh';
  write('old/bin/kafka-lab.cjs', 'launcher');
  mkdirSync(at('bin'));
  symlinkSync(at('old/bin/kafka-lab.cjs'), at(script));
  sandbox.run(`kafka-lab ${command}`);
  write(script, read(script).replace('\n\n', '\necho edited\n'));
  sandbox.run(`kafka-lab ${command}`);
  expect(read('old/bin/kafka-lab.cjs')).toBe('launcher');
  const { stdout } = sandbox.shell(
    `ln -s ${script} other; ./other random-uuid; cd bin; sh kafka-storage.sh random-uuid`,
  );
  expect(stdout).toMatch(/^(?:edited\n[\w-]{22}\n){2}$/);
});

test('an edited batch file stays too', () => {
  const script = 'bin/windows/kafka-server-start.bat';
  sandbox.run('kafka-lab init --kafka-home');
  write(script, `set JMX_PORT=9999\r\n${read(script)}`);
  sandbox.run('kafka-lab init --kafka-home --force');
  expect(read(script)).toContain('JMX_PORT');
});

test('the logs show each failed start', () => {
  sandbox.run('kafka-lab init --kafka-home --seed 1');
  for (const _ of [1, 2]) sandbox.run('kafka-server-start -daemon config/server.properties');
  expect(read('logs/server.log').match(/No readable meta.properties/g)).toHaveLength(2);
  expect(read('logs/kafkaServer.out').match(/No readable meta.properties/g)).toHaveLength(1);
});

test("the logs show ZooKeeper's start and its failure", () => {
  sandbox.run('kafka-lab init --kafka-home --profile 3.9-zk');
  for (const _ of [1, 2]) sandbox.run('zookeeper-server-start -daemon config/zookeeper.properties');
  expect(read('logs/server.log').match(/binding to port/g)).toHaveLength(2);
  expect(read('logs/zookeeper.out').match(/binding to port|Address already in use/g)).toHaveLength(2);
});

test.each(['logs/server.log', 'libs/kafka_2.13-4.3.1.jar'])('no log is written beside a foreign %s', (name) => {
  sandbox.run('kafka-lab init --kafka-home');
  write(name, 'real');
  expect(sandbox.run('kafka-server-start -daemon config/server.properties').exitCode).toBe(0);
  expect(read(name)).toBe('real');
  expect(existsSync(at('logs/kafkaServer.out'))).toBe(false);
});

test.each(['bin/kafka-topics.sh', 'bin/windows/kafka-topics.bat', 'libs/kafka_2.13-4.3.1.jar'])(
  'a folder with a real %s is refused',
  (name) => {
    write(name, 'real');
    const answer = sandbox.run('kafka-lab init --kafka-home --force');
    expect(answer).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('real Kafka') });
    expect(readdirSync(sandbox.folder)).toEqual([name.split('/')[0]]);
  },
);

test('a config that is a link is refused', () => {
  mkdirSync(at('etc'));
  symlinkSync(at('etc'), at('config'));
  expect(sandbox.run('kafka-lab init --kafka-home').stderr).toContain('config is a file or a link');
  expect(readdirSync(at('etc'))).toEqual([]);
});

test('another profile replaces only the files that the user has not edited', () => {
  sandbox.run('kafka-lab init --kafka-home');
  write('config/consumer.properties', 'group.id=mine\n');
  const answer = sandbox.run('kafka-lab init --kafka-home --force --profile 2.8-zk');
  expect(answer).toMatchObject({ exitCode: 0, stderr: expect.stringContaining('Kept your config/consumer') });
  expect(read('config/consumer.properties')).toBe('group.id=mine\n');
  expect(read('config/server.properties')).toContain('\nbroker.id=0\n');
});

test.runIf(canMountDisks())('after a full disk, the same command completes the folder', () => {
  sandbox.mountHome('size=200k');
  const init = 'cd home && kafka-lab init --kafka-home';
  sandbox.shell('head -c 60k /dev/zero > home/ballast');
  expect(sandbox.shell(init)).toMatchObject({
    stderr: expect.stringContaining('the folder is incomplete'),
    exitCode: 1,
  });
  expect(sandbox.shell('find home -type f -empty').stdout).toBe('');
  sandbox.mountHome('remount,size=4m');
  expect(sandbox.shell(init)).toMatchObject({ stderr: '', exitCode: 0 });
});
