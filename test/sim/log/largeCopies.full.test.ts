import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { catchingUpUntilMs } from '../../../src/sim/model/catchUp';
import { copyRateMeta, copyRateOf } from '../../../src/sim/model/copyRate';
import { historyDigest } from '../../../src/storage/store/digests';
import { Console } from '../../property/console';

const server = '--bootstrap-server localhost:9093';
const write = (megabytes: number) =>
  `kafka-producer-perf-test ${server} --topic pay --num-records ${megabytes * 10} ` +
  '--record-size 99928 --throughput -1';
const threeRecords = 'kafka-lab produce pay a b c';
const reassign = (options: string) =>
  `kafka-reassign-partitions ${server} --reassignment-json-file plan:move ${options}`;
const plan = '{"version":1,"partitions":[{"topic":"pay","partition":0,"replicas":[2,1]}]}';
const slowRate = 'kafka-lab replication catch-up --rate 1MB';

async function cluster(assignment: string, ...lines: readonly string[]): Promise<Console> {
  const lab = new Console(() => plan);
  onTestFinished(() => lab.remove());
  await lab.ok(
    'kafka-lab init --seed 7',
    `kafka-topics ${server} --create --topic pay --replica-assignment ${assignment}`,
    ...lines,
  );
  return lab;
}

const afterMissing = (assignment: string, ...lines: readonly string[]) =>
  cluster(assignment, 'kafka-lab broker stop 1', ...lines, 'kafka-lab broker start 1');

/** Lets the time pass until broker 1 is in all its ISRs. */
const secondsToIsr = (lab: Console): number =>
  lab.withSession((session) => {
    const startMs = session.currentTimeMs;
    session.advanceUntil((view) => [...view.partitionsOnBroker(1, 'out-of-sync')].flat().length === 0, 3_600_000);
    return Math.round((session.currentTimeMs - startMs) / 100) / 10;
  });

test('a broker that has missed three records is in sync when it has started', async () => {
  expect(secondsToIsr(await afterMissing('2:1:3', threeRecords))).toBe(0);
});

test('a broker that has missed 500 MB needs 5 s, and knows that in advance', async () => {
  const lab = await afterMissing('2:1:3', write(500));
  expect(lab.withSession((session) => session.read((view) => catchingUpUntilMs(view, 1)! - view.nowMs))).toBe(5000);
  expect(await lab.outputOf('kafka-lab explain pay-0')).toContain('Broker 1 is still copying the missing');
  expect(secondsToIsr(lab)).toBe(5);
  expect(await lab.outputOf('kafka-lab events')).not.toContain('throttle');
  await lab.ok('kafka-lab verify');
}, 60_000);

test('a move of 500 MB without a throttle is still in progress, and needs 5 s', async () => {
  const lab = await cluster('2', write(500), reassign('--execute'));
  expect(await lab.outputOf(reassign('--verify'))).toContain('still in progress');
  expect(secondsToIsr(lab)).toBe(5);
  expect(await lab.outputOf(reassign('--verify'))).toContain('is completed');
}, 60_000);

test('a move of three records is completed at once', async () => {
  const lab = await cluster('2', threeRecords, reassign('--execute'));
  expect(await lab.outputOf(reassign('--verify'))).toContain('is completed');
});

test('the copies of a broker share its rate, also if each one is small and they have two leaders', async () => {
  const assignment = Array.from({ length: 10 }, () => '2:1,3:1').join();
  expect(secondsToIsr(await afterMissing(assignment, slowRate, write(4)))).toBe(4);
});

test('a new disk is filled at the rate', async () => {
  const lab = await cluster('2:1', slowRate, write(4), 'kafka-lab broker stop 1', 'kafka-lab fault lose-disk 1');
  await lab.ok('kafka-lab broker start 1');
  expect(secondsToIsr(lab)).toBe(4);
});

test.each([
  ['above the rate changes nothing', 50_000_000, 6],
  ['below the rate lowers it', 500_000, 10.5],
])('a throttle %s', async (_, throttle, seconds) => {
  const lab = await cluster('2', slowRate, write(6), reassign(`--execute --throttle ${throttle}`));
  expect(secondsToIsr(lab)).toBeCloseTo(seconds, 0);
});

test('after its throttle is removed, a move goes on at the rate', async () => {
  const lab = await cluster('2', slowRate, write(6), reassign('--execute --throttle 1000'));
  const lists = 'leader.replication.throttled.replicas,follower.replication.throttled.replicas';
  await lab.ok(`kafka-configs ${server} --alter --topic pay --delete-config ${lists}`);
  expect(secondsToIsr(lab)).toBe(5);
});

