import { expect, test } from 'vitest';
import { createPay, Project, server } from './project';

async function labFrom(script: string, files: Record<string, string> = {}): Promise<string> {
  const project = new Project({ 'in/a.sh': script, ...files });
  await project.ok('kafka-lab lab new my-lab --from in/a.sh', 'kafka-lab lab lint my-lab.md --yes');
  return project.read('my-lab.md');
}

test('comments become steps, and asserts become checks', async () => {
  const script = `#!/bin/bash
# A leader crashes.

set -euo pipefail
kafka-lab init --profile 3.9-zk --brokers 4 --broker-config min.insync.replicas=2 > /dev/null || exit 2

# 1. Create a topic
${createPay}
kafka-lab assert 'topic pay exists' || exit 1

# Kill the leader. Kafka needs
# seconds to notice that.
for id in 1; do
  kafka-lab broker kill $id
done
sleep 30
# Broker 2 has taken over.
kafka-lab assert 'pay-0 leader 2' \\
  'no record lost'
kafka-lab produce pay a
exit 0
`;
  expect((await labFrom(script)).replaceAll('```', '~~~').replace(/\tTopicId.*/g, '')).toMatchInlineSnapshot(`
    "---
    id: my-lab
    title: My lab
    minutes: 7
    profiles: [3.9-zk]
    brokers: 4
    seed: 7
    config:
      min.insync.replicas: "2"
    harmless: true
    ---

    # My lab

    A leader crashes.

    ## 1. Create a topic

    ~~~console
    $ kafka-topics --bootstrap-server localhost:9093 --create --topic pay --replica-assignment 1:2:3
    Created topic pay.
    $ kafka-topics --bootstrap-server localhost:9092 --describe --topic pay
    Topic: pay
    	Topic: pay	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: N/A	LastKnownElr: N/A
    ~~~

    ~~~check
    topic pay exists
    ~~~

    ## 2. Kill the leader

    Kafka needs
    seconds to notice that.

    ### Question

    The partition pay-0 has the replicas 1,2,3.
    Broker 1 leads, and the ISR is 1,2,3.
    The setting zookeeper.session.timeout.ms is 18000.
    Now broker 1 crashes, and you wait 30 seconds. Which broker leads pay-0 then?

    - [ ] broker 1
    - [x] broker 2
    - [ ] broker 3
    - [ ] none yet

    Try it:

    ~~~console
    $ for id in 1; do
    >   kafka-lab broker kill $id
    > done
    $ sleep 30
    $ kafka-topics --bootstrap-server localhost:9093 --describe --topic pay
    Topic: pay
    	Topic: pay	Partition: 0	Leader: 2	Replicas: 1,2,3	Isr: 2,3	Elr: N/A	LastKnownElr: N/A
    ~~~

    ~~~check
    pay-0 leader 2
    no record lost
    ~~~

    ### After

    Broker 2 leads pay-0.
    Broker 2 was the first of the replicas 1,2,3 that was online and in the ISR.
    No heartbeat had come from broker 1 for 18 s (zookeeper.session.timeout.ms).

    Broker 4 becomes the active controller.
    The first broker that creates the znode /controller becomes the controller.
    In Kafka, it is chance whether 2, 3 or 4 wins.

    Broker 2 has taken over.

    ## 3. A producer writes to pay with acks=all

    ### Question

    The ISR of pay-0 is 2,3, and min ISR is 2.
    Broker 1 is down.
    Now a producer writes to pay with acks=all. What happens to the write?

    - [x] It is written and then committed.
    - [ ] It is written, but not committed.
    - [ ] It fails, and nothing is written.

    Try it:

    ~~~console
    $ kafka-lab produce pay a
    Wrote 1 record to pay
    $ kafka-get-offsets --bootstrap-server localhost:9093 --topic pay
    pay:0:1
    ~~~

    ~~~check
    records pay written 1
    records pay acks-all 1
    ~~~

    ### After

    1 record is committed.
    A record is committed as soon as every replica in the ISR has it.
    "
  `);
});

