import { expect, test } from 'vitest';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';
const create = (topic: string, options: string) =>
  `kafka-topics ${server} --create --topic ${topic} --replica-assignment ${options}`;
const minimum = '--config min.insync.replicas=2';
const move = `kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json`;

async function cluster(options: string, ...lines: string[]) {
  const folder = terminalFolder();
  /** Returns the output of the last command in one line. */
  const run = async (...commands: string[]) => {
    let out = '';
    for (const line of commands)
      ({ out } = await folder.succeed(line.startsWith('kafka-') ? line : `kafka-lab ${line}`, { isTerminal: false }));
    return out.replaceAll(/\s+/g, ' ');
  };
  await run(`init --seed 7 ${options}`.trim(), ...lines);
  const plan = (topic: string, replicas: number[]) =>
    folder.write('plan.json', JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, replicas }] }));
  return { run, plan, data: folder.data };
}

/** In a few seconds, an unclean election loses three records of metrics-0. */
const beforeUncleanElection = () =>
  cluster(
    '--profile 2.8-zk --brokers 4',
    create('orders', `2:3:4 ${minimum}`),
    create('metrics', '4:3 --config unclean.leader.election.enable=true'),
    'fault slow-follower 3',
    'produce metrics a --acks 1',
    'clock advance 50s',
    'produce metrics b c --acks all',
    'broker kill 4',
  );

test('a partition counts as recovered only if it is so at the named time', async () => {
  const { run, data } = await cluster(
    '--brokers 4',
    create('orders', `3:1:2,3:4:2 ${minimum}`),
    create('logs', `4:1 ${minimum}`),
    'replication catch-up 2m',
    'broker restart 1',
    'clock advance 30s',
    'broker restart 2',
  );
  const [{ endsAtMs, outcome }] = (await data('kafka-lab explain')).diagnoses;
  expect(outcome).toMatchObject({ recovered: 1, later: ['orders-0', 'orders-1'] });
  await run(`clock advance ${endsAtMs - (await data('kafka-lab clock show')).nowMs}ms`);
  expect((await data('kafka-lab status')).problems.underReplicated).toBe(2);
});

test('a fix is not blamed for the records that waiting loses too', async () => {
  const { run } = await beforeUncleanElection();
  const page = await run('explain --all');
  expect(page).toMatch(/Fix: writes work again .* It does not prevent the loss of 3 records \(metrics-0\)/);
  expect(page).not.toContain('Fix that loses');
  expect(await run('clock advance 20s', 'ledger metrics --summary')).toContain('3 lost');
});

test('a rescue has no idle step, and starts the broker that it has stopped', async () => {
  const { run, data } = await beforeUncleanElection();
  const [{ command, then }] = (await data('kafka-lab explain metrics-0')).waysOut;
  const lines = [command, ...then].map((words) => words.slice(1).join(' '));
  expect(lines).toEqual(['broker stop 3', 'settle', 'broker start 4', 'broker start 3']);
  expect(await run(...lines, 'clock advance 10m', 'ledger metrics --summary')).toContain('none of these lost');
});

test('an end without a command names the records that it loses', async () => {
  const { run, plan } = await cluster('--profile 2.8-zk', create('orders', '2:1:3'), 'fault cut 1 2');
  plan('orders', [1, 2, 3]);
  await run('produce orders coffee tea --acks 1', 'clock advance 60s', move);
  const page = await run(`kafka-leader-election ${server} --election-type preferred --all-topic-partitions`, 'explain');
  expect(page).toMatch(/If nobody acts .*In [\d.]+ s: orders-0 loses 2 acknowledged records\./);
  expect(page).not.toContain('You can wait');
  expect(await run('clock advance 46s', 'ledger orders --summary')).toContain('2 lost');
});

test('the next leader costs the records that a follower truncates after the election', async () => {
  const steps = ['fault slow-follower 3', 'produce orders a b --acks 1', 'broker kill 1'];
  const { run } = await cluster('', create('orders', '1:3:2'), ...steps);
  expect(await run('explain orders-0')).toContain('In 9.5 s: orders-0 loses 2 acknowledged records.');
  expect(await run('explain orders-0 --all')).toContain('You lose 2 records (2 acknowledged)');
  expect(await run('clock advance 10s', 'ledger orders --summary')).toContain('2 lost');
});

test('a move of another topic is named if it blocks the automatic preferred election', async () => {
  const topics = [create('orders', '3:2:1'), create('big', '1:2')];
  const { run, plan } = await cluster(
    '--profile 2.8-zk --brokers 4',
    ...topics,
    'produce big a',
    'fault slow-follower 4',
  );
  plan('big', [1, 4]);
  await run(move, 'broker restart 3', 'clock advance 20m');
  for (const question of ['explain --all', 'explain orders-0'])
    expect(await run(question)).toContain('moves no leader back while a reassignment runs, here that of big-0.');
  expect(await run(move.replace('execute', 'cancel'), 'clock advance 6m', 'explain orders-0')).toContain(
    'broker 3 leader',
  );
});

