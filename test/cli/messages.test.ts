import { afterEach, beforeEach, expect, test } from 'vitest';
import { Console } from '../property/console';

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => {
  console.remove();
});

/** Runs commands one after the other. Returns the output of the last one. */
async function lastOutputOf(...commands: readonly string[]): Promise<string> {
  let out = '';
  for (const command of commands) ({ out } = await console.run(command));
  return out;
}

/** Runs a command with `--format json`, and returns the field `data` of its output. */
async function data<T>(command: string): Promise<T> {
  return (JSON.parse(await lastOutputOf(`${command} --format json`)) as { data: T }).data;
}

test('all commands report an acks=1 record that a clean election from the ELR lost', async () => {
  await lastOutputOf(
    'kafka-lab init --seed 7 --broker-config min.insync.replicas=2',
    `${create} a --replica-assignment 1:2`,
    'kafka-lab broker stop 2',
    'kafka-lab produce a only --acks 1',
    'kafka-lab broker kill 1',
    'kafka-lab clock advance 20s',
    'kafka-lab broker start 2',
  );
  const { records } = await data<{ records: readonly unknown[] }>('kafka-lab ledger');
  const lostBy = expect.objectContaining({ what: 'clean election of broker 2 from the ELR' }) as unknown;
  expect(records).toEqual([expect.objectContaining({ value: 'only', promised: 'leader', fate: 'lost', lostBy })]);
  expect(await data('kafka-lab status')).toMatchObject({ lostRecords: 1, partitions: [{ lostRecords: 1 }] });
  expect(await lastOutputOf('kafka-lab verify')).toMatch(/^lost .*1 record after an acknowledgement/m);
  expect(await lastOutputOf('kafka-lab events')).toContain('clean election from the ELR: leader none -> 2');
});

test('a record that the leader refuses is listed once for all its attempts, and undo removes it', async () => {
  await lastOutputOf(
    'kafka-lab init --seed 7 --profile 3.9-kraft --broker-config min.insync.replicas=2',
    `${create} a --replica-assignment 1:2`,
    'kafka-lab broker stop 2',
  );
  const refused = await console.run('kafka-lab produce a no --acks all');
  expect(refused.err.trimEnd().split('\n')).toHaveLength(3);
  expect((await lastOutputOf('kafka-lab events --problems')).match(/NOT_ENOUGH_REPLICAS: 1 in sync/g)).toHaveLength(1);
  expect(await lastOutputOf('kafka-lab ledger --problems')).toMatch(
    /^a-0, acks=all: an error\n +- +no +on none +refused +NOT_ENOUGH_REPLICAS\n\na: 0 .*; 1 refused/,
  );
  expect(await lastOutputOf('kafka-lab verify')).not.toContain('broken');
  expect(await lastOutputOf('kafka-lab undo', 'kafka-lab events --problems')).not.toContain('NOT_ENOUGH_REPLICAS');
});

test('an acknowledgement shows how long it took and which broker it waited for', async () => {
  await lastOutputOf('kafka-lab init --seed 7', `${create} a --replica-assignment 1:2:3`);
  expect(await lastOutputOf('kafka-lab produce a x --acks all')).toContain('at once: every replica in the ISR (1,2,3)');
  await lastOutputOf('kafka-lab fault slow-follower 3');
  expect(await lastOutputOf('kafka-lab produce a y --acks all')).toMatch(
    /after 3\d(?:\.\d)? s .* until broker 3 left the ISR/,
  );
});

test('an acknowledgement names the wait for a dead leader', async () => {
  await lastOutputOf('kafka-lab init --seed 7', `${create} a --replica-assignment 1:2:3`, 'kafka-lab broker kill 1');
  expect(await lastOutputOf('kafka-lab produce a x --acks all')).toContain(
    'Acknowledged after 9 s of cluster time. The producer waited 9 s before the attempt that succeeded',
  );
});