test("the lab has no password of a tool's file, and says so", async () => {
  const project = new Project({
    'a.sh': `FILE=admin.txt\n${createPay} --command-config "$FILE"`,
    'admin.txt': '# canary\nclient.id=admin\nssl.keystore.password=canary\n',
  });
  expect(await project.ok('kafka-lab lab new my-lab --from a.sh')).toContain('"hidden" in place of');
  expect(project.read('my-lab.md')).toContain('client.id=admin ssl.keystore.password=hidden > admin.txt');
  expect(project.read('my-lab.md')).not.toContain('canary');
});

test('a name in a text is no use of a file or a variable', async () => {
  const script = `kt() { kafka-topics ${server} "$@"; }
TOPIC=pay
echo "TOPIC goes > lines.txt soon"
kt --create --topic $TOPIC
kafka-console-producer ${server} --topic pay < lines.txt`;
  const commands = (await labFrom(script, { 'in/lines.txt': 'a\n' })).match(/^\$ (?!kafka).*/gm);
  expect(commands).toEqual(['$ echo "TOPIC goes > lines.txt soon"', '$ echo a > lines.txt']);
});

test('a check that passes from the beginning stays a command', async () => {
  expect(await labFrom(`${createPay}\nkafka-lab assert 'no record lost'`)).toContain(
    "$ kafka-lab assert 'no record lost'",
  );
});

test('the lab writes the files beside the script, and keeps an unusual init', async () => {
  const script = `kafka-lab init --first-id 0 --quiet && kafka-console-producer ${server} --topic t < data/lines.txt`;
  const lab = await labFrom(script, { 'in/data/lines.txt': 'a\r\n' });
  expect(lab).toMatch(/setup:\n {2}- kafka-lab init .*--first-id 0.*\$ echo a > data\/lines\.txt/s);
});

