import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../../property/console';

const server = '--bootstrap-server localhost:9092';
const lists = 'leader.replication.throttled.replicas,follower.replication.throttled.replicas';
const never = 'never';
const move = (rate) =>
  `kafka-reassign-partitions ${server} --execute --additional --reassignment-json-file plan: --throttle ${rate}`;

/** The plan adds broker 3 to the topic. `other` is the assignment of another topic, which has no throttle. */
async function clusterWith(replicas, other, records, size) {
  const plan = `{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[${replicas.replace(':', ',')},3]}]}`;
  const lab = new Console(() => plan);
  onTestFinished(() => lab.remove());
  await lab.ok(
    'kafka-lab init --seed 7',
    `kafka-topics ${server} --create --topic t --replica-assignment ${replicas}`,
    `kafka-topics ${server} --create --topic other --replica-assignment ${other}`,
  );
  writeFileSync(join(lab.home, 'plan.json'), plan);
  if (records > 0)
    await lab.ok(
      `kafka-producer-perf-test ${server} --topic t --num-records ${records} --record-size ${size} --throughput -1`,
    );
  return lab;
}

const secondsToEnd = (lab) =>
  lab.withSession((session) => {
    const startMs = session.currentTimeMs;
    const hasEnded = session.advanceUntil((view) => [...view.reassigningPartitions()].flat().length === 0, 3_600_000);
    return hasEnded ? (session.currentTimeMs - startMs) / 1000 : never;
  });

// The seconds were measured once on Kafka 2.8.2. Those of 4.3.1 were within 1.1 s. `never` had no byte after 36 s.
test.each([
  ['1:2', '1', 10, 2, 1, never],
  ['1:2', '1', 10, 2, 20, never],
  ['1:2', '1', 10, 2, 40, 0.4],
  ['1:2', '1:2:3', 10, 2, 50, never],
  ['1:2', '1:2:3', 10, 2, 100, 0.4],
  ['1', '1:2:3', 10, 2, 50, never],
  ['1', '1', 10, 2, 1, 0.4],
  ['1:2', '1', 0, 2, 1, 0.4],
  ['1', '1', 300, 10_000, 20, 22.3],
  ['1:2', '1', 300, 10_000, 50, 22.2],
  ['1:2', '1:2:3', 300, 10_000, 50, never],
  ['1:2', '1', 200, 10_000, 1000, 11.4],
  ['1:2', '1', 200, 10_000, 100_000, 11.3],
  ['1:2', '1', 200, 10_000, 300_000, 4.4],
  ['1:2', '1', 150, 10_000, 100_000, 11.3],
  ['1:2', '1', 300, 10_000, 200_000, 12.1],
  ['1:2', '1', 500, 10_000, 500_000, 9.3],
])('%s beside %s, with %i records of %i bytes at %i B/s: %s', async (replicas, other, records, size, rate, real) => {
  const lab = await clusterWith(replicas, other, records, size);
  const { out } = await lab.run(
    `kafka-lab rehearse reassign ${join(lab.home, 'plan.json')} --throttle ${rate} --format json`,
  );
  const { durationMs } = JSON.parse(out).data;
  await lab.ok(move(rate));
  for (const seconds of [secondsToEnd(lab), durationMs === null ? never : durationMs / 1000]) {
    if (real === never) expect(seconds).toBe(never);
    // A real follower tries again only after replica.fetch.backoff.ms, and the recording looked every 0.4 s.
    else expect(Math.abs(seconds - real)).toBeLessThan(2);
  }
  expect(out.includes('empty answers')).toBe(real === never);
});

test('a higher rate is never slower', async () => {
  const lab = await clusterWith('1:2', '1', 330, 10_000);
  const times = [];
  for (let rate = 40; rate < 1e7; rate *= 2) {
    await lab.withCopy(async (copy) => {
      await copy.ok(move(rate));
      times.push(secondsToEnd(copy));
    });
  }
  expect(times).toEqual(times.toSorted((one, other) => other - one));
  expect([Math.round(times[0]), times.at(-1)]).toEqual([33, 0]);
});

test.each([
  [move(1000), true],
  [`kafka-configs ${server} --alter --topic t --delete-config ${lists}`, false],
])('explain names what holds a move, which ends after %s', async (repair, namesThrottle) => {
  const lab = await clusterWith('1:2', '1', 10, 2);
  await lab.ok(move(1), 'kafka-lab settle');
  expect((await lab.ok('kafka-lab explain t-0')).replaceAll(/\s+/g, ' ')).toContain(
    'empty answers use up the throttle',
  );
  await lab.ok(repair);
  expect(secondsToEnd(lab)).toBe(0);
  expect((await lab.ok('kafka-lab events')).includes('under a throttle')).toBe(namesThrottle);
});

test('the largest long keeps its digits', async () => {
  const lab = await clusterWith('1:2', '1', 10, 2);
  expect(await lab.ok(move('9223372036854775807'))).toContain('set to 9223372036854775807 B/s');
  expect(await lab.ok(`kafka-configs ${server} --describe --broker 1`)).toContain('rate=9223372036854775807 ');
  const reset = (option) =>
    lab.run(
      `kafka-consumer-groups ${server} --reset-offsets --execute --group g --topic t ${option} 9223372036854775807`,
    );
  expect((await reset('--to-offset')).err).toContain('New offset (9223372036854775807) is higher');
  expect((await reset('--shift-by')).err).toContain('New offset (-9223372036854775799) is lower');
});
