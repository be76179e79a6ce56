import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { execFileSync, spawn, spawnSync } from './childProcess.mjs';
import { answerInOneProcess } from './process/oneProcess';
import { Sandbox } from './process/sandbox';

const ignoresSigterm = ['-c', 'trap "" TERM; exec sleep 600'];

test('a program that hangs is killed at its time limit', async () => {
  expect(() => spawnSync('sh', ignoresSigterm, { timeout: 50 })).toThrow('did not end in time: sh -c trap');
  expect(() => execFileSync('sh', ignoresSigterm, { timeout: 50 })).toThrow('ETIMEDOUT');
  expect(await once(spawn('sh', ignoresSigterm, { timeout: 50 }), 'exit')).toEqual([null, 'SIGKILL']);
});

test('a command that hangs in the shared process fails, and the next one gets a new process', () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  sandbox.shell('mkfifo silent.md');
  const { folder, home } = sandbox;
  const call = { folder, home, name: 'kafka-lab', argv: ['lab', 'lint', 'silent.md'], environment: {} };
  expect(() => answerInOneProcess(call, {}, 200)).toThrow('did not end in time: kafka-lab lab lint silent.md');
  expect(sandbox.run('kafka-lab --version').exitCode).toBe(0);
});
