import { afterAll, expect, test } from 'vitest';
import { Console } from '../../property/console';

const user = new Console(() => '');
afterAll(() => user.remove());

const server = '--bootstrap-server localhost:9092';
const lab = (...commands) => user.ok(...commands.map((command) => `kafka-lab ${command}`));
const logEnds = (broker) =>
  user.withSession(({ view }) =>
    view.partitions(view.topic('pay')).map((partition) => view.replicaLogs(partition).get(broker)?.endOffset ?? 0),
  );

async function loadedCluster(profile = '4.3-kraft') {
  await lab(`init --seed 7 --force --profile ${profile}`);
  await user.ok(
    `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3,2:3:1 --config min.insync.replicas=2`,
  );
  await lab('replication load pay');
}

test.each(['4.3-kraft', '2.8-zk'])('%s: each partition gets an acknowledged record every 5 s', async (profile) => {
  await loadedCluster(profile);
  await lab('clock advance 20s', 'assert records␠pay␠acks-all␠8', 'verify');
  expect(logEnds(3)).toEqual([4, 4]);
});

test('even the fastest restart misses a record in each partition', async () => {
  await loadedCluster();
  await lab('replication catch-up 45s', 'broker stop 3', 'broker start 3');
  expect(logEnds(3)).toEqual([0, 0]);
  expect(Math.min(...logEnds(1))).toBeGreaterThan(0);
  await lab('settle', 'assert topic␠pay␠under-replicated␠none', 'assert no␠record␠lost');
});

test('the ledger has the writes that a small ISR refuses', async () => {
  await loadedCluster();
  await lab('broker stop 2 3', 'clock advance 10s', 'assert records␠pay␠refused␠at␠least␠4');
  expect(logEnds(1)).toEqual([0, 0]);
});

test('the records do not depend on how the clock moves, and a year has few', async () => {
  await loadedCluster();
  await lab('clock advance 20m');
  const inOneJump = logEnds(1);
  await loadedCluster();
  await lab(...Array(8).fill('clock advance 150s'));
  expect(logEnds(1)).toEqual(inOneJump);
  await lab('clock advance 365d');
  expect(logEnds(1)[0]).toBeLessThan(60);
});

test('--off ends the load, and fault clear does not', async () => {
  await loadedCluster();
  await lab('fault clear', 'clock advance 2s', 'replication load --off', 'clock advance 1m');
  expect(logEnds(1)).toEqual([1, 1]);
});

test.each([
  ['load', 'Name a topic'],
  ['load pay nope', 'There is no topic nope'],
  ['load --off nope', 'nope has no load'],
])('replication %s is refused', async (words, message) => {
  await loadedCluster();
  await expect(lab(`replication ${words}`)).rejects.toThrow(message);
});
