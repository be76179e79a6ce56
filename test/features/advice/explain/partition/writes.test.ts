import { expect, onTestFinished, test } from 'vitest';
import { writeStatus } from '../../../../../src/features/advice/explain/partition/writes';
import { findPartition } from '../../../../../src/sim/model/findPartition';
import { Console } from '../../../../property/console';

/** What `explain` says without a trial, about the replicas 1, 2 and 3 with min.insync.replicas=2. */
async function statusAfter(profile: string, commands: readonly string[]) {
  const cluster = new Console();
  onTestFinished(() => cluster.remove());
  const options = '--topic t --replica-assignment 1:2:3 --config min.insync.replicas=2';
  await cluster.ok(
    `kafka-lab init --seed 7 --profile ${profile}`,
    `kafka-topics --bootstrap-server localhost:9092 --create ${options}`,
    ...commands.map((command) => `kafka-lab ${command}`),
  );
  return cluster.withSession((session) =>
    session.read((view) => writeStatus(view, findPartition(view, { topic: 't', partition: 0 })!, false)),
  );
}

// A follower that fetches without a session leaves the ISR too. That counts if it happens before the wait ends.
test.each([
  [['broker kill 2'], 'succeeds-later'],
  [['broker kill 2', 'clock advance 1s', 'fault slow-follower 3'], 'fails-later'],
  [['broker kill 2', 'fault cut 3 zookeeper'], 'fails-later'],
  [['broker kill 2', 'clock advance 7s', 'fault cut 3 zookeeper'], 'succeeds-later'],
  [['fault cut 3 zookeeper', 'clock advance 7s', 'broker kill 2'], 'fails-later'],
  [['fault slow-follower 2', 'fault cut 3 zookeeper'], 'fails-later'],
])('after %j, a waiting write %s', async (commands, outcome) => {
  expect((await statusAfter('3.9-zk', commands)).outcome).toBe(outcome);
});

// The remedy is `fault clear` if a fault keeps the follower out, and `settle` if it only needs time.
test.each([
  ['4.3-kraft', ['fault lose-ack t-0', 'replication stepwise'], 'settle'],
  ['4.3-kraft', ['fault slow-follower 2', 'fault cut 2 3', 'fault delay 3 clients 1s'], 'settle'],
  ['4.3-kraft', ['fault cut 3 clients'], 'settle'],
  ['4.3-kraft', ['fault slow-follower 3'], 'clear'],
  ['4.3-kraft', ['fault cut 1 3'], 'clear'],
  ['4.3-kraft', ['fault cut 3 controllers'], 'clear'],
  ['4.3-kraft', ['fault cut 3 controllers --outgoing'], 'clear'],
  ['4.3-kraft', ['fault cut 1 controllers'], 'clear'],
  ['4.3-kraft', ['fault delay 1 3 1m'], 'clear'],
  ['3.9-zk', ['fault cut 1 3 --outgoing'], 'clear'],
  ['3.9-zk', ['fault cut 3 zookeeper'], 'clear'],
  ['3.9-zk', ['fault cut 2 zookeeper'], 'settle'],
])('in %s after %j, the remedy for a returning follower is %s', async (profile, faults, remedy) => {
  const { missing } = await statusAfter(profile, ['broker stop 3', ...faults, 'broker start 3 --no-wait']);
  expect(missing).toEqual([{ broker: 3, remedy }]);
});
