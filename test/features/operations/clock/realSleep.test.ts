import { expect, onTestFinished, test } from 'vitest';
import { thisRelease } from '../../../../src/base/oldEffects';
import { openStore } from '../../../../src/storage/store/sqliteStore';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';
import { followRelease } from '../../../released/followRelease';

const server = '--bootstrap-server localhost:9093';
const describeTopic = `kafka-topics ${server} --describe --topic pay`;
const refusal = /^kafka-lab: Kafka would have noticed .*env --clock.*clock advance.*--clock manual\n$/;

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

test.each([
  [['kafka-lab broker kill 1'], 10],
  [['kafka-lab fault pause 1'], 10],
  [['kafka-lab fault slow-follower 3', 'kafka-lab produce pay a --acks 1'], 60],
])('after %j and %i real seconds, a tool and assert fail until the clock moves', (commands, seconds) => {
  const { sandbox, ok, sleep } = clusterAfter(commands);
  sleep(seconds);
  for (const line of [describeTopic, "kafka-lab assert 'pay-0 online'"])
    expect(sandbox.shell(line)).toEqual({ stdout: '', stderr: expect.stringMatching(refusal), exitCode: 1 });
  ok('kafka-lab clock advance 1m');
  expect(sandbox.shell(describeTopic)).toMatchObject({ stderr: '', exitCode: 0 });
});

test('the real time adds up over the commands of a loop', () => {
  const { sandbox, ok, sleep } = clusterAfter([
    'kafka-lab broker kill 1',
    `kafka-topics ${server} --create --topic other --replica-assignment 2`,
  ]);
  for (let round = 0; round < 4; round++) {
    sleep(3);
    ok(`kafka-lab produce other r${round}`);
  }
  expect(sandbox.shell(describeTopic)).toMatchObject({ exitCode: 1 });
});

test('real time before the failure does not count, and neither does the time before an undo or a restore', () => {
  const { sandbox, ok, sleep } = clusterAfter([], ' --broker-config broker.session.timeout.ms=600000');
  const expectAnswer = () => expect(sandbox.shell(describeTopic)).toMatchObject({ stderr: '', exitCode: 0 });
  sleep(3600);
  ok('kafka-lab broker kill 1', 'kafka-lab snapshot save killed');
  expectAnswer();
  sleep(3600);
  ok('kafka-lab snapshot restore killed', 'kafka-lab clock advance 1s');
  expectAnswer();
  sleep(3600);
  ok('kafka-lab undo');
  expectAnswer();
});

test.each([
  ['a manual clock', ' --clock manual', describeTopic],
  ['env --clock', '', `eval "$(kafka-lab env --clock)"; ${describeTopic}`],
  ['kafka-lab shell', '', `echo '${describeTopic}' | kafka-lab shell`],
])('with %s, real time fails no command', (_, initOptions, line) => {
  const { sandbox, sleep } = clusterAfter(['kafka-lab broker kill 1'], initOptions);
  sleep(60);
  expect(sandbox.shell(line)).toMatchObject({ stdout: expect.stringContaining('Leader: 1'), exitCode: 0 });
});

test.runIf(hasScript)('on a terminal, a script fails, and a typed command gets its answer', async () => {
  const { sandbox, sleep } = clusterAfter(['kafka-lab broker kill 1']);
  sleep(60);
  // With -m, bash makes each command a job, as it does at its prompt.
  const inBash = (options) => sandbox.onTerminal(`bash --norc ${options} '${describeTopic}; true'`, []);
  expect(await inBash('-c')).toContain('Kafka would have noticed');
  expect(await inBash('-mc')).toContain('Leader: 1');
});

test("a consumer's timeout moves a live clock only if something is pending", () => {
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
