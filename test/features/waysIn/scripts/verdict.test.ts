import { describe, expect, test } from 'vitest';
import { createPay, Project, resultOf, server } from './project';

const failing = "kafka-lab assert 'broker 1 stopped'";
const stop = 'kafka-lab broker stop 1';
const topics = `kafka-topics ${server}`;
const consumer = `kafka-console-consumer ${server} --topic pay --from-beginning`;
const producer = `kafka-console-producer ${server} --topic pay`;
const groups = `kafka-consumer-groups ${server}`;

test('an assert with --condition is silent, and only answers', async () => {
  const project = new Project({
    'a.sh': `${failing} --condition; echo $?; ${stop}; ${failing} --condition; echo $?`,
  });
  expect(await project.outputOf('a.sh')).toBe('1\n0\n');
});

describe('a command that cannot run fails also after if, and names the way on:', () => {
  test.each([
    ['kafka-topcs --list', 'Did you mean kafka-topics?'],
    ['perl -v', '--shell'],
    ['/opt/tool/run', '--shell'],
    ['sort --random-source=x /dev/null', '--shell'],
    ['true 3<> file', '--shell'],
    ['kafka-lab serve', '--shell'],
    ['kafka-lab init --force --like localhost:9092', '--shell'],
    ['ssh kafka1 true', 'ssh() {'],
    ['docker exec broker true', 'kafka-lab init --compose'],
    ['kafka-lab brokr kill 1', 'Did you mean'],
    ["! kafka-lab assert 'broker 1 runing'", 'runing'],
    ['kafka-lab import none.klab', 'none.klab'],
    ['kafka-topics --zookeeper localhost:2181 --list 2> /dev/null', '--profile 2.8-zk'],
    ['! kafka-topics --zookeeper localhost:2181 --list | grep -q pay', '--profile 2.8-zk'],
    [`kafka-metadata-quorum ${server} descibe`, 'descibe'],
    ['kafka-run-class kafka.tools.GetOffsetShell', '--profile 2.8-zk'],
    ['kafka-preferred-replica-election', '--profile 2.8-zk'],
    [`${consumer} --formatter no.Such`, 'no.Such'],
    ['connect-standalone x', 'not simulated'],
    ['kafka-topics --bootstrap-server node-a:9092,10.0.0.1:9092 --list', '--host-name node-a 10.0.0.1'],
    ['zookeeper-shell localhost:2181 ls /', '--profile 3.9-zk'],
    ['kafka-lab init --profile 2.8-zk; zookeeper-shell zk1:2181 ls /', '--host-name zk1'],
    ['while ! kafka-topics --bootstrap-server kafka:29092 --list; do sleep 1; done', 'kafka:2{port}'],
    ['nc -z kafka1 9092', '--host-name kafka1'],
    [`${groups} --list --command-config /etc/client.properties`, 'absolute path'],
    ['kafka-server-start -daemon none.properties', 'none.properties'],
    ['./none.sh', 'none.sh'],
    ["eval 'if then'", 'syntax error'],
  ])('%s', async (line, text) => {
    const { reason, failure } = await resultOf(`if ${line}; then :; fi`);
    expect([reason, failure!.line]).toEqual(['a command cannot run', 2]);
    expect(`${failure!.error} ${failure!.hint}`).toContain(text);
  });

  test("! before one of Kafka's tools expects it", async () => {
    const lines = `! kafka-topics --zookeeper localhost:2181 --list\n! echo a | ${producer} --broker-list x`;
    expect(await resultOf(lines)).toMatchObject({ reason: null, notes: [expect.stringContaining('a.sh:2')] });
  });

  test('a program that the script only asks for gets a note', async () => {
    const result = await resultOf('command -v kcat || which perl || command -v kafka-topics');
    expect(result).toMatchObject({ passed: true, notes: [expect.stringContaining('kcat, perl, which')] });
  });
});

