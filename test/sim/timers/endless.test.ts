import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Console } from '../../property/console';
import { testedProfiles } from '../../testedProfiles';

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => {
  console.remove();
});

describe.each(testedProfiles)('a timer does not repeat forever: %s', (profile) => {
  test('a slow follower that holds back the high watermark rejoins the ISR only after a fetch', async () => {
    await console.ok(
      `kafka-lab init --seed 7 --profile ${profile}`,
      `kafka-topics ${servers} --create --topic a --replica-assignment 2:1 --config min.insync.replicas=2`,
      'kafka-lab fault slow-follower 1',
    );
    const produced = await console.run('kafka-lab produce a x --acks all');
    expect(produced.err).toContain('NOT_ENOUGH_REPLICAS');
    expect(await console.ok(`kafka-topics ${servers} --describe --topic a`)).toMatch(/Isr: 2(?:\t|\n)/);
    await console.ok('kafka-lab fault clear', 'kafka-lab settle');
    expect(await console.ok(`kafka-topics ${servers} --describe --topic a`)).toMatch(/Isr: 2,1|Isr: 1,2/);
  });

  test('a marker is written once, even if the coordinator cannot store the end of the transaction', async () => {
    await console.ok(
      `kafka-lab init --seed 7 --profile ${profile}`,
      `kafka-topics ${servers} --create --topic b --replica-assignment 3`,
      // `--end none` leaves the transaction open. The coordinator aborts it after its timeout.
      'kafka-lab produce b x --transactional-id t1 --end none',
      'kafka-lab broker kill 3',
      'kafka-lab clock advance 3m',
      `kafka-configs ${servers} --alter --entity-type topics --entity-name __transaction_state --add-config ` +
        'min.insync.replicas=3',
      'kafka-lab broker kill 1',
      'kafka-lab clock advance 30s',
      'kafka-lab broker start 3',
      'kafka-lab clock advance 1m',
    );
    // 4.3 and 4.4 treat a partition without a leader as deleted. They write no marker, and end the transaction at once.
    const writesMarker = !['4.3-kraft', '4.4-kraft'].includes(profile);
    expect(transaction()).toEqual(
      writesMarker ? { state: 'PrepareAbort', endOfB: 2 } : { state: 'CompleteAbort', endOfB: 1 },
    );
    await console.ok('kafka-lab broker start 1', 'kafka-lab clock advance 1m');
    expect(transaction()).toEqual({ state: 'CompleteAbort', endOfB: writesMarker ? 2 : 1 });
  });
});

/** The state of t1's transaction, and the end offset of b-0, which counts one record and its markers. */
function transaction() {
  return console.withSession((session) =>
    session.read((view) => ({
      state: view.transaction('t1')?.state,
      endOfB: view.replicaLogs(view.partition(view.topic('b')!, 0)!).get(3)?.endOffset,
    })),
  );
}

test('the clock can advance 100 years while an abort is not replicated, and the abort completes later', async () => {
  const describeTransaction = `kafka-transactions ${servers} describe --transactional-id t`;
  await console.ok(
    'kafka-lab init --seed 7 --profile 3.9-kraft --combined',
    'kafka-lab produce a x --transactional-id t --end none',
    'kafka-lab broker kill 2',
    'kafka-lab fault cut 1 controllers',
    'kafka-lab clock advance 876600h',
    'kafka-lab fault clear',
    'kafka-lab broker start 2',
    'kafka-lab settle',
  );
  expect(await console.ok(describeTransaction)).toContain('CompleteAbort');
});

test.each(testedProfiles)('an abort waits while its record exceeds max.message.bytes: %s', async (profile) => {
  const setLimit = `kafka-configs ${servers} --alter --topic __transaction_state --add-config max.message.bytes=`;
  const ledger = 'kafka-lab ledger a';
  await console.ok(
    `kafka-lab init --seed 7 --profile ${profile}`,
    'kafka-lab produce a x --transactional-id t --end none',
  );
  expect(await console.ok(`${setLimit}90`, 'kafka-lab clock advance 1h', ledger)).not.toContain('aborted');
  expect(await console.ok(`${setLimit}9000`, 'kafka-lab clock advance 1m', ledger)).toContain('aborted');
});

test('a marker that is not replicated is written again only for an hour, and the abort completes later', async () => {
  await console.ok(
    'kafka-lab init --seed 1 --profile 2.8-zk --broker-config transaction.state.log.num.partitions=2',
    `kafka-topics ${servers} --create --topic b --replica-assignment 3:2:1`,
    'kafka-lab produce b x --transactional-id t1 --end none',
    'kafka-lab fault cut 3 controllers',
    'kafka-lab clock advance 48h',
  );
  expect(transaction().state).toBe('PrepareAbort');
  expect(transaction().endOfB).toBeGreaterThan(100);
  expect(transaction().endOfB).toBeLessThan(130);
  await console.ok('kafka-lab fault clear', 'kafka-lab settle');
  expect(transaction().state).toBe('CompleteAbort');
});
