// Measures `clock advance 1h` while 1,000 partitions move. With KAFKA_LAB_RELEASE, that built checkout runs in turn.
import { builtCommands } from './builtCommands.mjs';

const rounds = 3;
const server = '--bootstrap-server localhost:9092';
const partitions = Array.from({ length: 1000 }, (_, partition) => ({ topic: 'big', partition, replicas: [1, 2, 3] }));
const clusters = [
  builtCommands(),
  ...(process.env.KAFKA_LAB_RELEASE ? [builtCommands(process.env.KAFKA_LAB_RELEASE)] : []),
];

for (const { run, write } of clusters) {
  // With small fetches, 30 MB need as many of them as a large topic.
  run('kafka-lab init --seed 7 --clock script --broker-config replica.fetch.response.max.bytes=10000');
  run(`kafka-topics ${server} --create --topic big --partitions 1000 --replication-factor 2`);
  run(
    `kafka-producer-perf-test ${server} --topic big --num-records 3000 --record-size 10000 --throughput -1 ` +
      '--command-property partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner',
  );
  write('plan.json', JSON.stringify({ version: 1, partitions }));
  run('kafka-lab snapshot save before');
}
for (const [name, rate] of [
  ['the move ends', 5000],
  ['the move goes on', 1000],
]) {
  const times = clusters.map(() => []);
  for (let round = 0; round < rounds; round++) {
    for (const [at, { run }] of clusters.entries()) {
      run('kafka-lab snapshot restore before');
      run(`kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json --throttle ${rate}`);
      const startMs = performance.now();
      run('kafka-lab clock advance 1h');
      times[at].push(Math.round(performance.now() - startMs));
    }
  }
  console.log(
    `${name}: ${times.map((each) => `${each.sort((one, other) => one - other)[rounds >> 1]} ms`).join(', release ')}`,
  );
}
for (const { remove } of clusters) remove();
