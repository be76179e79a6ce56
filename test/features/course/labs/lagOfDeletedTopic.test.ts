import { afterEach, beforeEach, expect, test } from 'vitest';
import { replayedReleaseMeta } from '../../../../src/base/oldEffects';
import { Console } from '../../../property/console';

const server = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const offsetsTopic = 'offsets.topic.num.partitions=1 --broker-config offsets.topic.replication.factor=1';

let shell: Console;
afterEach(() => shell.remove());

// The coordinator is down during the deletion, so the group keeps its offset.
beforeEach(async () => {
  shell = new Console();
  const described = await shell.ok(
    `kafka-lab init --seed 7 --profile 3.9-kraft --broker-config ${offsetsTopic}`,
    `kafka-topics ${server} --create --topic t --replica-assignment 1:2:3`,
    'kafka-lab produce t a',
    `kafka-console-consumer ${server} --topic t --group g --from-beginning --max-messages 1`,
    `kafka-topics ${server} --describe --topic __consumer_offsets`,
  );
  const coordinator = /Leader: (\d)/.exec(described)![1];
  await shell.ok(
    `kafka-lab broker stop ${coordinator}`,
    `kafka-topics ${server} --delete --topic t`,
    `kafka-lab broker start ${coordinator}`,
    'kafka-lab settle',
  );
});

const checkLag = () => shell.run('kafka-lab assert group␠g␠lag␠0');

test('a check cannot read the lag of a group whose only offset belongs to a deleted topic', async () => {
  const { out, err, exitCode } = await checkLag();
  expect([out + err, exitCode]).toEqual([expect.stringContaining('there is no partition t-0'), 1]);
});

test('a hand-in of 1.5.0 keeps its point for that check', async () => {
  shell.withSession((session) => session.store.setMeta(replayedReleaseMeta, '1.5.0'));
  expect((await checkLag()).exitCode).toBe(0);
});
