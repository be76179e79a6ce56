import { existsSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { processesFromPs } from '../../../../src/host/node/processList';
import { inRunbook, newCluster, newSandbox, outputInFourWays } from './fourWays';

const pay = '--bootstrap-server localhost:9094 --topic pay';
const manual = { start: 'kafka-lab init --seed 7 --quiet --clock manual' };

afterEach(() => vi.unstubAllEnvs());

test('with a script clock, sleep leads to a failover in all four ways', async () => {
  const script = `kafka-lab broker kill 1; sleep 120; kafka-topics ${pay} --describe | grep -o 'Leader: .'; date +%R`;
  expect(await outputInFourWays(script)).toBe('Leader: 2\nLeader: 2\n00:02\n');
});

test.each([
  ['sleep 5; kafka-lab clock advance 1m; echo $SECONDS $EPOCHSECONDS', '65 1767225665\n'],
  ['true & echo $$ $!', '1000 1001\n'],
  ['timeout 5 sleep 60; echo $? $SECONDS', '124 5\n'],
  ['sleep 9 | { read -t 4; echo $? $SECONDS; }', '142 4\n'],
  [
    'sleep 1h; echo a > a; sleep 3d; echo b > b; echo c > c; date -r a +%R; find a b -mtime +2; ls -t',
    '01:00\na\nc\nb\na\n',
  ],
  [
    'echo a > /tmp/a; chmod +x /tmp/a; mv /tmp/a ~/b; stat -c %a "$PWD/b"; ls -l b | grep -o "Jan.*"',
    '755\nJan  1 00:00 b\n',
  ],
  [
    `kafka-lab produce pay /log; kafka-console-consumer ${pay} --from-beginning 2>/dev/null | tr / _`,
    'Wrote 1 record to pay\n_log\n',
  ],
  ['kafka-lab timeline --html /tmp/t.html >/dev/null; ls /tmp ~/.kafka-lab/cluster.db | grep -c "html\\|db"', '2\n'],
])('a lab and cluster.shell run %s', async (script, stdout) => {
  vi.stubEnv('TZ', 'Asia/Seoul');
  expect(await (await newCluster()).shell(script)).toMatchObject({ stdout, stderr: '' });
  expect(inRunbook(script)).toBe(stdout);
});

test.each(['snapshot restore a', 'undo', 'init --force --seed 7', 'init --force --seed 8'])(
  '$SECONDS keeps the time before kafka-lab %s, whether or not the script has read it',
  async (command) => {
    for (const read of [':', ': $SECONDS']) {
      const script = `set -e; kafka-lab snapshot save a >&2; sleep 100; ${read}; kafka-lab ${command} >&2; ${read}
        kafka-lab clock advance 5s >&2; echo $SECONDS`;
      expect(await (await newCluster()).shell(script)).toMatchObject({ stdout: '105\n' });
    }
  },
);

test.each([
  'GROUPS=$(echo a)',
  'GROUPS=()',
  'export GROUPS=a',
  'f() { local GROUPS=a; }; f',
  'read GROUPS <<< a',
  'read -a GROUPS <<< a',
  'mapfile GROUPS <<< a',
  'for GROUPS in a; do :; done',
  'printf -v GROUPS a',
  '((GROUPS = 1))',
  'FUNCNAME=a',
  'f() { BASH_SOURCE=a; }; f',
  'DIRSTACK=a',
])('%s stops a script, because bash would not assign the value', async (line) => {
  const stderr = expect.stringContaining("an assignment to bash's own variable");
  expect(await (await newCluster()).shell(`${line}; echo on`)).toMatchObject({ stdout: '', stderr, exitCode: 2 });
});

test('as in bash, GROUPS is an ordinary variable after unset, or from the environment', async () => {
  const script = "env GROUPS=a bash -c 'GROUPS+=b; echo $GROUPS'; unset GROUPS; GROUPS=c; echo $GROUPS";
  expect(await (await newCluster()).shell(script)).toMatchObject({ stdout: 'ab\nc\n', stderr: '' });
});

test("random numbers follow the seed, and leave the cluster's choices alone", async () => {
  const draw = `echo $RANDOM <(:); mktemp; shuf -i 1-99 -n 3; seq 5 | sort -R; head -c 4 /dev/urandom | base64
    awk 'BEGIN { srand(); print rand() }'`;
  const [cluster, untouched, otherSeed] = [await newCluster(), await newCluster(), await newCluster({ seed: 8 })];
  const { stdout } = await cluster.shell(draw);
  expect(stdout).toMatch(/^\d+ \S+\n\/tmp\/tmp\.\w{10}\n(?:\d+\n){8}\S{8}\n0\.\d+\n$/);
  expect(inRunbook(draw)).toBe(stdout);
  for (const each of [cluster, otherSeed]) expect((await each.shell(draw)).stdout).not.toBe(stdout);
  const create = `kafka-topics ${pay}2 --create --partitions 5; kafka-topics ${pay}2 --describe`;
  expect(await cluster.shell(create)).toEqual(await untouched.shell(create));
});

test('with a manual clock, a consumer in the background waits for a later record', async () => {
  const script = `kafka-console-consumer ${pay} --from-beginning --timeout-ms 20000 > read 2>/dev/null &
    sleep 8; echo tea | kafka-console-producer ${pay}; wait; cat read`;
  expect((await (await newCluster({ clock: 'manual' })).shell(script)).stdout).toBe('tea\n');
  expect(inRunbook(script, manual)).toBe('tea\n');
});

test('in a lab, date shows a manual clock, and sleep moves it', () => {
  expect(inRunbook('sleep 30; date +%T; echo $SECONDS', manual)).toBe('00:00:30\n30\n');
});

test("a lab's paths do not depend on the real folder, and its containers keep their names", () => {
  const script = `echo 'services: {k: {image: apache/kafka:4.1.0}}' > /lab/c.yml; echo $PWD | tr / _
    kafka-lab init --force --compose c.yml >/dev/null 2>&1; docker exec work-k-1 echo in`;
  expect(inRunbook(script)).toBe('_lab\nin\n');
});

test("snapshot list shows times in the cluster's zone", () => {
  const sandbox = newSandbox();
  for (const command of ['init --seed 7', 'snapshot save a']) sandbox.run(`kafka-lab ${command}`);
  expect(sandbox.shell('kafka-lab snapshot list', { TZ: 'Asia/Seoul' }).stdout).toContain('00:00:00,000 UTC');
});

test.runIf(existsSync('/bin/ps'))('ps lists the processes on a system without /proc', () => {
  const own = processesFromPs().find(({ id }) => id === process.pid);
  expect(own.commandLine()).toContain('node');
  expect(own).toMatchObject({
    session: process.getuid(),
    parentId: process.ppid,
    state: expect.stringMatching(/^[A-Z]$/),
  });
});
