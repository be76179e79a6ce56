import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';

const servers = '--bootstrap-server localhost:9092';
let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

test('kafka-lab shell runs the commands of a file in one process, and returns the last exit code', () => {
  writeFileSync(
    join(sandbox.folder, 'commands.txt'),
    [
      '# a topic and a record',
      'kafka-lab init --seed 7 --clock script --quiet',
      `kafka-topics.sh ${servers} \\`,
      '  --create --topic orders',
      `echo paid | kafka-console-producer ${servers} --topic orders`,
      'for each in 1 2; do',
      '  echo $each',
      'done',
      'kafka-lab ledger --summary',
      'kafka-lab broker kill 9',
    ].join('\n'),
  );
  const { stdout, stderr, exitCode } = sandbox.shell('kafka-lab shell < commands.txt');
  expect(stdout).toBe('Created topic orders.\n1\n2\norders: 1 record written, 1 acknowledged, none of these lost\n');
  expect(stderr).toContain('broker 9');
  expect(exitCode).toBe(1);
});

test('the console producer stores invalid UTF-8 like Java, and properties files are ISO-8859-1', () => {
  const { stdout, stderr } = sandbox.shell(
    `kafka-lab init --seed 7 --clock script --quiet; kafka-topics ${servers} --create --topic orders
printf 'caf\\xe9\\n' | kafka-console-producer ${servers} --topic orders
kafka-console-consumer ${servers} --topic orders --from-beginning --max-messages 1 2>/dev/null
printf 'caf\\xe9=1\\n' > odd.properties
kafka-configs ${servers} --alter --entity-type topics --entity-name orders --add-config-file odd.properties`,
  );
  expect(stdout).toContain('caf\ufffd\n');
  expect(stdout + stderr).toContain('Invalid character found for config key: café');
});

test('a watch on /controller reports the deletion, although a new controller follows at once', () => {
  const { stdout } = sandbox.shell(
    `kafka-lab init --seed 7 --clock script --quiet --profile 3.9-zk
printf 'get -w /controller\\ndelete /controller\\n' | zookeeper-shell localhost:2181`,
  );
  expect(stdout).toContain('WatchedEvent state:SyncConnected type:NodeDeleted path:/controller');
});

test('a script that feeds zookeeper-shell sees the event of a watch while it waits', () => {
  const { stdout } = sandbox.shell(
    `kafka-lab init --seed 7 --clock script --quiet --force --profile 2.8-zk
waitFor() { for _ in $(seq 300); do grep -qs "$1" out && break; sleep 0.1; done; }
(echo 'get -w /controller'; waitFor brokerid; kafka-lab broker stop 1; waitFor Node) |
  zookeeper-shell localhost:2181 > out
cat out`,
  );
  expect(stdout).toMatch(/"brokerid":1.*type:NodeDeleted path:\/controller/s);
});

test('a removed broker is not listed any more', () => {
  const { stdout, exitCode } = sandbox.shell(
    'kafka-lab init --seed 7 --clock script --quiet --brokers 4; ' +
      "kafka-lab broker remove 4; kafka-lab assert 'broker 4 gone'",
  );
  expect({ stdout, exitCode }).toMatchObject({ exitCode: 0 });
});

test('a backslash at the end of a comment does not hide the next command', () => {
  expect(sandbox.shell(`printf '%s\\n' '# note \\' 'echo ran' | kafka-lab shell`).stdout).toBe('ran\n');
});
