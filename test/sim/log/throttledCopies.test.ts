import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { replayedReleaseMeta } from '../../../src/base/oldEffects';
import { bytesOfLog } from '../../../src/sim/log/segments';
import { emptyLog } from '../../../src/sim/model/log';
import { historyDigest } from '../../../src/storage/store/digests';
import { Console } from '../../property/console';

const server = '--bootstrap-server localhost:9092';
const planOf = (replicas: string) =>
  `{"version":1,"partitions":[{"topic":"big","partition":0,"replicas":[${replicas}]}]}`;
const reassign = (replicas: string, options: string) =>
  `kafka-reassign-partitions ${server} --reassignment-json-file plan:${replicas} ${options}`;
const move = (replicas: string, rate = 10_000) => reassign(replicas, `--execute --additional --throttle ${rate}`);
const pass = (time: string) => `kafka-lab clock advance ${time}`;
/** Each record is a batch of 10 kB, which is one fetch, and one second at the usual rate. */
const write = (count: number, perSecond = -1) =>
  `kafka-producer-perf-test ${server} --topic big --num-records ${count} --record-size 9928 --throughput ${perSecond}`;

let fileWith40Batches: Buffer | undefined;

async function clusterWith40Batches() {
  const lab = new Console((path) => planOf(path.slice('plan:'.length)));
  onTestFinished(() => lab.remove());
  if (fileWith40Batches) lab.restore(fileWith40Batches);
  else
    await lab.ok(
      'kafka-lab init --seed 7 --broker-config replica.fetch.max.bytes=10000',
      `kafka-topics ${server} --create --topic big --replica-assignment 1`,
      write(40),
    );
  fileWith40Batches ??= lab.save();
  return lab;
}

const partitionIn = (view) => view.partition(view.topic('big'), 0);
const kilobytesOn = (lab: Console, broker: number) =>
  lab.withSession((session) =>
    session.read(
      (view) =>
        bytesOfLog(view, partitionIn(view), view.replicaLogs(partitionIn(view)).get(broker) ?? emptyLog(broker)) / 1000,
    ),
  );
const secondsToEnd = (lab: Console) =>
  lab.withSession((session) => {
    const startMs = session.currentTimeMs;
    session.advanceUntil((view) => partitionIn(view).addingReplicas.length === 0, 3_600_000);
    return Math.round((session.currentTimeMs - startMs) / 1000);
  });

test.each([
  ['one follower', [move('2')], 39],
  ['two followers share the leader', [move('1,2,3')], 78],
  ['a higher rate applies from now on', [move('2', 2000), pass('40s'), move('2')], 31],
  ['a lower rate too', [move('2'), pass('30s'), move('2', 2000)], 45],
  [
    'a restart keeps the copy',
    [move('2'), pass('20s'), 'kafka-lab broker stop 2', pass('1m'), 'kafka-lab broker start 2'],
    18,
  ],
  [
    'nothing arrives over a cut link',
    [move('2'), pass('20s'), 'kafka-lab fault cut 1 2', pass('1m'), 'kafka-lab fault clear'],
    18,
  ],
  ['a cancelled move deletes the copy', [move('2'), pass('20s'), reassign('2', '--cancel'), move('2')], 39],
  ['undo takes the progress back', [move('2'), pass('10s'), pass('20s'), 'kafka-lab undo'], 29],
  ['redo brings it again', [move('2'), pass('10s'), pass('20s'), 'kafka-lab undo', 'kafka-lab redo'], 9],
])('%s', async (_, lines, seconds) => {
  const lab = await clusterWith40Batches();
  await lab.ok(...lines);
  expect(secondsToEnd(lab)).toBe(seconds);
  await lab.ok('kafka-lab verify');
});

test('one jump of the clock writes the same history as many small ones', async () => {
  const lab = await clusterWith40Batches();
  await lab.ok(move('1,2,3', 7000));
  const after = (stepMs: number) =>
    lab.withCopy(async (copy) => {
      for (let ms = 0; ms < 70_000; ms += stepMs) copy.withSession((session) => session.advance(stepMs));
      return [kilobytesOn(copy, 2), copy.withSession(({ view }) => historyDigest(view))];
    });
  expect(await after(700)).toEqual(await after(70_000));
  expect((await after(70_000))[0]).toBe(250);
});

test('an unclean election of a half-copied replica keeps that half', async () => {
  const lab = await clusterWith40Batches();
  await lab.ok(move('1,2'), pass('19s'), 'kafka-lab broker kill 1', pass('1m'));
  await lab.ok(
    `kafka-leader-election ${server.replace('9092', '9093')} --election-type unclean --topic big --partition 0`,
  );
  expect(await lab.ok(`kafka-get-offsets ${server.replace('9092', '9093')} --topic big`)).toBe('big:0:20\n');
  await lab.ok('kafka-lab assert records␠big␠lost␠20', 'kafka-lab verify');
});

