// npm run bench:copy: copies a served cluster with 300 brokers, 10,000 topics and 100,000 partitions.
// Every partition has three replicas, a size and a committed offset. Needs npm run build and the ports 9092 and up.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ServedCluster } from './servedCluster';

const [brokers, topics, partitions, groups] = [300, 10_000, 10, 1000];
const original = new ServedCluster();

const lines: string[] = [];
const offsets = ['', 'GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID'];
const held = Array.from({ length: brokers }, (): object[] => []);
const moves: object[] = [];
for (let index = 0; index < topics * partitions; index++) {
  const [number, partition] = [Math.floor(index / partitions), index % partitions];
  const topic = `topic-${number}`;
  const [spare, ...replicas] = [3, 0, 1, 2].map((step) => ((index + step * (1 + (number % 7))) % brokers) + 1);
  if (partition === 0) lines.push(`Topic: ${topic} PartitionCount: ${partitions} Configs: min.insync.replicas=2`);
  lines.push(`Topic: ${topic} Partition: ${partition} Leader: ${replicas[0]} Replicas: ${replicas} Isr: ${replicas}`);
  offsets.push(`group-${number % groups} ${topic} ${partition} 900 1000 100 - - -`);
  for (const id of replicas) held[id - 1]!.push({ partition: `${topic}-${partition}`, size: 1e9 });
  if (replicas.includes(3)) moves.push({ topic, partition, replicas: replicas.map((id) => (id === 3 ? spare : id)) });
}
const dirs = held.map((each, index) => ({ broker: index + 1, logDirs: [{ logDir: '/data', partitions: each }] }));
writeFileSync(join(original.folder, 'saved.txt'), [...lines, JSON.stringify({ brokers: dirs }), ...offsets].join('\n'));
writeFileSync(join(original.folder, 'plan.json'), JSON.stringify({ version: 1, partitions: moves }));

async function measure(home: 'home' | 'copy', command: string): Promise<void> {
  console.log(`$ ${command}`);
  const env = {
    ...process.env,
    PATH: `${original.links}:${process.env.PATH}`,
    KAFKA_LAB_HOME: join(original.folder, home),
    TIMEFORMAT: '%1R s; processor: %1U s user, %1S s system\n',
  };
  const line = `set -o pipefail; time ${command} | cut -c 1-120 | sed -n 1,3p`;
  const [code] = await once(spawn('bash', ['-c', line], { cwd: original.folder, env, stdio: 'inherit' }), 'close');
  if (code !== 0) throw new Error(`${command} failed`);
}

try {
  await measure('home', 'kafka-lab init --profile 4.3-kraft --like saved.txt');
  await original.serve();
  await measure('copy', 'kafka-lab init --like localhost:9092');
  await measure('copy', `ps -o time=server -p ${original.pid}`);
  await measure('copy', 'kafka-topics --bootstrap-server localhost:9092 --describe --topic topic-1');
  await measure('copy', 'kafka-lab rehearse lose 3');
  await measure('copy', 'kafka-lab rehearse reassign plan.json --throttle 50000000');
  await measure('copy', 'kafka-lab rehearse restart {100..129}');
} finally {
  await original.close();
}
