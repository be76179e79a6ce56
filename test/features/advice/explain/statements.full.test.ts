import { expect, test } from 'vitest';
import { terminalFolder } from './terminalFolder';

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const oneOffsetsPartition = '--broker-config offsets.topic.num.partitions=1';
const consume = (options: string) => `kafka-console-consumer ${servers} --topic t --timeout-ms 2000 ${options}`;
const elect = (topic = 't') =>
  `kafka-leader-election ${servers} --election-type unclean --topic ${topic} --partition 0`;
const move = `kafka-reassign-partitions ${servers} --reassignment-json-file plan.json --execute`;
const alter = (config: string) => `kafka-configs ${servers} --alter --topic t --add-config ${config}`;

/** A cluster with the topic t. A line that does not begin with "kafka-" is a command of kafka-lab. */
async function clusterWith(topicOptions: string, initOptions = '') {
  const folder = terminalFolder();
  const whole = (line: string) => (line.startsWith('kafka-') ? line : `kafka-lab ${line}`);
  /** Runs commands that must succeed, and returns the output of the last one in one line. */
  const run = async (...lines: string[]) => {
    let out = '';
    for (const line of lines) ({ out } = await folder.succeed(whole(line), { isTerminal: false }));
    return out.replace(/\s+/g, ' ');
  };
  await run(
    `init --seed 7 ${initOptions}`,
    `kafka-topics ${servers} --create --topic t --replica-assignment ${topicOptions}`,
  );
  return {
    run,
    data: (line: string) => folder.data(whole(line)),
    check: async (text: string) => (await folder.run(`kafka-lab assert "${text}"`)).out,
    onTerminal: async (line: string) => {
      const { out, err } = await folder.run(whole(line), { shownColumns: 80 });
      return (out + err).replace(/\s+/g, ' ');
    },
    plan: (topic: string, fields: object) =>
      folder.write('plan.json', JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, ...fields }] })),
  };
}

test('the fix that saves the record comes first, also before the session has expired', async () => {
  const { run, data } = await clusterWith('1:2:3 --config min.insync.replicas=2', '--profile 3.9-kraft');
  await run('produce t tea', 'broker stop 3 2', 'fault power-off 1');
  const [{ command, then, lost }] = (await data('explain t-0')).waysOut;
  expect(lost).toEqual([]);
  await run(...[command, ...then].map((words) => words.join(' ')), 'broker start 1');
  expect(await run(consume('--partition 0 --offset 0'))).toBe('tea ');
  expect(await run('explain ELIGIBLE_LEADERS_NOT_AVAILABLE')).toContain('another replica can have more');
});

test('an expired record may come from a small ISR', async () => {
  const { run } = await clusterWith('1');
  expect(await run('explain --line "Expiring 3 record(s) for mail-2:120004 ms has passed"')).toContain(
    'min.insync.replicas',
  );
});

test('a setting shows the values of the topics and of single brokers', async () => {
  const { run } = await clusterWith('1 --config retention.ms=600000', '--broker-config log.retention.hours=1');
  await run(`kafka-configs ${servers} --alter --broker 2 --add-config log.retention.ms=5000`);
  expect(await run('explain retention.ms')).toContain(
    "Here 3600000 (the brokers' value) Here 5000 on broker 2 Here retention.ms=600000 for topic t",
  );
});

test('checks do not count a commit that has failed', async () => {
  const { run, check } = await clusterWith('1', oneOffsetsPartition);
  await run('produce t a b c', consume('--group g --from-beginning --max-messages 1'));
  await run('fault slow-follower 1 2 3 --after 1s', consume('--group g'));
  expect(await check('group g lag 0')).toContain('lag of group g is 2');
  expect(await check('group g offset of t-0 3')).toContain('is 1');
});

test('no command reports a lag of 0 while a partition is offline', async () => {
  const { run, check } = await clusterWith('1');
  await run('produce t a b c', consume('--group g --from-beginning --max-messages 1'), 'broker stop 1');
  expect(await run('status')).toContain(' g Empty 0 unknown ');
  expect(await run('explain g')).toContain('lag unknown. t-0 has no leader');
  for (const text of ['group g lag 0', 't-0 log-end 0']) expect(await check(text)).toContain('are unknown');
  await run('broker stop 2 3');
  expect(await check('group g gone')).toContain('✗ group g has no coordinator');
});

