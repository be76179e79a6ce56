import { expect, onTestFinished, test } from 'vitest';
import { thisRelease } from '../../../../src/base/oldEffects';
import { openStore } from '../../../../src/storage/store/sqliteStore';
import { Sandbox } from '../../../process/sandbox';
import { followRelease } from '../../../released/followRelease';

const server = '--bootstrap-server localhost:9093';

function clusterAfter(commands, initOptions = '') {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const ok = (...lines) => {
    for (const line of lines) expect(sandbox.run(line), line).toMatchObject({ exitCode: 0 });
  };
  ok(
    `kafka-lab init --seed 7 --quiet${initOptions}`,
    `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`,
    ...commands,
  );
  /** Has the effect of the computer's own sleep, without its wait. */
  const sleep = (seconds) => {
    const store = openStore(sandbox.file);
    store.setMeta('wallMs', String(Number(store.view.meta('wallMs')) - 1000 * seconds));
    store.close();
  };
  return { sandbox, ok, sleep };
}

const clockOf = (sandbox) => JSON.parse(sandbox.run('kafka-lab clock show --format json').stdout).data;
const simulatedStartMs = Date.UTC(2026, 0, 1);

test.each([
  ['kafka-lab init', 'live'],
  ['kafka-lab init --seed 7', 'live'],
  ['kafka-lab init --clock manual', 'manual'],
  ['echo kafka-lab init | kafka-lab shell', 'script'],
  ['echo kafka-lab init --clock live | kafka-lab shell', 'live'],
  ['eval "$(kafka-lab env --clock)"; kafka-lab init', 'script'],
])('after %s, the clock is %s', (line, mode) => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const beforeMs = Date.now();
  expect(sandbox.shell(line)).toMatchObject({ stderr: '', exitCode: 0 });
  const clock = clockOf(sandbox);
  expect(clock.mode).toBe(mode);
  if (mode !== 'live') expect(clock.nowMs).toBe(simulatedStartMs);
  else expect(clock.nowMs).toSatisfy((nowMs) => beforeMs <= nowMs && nowMs <= Date.now());
});

test('env --clock says that a live cluster stays live', () => {
  const { sandbox } = clusterAfter([], ' --clock live');
  expect(sandbox.shell('eval "$(kafka-lab env --clock)"').stderr).toMatch(/^kafka-lab: the cluster in .* stays live/);
  expect(clockOf(sandbox).mode).toBe('live');
});

test('our sleep moves a manual clock, and real time does not', () => {
  const { sandbox, sleep } = clusterAfter(['kafka-lab broker kill 1'], ' --clock manual');
  const describeTopic = `kafka-topics ${server} --describe --topic pay`;
  sleep(60);
  expect(sandbox.shell(describeTopic)).toMatchObject({ stdout: expect.stringContaining('Leader: 1'), exitCode: 0 });
  expect(sandbox.shell(`echo 'sleep 3600; ${describeTopic}' | kafka-lab shell`).stdout).toContain('Leader: 2');
});

test('a script waits in real time, leaves the clock at the real time, and its link gives the same cluster', () => {
  const { sandbox } = clusterAfter([], ' --clock live --broker-config broker.session.timeout.ms=2000');
  const beforeMs = Date.now();
  const script = `kafka-lab broker kill 1
    echo a | kafka-console-producer ${server} --topic pay
    kafka-lab broker restart 3`;
  expect(sandbox.shell(script).exitCode).toBe(0);
  expect(Date.now() - beforeMs).toBeGreaterThan(2000);
  expect(clockOf(sandbox).nowMs).toBeLessThanOrEqual(Date.now());
  expect(sandbox.shell("kafka-lab assert 'pay-0 leader 2' 'records pay count 1'").exitCode).toBe(0);
  // `share` replays its link first.
  expect(sandbox.run('kafka-lab share')).toMatchObject({ stdout: expect.stringContaining('#kl1'), exitCode: 0 });
});

test("where waits are skipped, a consumer's timeout moves a live clock only if something is pending", () => {
  const { sandbox, ok } = clusterAfter([], ' --clock live');
  const nowMs = () => JSON.parse(sandbox.run('kafka-lab clock show --format json').stdout).data.nowMs;
  const hourMs = 3_600_000;
  const consume = `kafka-console-consumer ${server} --topic pay --timeout-ms ${hourMs}`;
  const startMs = nowMs();
  ok(consume);
  expect(nowMs() - startMs).toBeLessThan(hourMs);
  // The events of a link of 1.13.0 keep their times.
  followRelease(sandbox.file, '1.13.0');
  ok(consume);
  expect(nowMs() - startMs).toBeGreaterThan(hourMs);
  followRelease(sandbox.file, thisRelease);
  ok('kafka-lab broker kill 1 --after 2h', consume);
  expect(nowMs() - startMs).toBeGreaterThan(2 * hourMs);
});

test('on a live clock, stepwise followers wait for clock step', () => {
  const { sandbox, ok, sleep } = clusterAfter(
    ['kafka-lab replication stepwise', 'kafka-lab produce pay a --acks 1'],
    ' --clock live',
  );
  sleep(5);
  expect(sandbox.run('kafka-lab clock step').stdout).toBe('Broker 2 fetched pay-0 from offset 0: 1 record\n');
  ok('kafka-lab clock advance 10s');
  expect(sandbox.run('kafka-lab clock step').stdout).toContain('Nothing to fetch');
});

test('a stepwise write with acks=all runs its fetches also in a script on a live clock', () => {
  const { sandbox } = clusterAfter(['kafka-lab replication stepwise'], ' --clock live');
  const script = `kafka-lab produce pay a --acks all && echo b | kafka-console-producer ${server} --topic pay`;
  expect(sandbox.shell(`${script} && kafka-lab assert 'pay-0 high-watermark 2'`)).toMatchObject({ exitCode: 0 });
});
