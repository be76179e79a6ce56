import { afterEach, beforeEach, expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { ProducerClient } from '../../../src/kafka/clients/producer/producerClient';
import { newBatch } from '../../../src/kafka/clients/producer/readyBatch';
import { orThrow } from '../../../src/kafka/tools/thrown';
import { killNode, pauseNode, resumeNode } from '../../../src/sim/cluster/nodes';
import { batchesOf, leaderLog } from '../../../src/sim/log/read';
import { refusedWrites } from '../../../src/storage/store/refusedWrites';
import { TestCluster } from '../../sim/cluster/testCluster';

let lab: TestCluster;
beforeEach(() => {
  lab = new TestCluster('4.3-kraft', 3);
  // Each array after the topic's name lists the replicas of one partition.
  lab.create('t', [1, 2]);
});
afterEach(() => lab.remove());

/** The values that were sent to topic t, and that no leader has written so far. */
const unwrittenValues = () =>
  lab.session.read((view) =>
    [...refusedWrites(view, view.topic('t')!)].map(({ record }) => Buffer.from(record.value!).toString()),
  );

test('with acks=0 a frozen leader writes the records after it resumes, and loses them if the producer is gone', () => {
  const environment = commandEnvironment(lab.session, ['test'], () => undefined);
  const properties = new Map([
    ['bootstrap.servers', 'localhost:9092'],
    ['acks', '0'],
  ]);
  const producer = orThrow(ProducerClient.create(environment, properties));
  const startMs = lab.session.view.nowMs;
  const send = (value: string) => {
    let failure: unknown = 'nothing heard';
    atOnce(
      producer.send({ topic: 't', key: null, value: Buffer.from(value) }, (undelivered) => (failure = undelivered)),
    );
    atOnce(producer.flush());
    expect(failure).toBeUndefined();
  };
  send('first');
  lab.applyToNode(1, pauseNode);
  send('second');
  expect(unwrittenValues()).toEqual(['second']);
  lab.applyToNode(1, resumeNode);
  send('third');
  expect(unwrittenValues()).toEqual([]);
  lab.applyToNode(1, pauseNode);
  send('fourth');
  expect(lab.session.view.nowMs).toBe(startMs);
  lab.applyToNode(1, killNode);
  lab.session.advance(20_000);
  send('fifth');
  expect(lab.partition('t')).toMatchObject({ leader: 2 });
  expect(unwrittenValues()).toEqual(['fourth']);
});

test('a batch with compression is full earlier, as in a real producer (values 1 to 100, batch.size=200)', () => {
  const recordsPerBatch = (codec: number) => {
    const counts: number[] = [];
    let batch = newBatch(200, codec);
    for (let value = 1; value <= 100; value++) {
      if (batch.add(0, null, Buffer.from(String(value)))) continue;
      counts.push(batch.recordCount);
      batch = newBatch(200, codec);
      batch.add(0, null, Buffer.from(String(value)));
    }
    return [...counts, batch.recordCount];
  };
  const [noCompression, gzip] = [0, 1];
  expect(recordsPerBatch(noCompression)).toEqual([16, 15, 15, 15, 15, 15, 9]);
  expect(recordsPerBatch(gzip)).toEqual([15, 14, 14, 14, 14, 14, 14, 1]);
});

const startProducer = (settings: Readonly<Record<string, string>>) => {
  const environment = commandEnvironment(lab.session, ['test'], () => undefined);
  const properties = new Map([['bootstrap.servers', 'localhost:9092,localhost:9093'], ...Object.entries(settings)]);
  const producer = orThrow(ProducerClient.create(environment, properties));
  return producer;
};

test.each(['2.8-zk', '3.9-kraft', '4.3-kraft'] as const)(
  '%s: after an unclean election, an idempotent producer raises its epoch and sends again',
  (profile) => {
    lab.remove();
    lab = new TestCluster(profile, 3);
    lab.createWith('t', { 'unclean.leader.election.enable': 'true' }, [[2, 1]]);
    const producer = startProducer({ 'enable.idempotence': 'true' });
    const outcomes: unknown[] = [];
    const send = (value: string) => {
      const record = { topic: 't', key: null, value: Buffer.from(value) };
      atOnce(producer.send(record, (thrown, written) => outcomes.push(thrown?.exception ?? written?.offset)));
      atOnce(producer.flush());
    };
    send('both have it');
    /** Makes broker 1 a slow follower, which does not fetch. Null ends the fault. */
    const setSlowSince = (sinceMs: number | null) =>
      lab.session.change({ kind: 'command', words: ['test'] }, (turn) =>
        turn.emit({ type: 'FaultRecord', kind: 'slow-follower', target: '1', sinceMs }),
      );
    setSlowSince(lab.session.view.nowMs);
    send('the leader alone has it');
    lab.applyToNode(2, killNode);
    setSlowSince(null);
    lab.session.advance(600_000);
    expect(lab.partition('t')).toMatchObject({ leader: 1 });
    send('after the gap');
    expect(outcomes).toEqual([0, 1, 1]);
    const epochs = lab.session.read((view) =>
      Array.from(batchesOf(view, lab.partition('t'), leaderLog(view, lab.partition('t'))), (batch) => [
        batch.producerEpoch,
        batch.baseSequence,
      ]),
    );
    expect(epochs).toEqual([
      [0, 0],
      [1, 0],
    ]);
  },
);

test.each([
  // In 2.8, RoundRobinPartitioner skips a partition that has no open batch (KAFKA-9965).
  ['2.8-zk', 'round-robin', [1, 1, 1]],
  ['4.3-kraft', 'round-robin', [0, 1, 0]],
  ['4.3-kraft', 'by-key', [0, 0, 0]],
] as const)('%s: records are spread %s', (profile, how, partitions) => {
  lab.remove();
  lab = new TestCluster(profile, 3);
  lab.create('t', [1], [2]);
  const setting = { 'partitioner.class': 'org.apache.kafka.clients.producer.RoundRobinPartitioner' };
  const producer = startProducer(how === 'by-key' ? {} : setting);
  // `send` must not wait until a batch is written.
  producer.isBlocking = false;
  const chosenPartitions: (number | undefined)[] = [];
  for (let count = 0; count < 3; count++)
    atOnce(
      producer.send({ topic: 't', key: Buffer.from('b'), value: null }, (_, written) =>
        chosenPartitions.push(written?.partition),
      ),
    );
  atOnce(producer.flush());
  expect(chosenPartitions.sort()).toEqual([...partitions].sort());
});

const uniformSticky = { 'partitioner.class': 'org.apache.kafka.clients.producer.UniformStickyPartitioner' };

test.each([
  ['2.8-zk', {}, 'full', false],
  ['2.8-zk', {}, 'flushed', false],
  ['3.9-zk', uniformSticky, 'flushed', false],
  ['3.9-zk', {}, 'full', true],
  ['4.3-kraft', {}, 'flushed', true],
] as const)('%s %j: after a %s batch, the same partition may follow: %s', (profile, setting, batchEnd, mayRepeat) => {
  lab.remove();
  lab = new TestCluster(profile, 3);
  lab.create('t', [1], [2], [3]);
  const producer = startProducer(setting);
  const value = Buffer.alloc(batchEnd === 'full' ? 10_000 : 1);
  const chosenPartitions: (number | undefined)[] = [];
  for (let count = 0; count < 30; count++) {
    atOnce(
      producer.send({ topic: 't', key: null, value }, (_, written) => (chosenPartitions[count] = written?.partition)),
    );
    if (batchEnd === 'flushed') atOnce(producer.flush());
  }
  atOnce(producer.flush());
  expect(chosenPartitions.filter((partition) => partition !== undefined)).toHaveLength(30);
  expect(chosenPartitions.some((partition, index) => partition === chosenPartitions[index - 1])).toBe(mayRepeat);
});

test('since KIP-794, a slow producer chooses a partition again after batch.size bytes', () => {
  lab.create('wide', [1], [2], [3]);
  const producer = startProducer({ 'batch.size': '1000' });
  const chosenPartitions: (number | undefined)[] = [];
  for (let count = 0; count < 60; count++) {
    atOnce(
      producer.send({ topic: 'wide', key: null, value: Buffer.alloc(400) }, (_, written) =>
        chosenPartitions.push(written?.partition),
      ),
    );
    atOnce(producer.flush());
  }
  expect(new Set(chosenPartitions)).toEqual(new Set([0, 1, 2]));
  expect(
    chosenPartitions.filter((partition, index) => index % 3 !== 0 && partition !== chosenPartitions[index - 1]),
  ).toEqual([]);
});
