import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { isLong, printFigure } from '../long';
import { type Answer, Sandbox } from './sandbox';

const writers = 8;
/** Each writer creates at least this many topics, and runs at least this long. `npm run test:long` sets `isLong`. */
const [minTopics, minDurationMs] = isLong ? [20, 120_000] : [2, 0];
const client = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094 --command-config patient.properties';

const sandbox = new Sandbox();
afterEach(() => {
  sandbox.remove();
});

test(`${writers} processes change topics while another stops and starts brokers: no change is lost`, async () => {
  expect(sandbox.run('kafka-lab init --seed 1 --clock live').exitCode).toBe(0);
  // Each restart moves the clock by seconds. A process that waits for the file's lock would lose its 60 s meanwhile.
  writeFileSync(join(sandbox.folder, 'patient.properties'), 'default.api.timeout.ms=3600000\n');
  const failed: Answer[] = [];
  const run = async (command: string) => {
    const answer = await sandbox.start(command).answer;
    if (answer.exitCode !== 0) failed.push(answer);
  };
  let writing = writers;
  const untilMs = performance.now() + minDurationMs;
  const topicCountByWriter: number[] = [];
  const write = async (writer: number) => {
    for (let n = 0; n < minTopics || performance.now() < untilMs; n++) {
      topicCountByWriter[writer] = n + 1;
      await run(`kafka-topics ${client} --create --topic t-${writer}-${n} --partitions 2 --replication-factor 2`);
      await run(`kafka-topics ${client} --alter --topic t-${writer}-${n} --partitions ${3 + (n % 3)}`);
    }
    writing--;
  };
  const stopAndStart = async () => {
    for (let n = 0; writing > 0; n++) {
      const broker = 1 + (n % 3);
      await run(`kafka-lab broker stop ${broker}`);
      await run(`kafka-lab broker start ${broker}`);
    }
  };
  await Promise.all([...Array.from({ length: writers }, (_, writer) => write(writer)), stopAndStart()]);

  expect(failed).toEqual([]);
  const expected = topicCountByWriter.flatMap((topics, writer) =>
    Array.from({ length: topics }, (_, n) => ({ topic: `t-${writer}-${n}`, count: 3 + (n % 3) })),
  );
  const status = JSON.parse(sandbox.run('kafka-lab status --all --format json').stdout) as {
    data: { partitions: { topic: string }[] };
  };
  const counts = new Map<string, number>();
  for (const { topic } of status.data.partitions) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  expect([...counts].map(([topic, count]) => ({ topic, count })).sort(byTopic)).toEqual(expected.sort(byTopic));
  const verified = sandbox.run('kafka-lab verify');
  expect(verified.stdout).not.toContain('broken');
  expect(verified.exitCode).toBe(0);
  // Print the result for docs/RELIABILITY.md.
  printFigure(`${writers + 1} processes at once: ${2 * expected.length} changes of topics, none lost`);
}, 600_000);

function byTopic(a: { topic: string }, b: { topic: string }): number {
  return a.topic < b.topic ? -1 : 1;
}
