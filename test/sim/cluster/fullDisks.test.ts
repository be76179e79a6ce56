import { afterAll, afterEach, describe, expect, test } from 'vitest';
import { ReplayShell } from '../../conformance/replayShell';

const shell = new ReplayShell();
afterEach(() => runKafkaLab('verify'));
afterAll(() => shell.remove());

/** Runs a command and checks its exit code. Returns its standard output and standard error as one line. */
async function run(line: string, exitCode = 0): Promise<string> {
  const answer = await shell.run(line);
  expect(answer.exitCode, `${line}: ${answer.out}${answer.err}`).toBe(exitCode);
  return [...answer.out, ...answer.err].join(' ').replaceAll(/\s+/g, ' ');
}

/** Runs several commands of kafka-lab. Returns the output of the last one. */
async function runKafkaLab(...lines: readonly string[]): Promise<string> {
  let printed = '';
  for (const line of lines) printed = await run(`kafka-lab ${line}`);
  return printed;
}

const servers = '--bootstrap-server localhost:9092';
const create = (topic: string, replicas: string) =>
  run(`kafka-topics ${servers} --create --topic ${topic} --replica-assignment ${replicas}`);
const isDirOffline = async () =>
  (await run(`kafka-log-dirs ${servers} --describe --broker-list 2`)).includes('KafkaStorageException');

describe.each(['2.8-zk', '4.3-kraft'])('%s', (profile) => {
  const init = `init --force --seed 7 --profile ${profile}`;
  const initWithDirs = `${init} --broker-config log.dirs=/a-{id},/b-{id}`;

  test('a broker with one full disk stops, and starts with its records after space was freed', async () => {
    await runKafkaLab(init);
    await create('t', '2');
    await runKafkaLab('produce t x', 'fault fill-disk 2', 'clock advance 20s');
    expect(await runKafkaLab('status')).toContain('Fault: full-disk 2 /var/kafka/data-2');
    expect(await runKafkaLab('events')).toContain(
      'broker 2 could not write to /var/kafka/data-2 (No space left on device)',
    );
    expect(await runKafkaLab('events')).toContain('broker 2: process exited with an error');
    expect(await runKafkaLab('explain t-0')).toMatch(/Broker 2 has a full disk.*fault clear 2.*broker start 2/);
    expect(await run('kafka-lab broker start 2', 1)).toContain('is full. Free some space: kafka-lab fault clear 2');
    expect(await runKafkaLab('fault clear', 'broker start 2', 'status')).not.toContain('Fault');
    expect(
      await run(
        `kafka-get-offsets --${profile === '2.8-zk' ? 'broker-list' : 'bootstrap-server'} localhost:9092 --topic t`,
      ),
    ).toContain('t:0:1');
  });

  test('after a clean stop a broker starts on a full disk, and stops at its first write', async () => {
    await runKafkaLab(init);
    await create('t', '2:1');
    expect(await runKafkaLab('broker stop 2', 'fault fill-disk 2', 'broker start 2')).toContain(
      'its first write failed',
    );
    expect(await runKafkaLab('broker list')).toContain('2 localhost:9093 exited');
  });

  test('a full directory stays offline until the broker restarts', async () => {
    await runKafkaLab(initWithDirs);
    await create('t', '2:1');
    await create('u', '2:1');
    await runKafkaLab('fault fill-disk 2 --dir /b-2');
    expect(await run(`kafka-topics ${servers} --describe --topic t`)).toContain('Leader: 2');
    expect(await runKafkaLab('explain u-0')).toMatch(
      /broker stop 2 \$ kafka-lab fault clear 2 \$ kafka-lab broker start 2/,
    );
    expect(await runKafkaLab('fault clear 2')).toContain('uses /b-2 again after a restart');
    expect(await isDirOffline()).toBe(true);
    await runKafkaLab('broker stop 2', 'broker start 2');
    expect(await isDirOffline()).toBe(false);
  });

  test('an empty directory fails at its next checkpoint, or when it gets a replica', async () => {
    await runKafkaLab(initWithDirs, 'fault fill-disk 2 --dir /b-2');
    expect(await isDirOffline()).toBe(false);
    await runKafkaLab('clock advance 1m');
    expect(await isDirOffline()).toBe(true);
    await runKafkaLab('broker stop 2', 'broker start 2');
    expect(await isDirOffline()).toBe(false);
    await create('t', '2:1,2:1');
    expect(await isDirOffline()).toBe(true);
  });

  test('undo and a new disk end the fault, and wrong arguments are refused', async () => {
    await runKafkaLab(init);
    await create('t', '2:1');
    const before = await runKafkaLab('status');
    expect(await runKafkaLab('fault fill-disk 2', 'status', 'undo', 'status')).toBe(before);
    expect(await run('kafka-lab fault fill-disk 2 9', 1)).toContain('There is no broker 9');
    expect(await run('kafka-lab fault fill-disk 2 --dir /x', 1)).toContain('it has /var/kafka/data-2');
    await runKafkaLab('fault fill-disk 2');
    expect(await run('kafka-lab fault fill-disk 2', 1)).toContain('full already');
    expect(await runKafkaLab('fault lose-disk 2', 'clock advance 20s', 'broker start 2', 'status')).not.toContain(
      'Fault',
    );
  });
});

test('a controller that returns learns of a directory that became full meanwhile', async () => {
  await runKafkaLab('init --force --seed 7 --controllers 1 --broker-config log.dirs=/a-{id},/b-{id}');
  await create('t', '2:1');
  await create('u', '2:1');
  await runKafkaLab('controller kill 101', 'fault fill-disk 2 --dir /b-2', 'controller start 101', 'clock advance 5s');
  expect(await run(`kafka-topics ${servers} --describe --topic u`)).toContain('Leader: 1');
});
