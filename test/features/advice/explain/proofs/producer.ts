import type { Proof } from './proof';

/** A script for a cluster whose topic t has these replicas. `$T` names the cluster and the topic. */
function withTopic(assignment: string, ...lines: readonly string[]): string {
  const create = `kafka-topics $T --create --replica-assignment ${assignment}`;
  return ['kafka-lab init --force --seed 7 --quiet', 'T="$S --topic t"', create, ...lines].join('\n');
}

function perfTest(records: number, rate: number, bytes: number, settings: string): string {
  const load = `--num-records ${records} --throughput ${rate} --record-size ${bytes}`;
  return `kafka-producer-perf-test $T ${load} --command-property ${settings}`;
}

const offsets = 'kafka-get-offsets $T';
const slowFollower = 'kafka-lab fault slow-follower 2';
const countExhausted = '2>&1 | echo "failed: $(grep -c BufferExhaustedException)."';
const writeKeys = (settings: string) =>
  `printf 'k\\t%s\\n' 1 2 3 4 5 6 7 8 9 | ` +
  `kafka-console-producer $T --reader-property parse.key=true --command-property ${settings}`;

export const producerProofs: readonly Proof[] = [
  {
    names: ['acks'],
    script: (name, value) =>
      withTopic(
        '1:2',
        'kafka-lab fault delay 1 2 1s',
        `kafka-verifiable-producer $T --max-messages 1 --${name} ${value}`,
      ),
    results: { 0: /00000,.*"offset":-1/, 1: /00000,.*"offset":0/, '-1': /0[1-4]000,.*"offset":0/ },
  },
  {
    names: ['enable.idempotence'],
    script: (name, value) =>
      withTopic('1', 'kafka-lab fault lose-ack t-0', perfTest(1, -1, 1, `${name}=${value}`), offsets),
    results: { true: 't:0:1', false: 't:0:2' },
  },
  {
    names: ['delivery.timeout.ms'],
    script: (name, value) =>
      withTopic('1:2', slowFollower, perfTest(1, -1, 1, `${name}=${value} request.timeout.ms=2000`)),
    results: { 5000: 'Expiring 1 record(s) for t-0:5000 ms', 120000: '1 records sent' },
  },
  {
    names: ['request.timeout.ms'],
    script: (name, value) =>
      withTopic('1:2', 'kafka-lab fault delay 1 2 1s', perfTest(1, -1, 1, `${name}=${value} retries=0`)),
    results: { 500: 'TimeoutException', 30000: '1 records sent' },
  },
  {
    names: ['linger.ms'],
    script: (name, value) => withTopic('1', perfTest(10, 10, 1, `${name}=${value}`)),
    results: { 0: ' 0.00 ms max latency', 30: ' 30.00 ms max latency', 500: ' 500.00 ms max latency' },
  },
  {
    // A full batch does not linger.
    names: ['batch.size'],
    script: (name, value) =>
      withTopic(
        '1',
        perfTest(6, 10, 100, `${name}=${value} linger.ms=5000 compression.type=gzip`),
        'echo "batches: $(kafka-dump-log --files /var/kafka/data-1/t-0/00000000000000000000.log | grep -c baseOffset)"',
      ),
    results: { 0: 'batches: 6', 300: 'batches: 3', 16384: 'batches: 1' },
  },
  {
    // Each batch has one record, and the follower holds back the answers for longer than all waits together.
    names: ['buffer.memory'],
    script: (name, value) =>
      withTopic(
        '1:2',
        slowFollower,
        `${perfTest(5, -1, 10000, `${name}=${value} max.block.ms=500`)} ${countExhausted}`,
      ),
    results: { 16384: 'failed: 4.', 49152: 'failed: 2.', 33554432: 'failed: 0.' },
  },
  {
    names: ['max.block.ms'],
    script: (name, value) =>
      withTopic(
        '1:2',
        slowFollower,
        'kafka-lab fault clear --after 3s',
        perfTest(3, 10, 10000, `${name}=${value} buffer.memory=32768 compression.type=lz4`),
      ),
    results: {
      0: 'Topic t not present in metadata after 0 ms.',
      500:
        'Failed to allocate 16384 bytes within the configured max blocking time 500 ms. ' +
        'Total memory: 32768 bytes. Available memory: 0 bytes. Poolable size: 16384 bytes',
      60000: '3 records sent',
    },
  },
  {
    // The limit applies before compression.
    names: ['max.request.size'],
    script: (name, value) => withTopic('1', perfTest(1, -1, 1000, `${name}=${value} compression.type=gzip`)),
    results: {
      0: 'larger than 0,',
      1085: 'is 1086 bytes when serialized which is larger than 1085,',
      1086: '1 records sent',
    },
  },
  {
    // Only a producer with the same name aborts the open transaction.
    names: ['transactional.id'],
    script: (name, value) =>
      withTopic(
        '1',
        'kafka-lab produce t open --transactional-id first --end none',
        `echo ${name}=${value} > id.properties`,
        `${perfTest(1, -1, 1, 'acks=all')} --command-config id.properties --transaction-duration-ms 1000 &&`,
        'kafka-transactions $S describe --transactional-id first',
      ),
    results: { first: 'CompleteCommit', second: 'Ongoing', '': 'String must be non-empty' },
  },
  {
    names: ['transaction.timeout.ms'],
    script: (name, value) =>
      withTopic('1', `${perfTest(25, 1, 1, `${name}=${value}`)} --transaction-duration-ms 20000`),
    results: {
      '-1': 'transaction timeout is larger',
      0: 'transaction timeout is larger',
      5000: /Epoch|TxnState/,
      60000: '25 records sent',
    },
  },
  {
    names: ['partitioner.class'],
    script: (name, value) => withTopic('1,1,1', writeKeys(value ? `${name}=${value}` : 'acks=all'), offsets),
    results: { '': /t:\d:9/, 'org.apache.kafka.clients.producer.RoundRobinPartitioner': 't:0:3\nt:1:3\nt:2:3' },
  },
  {
    names: ['partitioner.ignore.keys'],
    script: (name, value) => withTopic('1,1,1', `${writeKeys(`${name}=${value}`)} --batch-size 1`, offsets),
    results: { false: /t:\d:9/, true: /t:\d:[1-8]/ },
  },
];
