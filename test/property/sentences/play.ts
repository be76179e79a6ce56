import { expect } from 'vitest';
import { terminalFolder } from '../../features/advice/explain/terminalFolder';
import type { Scene } from './judge';
import { Moment } from './moment';
import { type Folder, runAtFixedTime } from './wallClock';

export interface Play {
  readonly profile: string;
  /** Further options of `kafka-lab init`. */
  readonly init?: string;
  /** Those of the topic a, which has three replicas. The topic b is on the brokers 2 and 3. With 0, neither exists. */
  readonly partitions: number;
  /** A setting of the topic a. */
  readonly config: string;
  /** Commands of kafka-lab without that word, or Kafka's tools without --bootstrap-server. */
  readonly steps: readonly string[];
}

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';

const plan = (topic: string, count: number, replicas: readonly number[]) =>
  JSON.stringify({
    version: 1,
    partitions: Array.from({ length: count }, (_, partition) => ({ topic, partition, replicas })),
  });

const files = {
  'impatient.properties': 'request.timeout.ms=1000\ndefault.api.timeout.ms=1000',
  'move-b.json': plan('b', 1, [2, 1]),
  'move-a.json': plan('a', 7, [1, 2]),
  'move-c.json': plan('c', 1, [3, 1]),
  'spread-a.json': plan('a', 5, [1, 2, 4]),
  'delete-b.json': JSON.stringify({ version: 1, partitions: [{ topic: 'b', partition: 0, offset: 2 }] }),
  'broker-5.properties':
    'broker.id=5\nlisteners=PLAINTEXT://localhost:9094\nlog.dirs=/tmp/new\nzookeeper.connect=localhost:2181',
};

function folderWithFiles(): Folder {
  const folder = terminalFolder();
  for (const [name, text] of Object.entries(files)) folder.write(name, text);
  return folder;
}

/** Plays the steps on a terminal and into a pipe, and yields each report with the cluster around it. */
export async function* scenesOf({ profile, init = '', partitions, config, steps }: Play): AsyncIterable<Scene> {
  const [terminal, pipe, scratch] = [folderWithFiles(), folderWithFiles(), folderWithFiles()];
  const topics = [
    `a --partitions ${partitions} --replication-factor 3 --config ${config}`,
    'b --replica-assignment 2:3',
  ].map((topic) => `kafka-topics ${servers} --create --topic ${topic}`);
  const setUp = [`kafka-lab init --seed 7 --quiet --profile ${profile} ${init}`, ...(partitions > 0 ? topics : [])];
  for (const each of [terminal, pipe]) for (const line of setUp) await each.succeed(line, { isTerminal: false });
  const start = await Moment.of(terminal, scratch, { exitCode: 0, out: '', err: '', hints: [] });
  const typed: Scene['typed'][number][] = [];
  const earlier = [start];
  for (const [index, step] of steps.entries()) {
    const isTool = step.startsWith('kafka-');
    // Each record gets a value of its own.
    const command = isTool ? step.replace(' ', ` ${servers} `) : `kafka-lab ${step.replaceAll('#', String(index))}`;
    const input = `first${index}\nsecond${index}\n`;
    const piped = await runAtFixedTime(pipe, command, { input });
    // On a terminal, the hints of a tool look like its report.
    const variables = { NO_COLOR: '1', KAFKA_LAB_REPORT: isTool ? 'always' : '' };
    const shown = await runAtFixedTime(terminal, command, { isTerminal: !isTool, showsOutput: true, variables, input });
    expect(shown.exitCode, `${command}\n${shown.err}`).toBe(piped.exitCode);
    const ownRows = new Set(piped.err.split('\n'));
    const rows = shown.err.split('\n').filter((row) => !ownRows.has(row) && (isTool || !row.startsWith('kafka-lab: ')));
    const now = await Moment.of(terminal, scratch, shown);
    typed.push({ command, exitCode: shown.exitCode });
    yield { command, rows, before: earlier.at(-1)!, now, start, earlier: [...earlier], typed: [...typed] };
    earlier.push(now);
  }
  const events = (folder: Folder) => runAtFixedTime(folder, 'kafka-lab events --format json', {});
  expect((await events(terminal)).out, 'the report has changed the cluster').toBe((await events(pipe)).out);
}
