import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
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
