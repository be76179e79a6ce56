import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { spawn } from '../../../childProcess.mjs';
import { projectFolder } from '../../../process/sandbox';
import { ownChecks } from './ownChecks';
import { anyCall, createPay, longLoad, Project, server } from './project';
import { testSetUp } from './setUpCases';

test("--shell runs a script in its real folder, with the user's programs and the simulated clock", async () => {
  const script = `${createPay}\necho error > /dev/stderr\ncksum < /dev/null > sum\nsleep 600\ndate +%M
    kafka-lab broker kill 1; until kafka-lab assert --condition 'pay-0 leader 2'; do sleep 5; done`;
  const project = new Project({ 'labs/a.sh': script });
  expect(await project.test('labs/a.sh')).toMatchObject([{ passed: false, shell: 'built-in' }]);
  expect(project.files()).not.toContain('labs/sum');
  expect(await project.outputOf('labs/a.sh', '--shell')).toBe('Created topic pay.\nerror\n10\n');
  expect(project.read('labs/sum')).toMatch(/^\d+ 0\n$/);
});

test.each([
  ["if kafka-lab assert 'broker 1 stopped'; then :; fi", { reason: 'an assert fails', failure: { line: 1 } }],
  ['#!/bin/bash -e\nfalse', { reason: 'exits with 1' }],
  ['ssh kafka1 true || true', { reason: 'a command cannot run' }],
  [
    'kafka-topics --bootstrap-server node-a:9092 --list | cat',
    { failure: { hint: expect.stringContaining('--host-name') } },
  ],
  [
    'kafka-topics --zookeeper localhost:2181 --list',
    { passed: true, errors: [{ name: 'kafka-topics: UnknownOption' }] },
  ],
  // This tool gets a process of its own.
  [
    `timeout 5 kafka-console-consumer ${server} --topic 'no topic'`,
    { passed: true, errors: [{ name: expect.stringContaining('consumer') }] },
  ],
])('--shell --update judges %s', async (line, result) => {
  const project = new Project({ 'a.sh': `${line}\necho end\n` });
  expect(await project.test('a.sh --shell --update')).toMatchObject([{ shell: 'bash', ...result }]);
});

testSetUp('--shell');

// The verdicts of the built-in shell on these scripts mean something only if their checks are right.
test.each(ownChecks)('bash passes the check of $checked', async ({ checked }) => {
  const project = new Project({ 'a.sh': `${createPay}\n${checked}\necho end` });
  expect(await project.outputOf('a.sh', '--shell')).toMatch(/^end$/m);
});

test.each(['. ./lib.sh', 'source "$(dirname "$0")/lib.sh"', 'D=.; . $D/lib.sh'])(
  'with --shell, the file of %s is no test',
  async (line) => {
    const project = new Project({ 'lib.sh': 'A=1', 'a.sh': `${line}; ${anyCall}` });
    expect(await project.test('lib.sh a.sh --shell')).toMatchObject([{ file: 'a.sh', passed: true }]);
  },
);

test('with --shell and a compose file, an inner script does not run the set-up again', async () => {
  const project = new Project({
    'c.yml': 'services:\n  k:\n    image: apache/kafka:4.1.0\n    container_name: k\n    ports: ["9092:9092"]\n',
    'before.sh': 'kafka-lab init --compose c.yml',
    'a.sh': '# This comment has --compose.\nbash inner.sh',
    'inner.sh': "docker ps --format '{{.Names}}'",
  });
  expect(await project.outputOf('a.sh', '--shell --setup before.sh')).toBe('k\n');
});

test('with --shell, a script that never ends fails, and a job that it leaves behind does not', async () => {
  const project = new Project({ 'a.sh': 'tail -f /dev/null', 'b.sh': `${anyCall}; tail -f /dev/null &` });
  expect(await project.test('a.sh --shell --timeout 2')).toMatchObject([
    { reason: expect.stringContaining('does not end') },
  ]);
  expect(await project.test('b.sh --shell')).toMatchObject([{ passed: true }]);
});

const endless = 'while true; do sleep 1; done';

test.each([
  ['SIGINT', endless, []],
  ['SIGINT', endless, ['--shell']],
  ['SIGTERM', longLoad, []],
] as const)('%s during %s %s leaves no folder and no golden file', async (signal, line, options) => {
  const project = new Project({ 'a.sh': `touch "\${TMPDIR:-/tmp}/started"\n${line}` });
  const temporary = join(project.folder, '..', 'tmp');
  mkdirSync(temporary);
  const launcher = join(projectFolder, 'bin', 'kafka-lab.cjs');
  const env = { PATH: process.env.PATH, TMPDIR: temporary, XDG_DATA_HOME: join(project.folder, '..', 'data') };
  const argv = [launcher, 'test', 'a.sh', '--update', '--timeout', '600', ...options];
  const child = spawn(process.execPath, argv, { cwd: project.folder, env });
  const started = (name: string) =>
    ['files/tmp', 'tmp'].some((each) => existsSync(join(temporary, name, each, 'started')));
  await expect.poll(() => readdirSync(temporary).some(started), { timeout: 25_000 }).toBe(true);
  child.kill(signal);
  expect(await once(child, 'exit')).toEqual([null, signal]);
  expect([readdirSync(temporary), project.files()]).toEqual([[], ['a.sh']]);
});
