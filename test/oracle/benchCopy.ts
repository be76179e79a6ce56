// npm run bench -- copy: measures how long `kafka-lab init --like` takes to copy a cluster of `kafka-lab serve`.
// It then measures commands on the copy. The cluster has 300 brokers, 10,000 topics and 100,000 partitions.
// Every partition has three replicas, a size and a committed offset. Needs npm run build and the ports 9092 and up.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ServedCluster } from './servedCluster';

const [brokers, topics, partitionsPerTopic, groups] = [300, 10_000, 10, 1000];
const original = new ServedCluster();

// The original is created from saved.txt, which imitates the output of kafka-topics, kafka-log-dirs and
// kafka-consumer-groups. plan.json moves each replica of broker 3 to a spare broker.
const topicLines: string[] = [];
const offsets = ['', 'GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID'];
const replicasByBroker = Array.from({ length: brokers }, (): object[] => []);
const moves: object[] = [];
for (let index = 0; index < topics * partitionsPerTopic; index++) {
  const [topicIndex, partition] = [Math.floor(index / partitionsPerTopic), index % partitionsPerTopic];
  const topic = `topic-${topicIndex}`;
  const [spare, ...replicas] = [3, 0, 1, 2].map((step) => ((index + step * (1 + (topicIndex % 7))) % brokers) + 1);
  if (partition === 0)
    topicLines.push(`Topic: ${topic} PartitionCount: ${partitionsPerTopic} Configs: min.insync.replicas=2`);
  topicLines.push(
    `Topic: ${topic} Partition: ${partition} Leader: ${replicas[0]} Replicas: ${replicas} Isr: ${replicas}`,
  );
  offsets.push(`group-${topicIndex % groups} ${topic} ${partition} 900 1000 100 - - -`);
  for (const id of replicas) replicasByBroker[id - 1]!.push({ partition: `${topic}-${partition}`, size: 1e9 });
  if (replicas.includes(3)) moves.push({ topic, partition, replicas: replicas.map((id) => (id === 3 ? spare : id)) });
}
const dirs = replicasByBroker.map((each, index) => ({
  broker: index + 1,
  logDirs: [{ logDir: '/data', partitions: each }],
}));
writeFileSync(
  join(original.folder, 'saved.txt'),
  [...topicLines, JSON.stringify({ brokers: dirs }), ...offsets].join('\n'),
);
writeFileSync(join(original.folder, 'plan.json'), JSON.stringify({ version: 1, partitions: moves }));

/** Runs a command on the original ('home') or on the copy. Prints its duration and its first three lines. */
async function measure(home: 'home' | 'copy', command: string): Promise<void> {
  console.log(`$ ${command}`);
  const env = {
    ...process.env,
    PATH: `${original.links}:${process.env.PATH}`,
    KAFKA_LAB_HOME: join(original.folder, home),
    TIMEFORMAT: '%1R s; processor: %1U s user, %1S s system\n',
  };
  const line = `set -o pipefail; time ${command} | cut -c 1-120 | sed -n 1,3p`;
  const [code] = await once(
    spawn('bash', ['--norc', '-c', line], { cwd: original.folder, env, stdio: 'inherit' }),
    'close',
  );
  // A rehearsal on an imported cluster exits with 1 after harm, and otherwise with 3.
  if (!(command.includes(' rehearse ') ? [1, 3] : [0]).includes(code)) throw new Error(`${command} failed`);
}

/** The speed of a shared computer changes, so figures of two runs are comparable only with this fixed work. */
const fixedWork = `node -e 'for (let i = 0; i < 3e6; i++) JSON.parse(JSON.stringify({ i }))'`;
const describeOne = 'kafka-topics --bootstrap-server localhost:9092 --describe --topic topic-1';
/** The default of log.cleaner.backoff.ms, the shortest interval of a broker's periodic checks. */
const checkIntervalMs = 15_000;

try {
  await measure('home', fixedWork);
  await measure('home', 'kafka-lab init --profile 4.3-kraft --like saved.txt');
  await original.serve();
  await measure('copy', 'kafka-lab init --like localhost:9092');
  await measure('copy', `ps -o time=server -p ${original.pid}`);
  // After a check, each command reads all logs until one stores the clock. Without the wait, chance would decide that.
  await sleep(checkIntervalMs);
  await measure('copy', describeOne);
  await measure('copy', 'kafka-lab rehearse lose 3');
  await measure('copy', 'kafka-lab rehearse reassign plan.json --throttle 50000000');
  await measure('copy', 'kafka-lab rehearse restart {100..129}');
  await measure('copy', 'kafka-lab clock manual');
  await measure('copy', describeOne);
  await measure('home', fixedWork);
} finally {
  await original.close();
}
