import { expect, onTestFinished, test, vi } from 'vitest';
import { builtPackage } from '../../../builtPackage.mjs';
import { spawnSync } from '../../../childProcess.mjs';

const { createCluster } = builtPackage();

async function clusterWith(options) {
  const cluster = await createCluster({ seed: 7, ...options });
  onTestFinished(() => cluster.close());
  await cluster.run('kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1:2');
  return cluster;
}

const election = 'kafka-leader-election --bootstrap-server localhost:9092 --election-type preferred --topic t';

test('report: true gives run, shell and env the report, in the language of the cluster', async () => {
  const cluster = await clusterWith({ report: true });
  const { stdout, stderr } = await cluster.run('kafka-lab broker stop 1');
  expect([stdout, stderr]).toEqual(['', expect.stringContaining('t-0: broker 2 leads now.')]);
  await cluster.run('kafka-lab undo');
  expect((await cluster.shell('kafka-lab broker stop 1')).stderr).toBe(stderr);
  await cluster.run('kafka-lab undo');
  const env = { ...process.env, ...cluster.env };
  expect(spawnSync('kafka-lab broker stop 1', { shell: true, env, encoding: 'utf8' }).stderr).toBe(stderr);
  expect((await cluster.shell('KAFKA_LAB_REPORT=never kafka-lab broker start 1')).stderr).toBe('');
  expect((await cluster.run(`${election} --partition 0`, { language: 'ko' })).stderr).toContain('브로커 1이 리더');
});

test("without the option, the user's variable gives run and shell no report", async () => {
  vi.stubEnv('KAFKA_LAB_REPORT', 'always');
  onTestFinished(() => void vi.unstubAllEnvs());
  const cluster = await clusterWith({});
  expect((await cluster.run('kafka-lab broker stop 1')).stderr).toBe('');
  expect((await cluster.shell('kafka-lab broker start 1')).stderr).toBe('');
});
