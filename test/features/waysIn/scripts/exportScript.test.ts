import { expect, onTestFinished, test, vi } from 'vitest';
import { createPay, Project, server } from './project';

/** The commands between `init` and the result. */
const commandsIn = (script: string): string[] => /# Run the commands\n(.*?)\n\n#/s.exec(script)![1]!.split('\n');

async function exported(project: Project): Promise<string> {
  await project.ok('kafka-lab export --script out/a.sh');
  expect(await project.test('out')).toMatchObject([{ passed: true, shell: 'built-in' }]);
  return project.read('out/a.sh');
}

test('the script has the commands with their input, and checks the result', async () => {
  const project = new Project({ 'offsets.json': '{"partitions":[{"topic":"pay","partition":0,"offset":1}]}' });
  await project.ok('kafka-lab init --profile 2.8-zk --brokers 4 --seed 3 --clock manual', createPay);
  await project.ok(`kafka-topics ${server} --create --topic mistake`, 'kafka-lab undo', 'kafka-lab broker stop 1');
  await project.run(`kafka-console-producer ${server} --topic pay`, { input: "it's $paid\n`b`\n" });
  await project.ok(`kafka-delete-records ${server} --offset-json-file=offsets.json`, 'kafka-lab status');
  expect(await exported(project)).toBe(String.raw`#!/usr/bin/env bash
# Written by kafka-lab export --script.
kafka-lab init --profile 2.8-zk --brokers 4 --seed 3 --clock manual --quiet || exit

# Run the commands
${createPay}
kafka-lab broker stop 1
printf '%s\n' 'it'\''s $paid' '${'`b`'}' | kafka-console-producer ${server} --topic pay
kafka-delete-records ${server} --offset-json-file <(printf %s '${project.read('offsets.json')}')

# Look at the result
kafka-topics ${server} --describe --exclude-internal
kafka-lab assert \
  'pay-0 leader 2' 'pay-0 isr 2,3' \
  'no record lost'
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
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const project = new Project();
  const lines = ['kafka-lab init --clock live', createPay, 'kafka-lab broker kill 1', 'kafka-lab produce pay a'];
  for (const line of [...lines.slice(0, 3), `kafka-topics ${server} --create --topic other --replica-assignment 2`]) {
    await project.ok(line);
    vi.advanceTimersByTime(line.includes('kill') ? 1200 : 19_500);
  }
  expect(
    commandsIn(await exported(project))
      .slice(1)
      .join('\n'),
  ).toMatch(/^kafka-lab broker kill 1\nkafka-topics .*\nkafka-lab clock advance \d+s$/);
});

test('a consumer that the user has ended gets a timeout', async () => {
  const project = new Project();
  const consumer = `kafka-console-consumer ${server} --topic pay --group billing --from-beginning`;
  await project.ok('kafka-lab init --clock manual', createPay, 'kafka-lab produce pay a b');
  expect(await project.run(consumer)).toMatchObject({ stdout: 'a\nb\n', exitCode: 130 });
  expect(commandsIn(await exported(project)).at(-1)).toBe(`${consumer} --timeout-ms 5000`);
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
