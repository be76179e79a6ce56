import { afterEach, beforeEach, expect, test } from 'vitest';
import { shellQuote } from '../../src/base/text/shell';
import { whyNoNamespace } from '../features/common/wire/namespace';
import { hasScript } from '../machine';
import { Sandbox } from './sandbox';

// Habits of public tutorials that need real processes, ports or a terminal.

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const server = '--bootstrap-server localhost:9092';

function outputOf(script: string): string {
  const { stdout, stderr, exitCode } = sandbox.shell(script, { KAFKA_LAB_HOME: '', XDG_DATA_HOME: sandbox.folder });
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

test.skipIf(whyNoNamespace())('a fresh start works beside serve', () => {
  const script = `set -e; ip link set lo up
    kafka-lab init --kafka-home | grep -o 'kafka-lab serve'
    echo "log.dirs=$PWD/data" >> config/server.properties
    kafka-lab serve > serve.log &
    trap "kill $!" EXIT
    for round in 1 2; do
      rm -rf data
      kafka-storage format --standalone -t "$(kafka-storage random-uuid)" -c config/server.properties > /dev/null
      kafka-server-start -daemon config/server.properties
      until (: < /dev/tcp/127.0.0.1/9092) 2> /dev/null; do kill -0 $!; sleep 0.1; done
      kafka-topics ${server} --create --topic pay
      kafka-server-stop
      while (: < /dev/tcp/127.0.0.1/9092) 2> /dev/null; do sleep 0.1; done
    done`;
  expect(outputOf(`unshare -rn bash -c ${shellQuote(script)}`)).toBe(
    'kafka-lab serve\nCreated topic pay.\nCreated topic pay.\n',
  );
});

test('kill -STOP freezes a broker in the foreground from that moment until kill -CONT', () => {
  const output = outputOf(`set -e; kafka-lab init --kafka-home --profile 3.9-zk --quiet
    bin/zookeeper-server-start.sh -daemon config/zookeeper.properties
    for id in 1 2; do
      printf '%s\\n' broker.id=$id listeners=PLAINTEXT://localhost:909$id log.dirs=data$id \\
        zookeeper.connect=localhost:2181 zookeeper.session.timeout.ms=4000 > b$id.properties
    done
    kafka-server-start -daemon b2.properties
    kafka-server-start b1.properties > b1.log &
    trap "kill -CONT $!; kill $!; wait" EXIT
    until grep -qs 'KafkaServer id=1] started' b1.log; do kill -0 $!; sleep 0.1; done
    kafka-topics ${server} --create --topic pay --replica-assignment 1:2
    kill -STOP $!; sleep 7
    kafka-topics ${server} --describe --topic pay
    kill -CONT $!; kafka-lab settle > /dev/null
    kafka-topics ${server} --describe --topic pay`);
  expect(output).toMatch(/Leader: 2\tReplicas: 1,2\tIsr: 2\t.*Isr: 2,1\t/s);
});

test('signals reach a ZooKeeper in the foreground, and an open shell loses it and finds it again', () => {
  const output = outputOf(`set -e; kafka-lab init --kafka-home --profile 2.8-zk --seed 7 --clock manual --quiet
    trap 'kill -9 $zk 2> /dev/null || true' EXIT
    start() {
      bin/zookeeper-server-start.sh config/zookeeper.properties > zk.log & zk=$!
      until ls .kafka-lab/foreground/zookeeper-$zk[!0-9]*alive &> /dev/null; do kill -0 $zk; sleep 0.1; done
    }
    ask() {
      kafka-lab broker list > /dev/null
      echo "ls /$1" >&3
      until grep -qs "/$1" shell.log; do sleep 0.1; done
    }
    start; kafka-server-start -daemon config/server.properties
    exec 3> >(bin/zookeeper-shell.sh localhost:2181 &> shell.log)
    ask first
    kill -STOP $zk; ask frozen
    kill -CONT $zk; ask resumed
    kill -9 $zk; wait $zk || true; ask killed
    start; ask started
    kill $zk; wait $zk || echo "exit $?"; ask stopped
    grep -oE 'state:[A-Za-z]+|ConnectionLoss' shell.log`);
  expect(output).toBe(`exit 143\n${'state:SyncConnected\nstate:Disconnected\nConnectionLoss\n'.repeat(3)}`);
});

test.skipIf(!hasScript)(
  'after rm -rf outside the folder, the hint has the command that empties the disks',
  async () => {
    const start =
      'bin/zookeeper-server-start.sh -daemon config/zookeeper.properties; ' +
      'bin/kafka-server-start.sh -daemon config/server.properties';
    const stop = 'bin/kafka-server-stop.sh; bin/zookeeper-server-stop.sh';
    const create = `kafka-topics ${server} --create --topic pay`;
    const typed = (line: string) => sandbox.onTerminal(line, [], { KAFKA_LAB_HOME: '', XDG_DATA_HOME: sandbox.folder });
    outputOf(`kafka-lab init --clock manual --kafka-home --profile 3.9-zk; ${start}; ${create}`);
    expect(await typed(create)).not.toContain('lose-disk');
    const command = /kafka-lab fault lose-disk .*/.exec(await typed(`${stop}; ${start}; ${create}`))?.[0];
    expect(outputOf(`${stop}; ${command}; ${start}; ${create}`)).toBe('Created topic pay.\n');
  },
);

test.skipIf(!hasScript)('only a terminal gets the line about the speed figures', async () => {
  sandbox.run('kafka-lab init');
  const load = `kafka-producer-perf-test ${server} --topic a --num-records 10 --record-size 10 --throughput -1`;
  expect(await sandbox.onTerminal(load, [])).toMatch(/^10 records sent.*\nkafka-lab: The speed figures .*\n$/m);
  expect(sandbox.shell(`${load} 2>&1`).stdout).not.toContain('kafka-lab');
});
