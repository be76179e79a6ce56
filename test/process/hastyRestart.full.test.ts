import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { builtPackage } from '../builtPackage.mjs';
import { Sandbox } from './sandbox';

const { createCluster } = builtPackage();

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const stop = 'kafka-server-stop --node-id=1';
const start = 'kafka-server-start -daemon one';
const lockError = 'Failed to acquire lock on file .lock';

/** Runs a command in a cluster with a file for broker 1. Returns whether that broker runs afterwards, and its log. */
function after(command: string, script = '', init = ''): { readonly runs: boolean; readonly log: string } {
  writeFileSync(join(sandbox.folder, 'restart.sh'), script);
  sandbox.shell(`kafka-lab init --seed 7 --quiet ${init}; kafka-lab broker config 1 > one`);
  // The sandbox puts only the tools on the PATH that the line names.
  sandbox.shell(`${command} # ${stop} ${start}`);
  const runs = sandbox.shell('kafka-lab assert "broker 1 running"').exitCode === 0;
  return { runs, log: sandbox.shell('kafka-lab log 1').stdout };
}

test.each([
  `bash -c '${stop}; ${start}'`,
  'bash -eo pipefail restart.sh',
  'sh restart.sh',
  'kafka-lab shell restart.sh',
  'eval "$(kafka-lab env --clock)"; bash restart.sh',
])('a broker stays down after: %s', (command) => {
  expect(after(command, `${stop}\n${start}\n`)).toEqual({ runs: false, log: expect.stringContaining(lockError) });
});

test('a combined node cannot open the port of its controller', () => {
  const { runs, log } = after('bash restart.sh', `${stop}\n${start}\n`, '--combined');
  expect(runs).toBe(false);
  expect(log).toMatch(/Socket server failed to bind to localhost:\d+: Address already in use/);
});

test.each([
  `${stop}; sleep 0.1; ${start}`,
  `${stop}; ${start}; sleep 0.1; ${start}`,
  `SIGNAL=KILL ${stop}; ${start}`,
  `bash -c '${stop}; exit; ${start}'; ${start}`,
])('a broker runs after: %s', (script) => {
  expect(after('bash restart.sh', script).runs).toBe(true);
});

test('in a test, one script fails, and separate calls work', async () => {
  const cluster = await createCluster({ seed: 7 });
  const runs = async () => (await cluster.shell('kafka-lab assert "broker 1 running" && echo yes; true')).stdout;
  await cluster.shell('kafka-lab broker config 1 > one');
  await cluster.shell(stop);
  await cluster.shell(start);
  expect(await runs()).toContain('yes');
  await cluster.shell(`${stop}\n${start}`);
  expect(await runs()).not.toContain('yes');
  await cluster.close();
});
