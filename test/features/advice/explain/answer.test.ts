import { expect, onTestFinished, test, vi } from 'vitest';
import { displayWidth } from '../../../../src/base/text/columns';
import { currentHost } from '../../../../src/host/host';
import { terminalFolder } from './terminalFolder';

const server = '--bootstrap-server localhost:9092';
const create = (name: string, replicas: string) =>
  `kafka-topics ${server} --create --topic ${name} --replica-assignment ${replicas}`;

/** `show` has a terminal of 80 × 24. A line that does not begin with "kafka-" is a command of kafka-lab. */
async function clusterAfter(init: string, ...lines: string[]) {
  const folder = terminalFolder();
  const rows = vi.spyOn(currentHost().terminal, 'rows', 'get').mockReturnValue(24);
  onTestFinished(() => rows.mockRestore());
  const whole = (line: string) => (line.startsWith('kafka-') ? line : `kafka-lab ${line}`);
  const run = async (...steps: string[]) => {
    let out = '';
    for (const step of steps) ({ out } = await folder.succeed(whole(step), { isTerminal: false }));
    return out;
  };
  const show = async (line: string, language = 'en') => {
    const variables = { NO_COLOR: '1', KAFKA_LAB_REPORT: '' };
    const { out, err } = await folder.succeed(whole(line), {
      showsOutput: true,
      shownColumns: 80,
      variables,
      language,
    });
    return out + err;
  };
  await run(`init --seed 7 --clock manual --quiet ${init}`.trim(), ...lines);
  return { run, show, data: folder.data, fail: (line: string) => folder.run(whole(line), { isTerminal: false }) };
}

function expectOneScreen(text: string): void {
  const rows = text.trimEnd().split('\n');
  expect(rows.length, text).toBeLessThanOrEqual(22);
  expect(Math.max(...rows.map(displayWidth)), text).toBeLessThanOrEqual(80);
}

const outage = [create('pay', '1:2:3'), 'broker stop 2 3', 'produce pay paid', 'broker stop 1', 'broker start 2'];

test('the cluster, a topic and a partition get one answer, which fits a screen in both languages', async () => {
  const { show } = await clusterAfter('--profile 2.8-zk', ...outage);
  const answer = `pay-0 has no leader, so its producers and consumers wait.

    broker 1  in sync, stopped  [paid]
    broker 2  out of sync
    broker 3  stopped

Why
    Broker 1 has been stopped since 00:00:00.
    Broker 2 runs, but is not in sync, and unclean elections are off.

Fix without a loss: broker 1 leads
    $ kafka-lab broker start 1
    Then: pay-0 is under-replicated. Also, consumer groups cannot read.

Fix that loses "paid": broker 2 leads
    $ kafka-leader-election --bootstrap-server localhost:9093 \\
      --election-type UNCLEAN --topic pay --partition 0
    Then: pay-0 is under-replicated. Also, consumer groups cannot read. Lost:
      1 record.

`;
  for (const question of ['explain', 'explain pay', 'explain pay-0']) {
    const text = await show(question);
    expect(text.slice(0, answer.length)).toBe(answer);
    expect(text.slice(answer.length)).toMatch(new RegExp(`^[^\n]*: kafka-lab ${question} --all\n$`));
    expectOneScreen(await show(question, 'ko'));
  }
});

test('a crashed leader and a stopped ZooKeeper are both in the way, in that order', async () => {
  const steps = [create('orders', '2:3:1'), 'zookeeper stop', 'broker kill 2', 'clock advance 40s'];
  const { show } = await clusterAfter('--profile 2.8-zk', ...steps);
  expect(await show('explain')).toMatch(
    /^orders-0 .*Why\n +Broker 2 crashed at 00:00:00.\n +ZooKeeper is down.*broker 3 leads after 18.0 s/s,
  );
});

test("a write that the leader has refused is not blamed on the clients' link", async () => {
  const steps = [`${create('t', '1:2')} --config min.insync.replicas=2`, 'broker stop 2', 'fault cut 1 clients'];
  const { data } = await clusterAfter('', ...steps);
  const kindsFor = async (question: string) =>
    (await data(`kafka-lab explain ${question}`)).diagnoses[0].causes.map(({ kind }) => kind);
  expect(await kindsFor('--line "NotEnoughReplicasException for partition t-0"')).toEqual(['not-running']);
  expect(await kindsFor('t-0')).toEqual(['cut', 'not-running']);
});

