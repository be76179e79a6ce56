import { expect, onTestFinished, test } from 'vitest';
import { decidingController } from '../../../src/sim/model/effectiveConfig';
import { Console } from '../../property/console';

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1:2:3';

async function clusterAfter(options: string, ...lines: string[]): Promise<Console> {
  const lab = new Console();
  onTestFinished(() => lab.remove());
  await lab.ok(`kafka-lab init --seed 7 ${options}`.trim(), create, ...lines.map((line) => `kafka-lab ${line}`));
  return lab;
}

const dataOf = async (lab: Console, line: string) => JSON.parse(await lab.ok(`kafka-lab ${line} --format json`)).data;

test('a leader that has missed an election goes on waiting for its own ISR', async () => {
  const steps = ['fault slow-follower 3', 'produce t a --no-wait', 'fault cut 1 controllers', 'clock advance 10s'];
  const lab = await clusterAfter('', ...steps);
  expect((await dataOf(lab, 'status')).partitions[0].leader).toBe(2);
  expect(lab.withSession((session) => session.read((view) => view.openWrites()))).toHaveLength(1);
});

test('a follower behind a slow link rejoins the ISR only when it is no longer overdue', async () => {
  const steps = ['fault delay 3 1 3s', 'produce t a --acks 1', 'clock advance 4s', 'produce t b --acks 1'];
  const lab = await clusterAfter('--broker-config replica.lag.time.max.ms=2000', ...steps);
  const isrAfter = async (time: string) => {
    await lab.ok(`kafka-lab clock advance ${time}`);
    return (await dataOf(lab, 'status')).partitions[0].isr;
  };
  // Each round trip takes 6 s, and the one that ends at 6 s confirms only the first record.
  expect([await isrAfter('7s'), await isrAfter('2s')]).toEqual([
    [1, 2],
    [1, 2, 3],
  ]);
});

test('without an active controller, the settings are those of a controller that runs', async () => {
  const lab = await clusterAfter('', 'controller stop 101 102', 'clock advance 1m');
  expect(lab.withSession((session) => session.read((view) => decidingController(view)!.id))).toBe(103);
});
