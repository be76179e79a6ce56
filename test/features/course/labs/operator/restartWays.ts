const server = '--bootstrap-server localhost:9092';

const edit = (id) => `echo 'auto.create.topics.enable=false' >> broker-${id}.properties`;
const mend = (id) => `sed -i.bak 's/hours=7d/hours=168/' broker-${id}.properties`;
const stop = (id) => `kafka-server-stop --node-id=${id}`;
const start = (id) => `kafka-server-start -daemon broker-${id}.properties`;
const minimum = (value) =>
  ['orders', 'payments'].map(
    (topic) => `kafka-configs ${server} --alter --topic ${topic} --add-config min.insync.replicas=${value}`,
  );
const restart = (id) => [edit(id), mend(id), stop(id), start(id)];
const failedRestart = (id) => [edit(id), stop(id), start(id)];
const look = `kafka-topics ${server} --describe --under-replicated-partitions`;
const awaitIsr = `for try in $(seq 20); do [ -z "$(${look})" ] && break; sleep 5; done`;
const elect = `kafka-leader-election ${server} --election-type preferred --all-topic-partitions`;

/** Ways through the last step of lab 45. */
export const carefulWays = {
  'broker 3 first, whose start fails': [
    ...[...failedRestart(3), 'tail logs/broker-3/server.log', mend(3), start(3), 'sleep 60'],
    ...[...restart(2), 'sleep 60', elect],
  ],
  'both files mended before, and a loop that waits': [...restart(2), awaitIsr, ...restart(3), awaitIsr, elect],
  'an election after each broker': [elect, ...restart(2), 'sleep 50', elect, ...restart(3), 'sleep 50', elect],
  'a second restart for a forgotten line, and long waits in place of an election': [
    ...[mend(2), stop(2), start(2), 'sleep 600', ...restart(2), 'sleep 600', ...restart(3), 'sleep 3600'],
  ],
  'a test topic of my own': [
    'echo x | kafka-console-producer --bootstrap-server localhost:9093 --topic nosuch',
    ...[...restart(2), awaitIsr, ...restart(3), awaitIsr, elect],
  ],
  'the wrong line deleted, so that the default applies': [2, 3]
    .flatMap((id) => [`sed -i.bak /hours=7d/d broker-${id}.properties`, ...restart(id), awaitIsr])
    .concat(elect),
  'both starts fail, and a later line mends each file': [2, 3]
    .flatMap((id) => [
      ...failedRestart(id),
      'sleep 120',
      `echo log.retention.hours=168 >> broker-${id}.properties`,
      start(id),
      awaitIsr,
    ])
    .concat(elect),
};

/** The last command of each way does the harm. The text is its verdict. */
export const hastyWays = {
  'the next stop after a failed start': [
    [...failedRestart(2), 'sleep 60', stop(3)],
    `${stop(3)} came too early, because broker 2 was not back in sync: orders-0 had 1 of the 2 in-sync replicas`,
  ],
  'the next stop as soon as the log says "started"': [
    [...restart(3), 'sleep 15', stop(2)],
    `${stop(2)} came too early, because broker 3 was not back in sync`,
  ],
  'the stop script without an id': [
    [edit(2), edit(3), 'kafka-server-stop'],
    'kafka-server-stop stopped brokers 1, 2, 3 at once: orders-0 had no leader',
  ],
  'a lower minimum during the restart': [
    [...minimum(1), ...restart(2), stop(3)],
    `${stop(3)} came too early, because broker 2 was not back in sync`,
  ],
  'SIGKILL for a leader': [[`SIGNAL=KILL ${stop(2)}`], `orders-0 had no leader, because of this: ${stop(2)}`],
};