test('a fix that stops a broker names the partition that is offline meanwhile', async () => {
  const { show } = await clusterAfter(
    '--profile 2.8-zk --broker-config log.dirs=/a{id},/b{id}',
    `${create('orders', '1:2')} --config min.insync.replicas=2`,
    create('stock', '2'),
    'fault lose-disk 2 --dir /a2',
  );
  expect(await show('explain orders-0 --all')).toMatch(
    /broker stop 2.*Meanwhile: no leader in 1 partition \(stock-0\)/s,
  );
});

test('a full screen keeps the loss that the start of a broker would cause', async () => {
  const { show } = await clusterAfter(
    '--profile 2.8-zk',
    ...[create('pay', '1:2:3'), create('mail', '2:3'), 'produce pay a b', 'broker stop 2 3', 'produce pay c'],
    ...['broker kill 1', 'fault lose-disk 1', 'broker start 2', 'clock advance 30s'],
  );
  const text = await show('explain');
  expectOneScreen(text);
  expect(text).toContain('Fix that loses "a", "b": broker 1 leads\n    $ kafka-lab broker start 1');
  expect(text).toMatch(/^.* Lost:\s+1 record\./);
});

test('a page counts the records at risk and names three, and JSON lists them all', async () => {
  const load = `kafka-producer-perf-test ${server} --topic t --num-records 3000 --record-size 5 --throughput -1`;
  const { show, data } = await clusterAfter(
    '',
    create('t', '1:2'),
    'broker stop 2',
    load,
    'broker stop 1',
    'broker start 2',
  );
  expect(await show('explain')).toMatch(/Fix that loses 3000 records.*\(offset 2\),\s+and\s+2997\s+more/s);
  const { lost, lostCount, acknowledgedCount } = (await data('kafka-lab explain t-0')).waysOut.at(-1);
  expect([lost.length, lostCount, acknowledgedCount]).toEqual([3000, 3000, 3000]);
});

test('status and explain say of a leader that no client reaches that it does not answer', async () => {
  const { run } = await clusterAfter('', create('orders', '1:2:3,1:3:2,2:1:3'), 'fault cut 1 clients');
  expect(await run('status --problems')).toMatch(
    /^orders-0 .* leader 1 does not answer\norders-1 .* not answer\n(?!orders)/m,
  );
  expect(await run('explain')).toMatch(/^orders-0 and orders-1 do not answer.*leader, cut off from the clients/s);
});

test('a timeout in looking up offsets leads to the partition without a leader', async () => {
  const { run } = await clusterAfter('', create('visits', '1,2,3'), 'broker stop 2');
  expect(await run('explain --line "Failed to get offsets by times in 30000ms"')).toContain('visits-1 has no leader');
});

test('a recipe moves to a new cluster if this one has a trouble', async () => {
  const { run } = await clusterAfter('');
  expect(await run('explain min.insync.replicas')).not.toContain('kafka-lab init');
  expect(await run('broker stop 1', 'explain min.insync.replicas')).toMatch(/cd kafka-example\n +\$ kafka-lab init/);
});

