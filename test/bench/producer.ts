import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { RealCluster } from '../oracle/cluster';
import { cacheFolder, fetchRelease } from '../oracle/release';

// npm run bench -- producer: the real time of kafka-producer-perf-test, as a whole process. If `npm run real` has
// fetched Kafka, its own tool and cluster do the same work. They need the ports from 9092 and from 19092 on.

const realVersion = '4.3.1';
const loads = [
  { records: 1_000_000, bytes: 100 },
  { records: 100_000, bytes: 1024 },
];
const server = ['--bootstrap-server', 'localhost:9092'];
const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
const run = promisify(execFile);

type RunTool = (name: string, words: readonly string[], signal?: AbortSignal) => Promise<unknown>;

const ourTool: RunTool = (name, words, signal) =>
  run(process.execPath, [join(import.meta.dirname, `../../dist/bin/${name}.cjs`), ...words], {
    env: { ...process.env, KAFKA_LAB_HOME: join(folder, 'ours') },
    signal,
  });

/** The median time (ms) of each load in three runs, each with a new topic. */
async function measure(tool: RunTool): Promise<readonly number[]> {
  const medians: number[] = [];
  for (const { records, bytes } of loads) {
    const times: number[] = [];
    for (const round of [1, 2, 3]) {
      const topic = [...server, '--topic', `load-${bytes}-${round}`];
      await tool('kafka-topics', [...topic, '--create', '--partitions', '3', '--replication-factor', '3']);
      const load = `--num-records ${records} --record-size ${bytes} --throughput -1`.split(' ');
      const startMs = performance.now();
      await tool('kafka-producer-perf-test', [...topic, ...load]);
      times.push(performance.now() - startMs);
    }
    medians.push(times.sort((a, b) => a - b)[1]!);
  }
  return medians;
}

/** How much longer (ms) a change takes while the load tool writes at full speed, in ascending order. */
async function measureWaits(): Promise<readonly number[]> {
  const topic = [...server, '--topic', 'contended'];
  await ourTool('kafka-topics', [...topic, '--create']);
  const timeOfChange = async (value: number) => {
    const startMs = performance.now();
    await ourTool('kafka-configs', [...topic, '--alter', '--add-config', `flush.ms=${1e9 + value}`]);
    return performance.now() - startMs;
  };
  const waits: number[] = [];
  for (let round = 0; round < 21; round++) {
    const aloneMs = await timeOfChange(2 * round);
    // Each round has a new load tool, because one that has met another writer leaves longer gaps.
    const stop = new AbortController();
    const words = '--num-records 1000000 --record-size 100 --throughput -1'.split(' ');
    const load = ourTool('kafka-producer-perf-test', [...topic, ...words], stop.signal).catch(() => undefined);
    await sleep(500);
    waits.push((await timeOfChange(2 * round + 1)) - aloneMs);
    stop.abort();
    await load;
    await sleep(300);
  }
  return waits.sort((a, b) => a - b);
}

async function measureReal(): Promise<readonly number[] | undefined> {
  if (!existsSync(join(cacheFolder, realVersion, 'libs'))) return undefined;
  const release = fetchRelease(realVersion);
  const shape = { mode: 'kraft', brokers: 3, controllers: 1, racks: [], properties: [] } as const;
  const cluster = new RealCluster(release, shape, join(folder, 'real'));
  try {
    await cluster.start();
    return await measure((name, words) => run(join(release.bin, `${name}.sh`), words));
  } finally {
    await cluster.close();
  }
}

try {
  await ourTool('kafka-lab', ['init', '--seed', '1', '--clock', 'script']);
  const [ours, real] = [await measure(ourTool), await measureReal()];
  for (const [at, { records, bytes }] of loads.entries()) {
    const ratio = real ? `, ratio to Kafka ${realVersion} ${(ours[at]! / real[at]!).toFixed(2)}` : '';
    const title = `kafka-producer-perf-test, ${records.toLocaleString('en')} records of ${bytes} bytes`;
    console.log(`${title}: ${ours[at]!.toFixed(0)} ms${ratio} (goal: 5000 ms or less)`);
  }
  const waits = (await measureWaits()).map((ms) => ms.toFixed(0));
  console.log(`Another writer waits ${waits[10]} ms, and at most ${waits.at(-1)} ms (goal: 100 ms or less)`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
