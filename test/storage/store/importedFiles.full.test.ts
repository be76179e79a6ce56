import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { execFileSync } from '../../childProcess.mjs';
import { Sandbox } from '../../process/sandbox';

// facts/makeImportedFiles.sh has made these files, with a release whose rehearsals had a verdict.

const sandbox = new Sandbox();
beforeEach(() => {
  mkdirSync(sandbox.folder, { recursive: true });
  const archive = join(import.meta.dirname, 'facts/version20-4.0.0.imported.tar.gz');
  execFileSync('tar', ['-xzf', archive, '--no-same-owner'], { cwd: sandbox.folder });
});
afterEach(() => sandbox.remove());

const server = '--bootstrap-server localhost:9092';
const released = (name) => readFileSync(join(sandbox.folder, name), 'utf8');
const runIn = (folder, line) => sandbox.run(line, { KAFKA_LAB_HOME: join(sandbox.folder, folder, '.kafka-lab') });

test('an imported cluster is whole, and no rehearsal on it exits with 0', () => {
  expect(runIn('operator', `kafka-topics ${server} --describe`).stdout).toBe(released('topics.txt'));
  expect(runIn('operator', 'kafka-lab rehearse lose 2')).toMatchObject({
    stdout: expect.stringContaining('imported by an earlier release, and no command has changed it'),
    exitCode: 3,
  });
});

test('the hand-in of lab 32 keeps its points', () => {
  const { data } = JSON.parse(sandbox.run('kafka-lab lab report hand-in.json --format json').stdout);
  expect(data).toMatchObject(JSON.parse(released('report.json')).data);
});

test('a started lab 32 can be finished with all its points', () => {
  const move = `kafka-reassign-partitions ${server} --reassignment-json-file unfinished/plan.json`;
  for (const line of [`${move} --execute --throttle 100000`, 'kafka-lab clock advance 130s', `${move} --verify`])
    expect(runIn('unfinished', line).exitCode, line).toBe(0);
  expect(runIn('unfinished', 'kafka-lab rehearse restart --safe-order').exitCode).toBe(3);
  expect(runIn('unfinished', 'kafka-lab lab check').stdout).toContain('Score: 100%');
});
