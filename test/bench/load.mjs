// Runs a writer with 1,000 records a second for ten minutes. Prints its use of the computer after each minute.
import { execFileSync } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { builtCommands } from './builtCommands.mjs';

const { run, start, remove } = builtCommands();
const topic = '--bootstrap-server localhost:9092 --topic orders';

run('kafka-lab init --quiet');
run(`kafka-topics ${topic} --create --partitions 3 --replication-factor 3`);
const line = `kafka-producer-perf-test ${topic} --throughput 1000 --num-records 900000 --record-size 100`;
const writer = start(line);
writer.on('exit', remove);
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
