// Runs a writer with 1,000 records a second for ten minutes. Prints its use of the computer after each minute.
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

const cwd = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
const argumentsOf = (line) => {
  const [name, ...argv] = line.split(' ');
  return [join(import.meta.dirname, `../../dist/bin/${name}.cjs`), ...argv];
};
const run = (line) => execFileSync(process.execPath, argumentsOf(line), { cwd });
const topic = '--bootstrap-server localhost:9092 --topic orders';

run('kafka-lab init --quiet');
run(`kafka-topics ${topic} --create --partitions 3 --replication-factor 3`);
const line = `kafka-producer-perf-test ${topic} --throughput 1000 --num-records 900000 --record-size 100`;
const writer = spawn(process.execPath, argumentsOf(line), { cwd, stdio: 'ignore' });
writer.on('exit', () => rmSync(cwd, { recursive: true }));
for (let minute = 1; minute <= 10; minute++) {
  await setTimeout(60_000);
  const usage = execFileSync('ps', ['-o', 'rss=,time=', '-p', String(writer.pid)], { encoding: 'utf8' });
  const [kilobytes, processorTime] = usage.trim().split(/\s+/);
  const startMs = Date.now();
  run(`kafka-topics ${topic} --describe`);
  const memory = `${Math.round(kilobytes / 1024)} MB`;
  console.log(`minute ${minute}: ${memory}, processor time ${processorTime}, --describe ${Date.now() - startMs} ms`);
}
writer.kill();
