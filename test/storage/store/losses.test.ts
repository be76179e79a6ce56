import { afterEach, beforeEach, expect, test } from 'vitest';
import { Console } from '../../property/console';

const servers = '--bootstrap-server localhost:9094';

let shell: Console;
beforeEach(() => {
  shell = new Console(() => '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,4]}]}');
});
afterEach(() => shell.remove());

async function run(...lines: string[]): Promise<string> {
  let output = '';
  for (const line of lines) {
    const { out, err, exitCode } = await shell.run(line, 'one\n');
    expect([err, exitCode], line).toEqual(['', 0]);
    output = out;
  }
  return output;
}

/**
 * Writes a record that only broker 1 has, in its directory /a/1. Then broker 1 loses the directory `dir`, and broker 2
 * wins an unclean election. Returns the output of `kafka-lab ledger`, which says why the record was lost.
 */
function ledgerAfterLosing(dir: string): Promise<string> {
  return run(
    'kafka-lab init --profile 2.8-zk --seed 7 --broker-config log.dirs=/a/{id},/b/{id}',
    `kafka-topics ${servers} --create --topic t --replica-assignment 1:2`,
    'kafka-lab broker stop 2',
    `kafka-console-producer ${servers} --topic t`,
    'kafka-lab broker stop 1',
    `kafka-lab fault lose-disk 1 --dir ${dir}`,
    'kafka-lab broker start 1',
    'kafka-lab broker stop 1',
    'kafka-lab broker start 2',
    `kafka-leader-election ${servers} --election-type unclean --topic t --partition 0`,
    'kafka-lab ledger t',
  );
}

test('the ledger names a lost log directory that had the record', async () => {
  const ledger = await ledgerAfterLosing('/a/1');
  expect(ledger).toContain('disk of broker 1 lost');
  expect(ledger).not.toContain('unclean election');
});

test('the ledger does not name a lost log directory that had only other partitions', async () => {
  const ledger = await ledgerAfterLosing('/b/1');
  expect(ledger).toContain('unclean election of broker 2');
  expect(ledger).not.toContain('disk of broker 1 lost');
});

test('if no election lost a record, the ledger blames the disks in the order of their loss', async () => {
  const ledger = await run(
    'kafka-lab init --profile 2.8-zk --seed 7',
    `kafka-topics ${servers} --create --topic t --replica-assignment 1:2`,
    `kafka-console-producer ${servers} --topic t`,
    'kafka-lab broker stop 1',
    'kafka-lab fault lose-disk 1',
    'kafka-lab broker start 1',
    'kafka-lab broker stop 2 1',
    'kafka-lab fault lose-disk 2',
    'kafka-lab fault lose-disk 1',
    'kafka-lab ledger t',
  );
  expect(ledger).toContain('cause: disk of broker 2 lost, and then disk of broker 1 lost');
});

test.each(['2.8-zk', '4.3-kraft'])('in %s, a cancelled move remains the reason for its loss', async (profile) => {
  const reassign = `kafka-reassign-partitions ${servers} --reassignment-json-file plan:`;
  const ledger = await run(
    `kafka-lab init --profile ${profile} --seed 7 --brokers 4`,
    `kafka-topics ${servers} --create --topic t --replica-assignment 1 --config unclean.leader.election.enable=true`,
    'kafka-lab produce t a b --acks all',
    'kafka-lab fault slow-follower 4',
    `${reassign} --execute`,
    'kafka-lab broker stop 1',
    'kafka-lab produce t late --acks all',
    `${reassign} --cancel --preserve-throttles`,
    'kafka-lab ledger --summary',
  );
  expect(ledger).toContain('3 acknowledged, 1 lost: cancellation of the reassignment to broker 2');
  expect(await run('kafka-lab broker start 1', 'kafka-lab ledger --summary')).toBe(ledger);
});

test('a loss outlives retention and its topic', async () => {
  await ledgerAfterLosing('/b/1');
  expect(await run('kafka-lab produce t a b', 'kafka-lab clock advance 8d', 'kafka-lab status')).toContain(
    '1 record lost',
  );
  await run('kafka-lab broker start 1', `kafka-topics ${servers} --delete --topic t`);
  expect(await run('kafka-lab ledger')).toContain('t (deleted topic): 1 lost: unclean election of broker 2');
  expect((await shell.run('kafka-lab assert no␠record␠lost')).exitCode).toBe(1);
});

test.each(['2.8-zk', '4.3-kraft'])('in %s, deleting a topic loses no record', async (profile) => {
  const ledger = await run(
    `kafka-lab init --profile ${profile} --seed 7`,
    `kafka-topics ${servers} --create --topic t --replica-assignment 1:2`,
    'kafka-lab produce t a',
    `kafka-topics ${servers} --delete --topic t`,
    'kafka-lab ledger',
  );
  expect(ledger).toBe('There are no topics yet.\n');
});
