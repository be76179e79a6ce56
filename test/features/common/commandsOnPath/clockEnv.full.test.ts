import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { realTimeNote } from '../../../../src/base/text/realTimeNote';
import { shellQuote } from '../../../../src/base/text/shell';
import { canMount, hasBats, hasScript, hasZsh } from '../../../machine';
import { type Answer, launcherText } from '../../../process/sandbox';
import { newSandbox, outputInFourWays } from '../../operations/clock/fourWays';

const line = 'eval "$(kafka-lab env --clock)"';
const init = 'kafka-lab init --seed 7 --clock script --quiet';
const printed = (stdout: string): Answer => ({ stdout, stderr: '', exitCode: 0 });

function run(script: string, shell = 'sh', sandbox = newSandbox()): Answer {
  // At the top level, bash takes a socket as its input for ssh, and reads its start-up files.
  return sandbox.shell(`env SHLVL=2 ${shell} -euc ${shellQuote(script)}`, {
    TZ: 'America/Lima',
    TMPDIR: sandbox.folder,
  });
}

test.each(['sh', 'bash', ...(hasZsh ? ['zsh'] : [])])('%s gets the clock before and after init', (shell) => {
  const inSeoul = `${init} --time-zone Asia/Seoul`;
  const waits = "(sleep 120; date +%R) & sh -c 'sleep 60; date +%R'; wait";
  for (const start of [`${line}; sleep 0; ${inSeoul}`, `sleep 0; ${inSeoul}; ${line}`])
    expect(run(`${start}; ${waits}`, shell)).toEqual(printed('09:01\n09:02\n'));
});

test('timeout uses the clock', () => {
  const script = `${line}; ${init}; timeout 120 sh -c 'while sleep 50; do :; done' || echo $?; date +%T`;
  expect(run(script)).toEqual(printed('124\n00:02:00\n'));
});

test.runIf(canMount()).each([
  ['a real shell', '. ./job.sh'],
  ['our own shell', `PATH=/nothing ${launcherText} shell job.sh`],
])('on a full disk, the programs of %s fail instead of using real time', (_shell, runJob) => {
  const job = 'sleep 3 || echo $?; date || echo $?; timeout 3 true || echo $?; rm small/fill; sleep 3; date +%T';
  const script = `mkdir small; mount -t tmpfs -o size=4m,mode=755 none small; export KAFKA_LAB_HOME=$PWD/small/home
    ${line}; ${init}; head -c 8M /dev/zero >small/fill 2>/dev/null || :
    echo ${shellQuote(job)} >job.sh; ${runJob}`;
  const { stdout, stderr } = run(script, 'unshare -rm sh');
  expect(stdout).toBe('1\n1\n125\n00:00:03\n');
  expect(stderr.match(/disk is full/g)).toHaveLength(3);
});

test.runIf(process.platform === 'linux')("a job's note about real time also reaches the script", () => {
  const work = 'until [ -s job.log ]; do :; done';
  const script = `${line}; ${init}; sleep 1 2>job.log & ${work}; wait
    sleep 1 2>/dev/null; sleep 1; sleep 1; cat job.log`;
  const note = `${realTimeNote('en')}\n`;
  expect(run(script, 'bash')).toEqual({ stdout: note, stderr: note, exitCode: 0 });
});

test('the shell notices a script clock that another terminal has set', () => {
  const script = `before=$PATH; ${line}; sleep 0; PATH=$before ${init}; date +%FT%T`;
  expect(run(script)).toEqual(printed('2026-01-01T00:00:00\n'));
});

test('docker is simulated only for a cluster from a compose file', () => {
  const sandbox = newSandbox();
  mkdirSync(join(sandbox.folder, 'mock'));
  writeFileSync(join(sandbox.folder, 'mock/docker'), '#!/bin/sh\necho mock\n', { mode: 0o755 });
  writeFileSync(
    join(sandbox.folder, 'c.yaml'),
    'services:\n  k:\n    image: apache/kafka:4.3.1\n    container_name: k\n',
  );
  const script = `PATH=$PWD/mock:$PATH; ${line}; KAFKA_LAB_ALLOW=docker docker ps
    ${init} --compose c.yaml; docker exec k echo simulated`;
  expect(run(script, 'sh', sandbox)).toEqual(printed('mock\nsimulated\n'));
});

