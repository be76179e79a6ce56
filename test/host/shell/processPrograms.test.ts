import { expect, test } from 'vitest';
import { Project } from '../../features/waysIn/scripts/project';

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
  expect(await outputOf(script)).toBe('sleep 9\nended\n');
});

test('$! is the id of a server that a job has started', async () => {
  const script = `set -e; kafka-lab broker config 1 > one; kafka-lab broker stop 1
    nohup kafka-server-start one > log & pid=$!
    sleep 10; kill -0 $pid; [ $(pgrep -f 'Kafka one') = $pid ]
    kill -9 $pid; kafka-lab assert 'broker 1 killed'; kill -0 $pid 2> /dev/null || echo gone`;
  expect(await outputOf(script)).toBe('gone\n');
});
