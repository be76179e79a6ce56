import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { builtPackage } from '../builtPackage.mjs';
import { canHideProcesses, namespaceOptions } from '../machine';
import { Sandbox } from './sandbox';

const { createCluster } = builtPackage();

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const stop = 'kafka-server-stop --node-id=1';
const start = 'kafka-server-start -daemon one';
const lockError = 'Failed to acquire lock on file .lock';
const waitForProcess = 'while pgrep -f kafka.Kafka > /dev/null; do sleep 1; done';
const waitForPort = 'while (: < /dev/tcp/127.0.0.1/9092) 2> /dev/null; do sleep 1; done';

/** The script sees no port and no process of another test. */
function runAlone(script: string, runner: string, environment = {}) {
  writeFileSync(join(sandbox.folder, 'restart.sh'), script);
  writeFileSync(join(sandbox.folder, 'alone.sh'), `ip link set lo up; ${runner} restart.sh; exit`);
  // The sandbox puts only the tools on the PATH that the line names.
  return sandbox.shell(`unshare ${namespaceOptions.join(' ')} bash alone.sh # kafka-lab ${stop} ${start}`, environment);
}

/** Returns whether broker 1 runs some time after a script, and its log. */
function after(script: string, runner: string, init: string): { readonly runs: boolean; readonly log: string } {
  sandbox.shell(`kafka-lab init --quiet ${init}; kafka-lab broker config 1 > one`);
  expect(runAlone(script, runner)).toMatchObject({ stderr: '', exitCode: 0 });
  sandbox.run('kafka-lab settle');
  const runs = sandbox.shell('kafka-lab assert "broker 1 running"').exitCode === 0;
  return { runs, log: sandbox.shell('kafka-lab log 1').stdout };
}

const waitingShells = [
  ['bash', '--clock live'],
  ['kafka-lab shell', '--clock manual'],
  ['eval "$(kafka-lab env --clock)"; bash', '--clock script'],
];

describe.runIf(canHideProcesses())('in a real bash', () => {
  // In real time, a busy computer can need more than the 2.5 s between the two.
  test.each(waitingShells.slice(1))('with %s, a start without a wait fails', (runner, init) => {
    const script = `${stop}; sed -i s/a/a/ one; sleep 2; ${start}`;
    expect(after(script, runner, init)).toEqual({ runs: false, log: expect.stringContaining(lockError) });
  });

  describe.each(waitingShells)('with %s', (runner, init) => {
    test.each([waitForProcess, waitForPort])('a start works after: %s', (wait) => {
      expect(after(`${stop}; ${wait}; ${start}`, runner, init).runs).toBe(true);
    });
  });

  test('the wait for the process takes the same cluster time in each run', () => {
    const script = `kafka-lab init --quiet; ${stop}; ${waitForProcess}; date +%T`;
    expect(runAlone(script, 'kafka-lab shell').stdout).toBe('00:00:03\n');
  });

  test("with a simulated clock in the user's own shell, the stop returns after the shutdown", () => {
    expect(after(`${stop}; ${start}`, 'bash', '--clock manual').runs).toBe(true);
  });

  test('on a live clock, the log file grows although no command runs', () => {
    const script = `set -e
      kafka-lab init --kafka-home --quiet
      bin/kafka-storage.sh format --standalone -t MkU3OEVBNTcwNTJENDM2Qk -c config/server.properties > /dev/null
      bin/kafka-server-start.sh -daemon config/server.properties
      until grep -q 'Kafka Server started' logs/kafkaServer.out; do sleep 0.2; done
      bin/kafka-server-stop.sh
      until grep -q 'shut down completed' logs/server.log; do sleep 0.2; done
      kafka-lab assert 'broker 1 stopped'
      grep -c 'Kafka Server started' logs/server.log`;
    expect(runAlone(script, 'timeout 100 bash', { KAFKA_LAB_HOME: '' })).toEqual({
      stdout: '1\n',
      stderr: '',
      exitCode: 0,
    });
  });
});

describe('in a test', () => {
  async function newCluster(options = {}) {
    const cluster = await createCluster({ throwOnFailure: false, ...options });
    onTestFinished(cluster.close);
    await cluster.shell('kafka-lab broker config 1 > one');
    const holds = async (check: string) => (await cluster.run(['kafka-lab', 'assert', check])).exitCode === 0;
    return { cluster, holds };
  }

  test.each([
    [`${stop}; ${start}`, false],
    [`${stop}; sleep 2.4; ${start}`, false],
    [`${stop}; sleep 2.5; ${start}`, true],
    [`${stop}; ${waitForProcess.replace('kafka.Kafka', 'server-1')}; ${start}`, true],
    [`${stop}; ${start}; sleep 3; ${start}`, true],
    [`SIGNAL=KILL ${stop}; ${start}`, true],
    [`${stop}; kafka-lab broker kill 1; ${start}`, true],
  ])('after %s, that broker 1 runs is %s', async (script, runs) => {
    const { cluster, holds } = await newCluster();
    await cluster.shell(`${script}; sleep 60`);
    expect(await holds('broker 1 running')).toBe(runs);
    expect((await cluster.run('kafka-lab share')).exitCode).toBe(0);
  });

  test('separate calls of run wait for the node', async () => {
    const { cluster, holds } = await newCluster();
    for (const command of [stop, start]) await cluster.run(command);
    expect(await holds('broker 1 alive')).toBe(true);
  });

  test.each(['4.3-kraft', '2.8-zk'])('in %s, a broker joins after 3 s, and a tool retries', async (profile) => {
    const { cluster, holds } = await newCluster({ profile });
    await cluster.shell(`kafka-lab broker stop 1; sleep 20; ${start}; sleep 2.9`);
    expect(await holds('broker 1 alive')).toBe(false);
    const { stderr, exitCode } = await cluster.shell('kafka-topics --bootstrap-server localhost:9092 --list');
    expect([stderr, exitCode]).toEqual([expect.stringContaining('could not be established'), 0]);
  });

  test('a broker still stops if ZooKeeper stops right after its signal', async () => {
    const { cluster, holds } = await newCluster({ profile: '2.8-zk' });
    await cluster.shell('kafka-server-stop; sleep 1; zookeeper-server-stop; sleep 2');
    expect(await holds('broker 1 stopped')).toBe(true);
  });

  test.each([
    ['a combined node', { combined: true }, 'broker', 1, 'Address already in use'],
    ['a node that is only a controller', {}, 'controller', 101, lockError],
  ])('an early start of %s fails as in Kafka', async (_, options, role, id, error) => {
    const { cluster } = await newCluster(options);
    await cluster.shell(`kafka-lab ${role} config ${id} > one; kafka-server-stop --node-id=${id}; ${start}`);
    expect((await cluster.run(`kafka-lab log ${id}`)).stdout).toContain(error);
  });
});
