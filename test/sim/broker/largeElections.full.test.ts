import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../../property/console';
import { followRelease } from '../../released/followRelease';

const server = '--bootstrap-server localhost:9092';

/** A cluster with topics of these sizes. Broker 2 leads all partitions, although broker 1 is preferred and in sync. */
async function unbalancedCluster(profile: string, sizes: readonly number[]): Promise<Console> {
  const lab = new Console();
  onTestFinished(() => lab.remove());
  await lab.ok(`kafka-lab init --seed 7 --profile ${profile}`);
  for (const [index, size] of sizes.entries())
    await lab.ok(`kafka-topics ${server} --create --topic t${index} --replica-assignment ${Array(size).fill('1:2')}`);
  await lab.ok('kafka-lab broker stop 1', 'kafka-lab broker start 1', 'kafka-lab clock advance 15s');
  return lab;
}

const displacedCount = (lab: Console): number =>
  lab.withSession((session) => session.read((view) => [...view.partitionsWithoutPreferredLeader()].flat().length));

test.each(['3.9-kraft', '4.3-kraft'])('%s: one periodic check elects more than 1,000 leaders', async (profile) => {
  const lab = await unbalancedCluster(profile, [1001]);
  expect(displacedCount(lab)).toBe(1001);
  await lab.ok('kafka-lab clock advance 5m');
  expect(displacedCount(lab)).toBe(0);
});

test('KRaft refuses a request as a whole if more than 10,000 of its elections would succeed', async () => {
  const lab = await unbalancedCluster('4.3-kraft', [5000, 5001]);
  const elect = `kafka-leader-election ${server},localhost:9093 --election-type preferred --all-topic-partitions`;
  const { out, err } = await lab.expectExit(1, elect);
  // Kafka 4.3.1 has printed these lines.
  const cause =
    'org.apache.kafka.common.errors.PolicyViolationException: Request parameters do not satisfy the configured policy.';
  const wrapped = `java.util.concurrent.ExecutionException: ${cause}`;
  expect(err).toBe(
    `${wrapped}\njava.lang.RuntimeException: ${wrapped}\nCaused by: ${wrapped}\nCaused by: ${cause}\n\n`,
  );
  expect([out, displacedCount(lab)]).toEqual(['', 10_001]);

  await lab.withCopy(async (copy) => {
    await copy.ok('kafka-lab broker stop 1');
    expect((await copy.run(elect)).err).toContain('10001 replica(s) could not be elected');
  });

  followRelease(lab.file, '1.9.0');
  await lab.ok(elect);
  expect(displacedCount(lab)).toBe(0);
});
