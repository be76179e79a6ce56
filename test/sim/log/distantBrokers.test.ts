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

test('an overdue follower does not join the ISR, although it has reached the high watermark', async () => {
  const leaving = ['fault delay 3 1 3s', 'produce t a --acks 1', 'clock advance 5s'];
  // Broker 2 holds the high watermark at the first record, which broker 3 confirms after a round trip of 6 s.
  const holding = ['fault slow-follower 2', 'produce t b --acks 1', 'clock advance 1500ms'];
  const lab = await clusterAfter('--broker-config replica.lag.time.max.ms=2000', ...leaving, ...holding);
  expect((await dataOf(lab, 'status')).partitions[0].isr).toEqual([1, 2]);
});

test('without an active controller, the settings are those of a controller that runs', async () => {
  const lab = await clusterAfter('', 'controller stop 101 102', 'clock advance 1m');
  expect(lab.withSession((session) => session.read((view) => decidingController(view)!.id))).toBe(103);
});
