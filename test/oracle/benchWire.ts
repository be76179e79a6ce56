import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { createConnection, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { batchOf, produceTo } from '../features/common/wire/requests';
import { RawClient } from '../features/common/wire/served';
import { RealCluster } from './cluster';
import { fetchRelease } from './release';
import { ServedCluster } from './servedCluster';
import { ToolHost } from './toolHost';

/*
 * npm run bench -- wire [RECORDS]: Kafka's clients of 4.3.1 write and read records of 100 bytes, first with a real
 * cluster of three brokers, then with kafka-lab serve, on this machine in one run. It needs JDK 17, Maven, 6 GB of
 * memory, the ports from 9092 and from 19092 on, and a quiet machine.
 */

const release = fetchRelease('4.3.1');
const records = process.argv[2] ?? '1000000';
const servers = 'localhost:9092,localhost:9093,localhost:9094';

/** Three rates in records per second, and the sum of the peak memory of the cluster's processes in bytes. */
interface Measured {
  readonly acks1: number;
  readonly acksAll: number;
  readonly reading: number;
  readonly memory: number;
}

const run = promisify(execFile);

/** Runs a tool of the release. @throws Error with its output if it fails */
async function tool(name: string, ...words: readonly string[]): Promise<string> {
  return (await run(join(release.bin, `${name}.sh`), words, { maxBuffer: 1 << 28 })).stdout;
}

async function measure(processes: () => readonly number[]): Promise<Measured> {
  const create = ['--create', '--partitions', '3', '--replication-factor', '3'];
  for (const topic of ['acks-1', 'acks-all'])
    await tool('kafka-topics', '--bootstrap-server', servers, ...create, '--topic', topic);
  const write = async (topic: string, acks: string) => {
    const size = ['--num-records', records, '--record-size', '100', '--throughput', '-1'];
    const properties = ['--command-property', `bootstrap.servers=${servers}`, `acks=${acks}`];
    const out = await tool('kafka-producer-perf-test', '--topic', topic, ...size, ...properties);
    return Number(/records sent, ([\d.]+) records\/sec/.exec(out.trim().split('\n').at(-1)!)![1]);
  };
  const acks1 = await write('acks-1', '1');
  const acksAll = await write('acks-all', 'all');
  const consumerOptions = ['--bootstrap-server', servers, '--topic', 'acks-all', '--num-records', records];
  const [head, row] = (await tool('kafka-consumer-perf-test', ...consumerOptions, '--timeout', '60000'))
    .split('\n')
    .filter((line) => line.includes(', '))
    .map((line) => line.split(', '));
  const reading = Number(row![head!.indexOf('fetch.nMsg.sec')]);
  return { acks1, acksAll, reading, memory: processes().reduce((sum, id) => sum + memoryOf(id), 0) };
}

/** The resident memory of a process, bytes: its peak (VmHWM) or its current size (VmRSS). */
function memoryOf(id: number, what: 'VmHWM' | 'VmRSS' = 'VmHWM'): number {
  return Number(new RegExp(`${what}:\\s+(\\d+)`).exec(readFileSync(`/proc/${id}/status`, 'utf8'))![1]) * 1024;
}

/** Java processes whose command line contains a word. */
function javaProcessIds(word: string): readonly number[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .filter((id) => {
      const { stdout } = spawnSync('cat', [`/proc/${id}/cmdline`], { encoding: 'utf8' });
      return stdout.startsWith('java') && stdout.includes(word);
    });
}

async function measureReal(): Promise<Measured> {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-bench-'));
  const cluster = new RealCluster(release, { mode: 'kraft', brokers: 3, racks: [], properties: [] }, folder);
  try {
    await cluster.start();
    return await measure(() => javaProcessIds(folder));
  } finally {
    await cluster.close();
  }
}

/** The median time from the response to a produce request until the response to a waiting fetch, ms. */
async function medianWakeUpMs(): Promise<number> {
  const [reader, writer] = [await RawClient.connect(9092), await RawClient.connect(9092)];
  const assignments = [{ partitionIndex: 0, brokerIds: [1] }];
  const topic = { name: 't', numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
  await writer.ask('CreateTopics', 5, { topics: [topic], timeoutMs: 10_000 });
  const times: number[] = [];
  for (let offset = 0; offset < 50; offset++) {
    const partitions = [{ partition: 0, fetchOffset: offset, partitionMaxBytes: 1 << 20 }];
    reader.send('Fetch', 11, { replicaId: -1, maxWaitMs: 10_000, minBytes: 1, topics: [{ topic: 't', partitions }] });
    await wait(20);
    await writer.ask('Produce', 8, produceTo(batchOf(['a']), 1));
    const written = performance.now();
    await reader.next('Fetch', 11);
    times.push(performance.now() - written);
  }
  reader.socket.destroy();
  writer.socket.destroy();
  return times.sort((a, b) => a - b)[Math.floor(times.length / 2)]!;
}

const real = await measureReal();
const cluster = new ServedCluster();
try {
  cluster.lab('init', '--profile', '4.3-kraft');
  await cluster.serve();
  const ours = await measure(() => [cluster.pid]);
  const compare = (what: string, name: keyof Measured, unit: string, goal: string) => {
    const [a, b] = [ours[name], real[name]].map((value) => (unit === 'MB' ? value / 2 ** 20 : value));
    console.log(`${what}: ${a!.toFixed(0)} ${unit} against ${b!.toFixed(0)}, ratio ${(a! / b!).toFixed(2)} (${goal})`);
  };
  compare('writing with acks=1', 'acks1', 'records/s', 'at least 0.5');
  compare('writing with acks=all', 'acksAll', 'records/s', 'at least 0.5');
  compare('reading', 'reading', 'records/s', 'at least 1');
  compare('memory', 'memory', 'MB', 'under 0.25');
  console.log(`a waiting fetch is answered ${(await medianWakeUpMs()).toFixed(1)} ms after the write (under 5)`);
} finally {
  await cluster.close();
}

const largeCluster = new ServedCluster();
try {
  largeCluster.lab('init', '--profile', '4.3-kraft');
  await largeCluster.serve('--log', 'requests');
  const idle: Socket[] = [];
  for (let count = 0; count < 1000; count++)
    idle.push(
      await new Promise((done) => {
        const socket = createConnection(9092 + (count % 3), 'localhost', () => done(socket));
      }),
    );
  await wait(1000);
  console.log(`1,000 idle connections: ${(memoryOf(largeCluster.pid, 'VmRSS') / 2 ** 20).toFixed(0)} MB (under 150)`);
  for (const socket of idle) socket.destroy();
  for (const topic of ['a', 'b'])
    await tool('kafka-topics', '--bootstrap-server', servers, '--create', '--topic', topic, '--partitions', '5000');
  const describe = ['--bootstrap-server', servers, '--describe'];
  const env = { ...process.env, ...largeCluster.environment };
  /**
   * Runs a command seven times. Of the last three runs, returns the one with the median duration. `all` is that
   * duration, ms. `answered` is the time from the first connection to the last answer in the server's log, ms.
   */
  const measureAfterWarmUp = async (command: string) => {
    const rounds: { readonly all: number; readonly answered: number }[] = [];
    for (let round = 0; round < 7; round++) {
      largeCluster.takeOutput();
      const begun = performance.now();
      await run(command, describe, { env, maxBuffer: 1 << 28 });
      const all = performance.now() - begun;
      await wait(100);
      const logTimes = largeCluster.takeOutput().match(/^[\d:.]+(?= \S+ (?:connects|\S+ \w+ v\d))/gm) ?? ['0', '0'];
      const [first, last] = [logTimes[0]!, logTimes.at(-1)!].map((time) => Date.parse(`1970-01-01T${time}Z`));
      rounds.push({ all, answered: last! - first! });
    }
    return rounds.slice(-3).sort((x, y) => x.all - y.all)[1]!;
  };
  // Kafka's tool runs in a JVM that stays alive, like a real application. The ratio also leaves out the tool's
  // printing. The time to start a JVM and to print says nothing about kafka-lab.
  const host = new ToolHost(release, join(largeCluster.folder, 'tools'), largeCluster.folder);
  const theirs = await measureAfterWarmUp(join(host.binFor('kafka-topics.sh'), 'kafka-topics.sh'));
  host.close();
  // `links` is the folder with kafka-lab's versions of the tools.
  const ours = await measureAfterWarmUp(join(largeCluster.links, 'kafka-topics'));
  console.log(
    `describing 10,000 partitions: a real client has its last answer after ${theirs.answered} ms and has printed ` +
      `after ${theirs.all.toFixed(0)}, our command takes ${ours.all.toFixed(0)}, ratio ` +
      `${(theirs.answered / ours.all).toFixed(2)} (under 2)`,
  );
} finally {
  await largeCluster.close();
}
