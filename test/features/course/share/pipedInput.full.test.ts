import { rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { runAsProgram } from '../../../../src/entry/commands';
import { commandNames } from '../../../../src/features/common/commandsOnPath/links';
import type { InputChunk } from '../../../../src/host/terminal/streams';
import { newFolder, TestSession } from '../../../host/shell/testSession';

const topic = '--bootstrap-server localhost:9092 --topic t';
const lines = (count: number) => Array.from({ length: count }, (_, at) => Buffer.from(`m${at + 1}\n`));

/** Runs a line in the page's shell, requires that a link holds the cluster, and returns the batches. */
async function batchesAfter(line: string, chunks: readonly InputChunk[] = []): Promise<string> {
  const folder = newFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const shell = new TestSession({
    folder,
    environment: { HOME: folder, TZ: 'UTC', KAFKA_LAB_HOME: `${folder}/cluster`, XDG_DATA_HOME: folder },
    tools: { names: commandNames, run: ({ name, argv }, streams) => runAsProgram(name, argv, streams) },
  });
  const run = async (command: string) => {
    const { output, exitCode } = await shell.run(command);
    expect(exitCode, output).toBe(0);
    return output;
  };
  await run(`kafka-lab init --seed 1 && kafka-topics ${topic} --create --partitions 3 --replication-factor 3`);
  await run('kafka-lab fault delay 1 clients 50ms');
  shell.typed.push(...chunks);
  await run(line);
  expect(await run('kafka-lab share')).not.toContain('differ');
  return run("kafka-dump-log --files '/var/kafka/data-1/t-*/*.log'");
}

test.each([
  ['', 300],
  ['--batch-size 200', 100],
  ['--sync', 10],
])('the chunks of a pipe change neither the batches nor the link: %s', async (options, count) => {
  const producer = `kafka-console-producer ${topic} ${options}`;
  const whole = await batchesAfter(producer, [Buffer.concat(lines(count))]);
  expect(whole).toContain('baseOffset: 0');
  for (const gapOf of [(at: number) => at % 4, () => 3]) {
    const chunks = lines(count).flatMap((line, at) => [line, ...Array<InputChunk>(gapOf(at)).fill('nothing')]);
    expect(await batchesAfter(producer, chunks)).toBe(whole);
  }
  expect(await batchesAfter(`for i in $(seq ${count}); do echo m$i; done | ${producer}`)).toBe(whole);
});