test('saved lines work in another shell, where sleep leads to a failover', () => {
  const script = `${init}; lines=$(kafka-lab env --clock)
    kafka-topics --bootstrap-server localhost:9092 --create --topic pay --replica-assignment 1:2:3
    sh -c "$lines; kafka-lab broker kill 1; sleep 120"; kafka-lab assert 'pay-0 leader 2'`;
  expect(run(script)).toEqual(printed('Created topic pay.\n'));
});

test('a script with the line waits in turn with its caller', () => {
  const script = `${line}; ${init}
    sh -c '${line}; sleep 60; date +%R; sleep 120; date +%R' & sleep 120; date +%R; wait`;
  expect(run(script)).toEqual(printed('00:01\n00:02\n00:03\n'));
});

test('the line changes nothing where a script has the clock already', async () => {
  expect(await outputInFourWays(`set -e; ${line}; sleep 60 & sleep 120; date +%R`)).toBe('00:02\n');
});

test('a test does not wait for a busy test with another cluster', () => {
  const script = `${line}; start() { export KAFKA_LAB_HOME=$PWD/$1; ${line}; ${init}; }
    (start a; until [ -e finished ]; do :; done; sleep 60; date +%R) &
    (trap ': > finished' EXIT; start b; sleep 7200; date +%R); wait`;
  expect(run(script)).toEqual(printed('02:00\n00:01\n'));
});

test('only the folder of the last shell stays', () => {
  const sandbox = newSandbox();
  const exitCodes = ['kill -9 $$', 'exit 1', line].map((end) => run(`${line}; ${end}`, 'sh', sandbox).exitCode);
  expect(exitCodes).toEqual([null, 1, 0]);
  expect(readdirSync(sandbox.folder).filter((name) => name.startsWith('kafka-lab-env-'))).toHaveLength(1);
});

test('the line fails if it cannot write its programs', () => {
  const stderr = expect.stringContaining('Set TMPDIR');
  expect(run(`TMPDIR=$PWD/missing; ${line}; echo on`)).toEqual({ stdout: '', stderr, exitCode: 1 });
});

test.each(['fish', 'powershell', 'cmd'])('%s is refused', (shell) => {
  const stderr = expect.stringContaining('needs sh, bash or zsh');
  expect(newSandbox().run(`kafka-lab env --clock --shell ${shell}`)).toEqual({ stdout: '', stderr, exitCode: 1 });
});

test.runIf(hasScript)('init names the line only on a terminal', async () => {
  const command = 'kafka-lab init --clock script';
  expect(await newSandbox().onTerminal(command, [])).toContain(`    ${line}\n`);
  expect(JSON.stringify(newSandbox().run(command))).not.toContain('env --clock');
});

test.runIf(hasBats).each(['setup', 'setup_file'])('with the line in %s, bats keeps the real time', (place) => {
  const sandbox = newSandbox();
  const runBats = (seconds: number, body: string) => {
    const text = `BATS_TEST_TIMEOUT=${seconds}\n${place}() { ${line}; }\n@test "a" {\n${body}\n}\n`;
    writeFileSync(join(sandbox.folder, 'a.bats'), text);
    return run(`${init} --force; bats --timing a.bats`, 'sh', sandbox).stdout;
  };
  expect(runBats(60, 'sleep 60; run sleep 480; sleep 60 >&3; [ $(date +%s%N) = 1767226200000000000 ]')).toMatch(
    /^ok 1 a in \d{1,5}ms/m,
  );
  expect(runBats(3, '/bin/sleep 60')).toMatch(/^not ok 1 a .*timeout after 3/m);
});
