import { afterEach, beforeEach, expect, test } from 'vitest';
import { ReplayShell } from './replayShell';

let shell: ReplayShell;
beforeEach(() => {
  shell = new ReplayShell();
});
afterEach(() => shell.remove());

const server = '--bootstrap-server localhost:9092';
const init = 'kafka-lab init --force --seed 7 --clock manual';
const create = (topic: string, replicas: string) =>
  `kafka-topics ${server} --create --topic ${topic} --replica-assignment ${replicas}`;

/** Runs commands that must succeed, and returns the output of the last one. */
async function run(...commands: readonly string[]): Promise<string> {
  let stdout = '';
  for (const command of commands) {
    const printed = await shell.print(command);
    expect(printed.exitCode, `${command}\n${printed.stdout}${printed.stderr}`).toBe(0);
    stdout = printed.stdout;
  }
  return stdout;
}

test('in 4.3, the next commit also commits the records of an abort that found no leader', async () => {
  const listed = await run(
    `${init} --profile 4.3-kraft --broker-config transaction.state.log.num.partitions=1`,
    create('__transaction_state', '1:2'),
    create('lone', '3'),
    'kafka-lab produce lone aborted --transactional-id pay --end none',
    'kafka-lab broker stop 3',
    'kafka-lab clock advance 75s',
    `kafka-transactions ${server} list`,
  );
  expect(listed).toContain('CompleteAbort');
  const read = await run(
    'kafka-lab broker start 3',
    'kafka-lab produce lone committed --transactional-id pay',
    `kafka-console-consumer ${server} --topic lone --from-beginning --isolation-level read_committed --timeout-ms 9000`,
  );
  expect(read).toBe('aborted\ncommitted\n');
});

const reassign = `kafka-reassign-partitions ${server} --reassignment-json-file plan.json`;
const slowReassignment = [
  `${init} --profile 2.8-zk --broker-config replica.fetch.max.bytes=20000`,
  create('t', '2'),
  `kafka-configs ${server} --alter --broker 3 --add-config follower.replication.throttled.rate=100`,
  `kafka-configs ${server} --alter --topic t --add-config follower.replication.throttled.replicas=0:3`,
  'kafka-producer-perf-test --topic t --num-records 200 --record-size 1000 --throughput -1 ' +
    '--producer-props bootstrap.servers=localhost:9092',
  `echo '{"partitions":[{"topic":"t","partition":0,"replicas":[1,3]}]}' > plan.json`,
  `${reassign} --execute`,
  'kafka-lab clock advance 15s',
];

test('with ZooKeeper, a topic is deleted during its reassignment', async () => {
  expect(await run(...slowReassignment, `${reassign} --verify`)).toContain('still in progress');
  await run(`kafka-topics ${server} --delete --topic t`, create('t', '1'), 'kafka-lab log 1', 'kafka-lab verify');
});

test('explain offers no election that fails after a cancelled reassignment', async () => {
  const describe = `kafka-topics ${server} --describe`;
  const described = await run(
    ...slowReassignment,
    'kafka-lab broker stop 2',
    `${reassign} --cancel --preserve-throttles`,
    'kafka-lab broker start 2',
    describe,
  );
  expect(described).toContain('Leader: none\tReplicas: 2\tIsr: 1');
  const explained = await run('kafka-lab verify', 'kafka-lab explain t-0');
  expect(explained).toContain('A cancelled reassignment has removed the replica of broker 1 from the list.');
  expect(explained).not.toContain('kafka-leader-election');
  await run(`${describe} > saved.txt`, `${init} --like saved.txt`, 'kafka-lab verify');
});

test('a broker reports its log directories without the last slash, and accepts them so', async () => {
  const dirs = await run(
    `${init} --broker-config 'log.dirs=/a/{id}/,/b/{id}/'`,
    create('t', '1'),
    `echo '{"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/b/1"]}]}' > plan.json`,
    `${reassign} --execute`,
    `kafka-log-dirs ${server} --describe --broker-list 1`,
  );
  expect(dirs).toMatch(/"t-0"[^\]]*\][^\]]*"logDir":"\/b\/1"/);
  const log = await run('kafka-lab fault lose-disk 1 --dir /b/1', 'kafka-lab log 1');
  expect(log).toContain('/a/1/t-0');
  expect(log).toContain('Stopping serving replicas in dir /b/1 ');
});