test.each([
  ['2MB', 2],
  ['unlimited', 0],
])('the rate %s applies to the rest of a running copy', async (rate, seconds) => {
  const lab = await afterMissing('2:1', slowRate, write(6));
  await lab.ok('kafka-lab clock advance 2s', `kafka-lab replication catch-up --rate ${rate}`);
  expect(secondsToIsr(lab)).toBe(seconds);
});

test.each([
  [10, 10],
  [2, 6],
])('with a time to catch up of %i s, a copy of 6 s ends after %i s', async (catchUp, seconds) => {
  const lab = await afterMissing('2:1', `kafka-lab replication catch-up ${catchUp}s --rate 1MB`, write(6));
  expect(secondsToIsr(lab)).toBe(seconds);
});

test.each([
  ['fault pause 1', 'fault resume 1'],
  ['fault pause 2', 'fault resume 2'],
  ['fault cut 1 2', 'fault clear'],
])('a copy stands still from %s to %s', async (begin, end) => {
  const lab = await afterMissing('2:1', slowRate, write(6));
  await lab.ok('kafka-lab clock advance 2s', `kafka-lab ${begin}`, 'kafka-lab clock advance 3s', `kafka-lab ${end}`);
  // The fetch that was on its way is lost.
  expect(secondsToIsr(lab)).toBe(5);
});

test('one jump of the clock writes the same logs and ISRs as many small ones', async () => {
  const digestAfter = async (jumps: readonly string[]) => {
    const lab = await afterMissing('2:1,3:1', slowRate, write(4));
    await lab.ok(...jumps.map((jump) => `kafka-lab clock advance ${jump}`));
    return lab.withSession((session) => historyDigest(session.view));
  };
  expect(await digestAfter(Array(8).fill('750ms'))).toBe(await digestAfter(['6s']));
});

test('a load that is faster than the rate leaves the followers in the ISR', async () => {
  const lab = await cluster('2:1:3', slowRate, `${write(50)} --command-property acks=1`, 'kafka-lab clock advance 1m');
  expect(await lab.outputOf(`kafka-topics ${server} --describe`)).toContain('Isr: 2,1,3');
  expect(await lab.outputOf('kafka-lab events')).not.toContain('ISR shrinks');
});

test('a rolling restart and settle wait for the copy', async () => {
  const lab = await cluster('2:1:3', slowRate, 'kafka-lab broker stop 1', write(20));
  await lab.withCopy((copy) => copy.ok('kafka-lab broker restart 1 3', 'kafka-lab assert pay-0␠isr␠1,2,3'));
  await lab.ok('kafka-lab broker start 1', 'kafka-lab settle', 'kafka-lab assert pay-0␠isr␠1,2,3');
});

test('status names the rest of a copy', async () => {
  const lab = await afterMissing('2:1', slowRate, write(4));
  expect(await lab.outputOf('kafka-lab status')).toContain('Broker 1 needs at least 4');
});

test.each([
  ['', 6000],
  [' --throttle 50000000', 6000],
  [' --throttle 500000', 10_486],
])('rehearse reassign%s calculates %i ms', async (throttle, durationMs) => {
  const lab = await cluster('2', slowRate, write(6));
  writeFileSync(join(lab.home, 'plan.json'), plan);
  const rehearse = `kafka-lab rehearse reassign ${join(lab.home, 'plan.json')} --format json${throttle}`;
  expect(JSON.parse(await lab.outputOf(rehearse)).data).toMatchObject({ durationMs });
});

test('while a large copy runs, rehearse reassign needs --additional, as the tool does', async () => {
  const lab = await cluster('2', slowRate, write(6), reassign('--execute'));
  writeFileSync(join(lab.home, 'plan.json'), plan);
  const rehearse = `kafka-lab rehearse reassign ${join(lab.home, 'plan.json')}`;
  expect((await lab.expectExit(1, rehearse)).err).toContain('Use --additional');
  expect(await lab.outputOf(`${rehearse} --additional`)).toContain('the plan completed');
  expect((await lab.expectExit(1, reassign('--execute'))).out).toContain('Use --additional');
});

test('undo takes a new rate back, and a file without a rate copies at once', async () => {
  const lab = await cluster('2:1', 'kafka-lab broker stop 1', write(4), slowRate, 'kafka-lab undo');
  expect(lab.withSession(({ view }) => copyRateOf(view))).toBe(100_000_000);
  lab.withSession(({ store }) => store.setMeta(copyRateMeta, undefined));
  await lab.ok('kafka-lab broker start 1', 'kafka-lab assert pay-0␠isr␠1,2');
});

test.each(['0', '12', 'fast', '5MiB', '-1'])('the rate %s is refused', async (rate) => {
  const lab = await cluster('2');
  expect((await lab.expectExit(2, `kafka-lab replication catch-up --rate=${rate}`)).err).toContain('such as 20MB');
});