test('a fix says that it deletes the last copy of a lost record', async () => {
  const { run, data } = await cluster('', create('pay', '1:2'), 'broker stop 2', 'produce pay paid', 'broker stop 1');
  const election = 'kafka-leader-election --bootstrap-server localhost:9093 --election-type unclean --topic pay';
  expect(await run('broker start 2', `${election} --partition 0`, 'explain')).toContain(
    'broker start 1 It deletes the last copy of 1 record that the leader has lost (pay-0).',
  );
  const holders = async () => (await data('kafka-lab ledger pay')).records[0].heldBy;
  expect(await holders()).toEqual([1]);
  await run('broker start 1');
  expect(await holders()).toEqual([]);
});

test("a broker's own line about a closed connection leads to the cut link", async () => {
  const steps = ['fault cut 3 2', 'produce orders a --acks 1', 'clock advance 60s'];
  const { run } = await cluster('--profile 2.8-zk', create('orders', '2:3:1'), ...steps);
  const [line] = /java.io.IOException: Connection to 2 was disconnected [a-z ]+ read/.exec(await run('log 3'))!;
  expect(await run(`explain --line "${line}"`)).toContain('Why Broker 3 is cut off from broker 2.');
});

test('a slow follower is no cause where it leads, but the fix ends that fault too', async () => {
  const steps = ['fault slow-follower 3', 'broker kill 2', 'clock advance 15s'];
  const { run, data } = await cluster('', create('pay', `2:3 ${minimum}`), ...steps);
  const [{ causes, repairs }] = (await data('kafka-lab explain')).diagnoses;
  expect(causes).toMatchObject([{ kind: 'not-running', nodes: [2] }]);
  expect(repairs[0].commands).toContainEqual(['kafka-lab', 'fault', 'clear', '3']);
  await run('broker start 2', 'produce pay coffee --acks all');
  expect(await run('clock advance 6m', 'explain')).toContain('The fault slow-follower');
});

test.each([
  ['2.8-zk', true],
  ['3.9-zk', false],
])('a high watermark that waits for the next write is explained: %s', async (profile, waits) => {
  const steps = ['produce t a', 'fault slow-follower 3', 'produce t b --acks 1', 'clock advance 10m'];
  const { run } = await cluster(`--profile ${profile}`, create('t', '1:2:3'), ...steps);
  const note = 'Consumers cannot read 1 record of t-0 that the whole ISR has: the high watermark stands at offset 1.';
  for (const question of ['explain', 'explain t', 'explain t-0'])
    expect((await run(question)).includes(note), question).toBe(waits);
  const consume = `kafka-console-consumer ${server} --topic t --partition 0 --offset 0 --timeout-ms 2000`;
  expect(await run(consume)).toBe(waits ? 'a ' : 'a b ');
  expect(await run('produce t c --acks 1', 'explain t-0')).not.toContain('Consumers cannot read');
});

test('a crashed leader is in the way, and a cut link elsewhere is not', async () => {
  const { run, data } = await cluster('--brokers 4', create('orders', '1:2'), 'fault cut 3 4', 'broker kill 1');
  expect(await run('explain orders')).toContain('Why Broker 1 crashed at');
  const [{ causes }] = (await data('kafka-lab explain orders')).diagnoses;
  expect(causes).toMatchObject([{ kind: 'not-running', nodes: [1] }]);
});

test('a topic whose next leader has a wrong address has that risk', async () => {
  const { run, data } = await cluster(
    '',
    create('orders', '1:2:3,1:3:2'),
    'broker stop 2',
    'broker start 2 --broker-config advertised.listeners=PLAINTEXT://nowhere:9092',
    'settle',
  );
  const { risks } = await data('kafka-lab explain orders');
  expect(risks).toMatchObject([{ kind: 'unreachable-successor', partitions: ['orders-0'] }]);
  expect(await run('explain orders')).toContain(
    'After a stop of the leader, broker 2 leads orders-0, and writes fail.',
  );
});

test('a coming loss stands before an outage that lasts', async () => {
  const { data } = await cluster(
    '--brokers 4',
    create('orders', '1:2'),
    create('audit', `4:3 ${minimum}`),
    'fault slow-follower 2',
    'produce orders a b --acks 1',
    'broker stop 4',
    'fault pause 1',
  );
  expect((await data('kafka-lab explain')).diagnoses.map(({ subject }) => subject)).toEqual(['orders-0', 'audit-0']);
});

test('a forecast says that it leaves out a pending command', async () => {
  const { run } = await cluster('', create('orders', '2:3'), 'fault pause 2', 'fault resume 2 --after 2s');
  for (const name of ['', ' orders', ' orders-0'])
    expect(await run(`explain${name}`)).toContain('The next one is: kafka-lab fault resume 2 --after 2s');
});
