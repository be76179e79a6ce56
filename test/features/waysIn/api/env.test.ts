import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { builtPackage } from '../../../builtPackage.mjs';
import { execFile, execFileSync } from '../../../childProcess.mjs';

const { createCluster } = builtPackage();

const topics = 'kafka-topics --bootstrap-server localhost:9092';
const newFolder = () => mkdtempSync(join(tmpdir(), 'env-'));

async function newCluster(options = {}) {
  const cluster = await createCluster({ seed: 7, throwOnFailure: true, ...options });
  onTestFinished(cluster.close);
  return cluster;
}

async function sh(cluster, script: string, cwd = newFolder()): Promise<string> {
  const env = { ...process.env, ...cluster.env };
  return (await execFile('/bin/sh', ['-ec', script], { cwd, env })).stdout;
}

/** Makes a mock the only program on the PATH. */
function useMockDocker(): void {
  const folder = newFolder();
  writeFileSync(join(folder, 'docker'), '#!/bin/sh\necho mock\n', { mode: 0o755 });
  vi.stubEnv('PATH', folder);
}

afterEach(() => vi.unstubAllEnvs());

test("programs use their own cluster, without Node on the PATH and whatever the user's variables are", async () => {
  const [one, other, usersFolder] = [await newCluster(), await newCluster({ language: 'ko' }), newFolder()];
  for (const name of ['PATH', 'HOME', 'XDG_DATA_HOME', 'KAFKA_LAB_HOME']) vi.stubEnv(name, usersFolder);
  vi.stubEnv('KAFKA_LAB_FROM', 'outside');
  vi.stubEnv('LANG', 'ko_KR.UTF-8');
  const [english, korean] = await Promise.all([
    sh(one, 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic a; kafka-lab status', usersFolder),
    sh(other, 'kafka-lab status'),
  ]);
  expect([english, korean].map((text) => /[가-힣]/.test(text))).toEqual([false, true]);
  expect((await one.run(`${topics} --list`)).stdout).toBe('a\n');
  expect((await other.run(`${topics} --list`)).stdout).toBe('\n');
  expect(readdirSync(usersFolder)).toEqual([]);
});

test('a program may replace the cluster between two calls', async () => {
  const cluster = await newCluster();
  await cluster.run('kafka-lab snapshot save empty');
  await cluster.run(`${topics} --create --topic a`);
  const { env } = cluster;
  execFileSync('kafka-lab', ['snapshot', 'restore', 'empty'], { env });
  expect((await cluster.run(`${topics} --create --topic a`)).exitCode).toBe(0);
  execFileSync('kafka-lab', ['init', '--force'], { env });
  expect((await cluster.run(`${topics} --list`)).stdout).toBe('\n');
});

test('a program changes a cluster that is served', async () => {
  const cluster = await newCluster();
  await cluster.serve({ clock: 'manual' });
  await sh(cluster, `${topics} --create --topic a`);
  expect((await cluster.run(`${topics} --list`)).stdout).toBe('a\n');
});

test('docker is simulated from the moment at which the cluster has a compose file', async () => {
  const [cluster, folder] = [await newCluster(), newFolder()];
  writeFileSync(
    join(folder, 'compose.yaml'),
    'services:\n  k:\n    image: apache/kafka:4.3.1\n    container_name: k\n',
  );
  useMockDocker();
  expect(await sh(cluster, 'docker ps 2>&1 || true')).toMatch(/^kafka-lab: docker is refused.*ALLOW=docker\n$/);
  expect(await sh(cluster, 'KAFKA_LAB_ALLOW=docker docker ps')).toBe('mock\n');
  await sh(cluster, 'kafka-lab init --force --compose compose.yaml; docker exec k sh -c "echo a > /tmp/a"', folder);
  expect((await cluster.run('docker exec k cat /tmp/a')).stdout).toBe('a\n');
  await cluster.run('kafka-lab init --force');
  expect(await sh(cluster, 'docker ps 2>&1 || true')).not.toContain('mock');
});

test('a temporary folder that cannot be on the PATH is refused', async () => {
  vi.stubEnv('TMPDIR', mkdtempSync(join(tmpdir(), 'a:b-')));
  const cluster = await newCluster();
  expect(() => cluster.env).toThrow("Set TMPDIR to a folder that allows programs, with no ':' in its path");
});

test('close removes the commands, and env throws afterwards', async () => {
  vi.stubEnv('TMPDIR', newFolder());
  const cluster = await newCluster();
  expect(cluster.env.PATH).toContain(tmpdir());
  await cluster.close();
  expect(readdirSync(tmpdir())).toEqual([]);
  expect(() => cluster.env).toThrow('The cluster is closed');
});
