import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { builtPackage } from '../builtPackage.mjs';
import { scriptsWithOurWaits } from './plainScripts';

const { createCluster } = builtPackage();

async function newCluster(options = {}) {
  const cluster = await createCluster({ throwOnFailure: false, ...options });
  onTestFinished(cluster.close);
  return cluster;
}

test.each(scriptsWithOurWaits)('on the simulated clock, $name exits with $exitCode as on Kafka', async (script) => {
  const { exitCode, stdout, stderr } = await (await newCluster()).shell(readFileSync(script.path));
  expect(exitCode, stdout + stderr).toBe(script.exitCode);
});

test("a script's init keeps the options of the test, and replaces only an unused cluster", async () => {
  const cluster = await newCluster({ profile: '2.8-zk' });
  expect((await cluster.shell('kafka-lab init --brokers 5')).stdout).toContain('2.8.2 (ZooKeeper) with 5 brokers');
  expect(await cluster.shell('kafka-lab init')).toMatchObject({
    stderr: expect.stringContaining('--force'),
    exitCode: 1,
  });
});