test('status shows what clients wait for, and until when', async () => {
  await lastOutputOf(
    'kafka-lab init --seed 7',
    `${create} a --replica-assignment 1:2:3,2:1:3`,
    'kafka-lab broker kill 1',
  );
  const dead = await lastOutputOf('kafka-lab status');
  expect(dead).toMatch(/^a-0 is unavailable, and acks=all fails or waits in 1 more\./);
  expect(dead).toContain('If nobody acts\n    In 9.0 s: a-0 and a-1 are under-replicated. Writes and reads work.');
  expect(dead).toMatch(/^a-0 .* leader 1 does not answer\na-1 .* acks=all waits/m);
  await lastOutputOf('kafka-lab clock advance 9s');
  expect(await lastOutputOf('kafka-lab status')).not.toContain('does not answer');
});

test('status lists a group without a coordinator, and explain names the partition that it needs', async () => {
  await lastOutputOf(
    'kafka-lab init --seed 7',
    `${create} a --replica-assignment 1:2:3`,
    'kafka-lab produce a x y',
    'kafka-console-consumer --bootstrap-server localhost:9092 --topic a --group shop --from-beginning --max-messages 1',
  );
  expect(await lastOutputOf('kafka-lab explain shop')).toMatch(
    /coordinator is broker \d, .* leads __consumer_offsets-12/,
  );
  await lastOutputOf('kafka-lab broker kill 1 2 3', 'kafka-lab clock advance 20s', 'kafka-lab broker start 1');
  expect(await lastOutputOf('kafka-lab status')).toMatch(/Group shop has no coordinator: __consumer_offsets-12/);
  const { group, coordinator } = await data<{
    group: { coordinator: number | null };
    coordinator: { offline: { outside: readonly number[] } };
  }>('kafka-lab explain shop');
  expect(group.coordinator).toBeNull();
  expect(coordinator.offline.outside).toEqual([1]);
});

test('a subcommand without its parent, a number without a unit and an invalid id get advice', async () => {
  await lastOutputOf('kafka-lab init --seed 7');
  const refused = async (command: string) => (await console.run(command)).err;
  expect(await refused('kafka-lab kill 2')).toContain('Did you mean kafka-lab broker kill 2?');
  expect(await refused('kafka-lab clock advance 20')).toContain('error: 20 what? Write 20s, 20m or 20h.');
  expect(await refused('kafka-lab broker kill x')).toContain("'x' is not a valid value of the argument <id>");
});

test.each([
  ['restart 2', '(Did you mean kafka-lab broker restart 2?)'],
  ['broker 2 stop', '(Did you mean kafka-lab broker stop 2?)'],
  ['stop broker 1', '(Did you mean kafka-lab broker stop 1?)'],
  ['list brokers', '(Did you mean kafka-lab broker list?)'],
  ['start lab 1', '(Did you mean kafka-lab lab start 1?)'],
  ['restart broker 2', '(Did you mean kafka-lab broker restart 2?)'],
  ['elect preferred', 'localhost:9092 --election-type preferred --all-topic-partitions?)'],
  ['unclean', 'localhost:9092 --election-type unclean --topic TOPIC --partition 0?)'],
  ['topic --list', '(Did you mean kafka-topics --bootstrap-server localhost:9092 --list?)'],
  ['fault slow 3', '(Did you mean kafka-lab fault slow-follower 3?)'],
  ['lab undo', '(Did you mean kafka-lab undo?)'],
  ['topics --list', '(Did you mean kafka-topics --bootstrap-server localhost:9092 --list?)'],
  ['clock 20s', 'Choose one of: show, advance,'],
])('"kafka-lab %s" gets one suggestion', async (typed, advice) => {
  const { err } = await console.run(`kafka-lab ${typed}`);
  expect(err).toContain(advice);
  expect(err).not.toContain('\\n');
});

