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
    `set -e; mkdir home; cd home; kafka-lab init --kafka-home --quiet; ${before}
    echo "log.dirs=${dir}" >> config/server.properties
    round() {
      kafka-storage format --standalone -g -t MkU3OEVBNTcwNTJENDM2Qg -c config/server.properties > /dev/null
      kafka-server-start -daemon config/server.properties
      kafka-topics --bootstrap-server localhost:9092 --create --topic $1 > /dev/null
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

test.each([
  'mv home other; cd other',
  'cp -a home other; rm -r home; cd other',
  'tar cf kept.tar home/.kafka-lab home/config; rm -r home; tar xf kept.tar; cd home',
])('the disks stay after: %s', (move) => {
  expect(afterFirstRound(`cd ..; ${move}; round a`)).toBe('a\nfirst\n');
});

test('a directory with other files, or outside the folder, gets no marker', () => {
  const place = { dir: 'data,../outside,link/data', before: 'mkdir data ../far; touch data/real; ln -s ../far link' };
  expect(afterFirstRound('find .. -name kafka-lab.txt; rm -r data; round a', place)).toBe('a\nfirst\n');
});
