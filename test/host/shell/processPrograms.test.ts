import { expect, test } from 'vitest';
import { anyCall, Project } from '../../features/waysIn/scripts/project';

const outputOf = (script: string) => new Project({ 'a.sh': script }).outputOf('a.sh');

test('pgrep, ps and nc -z follow the processes of the simulation', async () => {
  const script = `kafka-lab init --quiet --profile 3.9-zk --brokers 2
    look() {
      echo $(pgrep -c java) $(ps aux | grep -c 'kafka[.]Kafka') $(ps -ef | grep -c QuorumPeerMain)
      for port in 9092 9093 2181 9999; do nc -z localhost $port; echo -n $?; done; echo
    }
    look; kafka-lab broker kill 1; look; kafka-lab zookeeper stop > /dev/null; look`;
  expect(await outputOf(script)).toBe('3 2 1\n0001\n2 1 1\n1001\n1 1 0\n1011\n');
});

test('kill signals a node, whose process id lasts until its end', async () => {
  const script = `set -e; pid=$(pgrep -f server-1)
    kill -STOP $pid; ps -o stat= -p $pid; kill -CONT $pid; ps -o stat= -p $pid
    kill $pid; while kill -0 $pid 2> /dev/null; do sleep 1; done; kafka-lab assert 'broker 1 stopped'
    ps -p $pid > /dev/null || echo gone
    kafka-lab broker start 1; [ $(pgrep -f server-1) != $pid ]
    pgrep -f 'server-[12]' | xargs kill -9; kafka-lab assert 'broker 1 killed' 'broker 2 killed'`;
  expect(await outputOf(script)).toBe('T\nS\ngone\n');
});

test("ps and pgrep also show the script's jobs", async () => {
  const script = 'sleep 9 & ps -o args= -p $!; [ $(pgrep -f sleep) = $! ] && wait; pgrep -f sleep || echo ended';
  expect(await outputOf(`${anyCall}; ${script}`)).toBe('sleep 9\nended\n');
});

test('$! is the id of a server that a job has started', async () => {
  const script = `set -e; kafka-lab broker config 1 > one; kafka-lab broker stop 1
    nohup kafka-server-start one > log & pid=$!
    sleep 10; kill -0 $pid; [ $(pgrep -f 'Kafka one') = $pid ]
    kill -9 $pid; kafka-lab assert 'broker 1 killed'; kill -0 $pid 2> /dev/null || echo gone`;
  expect(await outputOf(script)).toBe('gone\n');
});

const server = '--bootstrap-server localhost:9092';
const create = `kafka-topics ${server} --create --topic pay --partitions 3 > /dev/null`;

test('kill goes on after a process that has ended', async () => {
  const script = `${create}; true & a=$!; sleep 9 & b=$!; sleep 9 & c=$!; sleep 1; exec 2> errors
    kill $a $b; echo $?; wait $b; echo $?; kill -TERM -- $c; wait $c; echo $?; kill -- $a $b; echo $?; wc -l < errors`;
  expect(await outputOf(script)).toBe('0\n143\n143\n1\n3\n');
});

test.each(['2.8-zk', '4.3-kraft'])('in %s, a node outlasts its kill, and wait waits for it', async (profile) => {
  const script = `set -e; kafka-lab init --quiet --profile ${profile}
    kafka-lab broker config 1 > one; kafka-lab broker stop 1; kafka-server-start one > log & sleep 10
    kill $!; kill -0 $! && echo stopping; wait $!; kafka-lab assert 'brokers running 2,3'`;
  expect(await outputOf(script)).toBe('stopping\n');
});

test.each([
  ['2.8-zk', 'kafka.tools.ConsoleConsumer'],
  ['4.3-kraft', 'org.apache.kafka.tools.consumer.ConsoleConsumer'],
])('pgrep finds a running tool of %s by its class and its arguments', async (profile, name) => {
  const script = `set -e; kafka-lab init --quiet --profile ${profile}; ${create}; topic=pay; exec 2> /dev/null
    kafka-console-consumer ${server} --topic $topic & sleep 5
    [ "$(pgrep -f '${name} .*--topic pay')" = $! ]; ps -o comm= -p $!; kill $!; wait
    kafka-console-consumer ${server} --topic $topic | wc -l & sleep 5
    kill $(pgrep -f ConsoleConsumer); wait; pgrep -f ConsoleConsumer || echo ended`;
  expect(await outputOf(script)).toBe('java\n0\nended\n');
});

test.each([
  ['DESCRIBE | grep Leader', '0'],
  ["DESCRIBE | grep Leader | sed 's/a/b/' | awk '{ print $2 }' | cut -c1-3", '0'],
  ['for round in 1 2 3; do DESCRIBE; done | grep Leader', '0'],
  ['CONSUMER --timeout-ms 5000 | grep a', '0'],
  ['CONSUMER | grep a | cut -c1', '141'],
  ['yes | grep y', '141'],
])('with pipefail, %s | head -1 exits with %s', async (line, exitCode) => {
  const pipeline = line
    .replace('DESCRIBE', `kafka-topics ${server} --describe`)
    .replace('CONSUMER', `kafka-console-consumer ${server} --topic pay --from-beginning 2> /dev/null`);
  const script = `${create}; kafka-lab produce pay a1 a2 a3 > /dev/null; set -o pipefail
    ${pipeline} | head -1 > /dev/null; echo $?`;
  expect(await outputOf(script)).toBe(`${exitCode}\n`);
});

test('a node from -daemon ignores HUP and INT', async () => {
  const script = `kafka-lab broker config 1 > one; kafka-lab broker stop 1; kafka-server-start -daemon one; sleep 10
    kill -HUP $(pgrep -f 'Kafka one'); SIGNAL=INT kafka-server-stop --process-role=broker; sleep 60
    kafka-lab assert 'brokers running 1'`;
  expect(await outputOf(script)).toBe('');
});

test.each(['kill $pid', 'kafka-server-stop --node-id=1'])('a paused node keeps the signal of %s', async (line) => {
  const script = `pid=$(pgrep -f server-1); kill -STOP $pid; ${line}; sleep 5; ps -o stat= -p $pid
    kill -CONT $pid; sleep 60; kafka-lab assert 'broker 1 stopped'`;
  expect(await outputOf(script)).toBe('T\n');
});