test('status and explain say that writes wait for a slow follower in the ISR', async () => {
  await lastOutputOf(
    'kafka-lab init --seed 7',
    `${create} a --replica-assignment 1:2:3 --config min.insync.replicas=2`,
  );
  const status = await lastOutputOf('kafka-lab fault slow-follower 3', 'kafka-lab status');
  expect(status).toMatch(/^a-0 delays writes with acks=all.*Fault: slow-follower 3/s);
  expect(await lastOutputOf('kafka-lab explain a-0 --all')).toMatch(/not keeping up: broker 3\.\s+They succeed when/);
  expect(await lastOutputOf('kafka-lab broker kill 2', 'kafka-lab explain a-0 --all')).toContain(
    'They fail when the ISR has fewer than 2 brokers',
  );
});

test('status does not say "healthy" while a link is cut', async () => {
  await lastOutputOf('kafka-lab init --seed 7', `${create} a --replica-assignment 1:2:3`, 'kafka-lab fault cut 1 2');
  expect(await lastOutputOf('kafka-lab status')).toMatch(/^a-0 delays writes with acks=all/);
});

test('explain names the dead leader, although only a new controller noticed it', async () => {
  await lastOutputOf('kafka-lab init --seed 7 --profile 2.8-zk', `${create} a --replica-assignment 3`);
  await lastOutputOf(
    'kafka-lab broker stop 1 2',
    'kafka-lab broker kill 3',
    'kafka-lab settle',
    'kafka-lab broker start 1',
  );
  expect(await lastOutputOf('kafka-lab explain a-0')).toContain('Broker 3 crashed at 00:00:00.');
});

test.each([
  ['what is the ISR', 'In-sync replicas'],
  ['ISR이란', 'In-sync replicas'],
  ['retention.ms=1000', 'How long a segment stays'],
])('explain finds the name in "%s"', async (typed, text) => {
  expect(await lastOutputOf(`kafka-lab explain ${typed}`)).toContain(text);
});

test('settle waits until a running preferred leader leads again, but does not wait for a dead one', async () => {
  await lastOutputOf('kafka-lab init --seed 7', `${create} a --replica-assignment 1:2:3`, 'kafka-lab broker kill 1');
  await lastOutputOf('kafka-lab settle');
  const { nowMs } = await data<{ nowMs: number }>('kafka-lab clock show');
  expect(nowMs - Date.UTC(2026, 0, 1)).toBeLessThan(60_000);
  await lastOutputOf('kafka-lab broker start 1', 'kafka-lab settle');
  expect(await data('kafka-lab status')).toMatchObject({ partitions: [{ leader: 1 }] });
});

test('status sorts its JSON by name, and counts internal ones apart; unknown topics are refused', async () => {
  await lastOutputOf(
    'kafka-lab init --seed 7',
    `${create} a --replica-assignment 2:3`,
    `${create} b --replica-assignment 1`,
    'kafka-lab produce a x --transactional-id t',
    'kafka-lab broker kill 1',
    'kafka-lab clock advance 20s',
  );
  const status = await data<{ partitions: readonly { topic: string }[] }>('kafka-lab status');
  expect(status.partitions.map(({ topic }) => topic)).toEqual(['a', 'b']);
  expect(status).toMatchObject({ partitionCount: 2, problems: { offline: 1 }, internal: { partitionCount: 50 } });
  expect(await data('kafka-lab status --topic a')).toMatchObject({ partitionCount: 1, problems: { offline: 0 } });
  for (const command of ['events --topic nope', 'status --topic nope', 'ledger nope'])
    expect(await console.run(`kafka-lab ${command}`)).toMatchObject({ exitCode: 1, out: '' });
});

test('init validates broker configurations like a broker, and a cluster with a seed shows UTC', async () => {
  const init = 'kafka-lab init --force --seed 7';
  const unknown = await console.run(`${init} --broker-config no.such=1`);
  expect(unknown).toMatchObject({ exitCode: 0, err: expect.stringContaining("'no.such' was supplied but isn't") });
  expect((await console.run(`${init} --broker-config log.retention.ms=0`)).err).toContain(
    'requirement failed: log.ret',
  );
  expect((await console.run(`${init} --broker-config broker.id=4`)).exitCode).toBe(2);
  expect(await lastOutputOf(init, 'kafka-lab clock show')).toContain('00:00:00,000 UTC');
});