test('the copy goes on without a controller, and the move ends when one returns', async () => {
  const lab = await clusterWith40Batches();
  await lab.ok(move('2'), pass('1s'), 'kafka-lab controller stop 101 102 103', pass('1m'));
  expect(kilobytesOn(lab, 2)).toBe(400);
  await lab.ok('kafka-lab controller start 101 102 103', pass('1m'), 'kafka-lab assert big-0␠replicas␠2');
});

test('a move ends under slower producers, but not under faster ones, and explain says so', async () => {
  const [slower, faster] = [await clusterWith40Batches(), await clusterWith40Batches()];
  await slower.ok(move('1,2', 20_000), write(30, 1));
  expect(await slower.ok('kafka-lab explain big-0')).toMatch(/If nobody acts\n +In /);
  await slower.ok(write(15, 1), 'kafka-lab assert big-0␠isr␠1,2');
  await faster.ok(move('1,2'), write(120, 2), 'kafka-lab assert big-0␠isr␠1');
  for (const line of ['kafka-lab explain', 'kafka-lab explain big-0']) {
    const text = (await faster.ok(line)).replaceAll(/\s+/g, ' ');
    expect(text).toContain('never catches up');
    expect(text).not.toMatch(/it ends in|lasts until/);
  }
});

test.each([1, 100])('a follower at %i bytes/s joins the ISR when all that it lacks is deleted', async (rate) => {
  const lab = new Console(() => '{"version":1,"partitions":[{"topic":"big","partition":0,"offset":-1}]}');
  onTestFinished(() => lab.remove());
  const isr = () => lab.withSession((session) => session.read((view) => partitionIn(view).isr.toSorted()));
  await lab.ok(
    'kafka-lab init --seed 7 --broker-config replica.fetch.max.bytes=10000',
    `kafka-topics ${server} --create --topic big --replica-assignment 1:2:3`,
    `kafka-configs ${server} --alter --topic big --add-config leader.replication.throttled.replicas=*`,
    `kafka-configs ${server} --alter --broker 1 --add-config leader.replication.throttled.rate=${rate}`,
    'kafka-lab broker stop 3',
    write(40),
    'kafka-lab broker start 3',
    pass('20s'),
  );
  expect(isr()).toEqual([1, 2]);
  await lab.ok(`kafka-delete-records ${server} --offset-json-file plan:all`, pass('1s'));
  expect(isr()).toEqual([1, 2, 3]);
});

test('a move that began under the rule of 1.7.0 keeps the time that it has waited', async () => {
  const lab = await clusterWith40Batches();
  lab.withSession(({ store }) => store.setMeta(replayedReleaseMeta, '1.7.0'));
  await lab.ok(move('2'), pass('30s'));
  expect(kilobytesOn(lab, 2)).toBe(0);
  lab.withSession(({ store }) => store.setMeta(replayedReleaseMeta, undefined));
  expect([kilobytesOn(lab, 2), secondsToEnd(lab)]).toEqual([310, 9]);
});

test.each([10_000, 100])('rehearse predicts the duration at %i bytes/s', async (rate) => {
  const lab = await clusterWith40Batches();
  writeFileSync(join(lab.home, 'plan.json'), planOf('1,2,3'));
  const rehearsed = await lab.ok(
    `kafka-lab rehearse reassign ${join(lab.home, 'plan.json')} --throttle ${rate} --format json`,
  );
  await lab.ok(move('1,2,3', rate));
  expect(secondsToEnd(lab)).toBe(Math.round(JSON.parse(rehearsed).data.durationMs / 1000));
});

test('a replica also grows in a copy of a real cluster, which has only its size', async () => {
  const lab = await clusterWith40Batches();
  const saved =
    (await lab.ok(`kafka-topics ${server} --describe`)) + (await lab.ok(`kafka-log-dirs ${server} --describe`));
  writeFileSync(join(lab.home, 'saved.txt'), saved.replace('"size":400000', '"size":400000000000'));
  await lab.ok(
    `kafka-lab init --force --seed 7 --like ${join(lab.home, 'saved.txt')}`,
    move('1,2', 100_000_000),
    pass('1000s'),
  );
  expect(kilobytesOn(lab, 2) / 100_000_000).toBeCloseTo(1, 1);
  expect([secondsToEnd(lab), kilobytesOn(lab, 2)]).toEqual([3000, 400_000_000]);
});