test.each([
  ['commit', 'abort', 'lost', ''],
  ['abort', 'commit', 'committed', 'debit credit other '],
])('after the loss of a marker (%s), the next one (%s) decides', async (first, second, fate, values) => {
  const { run, data, check } = await clusterWith('1 --config flush.messages=2');
  await run(`produce t debit credit --transactional-id x --end ${first}`, 'fault power-off 1', 'broker start 1');
  expect((await data('ledger t')).records[0]).toMatchObject({ fate: 'waiting', transaction: 'open' });
  expect(await run('explain t')).toContain('stop at offset 0 of t-0. A transaction of x hangs');
  await run(`produce t other --transactional-id x --end ${second}`);
  expect(await run(consume('--partition 0 --offset 0 --isolation-level read_committed'))).toBe(values);
  expect((await data('ledger t')).records[0].fate).toBe(fate);
  expect((await data('status')).lostRecords).toBe(fate === 'lost' ? 2 : 0);
  expect((await check('no record lost')).includes('power failure of broker 1')).toBe(fate === 'lost');
  await run(`kafka-topics ${servers} --delete --topic t`);
  expect((await check('no record lost')).includes('power failure of broker 1')).toBe(fate === 'lost');
  expect((await run('ledger')).includes('2 lost')).toBe(fate === 'lost');
});

test('a loss names the power failure and the unclean election after it', async () => {
  const { run, check } = await clusterWith('1:2', '--profile 3.9-kraft');
  await run('produce t tea', 'fault power-off 2', 'settle', 'broker stop 1', 'broker start 2', elect());
  for (const text of [await run('ledger t'), await run('explain t'), await check('no record lost')])
    expect(text).toMatch(/power failure of broker 2.*unclean election of broker 2/s);
});

test('a move that ZooKeeper has forgotten gets its reason and a fix', async () => {
  const { run, plan, data } = await clusterWith('3', '--profile 3.9-zk');
  plan('t', { replicas: [2] });
  await run('broker stop 3', move, elect(), 'clock advance 10m');
  const line = 'Reassignment of partition t-0 is still in progress.';
  expect(await run(`explain --line "${line}"`)).toContain('The controller does not look at the reassignment again');
  expect((await data('explain t-0')).reassignment.recovery).toEqual({
    endsAtMs: null,
    repair: [['zookeeper-shell', 'localhost:2181', 'delete', '/controller']],
  });
});

test('the groups that lose their offsets are named before and after the election', async () => {
  const { run, plan } = await clusterWith('1:2', oneOffsetsPartition);
  await run(`kafka-topics ${servers} --create --topic __consumer_offsets --replica-assignment 3`);
  await run('produce t a b c', consume('--group worker --from-beginning --max-messages 3'));
  expect(await run('ledger __consumer_offsets')).toContain('worker t-0=3');
  plan('__consumer_offsets', { replicas: [2] });
  const before = await run('broker stop 3', move, 'explain __consumer_offsets-0');
  expect(before).toContain('These groups lose commits or their state: worker.');
  expect(before).not.toContain('\\x00');
  expect(await run(elect('__consumer_offsets'), 'explain worker')).toContain(
    'Group worker has lost its commit of offset 3 in t-0: unclean election of broker 2',
  );
});

test('retention is explained by the open segment and by the next check', async () => {
  const { run } = await clusterWith('1 --config retention.bytes=10');
  expect(await run('produce t a', 'explain t-0')).toMatch(/exceeds retention\.bytes=10\. .* in the open segment/);
  expect(await run(alter('retention.ms=1000'), 'clock advance 2s', 'explain t')).toContain(
    'deletes the oldest segment at 2026-01-01 00:00:20,000 UTC (log.retention.check.interval.ms=300000)',
  );
  expect(await run('clock advance 30s', 'explain t')).toMatch(/before offset 1 were deleted, .*\(retention\.ms=1000\)/);
});

test('a timestamp from 1970 explains why new records are gone', async () => {
  const { run } = await clusterWith('1');
  await run(`kafka-verifiable-producer ${servers} --topic t --max-messages 1 --message-create-time 1000`);
  expect(await run('explain t')).toContain("producer's timestamp, here 1970-01-01");
  expect(await run('clock advance 1m', 'explain t')).toMatch(/were deleted.*timestamp, here 1970-01-01/);
});

