import { afterEach, expect, test } from 'vitest';
import { replayedReleaseMeta, thisRelease } from '../../../src/base/oldEffects';
import { Console } from '../../property/console';

const shell = new Console();
afterEach(() => shell.remove());

/** Retention changes t-0 after 15 minutes, and both partitions after 20. Returns the partitions of the last check. */
async function orderOfDeletions(advances: string[], release = thisRelease): Promise<readonly string[]> {
  const settings = '--config retention.ms=660000 --config segment.ms=1000';
  await shell.ok('kafka-lab init --force --seed 7');
  if (release !== thisRelease) shell.withSession((session) => session.store.setMeta(replayedReleaseMeta, release));
  const events = await shell.ok(
    `kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1,1 ${settings}`,
    'kafka-lab produce t a --partition 0',
    'kafka-lab clock advance 5m',
    'kafka-lab produce t b --partition 0',
    'kafka-lab produce t c --partition 1',
    ...advances.map((time) => `kafka-lab clock advance ${time}`),
    'kafka-lab events --last 2',
  );
  return events.match(/(?<=^ {2})t-\d(?=: records below)/gm)!;
}

test('one check deletes in the order of the partitions, however many commands move the clock', async () => {
  expect(await orderOfDeletions(['20m'])).toEqual(['t-0', 't-1']);
  expect(await orderOfDeletions(['11m', '9m'])).toEqual(['t-0', 't-1']);
});

test('a replay of 1.5.0 deletes last in the log that the same command has changed', async () => {
  expect(await orderOfDeletions(['20m'], '1.5.0')).toEqual(['t-1', 't-0']);
});

test('a record that only a former leader has does not delay retention', async () => {
  const server = '--bootstrap-server localhost:9092,localhost:9093';
  const settings = '--config retention.ms=200000 --config unclean.leader.election.enable=true';
  const firstOffset = await shell.ok(
    'kafka-lab init --force --seed 7 --profile 3.9-zk',
    `kafka-topics ${server} --create --topic t --replica-assignment 1:2 ${settings}`,
    'kafka-lab produce t old',
    'kafka-lab broker stop 2',
    'kafka-lab clock advance 190s',
    'kafka-lab produce t lost',
    'kafka-lab broker stop 1',
    'kafka-lab broker start 2',
    'kafka-lab clock advance 1m',
    `kafka-get-offsets ${server} --topic t --time earliest`,
  );
  expect(firstOffset).toBe('t:0:1\n');
});
