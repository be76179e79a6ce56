import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { processesFromPs } from '../../src/host/node/processList';
import { spawn, spawnSync } from '../childProcess.mjs';
import { canRunWithoutRights, isRoot, projectFolder, Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());
const server = '--bootstrap-server localhost:9092';

test('without bash, a lab starts, and a script runs tools, programs and other scripts', async () => {
  const PATH = join(sandbox.folder, 'programs');
  mkdirSync(PATH, { recursive: true });
  symlinkSync(process.execPath, join(PATH, 'node'));
  writeFileSync(join(PATH, 'other.sh'), '#!/usr/bin/env bash\necho {a,b}\n', { mode: 0o755 });
  expect(await sandbox.start('kafka-lab lab start 4', '', { PATH }).answer).toMatchObject({ stderr: '', exitCode: 0 });
  const { answer } = sandbox.start('kafka-lab shell', `kafka-topics ${server} --list | wc -l; node -p 1+1; other.sh`, {
    PATH,
  });
  expect(await answer).toEqual({ stdout: '1\n2\na b\n', stderr: '', exitCode: 0 });
});

test.skipIf(!existsSync('/bin/ps'))('without /proc, a suspended consumer leaves its group', async () => {
  sandbox.run('kafka-lab init');
  sandbox.run('kafka-lab produce t one');
  const hideProc = `const fs = require('fs'), exists = fs.existsSync;
    fs.existsSync = (path) => !String(path).startsWith('/proc') && exists(path);`;
  writeFileSync(join(sandbox.folder, 'hideProc.cjs'), hideProc);
  const { child } = sandbox.start(`kafka-console-consumer ${server} --topic t --group g`, null);
  onTestFinished(() => void child.kill('SIGKILL'));
  const state = `kafka-consumer-groups ${server} --describe --group g --state`;
  const laterState = () =>
    sandbox.shell(`kafka-lab clock advance 60s; ${state}`, { NODE_OPTIONS: '--require ./hideProc.cjs' }).stdout;
  await expect.poll(laterState).toContain('Stable');
  // The consumer must not hold the file's lock when it stops.
  const database = new Database(sandbox.file, { timeout: 60_000 }).exec('BEGIN IMMEDIATE');
  child.kill('SIGSTOP');
  database.close();
  expect(laterState()).toContain('Empty');
});

test.skipIf(!isRoot || !canRunWithoutRights())('a user needs no passwd entry and no HOME', () => {
  const id = 54321;
  mkdirSync(sandbox.folder, { recursive: true });
  sandbox.changeOwner(id);
  const argv = [join(projectFolder, 'bin/kafka-lab.cjs'), 'init'];
  const answer = spawnSync(process.execPath, argv, {
    uid: id,
    gid: id,
    cwd: sandbox.folder,
    env: {},
    encoding: 'utf8',
  });
  expect(answer).toMatchObject({ stderr: '', status: 0 });
});

test.skipIf(!existsSync('/bin/ps'))("without /proc, another command's ps is no work of the script", () => {
  const [ps, job] = ['/bin/ps -Aww', 'job'].map((argv0) => spawn('sleep', ['60'], { argv0 }));
  onTestFinished(() => void [ps, job].map((each) => each.kill()));
  const ids = processesFromPs().map(({ id }) => id);
  expect([ids.includes(ps.pid), ids.includes(job.pid)]).toEqual([false, true]);
});