describe('a tool', () => {
  const starve = `kafka-configs ${server} --alter --topic pay --add-config min.insync.replicas=3; ${stop}`;
  const load = `${server} --topic pay --num-records 1 --record-size 1 --throughput -1`;
  const offsets = JSON.stringify({ partitions: [{ topic: 'pay', partition: 0, offset: 9 }] });

  test.each([
    [createPay, 'kafka-topics: TopicExistsException'],
    [`${topics} --create`, 'kafka-topics: InvalidArguments'],
    [`${topics} --create --topic $EMPTY --partitions 3`, 'kafka-topics: MissingValue'],
    [
      `kafka-lab init --broker-config auto.create.topics.enable=false; ${consumer} --timeout-ms 9000`,
      'kafka-console-consumer: UnknownTopicOrPartitionException',
    ],
    [
      `kafka-lab init --brokers 2 --broker-config offsets.topic.replication.factor=3; timeout 20 ${consumer}`,
      'kafka-console-consumer: CoordinatorNotAvailableException',
    ],
    [
      `kafka-console-consumer ${server} --topic pay --partition 7 --timeout-ms 9000`,
      'kafka-console-consumer: UnknownTopicOrPartitionException',
    ],
    ...['--partition 0', '--group g'].map((option) => [
      `${topics} --create --topic one --replica-assignment 1; ${stop}
      kafka-console-consumer ${server} --topic one ${option} --timeout-ms 9000`,
      'kafka-console-consumer: LeaderNotAvailableException',
    ]),
    [`${groups} --group g --all-topics --reset-offsets --to-earliest --execute`, 'kafka-consumer-groups: NothingReset'],
    [`kafka-configs ${server} --describe --topic none`, 'kafka-configs: EntityNotFound'],
    [`kafka-lab broker kill 1; kafka-broker-api-versions ${server}`, 'kafka-broker-api-versions: DisconnectException'],
    ['kafka-topics', 'kafka-topics: InvalidArguments'],
    [`${starve}; echo a | ${producer}`, 'kafka-console-producer: NotEnoughReplicasException'],
    [`${starve}; kafka-producer-perf-test ${load}`, 'kafka-producer-perf-test: TimeoutException'],
    [
      `${starve}; kafka-verifiable-producer ${server} --topic pay --max-messages 1`,
      'kafka-verifiable-producer: NotEnoughReplicasException',
    ],
    [`kafka-lab broker kill 1; echo a | timeout -s KILL 3 ${producer}`, 'kafka-console-producer: RecordsNotDelivered'],
    [`if ${groups} --describe --group none; then :; fi`, 'kafka-consumer-groups: GroupIdNotFoundException'],
    [`${groups} --delete --group none`, 'kafka-consumer-groups: GroupNotDeleted'],
    [
      `${consumer} --group g & sleep 9; ${groups} --group g --topic pay --reset-offsets --to-earliest --execute`,
      'kafka-consumer-groups: GroupIsActive',
    ],
    [
      `echo '${offsets}' > o.json; kafka-delete-records ${server} --offset-json-file o.json`,
      'kafka-delete-records: OffsetOutOfRangeException',
    ],
    [`kafka-consumer-perf-test ${server} --topic pay --num-records 5`, 'kafka-consumer-perf-test: TooFewRecords'],
    [
      'timeout 5 kafka-console-consumer --bootstrap-server localhost:9 --topic pay',
      'kafka-console-consumer: NoConnection',
    ],
    [`kafka-lab fault pause 1; timeout 1 kafka-get-offsets ${server} --topic pay`, 'kafka-get-offsets: Interrupted'],
    ['kafka-lab broker config 1 > s; kafka-server-start -daemon s', 'kafka-server-start: StartFailed'],
    [
      "kafka-lab init --profile 2.8-zk; printf 'ls /none\\nls /\\n' | zookeeper-shell localhost:2181",
      'zookeeper-shell: CommandFailed',
    ],
    ['kafka-lab broker stop 9', 'kafka-lab broker: Refused'],
  ])('has an error, whatever its exit code: %s', async (line, name) => {
    expect(await resultOf(line)).toMatchObject({ passed: false, errors: [{ name, expected: false }] });
  });

  test.each([
    `${createPay} || true`,
    `if ${createPay} 2>&1 | grep -q 'already exists'; then :; fi`,
    'kafka-topics --help; kafka-topics --version',
    `kafka-lab broker stop 2; ${topics},localhost:9092,nowhere:9092 --describe`,
    `kafka-lab broker kill 1; echo a | ${producer}`,
    `${consumer} --timeout-ms 5000`,
    `timeout 1 ${consumer}`,
    `yes | timeout 2 kafka-verifiable-consumer ${server} --topic pay --group-id g`,
    `while sleep 1; do echo a; done | ${producer} & sleep 5.5; kill $!`,
  ])('has done its job: %s', async (line) => {
    expect(await resultOf(line)).toMatchObject({ reason: null, errors: [] });
  });
});