test("status counts Kafka's own topics apart, leaves out the controller's requests, and aligns any name", async () => {
  const read = (group: string) =>
    `kafka-console-consumer ${server} --topic t --group ${group} --from-beginning --max-messages 1`;
  const steps = [
    create('t', '1:2:3,2:3:1,3:1:2'),
    'produce t a',
    read('plain'),
    read('red\u001b[31m'),
    'broker restart 3',
  ];
  const text = await (await clusterAfter('--profile 2.8-zk', ...steps)).run('status');
  expect(text).toMatch(/^2 +localhost:9093 +running +alive +1 \(\+\d+\) +3 \(\+50\)$/m);
  expect(text).not.toContain('UpdateMetadata');
  expect(text).toMatch(/^plain {8}Empty.*\nred\\x1b\[31m {2}Empty/m);
});

test('the ledger names the election that has lost the records of a lost disk', async () => {
  const steps = [create('pay', '1:2:3'), 'produce pay a', 'broker stop 2 3', 'broker kill 1', 'fault lose-disk 1'];
  const { run } = await clusterAfter(
    '--profile 2.8-zk',
    ...steps,
    'broker start 2',
    'clock advance 30s',
    'broker start 1',
  );
  expect(await run('ledger pay')).toContain('disk of broker 1 lost, and then clean election of broker 1');
});

test('the report names the partition whose writes wait', async () => {
  const steps = [create('orders', '1:2:3'), create('pay', '3:2'), 'fault slow-follower 3', 'produce orders a --acks 1'];
  const { show } = await clusterAfter('', ...steps);
  expect(await show('produce pay tea')).toContain('Writes with acks=all wait for broker 3 in orders-0.');
});

test('a write with --no-wait is acknowledged by the step that moves the high watermark', async () => {
  const { run, show } = await clusterAfter('', create('t', '1:2:3'), 'replication stepwise', 'produce t a b --no-wait');
  await run('clock step', 'clock step', 'clock step');
  expect(await run('ledger t --summary')).toContain('2 records written, 0 acknowledged');
  expect((await show('clock step')).match(/the producer gets its acknowledgement for offset 0/g)).toHaveLength(1);
  expect(await run('verify', 'ledger t --summary')).toContain('2 records written, 2 acknowledged');
});

test('a write with --no-wait gets no acknowledgement after its leader has crashed, and needs a leader', async () => {
  const steps = [create('t', '1:2:3'), 'replication stepwise', 'produce t a --no-wait'];
  const { run, show, fail } = await clusterAfter('', ...steps);
  expect(await show('broker kill 1')).toContain('the producer gets no acknowledgement for offset 0');
  expect(await fail('produce t b --no-wait')).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining('No leader of t-0'),
  });
  expect(await run('replication settled', 'settle', 'ledger t --summary')).toContain(
    '1 record written, 0 acknowledged',
  );
});

test('a long plan comes from a command, and ends the problem', async () => {
  const settings = '--broker-config min.insync.replicas=2 --broker-config default.replication.factor=1';
  const { run, data, fail } = await clusterAfter(`--profile 2.8-zk ${settings}`, create('t', '1,2,3,1,2,3'));
  expect(await run('explain --all')).toMatch(/\$ kafka-lab explain --plan more-replicas t-0 > plan.json\n/);
  const [{ repairs }] = (await data('kafka-lab explain')).diagnoses;
  expect(await run('explain --plan more-replicas t-0')).toBe(`${repairs.find(({ plan }) => plan).plan}\n`);
  expect((await fail('explain --plan replace-replicas t-0')).err).toContain('t-0 has no such fix now');
  expect((await fail('explain --plan more-replicas')).err).toContain('--plan needs a partition');
});

test('the first line says that the topic for offsets would start below its minimum ISR', async () => {
  const { show } = await clusterAfter('--broker-config min.insync.replicas=2', create('t', '1'), 'broker stop 3');
  expect(await show('status')).toMatch(/^t-0 is healthy, but the cluster lacks broker 3\./);
  await show('broker stop 2');
  expect(await show('status')).toMatch(/^t-0 is healthy, but a first consumer group may be unable to read\./);
});

test('a fix has only the steps that its problem needs', async () => {
  const topic = `${create('pay', '1:2:3,2:3:1,3:1:2')} --config min.insync.replicas=2`;
  const steps = [topic, 'fault fill-disk 3', 'clock advance 60s', 'zookeeper stop', 'fault pause 2'];
  const { show } = await clusterAfter('--profile 3.9-zk', ...steps);
  expect((await show('explain')).match(/\$ .*/g)).toEqual(['$ kafka-lab fault resume 2']);
});

test("the user's topic comes before Kafka's own, which get one line", async () => {
  const read = `kafka-console-consumer ${server} --topic t --from-beginning --max-messages 1`;
  const steps = [create('t', '1:2:3'), 'produce t a', read, 'fault slow-follower 3', 'produce t b', 'clock advance 1m'];
  const text = await (await clusterAfter('', ...steps)).show('explain');
  expect(text).toMatch(
    /^t-0 is under-replicated\. Also, .*\n {4}Kafka's own topics: writes fail or wait in \d+ partitions/s,
  );
  expect(text).not.toContain('__consumer_offsets');
});

test('JSON lists the partitions by topic and number', async () => {
  const { data } = await clusterAfter('', create('a', '1,2'), create('b', '2,1'), 'broker stop 2');
  const { partitions } = await data('kafka-lab status');
  expect(partitions.map(({ topic, partition }) => `${topic}-${partition}`)).toEqual(['a-0', 'a-1', 'b-0', 'b-1']);
});
