import { expect, onTestFinished, test, vi } from 'vitest';
import { createPay, Project, server } from './project';

/** The typed commands and the waits of a script, without `init`. */
const commandsIn = (script: string): string[] =>
  script
    .split('\n')
    .slice(4)
    .filter((line) => !/^(?:#|$| |kafka-lab assert)|--describe|offset/i.test(line));

const commentsIn = (script: string): string[] => script.match(/(?<=^# ).*/gm)!.slice(1);

/** A user who types on a live clock. Each line is a command, or the milliseconds of a pause. */
async function typedLive(init: string, ...lines: readonly (string | number)[]): Promise<Project> {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const project = new Project();
  await project.ok(`kafka-lab init --clock live ${init}`.trim(), createPay);
  for (const line of lines) {
    if (typeof line === 'number') vi.advanceTimersByTime(line);
    else await project.ok(line);
  }
  return project;
}

async function exported(project: Project): Promise<string> {
  await project.ok('kafka-lab export --script out/a.sh');
  expect(await project.test('out')).toMatchObject([{ passed: true, shell: 'built-in' }]);
  return project.read('out/a.sh');
}

test('the script has the commands with their input, and checks each change', async () => {
  const project = new Project({ 'offsets.json': '{"partitions":[{"topic":"pay","partition":0,"offset":1}]}' });
  await project.ok('kafka-lab init --profile 2.8-zk --brokers 4 --seed 3 --clock manual', createPay);
  await project.ok(`kafka-topics ${server} --create --topic mistake`, 'kafka-lab undo', 'kafka-lab broker stop 1');
  await project.run(`kafka-console-producer ${server} --topic pay`, { input: "it's $paid\n`b`\n" });
  await project.ok(`kafka-delete-records ${server} --offset-json-file=offsets.json`, 'kafka-lab status');
  expect(await exported(project)).toBe(String.raw`#!/usr/bin/env bash
# Written by kafka-lab export --script.
set -e
kafka-lab init --profile 2.8-zk --brokers 4 --seed 3 --clock manual --quiet

# The topic pay is created.
${createPay}
kafka-topics --bootstrap-server localhost:9092 --describe --topic pay
kafka-lab assert 'topic pay partitions 1' 'pay-0 replicas 1,2,3'

# Broker 1 stops, and broker 2 leads pay-0.
# Broker 4 becomes the active controller.
kafka-lab broker stop 1
kafka-topics ${server} --describe --topic pay
kafka-lab assert 'broker 1 stopped' 'pay-0 leader 2' 'pay-0 isr 2,3' 'brokers running 2,3,4'

# A producer writes to pay with acks=1, and 2 records are committed.
printf '%s\n' 'it'\''s $paid' '${'`b`'}' | kafka-console-producer ${server} --topic pay
kafka-run-class kafka.tools.GetOffsetShell --broker-list localhost:9093 --topic pay
kafka-lab assert 'records pay written 2' 'records pay acks-1 2'

# The log start offset of pay is moved, and 1 record of pay is deleted.
kafka-delete-records ${server} --offset-json-file <(printf %s '${project.read('offsets.json')}')
kafka-run-class kafka.tools.GetOffsetShell --broker-list localhost:9093 --topic pay --time -2
kafka-lab assert 'records pay removed 1'
`);
  project.write('b.sh', project.read('out/a.sh').replace('kafka-lab broker stop 1', ''));
  expect(await project.test('b.sh')).toMatchObject([{ passed: false }]);
});

test.each([
  ['many lines', 'a\nb\n$c\n\\d\n\n'],
  ['the end of a here-document', 'a\nb\nEND\nd\n'],
  ['no last line end', 'a\r\nb'],
  ['bytes that are no text', Uint8Array.of(0xff, 0, 0x0a)],
])('a producer gets the same input: %s', async (_, input) => {
  const project = new Project();
  await project.ok('kafka-lab init --clock manual', createPay);
  expect(await project.run(`kafka-console-producer ${server} --topic pay`, { input })).toMatchObject({ exitCode: 0 });
  expect(await exported(project)).toContain('kafka-console-producer');
});

test('only a pause that has mattered moves the clock', async () => {
  const create = `kafka-topics ${server} --create --topic other --replica-assignment 2`;
  const project = await typedLive('', 19_500, 'kafka-lab broker kill 1', 1200, create, 19_500);
  expect(commandsIn(await exported(project)).slice(1)).toEqual([
    'kafka-lab broker kill 1',
    create,
    'kafka-lab clock advance 20s',
  ]);
});

test('the wait for a failover stays, although the last state does not need it', async () => {
  const project = await typedLive('', 'kafka-lab broker kill 1', 30_000, 'kafka-lab broker start 1', 3000);
  expect(commentsIn(await exported(project))).toEqual([
    'The topic pay is created.',
    'Broker 1 crashes, and broker 2 leads pay-0.',
    'Broker 1 starts again, and joins the ISR of pay-0.',
  ]);
});

test('writes with the same fate share a part, and a failed one gets a !', async () => {
  const project = new Project();
  await project.ok('kafka-lab init --clock manual', `${createPay} --config min.insync.replicas=3`);
  await project.ok('kafka-lab produce pay a', 'kafka-lab produce pay b', 'kafka-lab broker stop 3');
  expect(await project.run('kafka-lab produce pay c')).toMatchObject({ exitCode: 1 });
  const script = await exported(project);
  expect(commandsIn(script).at(-1)).toBe('! kafka-lab produce pay c');
  expect(commentsIn(script).slice(1)).toEqual([
    'A producer writes to pay with acks=all, and 2 records are committed.',
    'Broker 3 stops, and leaves the ISR of pay-0.',
    'Too few replicas are in sync for acks=all.',
    'A producer writes to pay with acks=all, and the leader refuses 1 record.',
  ]);
});

test('a tool that has failed with the exit code 0 needs a golden file, and the export says so', async () => {
  const project = new Project();
  await project.ok('kafka-lab init --clock manual', `${createPay} --config min.insync.replicas=3`);
  await project.ok('kafka-lab broker stop 3');
  const answer = await project.run(`kafka-console-producer ${server} --topic pay`, { input: 'a\n' });
  expect(answer).toMatchObject({ exitCode: 0 });
  expect(await project.ok('kafka-lab export --script a.sh')).toMatch(
    /exit code 0 .*needs: kafka-lab test a.sh --update/,
  );
  expect(await project.test('a.sh')).toMatchObject([{ passed: false }]);
  expect(await project.outputOf('a.sh')).toContain('NotEnoughReplicasException');
  await project.ok('kafka-lab lab new my-lab --from a.sh');
});

test('a fault and its end have a part each', async () => {
  const project = new Project();
  await project.ok('kafka-lab init --clock manual', 'kafka-lab fault slow-follower 3', 'kafka-lab fault clear');
  expect((await exported(project)).match(/^kafka-lab assert.*/gm)).toEqual([
    "kafka-lab assert 'cluster faults slow-follower 3'",
    "kafka-lab assert 'cluster faults none'",
  ]);
});

test('a large cluster gets a few checks, and shows one partition', async () => {
  const project = new Project();
  const create = `kafka-topics ${server} --create --topic pay --partitions 300 --replication-factor 3`;
  await project.ok('kafka-lab init --clock manual --seed 7', create, 'kafka-lab broker stop 1');
  const failover = (await exported(project)).split('\n\n').at(-1)!;
  expect(failover).toMatch(/other brokers lead 100 partitions.*grep -w 'Partition: \d+'.*under-replicated 300/s);
  expect(failover.split('\n').length).toBeLessThan(8);
});

test('a consumer that the user has ended gets a timeout', async () => {
  const project = new Project();
  const consumer = `kafka-console-consumer ${server} --topic pay --group billing --from-beginning`;
  await project.ok('kafka-lab init --clock manual', createPay, 'kafka-lab produce pay a b');
  expect(await project.run(consumer)).toMatchObject({ stdout: 'a\nb\n', exitCode: 130 });
  expect(commandsIn(await exported(project)).at(-1)).toBe(`${consumer} --timeout-ms 5000`);
});

test('it gets a shorter timeout if its commits would give another cluster', async () => {
  const project = new Project();
  const consumer = `kafka-console-consumer ${server} --topic pay --from-beginning`;
  await project.ok('kafka-lab init --profile 2.8-zk --clock manual', createPay, 'kafka-lab produce pay a b');
  expect(await project.run(consumer)).toMatchObject({ exitCode: 130 });
  await project.ok('kafka-lab broker stop 3 2 1', 'kafka-lab broker start 1 2 3');
  expect(await project.run(consumer)).toMatchObject({ exitCode: 130 });
  expect(await exported(project)).toContain(`${consumer} --timeout-ms 1000`);
});

test("a line break in a setting's value stays in its comment", async () => {
  const project = new Project();
  const alter = `kafka-configs ${server} --alter --entity-type brokers --entity-name 1 --add-config`;
  await project.ok('kafka-lab init --clock manual', `${alter} 'ssl.provider=a\ntouch b'`);
  expect(commentsIn(await exported(project))).toEqual(['Broker 1 gets the setting ssl.provider=a touch b.']);
});

test('a cluster that no script gives is refused, and nothing is written', async () => {
  const project = new Project();
  const reset = `kafka-consumer-groups ${server} --group g --topic pay --reset-offsets --execute --to-datetime`;
  await project.ok('kafka-lab init --clock live', createPay, 'kafka-lab produce pay a');
  await project.ok(`${reset} 2026-01-02T00:00:00.000Z`);
  const answer = await project.run('kafka-lab export --script a.sh');
  expect(answer).toMatchObject({ stderr: expect.stringMatching(/name a date\. Nothing was written/), exitCode: 1 });
  expect(project.files()).not.toContain('a.sh');
});

test("--force replaces an earlier export, and never the user's script", async () => {
  const project = new Project({ 'own.sh': 'echo mine' });
  await project.ok('kafka-lab init --clock manual', 'kafka-lab export --script a.sh', createPay);
  expect(await project.run('kafka-lab export --script a.sh')).toMatchObject({ exitCode: 1 });
  expect(await project.run('kafka-lab export --script own.sh --force')).toMatchObject({ exitCode: 1 });
  await project.ok('kafka-lab export --script a.sh --force');
  expect([project.read('own.sh'), project.read('a.sh')]).toEqual(['echo mine', expect.stringContaining(createPay)]);
});