describe('in a container,', () => {
  const compose = 'services:\n  k:\n    image: apache/kafka:4.1.0\n    container_name: k\n    ports: ["9092:9092"]\n';
  const list = '/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092';

  test.each([
    [`docker exec k ${list} --list`, null],
    [`docker exec k ${list} --describe --topic none || true`, null],
    [`docker exec k bash -c '${list} --describe --topic none; true'`, 'kafka-topics has an error'],
    [`docker exec k bash -c '${list} --describe --topic none || echo none'`, null],
    [`docker exec k ${list} --describe --topic none 2>&1 | grep -q exist || exit 1`, null],
    ["docker exec k bash -c 'curl x; true' || true", 'a command cannot run'],
    ['docker stats || true', 'a command cannot run'],
    ['docker inspect k', 'a command cannot run'],
    ['docker run -d apache/kafka:4.1.0', 'a command cannot run'],
    ['docker stop none', 'docker stop has an error'],
  ])('the same rules hold: %s', async (line, reason) => {
    const result = await resultOf(`kafka-lab init --quiet --compose c.yml\n${line}`, { 'c.yml': compose });
    expect(result.reason).toBe(reason);
  });
});

describe('a failure points into the script:', () => {
  test('through a function in another file, with the error and the hint', async () => {
    const lib = `wide() {\n  ${topics} --create --topic $1 --replication-factor 5 &> /dev/null\n}`;
    const project = new Project({ 'labs/a.sh': 'cd ..; . ./lib.sh\n\nwide t; true', 'lib.sh': lib });
    expect((await project.test('labs'))[0]!.failure).toEqual({
      file: 'lib.sh',
      line: 2,
      command: `${topics} --create --topic $1 --replication-factor 5 &> /dev/null`,
      calledFrom: [expect.stringMatching(/^labs.a\.sh:3$/)],
      error: expect.stringContaining('replication factor of 5'),
      hint: expect.stringContaining('the cluster has 3 brokers'),
      cluster: null,
    });
  });

  test('at the line where set -e has ended it, with the cluster before its trap', async () => {
    const check = `${topics} --describe | grep -q 'Leader: 2'`;
    const { reason, failure } = await resultOf(
      `set -e; trap 'sleep 600; kafka-lab broker start 1' EXIT\nkafka-lab broker kill 1\nif true; then\n  ${check}\nfi`,
    );
    expect([reason, failure]).toMatchObject([
      'exits with 1',
      { line: 5, command: check, cluster: expect.stringContaining('pay-0') },
    ]);
  });

  test('and on the screen, also at the error before an exit', async () => {
    const project = new Project({ 'a.sh': `${createPay}\n${createPay} &> /dev/null\nexit 3` });
    expect((await project.run('kafka-lab test a.sh')).stdout).toMatch(
      /^FAIL {2}a\.sh:3 {2}exits with 3\n {4}\$ exit 3\n\n {4}Also, [^\n]*: a\.sh:2\n.*already exists/s,
    );
  });
});