test('a power failure counts for a dead broker and for a controller', async () => {
  const { run, check } = await clusterWith('1');
  await run('produce t a', 'broker kill 1', 'fault power-off 1 101');
  for (const id of [1, 101]) expect(await check(`happened power failure of ${id}`)).toBe('');
});

test('a record that a producer wrote with a new epoch is not refused', async () => {
  const { run, check } = await clusterWith('1');
  await run('fault power-off 1 --after 35s', 'broker start 1 --after 36s');
  await run(`kafka-producer-perf-test ${servers} --topic t --num-records 50 --throughput 1 --payload-monotonic`);
  expect(await check('records t refused 0')).toBe('');
});

test('a power failure cannot remove deleted records, and a new topic has none of the old settings', async () => {
  const { run, plan } = await clusterWith('1 --config flush.messages=1');
  await run(
    `kafka-topics ${servers} --delete --topic t`,
    `kafka-topics ${servers} --create --topic t --replica-assignment 1`,
  );
  expect(await run('produce t a b c', 'explain t-0 --all')).toContain('would remove 3 records');
  plan('t', { offset: -1 });
  expect(await run(`kafka-delete-records ${servers} --offset-json-file plan.json`, 'explain t-0 --all')).not.toContain(
    'would remove',
  );
});

test('a stop that was repaired is no reason for a small ISR', async () => {
  const { run, check, data } = await clusterWith('1:2 --config min.insync.replicas=2');
  await run('broker stop 2', 'fault cut 2 1', 'broker start 2 --no-wait', 'clock advance 20s');
  expect(await check('t-0 isr 1,2')).toContain('broker 2 cannot reach the leader');
  expect((await data('explain t-0')).writes.recovery.repair).toEqual([['kafka-lab', 'fault', 'clear', '2']]);
});

test('an expired session is no reason once the broker has a new one', async () => {
  const { run, check } = await clusterWith('1:2');
  await run('produce t a', 'fault slow-follower 2', 'fault power-off 2', 'broker start 2');
  expect(await check('t-0 isr 1,2')).toContain('slow-follower keeps broker 2 from fetching');
});

test('a topic that is marked for deletion accepts no writes', async () => {
  const { run } = await clusterWith('1:2', '--profile 3.9-zk');
  await run('broker stop 2', `kafka-topics ${servers} --delete --topic t`);
  for (const name of ['t', 't-0']) expect(await run(`explain ${name}`)).toContain('marked for deletion');
});

test('problems are named by their effects', async () => {
  const { run, onTerminal } = await clusterWith('1', oneOffsetsPartition);
  await run('produce t a --transactional-id x', consume('--group g --from-beginning'));
  await run('controller stop 101 102', 'broker kill 2 3');
  const effects =
    /no majority: it needs 2 of 3 voters, but node 101 is not running, node 102 .* wait: g\. Transactions cannot start/;
  expect(await onTerminal('status')).toMatch(effects);
  const page = await run('explain');
  expect(page).toMatch(/^t-0 is healthy, but group g cannot join or commit\. No controller /);
  expect(page).toMatch(/ no majority.* own topics: writes fail or wait in 51 /);
  expect(await run('explain --all')).toMatch(/The groups in \S+ cannot join .*__transaction_state-/);
  expect(await run('status')).toMatch(effects);
});

test('a topic shows its settings, its problems and a rack that its replicas share', async () => {
  const { run, onTerminal } = await clusterWith(
    '1:2,1:3 --config min.insync.replicas=2',
    '--broker-config broker.rack=a',
  );
  await run('broker stop 3', 'broker start 3 --broker-config broker.rack=b');
  expect(await onTerminal('status')).toContain('Risk: Replicas of t-0 share a rack');
  const page = await run('broker stop 2', 'explain t --all');
  expect(page).toContain('Topic t: 2 partitions, replication factor 2 Its own settings: min.insync.replicas=2');
  expect(page).toMatch(/^t-0 refuses writes with acks=all.* Broker 2 has been stopped since/);
  expect(page).toMatch(/Risk: Replicas of t-0 share a rack.*needs every replica.*Broker 3 in rack b leads 0/);
});

test('a topic that shares its name with a term is explained too', async () => {
  const { run } = await clusterWith('1');
  await run(`kafka-topics ${servers} --create --topic leader --replica-assignment 1`);
  expect(await run('explain leader')).toMatch(/^Leader .* Topic leader: 1 partition/);
  expect(await run('explain topic leader')).toMatch(/^leader-0 is healthy/);
});

