import { expect, onTestFinished, test } from 'vitest';
import { builtPackage } from '../../../builtPackage.mjs';

const { CommandError, createCluster } = builtPackage();

const failingCheck = "kafka-lab assert 'broker 1 stopped'";
const endless = 'kafka-console-consumer --bootstrap-server localhost:9092 --topic pay --from-beginning';

async function newCluster(options = {}) {
  const cluster = await createCluster({ seed: 7, ...options });
  onTestFinished(cluster.close);
  await cluster.run('kafka-lab produce pay paid');
  return cluster;
}

test.each(['run', 'shell'])(
  '%s throws after a failure, unless the call or the cluster turns that off',
  async (method) => {
    const [cluster, lenient] = [await newCluster(), await newCluster({ throwOnFailure: false })];
    await expect(cluster[method](failingCheck)).rejects.toBeInstanceOf(CommandError);
    expect(await cluster[method](failingCheck, { throwOnFailure: false })).toMatchObject({ exitCode: 1 });
    expect(await lenient[method](failingCheck)).toMatchObject({ exitCode: 1 });
  },
);

test.each(['run', 'shell'])('%s does not throw for a command that would wait for ever', async (method) => {
  const cluster = await newCluster();
  expect(await cluster[method](endless)).toEqual({ stdout: 'paid\n', stderr: expect.any(String), exitCode: 130 });
});

test.each([`set -e; ${endless}; ${failingCheck}`, 'exit 130'])('the script %s has failed', async (script) => {
  await expect((await newCluster()).shell(script)).rejects.toMatchObject({ exitCode: 130 });
});

test('run refuses sleep, and names the ways to move the clock', async () => {
  await expect((await newCluster()).run('sleep 12')).rejects.toThrow(/cluster\.shell.*kafka-lab clock advance 12s/);
});

test('a cluster without options gives the same snapshot each time', async () => {
  const snapshotOf = async () => {
    const cluster = await createCluster();
    onTestFinished(cluster.close);
    const topics = 'kafka-topics --bootstrap-server localhost:9092 --topic t';
    return (await cluster.shell(`${topics} --create --partitions 6; ${topics} --describe; kafka-lab status`)).stdout;
  };
  const first = await snapshotOf();
  expect([await snapshotOf(), first]).toEqual([first, expect.stringContaining('TopicId')]);
});
