import { afterEach, beforeEach, expect, test } from 'vitest';
import { Sandbox } from './sandbox';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

/** Runs the script after a first start. `round NAME` formats, starts, creates a topic, lists the topics and stops. */
function afterFirstRound(script: string, { dir = '$PWD/data', before = '' } = {}): string {
  const { stdout, stderr, exitCode } = sandbox.shell(
    `set -e; mkdir home; cd home; kafka-lab init --clock manual --kafka-home --quiet; ${before}
    echo "log.dirs=${dir}" >> config/server.properties
    round() {
      kafka-storage format --standalone -g -t MkU3OEVBNTcwNTJENDM2Qg -c config/server.properties > /dev/null
      kafka-server-start -daemon config/server.properties
      kafka-topics --bootstrap-server localhost:9092 --create --topic $1 > /dev/null
      kafka-topics --bootstrap-server localhost:9092 --list; kafka-server-stop
    }
    again() {
      kafka-server-start -daemon config/server.properties
      kafka-lab assert 'broker 1 running' > /dev/null 2>&1 ||
        { grep -o 'No readable meta.properties' logs/kafkaServer.out; return; }
      kafka-topics --bootstrap-server localhost:9092 --list; kafka-server-stop
    }
    round first > /dev/null; ${script}`,
    { KAFKA_LAB_HOME: '', XDG_DATA_HOME: sandbox.folder },
  );
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

test('a format after rm begins a new cluster', () => {
  expect(afterFirstRound('round a; rm -rf data; round b; rm -rf data/*; round c')).toBe('a\nfirst\nb\nc\n');
});

const lost = 'No readable meta.properties\n';

test('a start after rm finds no disk', () => {
  expect(afterFirstRound('again; rm -rf data; again; round b')).toBe(`first\n${lost}b\n`);
});

test('kafka-lab broker start finds no disk either', () => {
  expect(afterFirstRound('rm -rf data; kafka-lab broker start 1 2>&1 || true')).toContain(lost.trim());
});

test.each(['undo', 'snapshot restore kept', 'import kept.db --force'])(
  '%s brings the disk and its marker back',
  (way) => {
    const keep = '{ kafka-lab snapshot save kept; kafka-lab export kept.db; } > /dev/null';
    const script = `${keep}; rm -rf data; again; kafka-lab ${way} > /dev/null; ls data; again; rm -rf data; again`;
    expect(afterFirstRound(script)).toBe(`${lost}kafka-lab.txt\nfirst\n${lost}`);
  },
);

test('a start overlooks the marker of an earlier release', () => {
  const age = 'for f in .kafka-lab/.format-*; do t=$(sed "1s/ starts$//" $f); printf %s "$t" > $f; done';
  expect(afterFirstRound(`${age}; rm -rf data; again; round b`)).toBe('first\nb\n');
});

test.each([
  'mv home other; cd other',
  'cp -a home other; rm -r home; cd other',
  'tar cf kept.tar home/.kafka-lab home/config; rm -r home; tar xf kept.tar; cd home',
])('the disks stay after: %s', (move) => {
  expect(afterFirstRound(`cd ..; ${move}; again; round a`)).toBe('first\na\nfirst\n');
});

test('a directory with other files, or outside the folder, gets no marker', () => {
  const place = { dir: 'data,../outside,link/data', before: 'mkdir data ../far; touch data/real; ln -s ../far link' };
  expect(afterFirstRound('find .. -name kafka-lab.txt; rm -r data; round a', place)).toBe('a\nfirst\n');
});

test('with ZooKeeper, a start after rm finds the disks empty', () => {
  const { stdout, stderr, exitCode } = sandbox.shell(
    `set -e; kafka-lab init --clock manual --kafka-home --profile 3.9-zk --quiet
    echo log.dirs=data/kafka >> config/server.properties; echo "dataDir=$PWD/data/zk" >> config/zookeeper.properties
    round() {
      bin/zookeeper-server-start.sh -daemon config/zookeeper.properties
      kafka-server-start -daemon config/server.properties
      echo $1 | kafka-console-producer --bootstrap-server localhost:9092 --topic $1 2> /dev/null
      kafka-get-offsets --bootstrap-server localhost:9092 | xargs
      kafka-server-stop; bin/zookeeper-server-stop.sh
    }
    round a; rm -rf data/kafka; round b; rm -rf data; round c`,
    { KAFKA_LAB_HOME: '', XDG_DATA_HOME: sandbox.folder },
  );
  expect([stdout, exitCode], stderr).toEqual(['a:0:1\na:0:0 b:0:1\nc:0:1\n', 0]);
});
