import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { spawnSync } from '../childProcess.mjs';
import { Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const library = join(sandbox.folder, 'sharedFolder.so');
const source = join(import.meta.dirname, 'sharedFolder.c');
const canCompile =
  process.platform === 'linux' && spawnSync('cc', ['-shared', '-fPIC', '-o', library, source]).status === 0;

test.skipIf(!canCompile)('a cluster works on a file system without shared memory mapping and hard links', () => {
  const script = `set -e
    kafka-lab init --seed 1 --clock script
    kafka-lab reset --yes
    kafka-lab produce a one & first=$!
    kafka-lab produce b two
    wait $first
    kafka-lab snapshot save s
    kafka-lab broker stop 1
    kafka-lab undo
    kafka-lab snapshot restore s
    kafka-lab export copy.klab
    kafka-lab import copy.klab --force
    kafka-lab ledger`;
  const { stdout, stderr, exitCode } = sandbox.shell(script, { LD_PRELOAD: library });
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toMatch(/a-0, .* offset 0 +one .*b-0, .* offset 0 +two /s);
  // Bytes 18 and 19 of SQLite's header are 1 if the file uses a rollback journal.
  expect(readFileSync(sandbox.file).subarray(18, 20)).toEqual(Buffer.from([1, 1]));
  expect(readdirSync(sandbox.home).filter((name) => name.startsWith('cluster.db-'))).toEqual([]);
  expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
});