const commandsIn = (lab: string) => lab.match(/^(?:## |\$ ).*/gm);

test('the learner types the calls that the functions and variables of a helper file have made', async () => {
  const helper = `BROKERS=localhost:9093
kt() { kafka-topics.sh --bootstrap-server $BROKERS "$@"; }
leader() { kt --describe --topic "$1" | awk '$3=="Partition:" {print $6}'; }
send() { kafka-console-producer --bootstrap-server $BROKERS --topic "$1"; }
move() {
  local plan=$(mktemp)
  echo '{"version":1,"partitions":[{"topic":"pay","partition":0,"replicas":[3,2]}]}' > $plan
  kafka-reassign-partitions --bootstrap-server $BROKERS --execute --reassignment-json-file $plan
}`;
  const script = `. "$(dirname "$0")/../env.sh"
TOPIC=pay
# Create it
kt --create --topic $TOPIC --replica-assignment 1:2:3
echo a | send $TOPIC
# Kill the leader
OLD=$(leader $TOPIC)
kafka-lab broker kill $OLD
while [ "$(leader $TOPIC)" = "$OLD" ]; do sleep 5; done
kafka-lab assert "$TOPIC-0 leader not $OLD" || exit 1
echo done
# Move it
move`;
  const lab = await labFrom(script, { 'env.sh': helper });
  const describe = `$ kafka-topics ${server} --describe --topic pay`;
  expect(commandsIn(lab)).toEqual([
    '## 1. Create it',
    `$ ${createPay}`,
    `$ echo a | kafka-console-producer ${server} --topic pay`,
    '## 2. Kill the leader',
    describe,
    '$ kafka-lab broker kill 1',
    '$ kafka-lab clock advance 10s',
    describe,
    '$ echo done',
    '## 3. Move it',
    expect.stringMatching(/^\$ echo '\{"version".*' > reassignment\.json$/),
    `$ kafka-reassign-partitions ${server} --execute --reassignment-json-file reassignment.json`,
  ]);
  expect(lab).toContain('```check\npay-0 leader not 1\n```');
});

test('a script without comments gets a step for each part of its story', async () => {
  const script = `orders() { kafka-topics ${server} --topic orders "$@"; }
orders --create --replica-assignment 1:2:3
kafka-lab broker kill 1
orders --describe; sleep 60; orders --describe`;
  const lab = await labFrom(script);
  expect(lab.match(/^## .*/gm)).toEqual(['## 1. The topic orders is created', '## 2. Broker 1 crashes']);
  expect(lab).toContain('Now broker 1 crashes, and you wait 1 minute. Which broker leads orders-0 then?');
});

test('lines that a lab does not need are found by their syntax, and not in a text', async () => {
  const script = `cd "$(dirname "$0")" ; set -e
trap 'echo bye' EXIT
export KAFKA_LAB_HOME="$KAFKA_LAB_HOME" LC_ALL=C
# Write
cat > note.txt <<END || exit
# no comment
set -e
END
! kafka-topics ${server} --describe --topic 'a || exit' || exit 1 # a || b
${createPay}`;
  const lab = await labFrom(script);
  expect(commandsIn(lab)).toEqual([
    '## 1. Write',
    '$ cat > note.txt <<END',
    `$ kafka-topics ${server} --describe --topic 'a || exit'`,
    `$ ${createPay}`,
  ]);
  expect(lab).toContain('> # no comment\n> set -e\n> END\n');
});

test.each([
  ['en', 'my-lab.md', 'my-lab.ko.md'],
  ['ko', 'my-lab.en.md', 'my-lab.md'],
])("an export's lab has both languages, and its titles give no answer away: %s", async (language, english, korean) => {
  const project = new Project();
  await project.ok('kafka-lab init --clock manual', createPay, 'kafka-lab broker stop 1');
  await project.ok(`kafka-lab --lang ${language} export --script a.sh`);
  await project.ok(
    `kafka-lab --lang ${language} lab new my-lab --from a.sh --translate ${language === 'en' ? 'ko' : 'en'}`,
  );
  expect(project.read(english)).toMatch(
    /## 2\. Broker 1 stops\n.*\[x\] broker 2.*After\n\nBroker 2 leads pay-0\.\n.*first of the replicas/s,
  );
  expect(project.read(korean)).toMatch(/## 2\. 브로커 1 정상 종료\n.*리더는 어느 브로커일까요\?.*\[x\] 브로커 2/s);
  await project.ok(`kafka-lab lab lint ${english} ${korean} --yes --strict`);
  expect(await project.ok('kafka-lab lab start ./my-lab.md --lang en')).toContain('The topic pay is created');
  expect(await project.ok('kafka-lab lab start ./my-lab.md --lang ko')).toContain('토픽 pay 생성');
});

test('an existing translation is not replaced', async () => {
  const project = new Project({ 'a.sh': createPay, 'my-lab.ko.md': 'mine' });
  const answer = await project.run('kafka-lab lab new my-lab --from a.sh --translate ko');
  expect(answer).toMatchObject({ stderr: expect.stringContaining('my-lab.ko.md already'), exitCode: 1 });
  expect(project.files()).not.toContain('my-lab.md');
});

test.each([
  ['exit 3', 'it fails as a test: exits with 3'],
  ['perl -e 1', 'has no program perl'],
  ['# Nothing yet', 'it has no command'],
  [`kafka-console-producer ${server} --topic t < ../lines.txt`, 'no files from other folders'],
])('%s is refused', async (script, reason) => {
  const project = new Project({ 'in/a.sh': script, 'lines.txt': 'a\n' });
  const answer = await project.run('kafka-lab lab new my-lab --from in/a.sh');
  expect(answer).toEqual({ stdout: '', stderr: expect.stringContaining(reason), exitCode: 1 });
  expect(project.files()).not.toContain('my-lab.md');
});
