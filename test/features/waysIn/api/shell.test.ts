import { mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { builtPackage } from '../../../builtPackage.mjs';

const { CommandError, createCluster } = builtPackage();

const servers = '--bootstrap-server localhost:9092';
const produce = `kafka-console-producer ${servers} --topic a`;
const consume = `kafka-console-consumer ${servers} --topic a --from-beginning 2>/dev/null`;

async function newCluster(options = {}) {
  const cluster = await createCluster({ seed: 7, throwOnFailure: false, ...options });
  onTestFinished(cluster.close);
  await cluster.run(`kafka-topics ${servers} --create --topic a --replica-assignment 1:2:3,2:3:1`);
  return cluster;
}

afterEach(() => vi.unstubAllEnvs());

test.each([
  [`kafka-topics ${servers} --describe | grep -c Leader`, '2\n'],
  [
    'pwd; whoami; echo ~ $$ "[$SECRET$KAFKA_LAB_HOME]"; ls /home',
    '/home/learner\nlearner\n/home/learner 1000 []\nlearner\n',
  ],
  ['a=$(date +%s); sleep 1h; echo $(($(date +%s) - a)); date +%F', '3600\n2026-01-01\n'],
  ['(sleep 20; echo late) & (sleep 10; echo early) & sleep 15; echo middle', 'early\nmiddle\nlate\n'],
  ['while ((SECONDS < 600)); do sleep 200; echo waited; done', 'waited\n'.repeat(3)],
  [`echo x | ${produce}; ${consume}; echo $?`, 'x\n130\n'],
  [`echo x | ${produce}; timeout 60 ${consume}; echo $?`, 'x\n124\n'],
  [`${consume} > got & sleep 5; echo x | ${produce}; sleep 5; kill $!; wait; cat got`, 'x\n'],
  [`for n in 1 2 3; do echo $n; sleep 1; done | ${produce}; ${consume} | sort`, '1\n2\n3\n'],
  [
    'kafka-lab export /tmp/a.klab >/dev/null; kafka-lab export b.klab >/dev/null; ls /tmp/*.klab *',
    '/tmp/a.klab\nb.klab\n',
  ],
  ['\ufeff#!/bin/bash -e\r\ntrap "echo end" EXIT\r\nfalse\r\necho skipped\r\n', 'end\n'],
  ['kafka-lab lab start 1 >/dev/null; echo $?', '0\n'],
  ['kafka-lab serve 2>&1', 'kafka-lab serve needs a process of its own. Start it with cluster.env\n'],
  [`KAFKA_LAB_FROM=outside kafka-topics ${servers} --list >/dev/null 2>&1; echo $?`, '1\n'],
])('runs %j', async (script, stdout) => {
  vi.stubEnv('SECRET', 'of the computer');
  expect(await (await newCluster()).shell(script)).toMatchObject({ stdout, stderr: '' });
});

test('takes input, arguments, variables and a language', async () => {
  const cluster = await newCluster();
  const script = Buffer.from('read line; echo "$line $1 $2 $TOPIC"; kafka-lab status | grep -q 브로커');
  const options = { input: '주문\n', args: ['a b', 2], env: { TOPIC: 'pay' }, language: 'ko' };
  expect(await cluster.shell(script, options)).toStrictEqual({ stdout: '주문 a b 2 pay\n', stderr: '', exitCode: 0 });
});

test('files stay for later scripts and for run until close, but variables do not', async () => {
  vi.stubEnv('TMPDIR', mkdtempSync(join(tmpdir(), 'shell-')));
  const cluster = await newCluster({ throwOnFailure: true });
  const input = JSON.stringify({ version: 1, partitions: [{ topic: 'a', partition: 0, replicas: [3, 2, 1] }] });
  await cluster.shell('tee plan.json > /tmp/plan.json; export LEFT=1; cd /tmp', { input });
  const reassign = `kafka-reassign-partitions ${servers} --reassignment-json-file`;
  expect((await cluster.shell(`echo "[$LEFT]"; ${reassign} /tmp/plan.json --execute`)).stdout).toMatch(/^\[\]\n/);
  expect((await cluster.run(`${reassign} plan.json --verify`)).stdout).toContain('is completed');
  expect((await (await newCluster()).shell('ls')).stdout).toBe('');
  await cluster.close();
  expect(readdirSync(tmpdir())).toHaveLength(1);
  await expect(cluster.shell('ls')).rejects.toThrow('The cluster is closed');
});

test('a script replaces a cluster that is served', async () => {
  const cluster = await newCluster();
  await cluster.serve();
  const script = `kafka-lab init --force --quiet; kafka-topics ${servers} --list`;
  expect(await cluster.shell(script)).toEqual({ stdout: '\n', stderr: '', exitCode: 0 });
});

test("docker is simulated, and uses the script's files", async () => {
  const input = 'services:\n  k:\n    image: apache/kafka:4.3.1\n    container_name: k1\n';
  const script = `set -e; cat > /tmp/compose.yaml; kafka-lab init --force --quiet --compose /tmp/compose.yaml
    echo copied > /tmp/a; docker cp /tmp/a k1:/tmp/b; docker exec k1 cat /tmp/b
    docker cp k1:/tmp/b /tmp/c; cat /tmp/c`;
  expect(await (await newCluster()).shell(script, { input })).toMatchObject({ stdout: 'copied\ncopied\n' });
});

test('throwOnFailure throws for the exit code of the script', async () => {
  const cluster = await newCluster({ throwOnFailure: true });
  const error = await cluster.shell('false; echo on; exit 3').catch((thrown) => thrown);
  expect(error).toBeInstanceOf(CommandError);
  expect(error).toMatchObject({ command: 'false; echo on; exit 3', stdout: 'on\n', exitCode: 3 });
});

test.each([
  ['while :; do :; done', { timeoutMs: 50 }, 'The script did not end within 50 ms'],
  ['while :; do sleep 1; done &', { timeoutMs: 50 }, 'The script did not end within 50 ms'],
  [['ls'], undefined, "A script must be a string or a Uint8Array, not [ 'ls' ]"],
  ['ls', { args: 'a' }, 'The option args of shell must be (string | number)[]'],
])('rejects %j with %j, and the cluster still works', async (script, options, message) => {
  const cluster = await newCluster();
  await expect(cluster.shell(script, options)).rejects.toThrow(message);
  expect((await cluster.shell(`kafka-topics ${servers} --list`)).stdout).toBe('a\n');
});