test('the ledger says why acks=1 lost nothing, and its advice shows a loss', async () => {
  const { run, onTerminal } = await clusterWith('1:2:3');
  await run('produce t a --acks 1');
  expect(await onTerminal('ledger')).not.toContain('lost nothing');
  await run('broker kill 1', 'settle');
  expect(await run('ledger')).not.toContain('lost nothing');
  const advice = /the ISR had kept up when broker 1 died\. .*: (.*) $/.exec(await onTerminal('ledger'))![1]!;
  await run(advice, 'produce t b --acks 1', 'broker kill 2', 'settle');
  expect(await onTerminal('ledger')).toMatch(/1 lost: clean election of broker 3(?!.*lost nothing)/);
});

test('a loss by a move names no power failure of a replica that the move drops', async () => {
  const { run, plan } = await clusterWith('2:3:4', '--profile 4.1-kraft --brokers 4');
  plan('t', { replicas: [3] });
  await run('produce t tea', 'fault power-off 3', 'fault power-off 4', move);
  const ledger = await run('ledger t --format json');
  expect(ledger).toContain('power failure of broker 3');
  expect(ledger).not.toContain('power failure of broker 4');
});

test('a loss by a move names a power failure that also hit the replica that stays', async () => {
  const { run, plan } = await clusterWith('2:3:4', '--profile 4.1-kraft --brokers 4');
  plan('t', { replicas: [3] });
  await run('produce t tea', 'fault power-off 3 4', move);
  expect(await run('ledger t --format json')).toContain('power failure of brokers 3, 4');
});

test('an open transaction is the reason why closed segments are not compacted', async () => {
  const { run, data } = await clusterWith('1 --config cleanup.policy=compact --config segment.ms=1000');
  await run('produce t a --key k --transactional-id x --end none', 'clock advance 2s', 'produce t b --key k');
  const page = await run('explain t');
  expect(page).toContain('The cleaner stops at the last stable offset, 0.');
  expect(page).not.toContain('min.cleanable.dirty.ratio');
  expect((await data('explain t')).records[0].compaction).toEqual({
    cleanedOffset: 0,
    openOffset: 1,
    cleansAtMs: null,
  });
});

test("a topic's own value is shown if it hides the value of one broker", async () => {
  const { run } = await clusterWith('2 --config retention.ms=604800000');
  expect(await run('explain retention.ms')).not.toContain('for topic t');
  await run(`kafka-configs ${servers} --alter --broker 2 --add-config log.retention.ms=5000`);
  expect(await run('explain retention.ms')).toContain('5000 on broker 2 Here retention.ms=604800000 for topic t');
});

test('a cluster that is too big for trials does not claim that a waiting write times out', async () => {
  const { run } = await clusterWith('1:2');
  await run(`kafka-topics ${servers} --create --topic big --partitions 5000 --replication-factor 1`);
  const text = await run('fault slow-follower 2', 'controller kill 101', 'explain t-0 --all');
  expect(text).toContain('These writes may time out.');
});

test('a loss names no lost disk of a replica that an earlier move has dropped', async () => {
  const { run, plan } = await clusterWith('2:3', '--profile 3.9-zk');
  plan('t', { replicas: [2] });
  await run('produce t tea', 'broker stop 3', 'fault lose-disk 3', move, 'fault power-off 2');
  const ledger = await run('ledger t --format json');
  expect(ledger).toContain('power failure of broker 2');
  expect(ledger).not.toContain('disk of broker 3');
});

test('the dirty ratio is no reason while a segment below the start of the log still counts as clean', async () => {
  const { run, plan, data } = await clusterWith('1 --config cleanup.policy=compact,delete --config segment.ms=1000');
  plan('t', { offset: 3 });
  await run('produce t a b c --key k', 'clock advance 2s', 'produce t d --key k', 'clock advance 2s');
  await run('produce t e --key k', `kafka-delete-records ${servers} --offset-json-file plan.json`);
  expect(await run(alter('cleanup.policy=compact'), 'explain t')).toContain('the cleaner (log.cleaner.backoff.ms=');
  expect((await data('explain t')).records[0].compaction).toEqual({ cleanedOffset: 3, openOffset: 4 });
});
