import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import { commandIn } from '../../src/host/node/shell/ownCommands';
import { Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const processOfBroker1 = () => JSON.parse(sandbox.run('kafka-lab broker list --format json').stdout).data[0].process;

test.each([
  ['SIGINT', 130, 'stopped'],
  ['kafka-server-stop', 143, 'stopped'],
  ['SIGKILL', null, 'killed'],
  ['SIGUSR1', null, 'killed'],
] as const)('%s ends a broker in the foreground', async (end, exitCode, state) => {
  const file = join(sandbox.folder, 'server.properties');
  sandbox.run('kafka-lab init --force --seed 1 --profile 3.9-zk');
  writeFileSync(file, sandbox.run('kafka-lab broker config 1').stdout);
  sandbox.run('kafka-lab broker stop 1');
  const { child, answer } = sandbox.start(`kafka-server-start ${file}`, '');
  let log = '';
  child.stdout!.on('data', (bytes) => (log += bytes));
  while (!log.includes('[KafkaServer id=1] started')) await sleep(10);
  if (process.platform === 'linux')
    expect(readFileSync(`/proc/${child.pid}/cmdline`, 'utf8')).toContain(`kafka.Kafka ${file}`);
  if (end === 'kafka-server-stop') sandbox.run(end);
  else child.kill(end);
  expect((await answer).exitCode).toBe(exitCode);
  expect(log.includes('shut down completed')).toBe(state === 'stopped');
  await expect.poll(processOfBroker1).toBe(state);
});

test('a tool waits for a server whose process is still starting', () => {
  sandbox.run('kafka-lab init --force --seed 1 --profile 3.9-zk');
  writeFileSync(join(sandbox.folder, 'server.properties'), sandbox.run('kafka-lab broker config 1').stdout);
  writeFileSync(join(sandbox.folder, 'slow.cjs'), 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)');
  sandbox.run('kafka-lab broker stop 1');
  const answer = sandbox.shell(`hash kafka-lab
    NODE_OPTIONS='-r ./slow.cjs' kafka-server-start server.properties > /dev/null &
    kafka-topics --bootstrap-server localhost:9092 --create --topic t; kill $!; wait`);
  expect(answer).toMatchObject({ stdout: 'Created topic t.\n', stderr: '' });
});

const inNode = { name: 'kafka-server-start', isInNode: true };

test.each([
  ['node /my kafka/bin/kafka-server-start.sh /etc/kafka-1', inNode],
  ['/bin/sh\0bin/kafka-server-start.sh\0a', { ...inNode, isInNode: false }],
  ['/usr/bin/node-22\0/tmp/kafka-lab-env-1/start.cjs\0/tmp/kafka-lab-env-1/sh/kafka-server-start\0a', inNode],
  ['/opt/node /tmp/kafka-lab-env-1/start.cjs /tmp/sh/kafka-server-start a', inNode],
  ['node\0kafka-server-start\0a', inNode],
  ['vi\0bin/kafka-server-start.sh\0', undefined],
  ['sh\0-c\0kafka-server-start a\0', undefined],
  ['zookeeper-server-start.sh a', undefined],
])('the command line %j runs %j', (line, expected) => {
  expect(commandIn(line)).toEqual(expected);
});
