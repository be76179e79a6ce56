import { Admin, Consumer, Producer, stringDeserializers, stringSerializers } from '@platformatic/kafka';
import { CompressionTypes, type Producer as KafkaJsProducer } from 'kafkajs';
import { describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { killNode } from '../../../../src/sim/cluster/nodes';
import { spawn, spawnSync } from '../../../childProcess.mjs';
import { closeAtEnd, connected, consume as consumeValues, kafkaJs, serve } from './kafkaJs';

const profiles: readonly ProfileId[] = ['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'];

describe.each(profiles)('%s and kafkajs', (profile) => {
  test('write with each value of acks, also compressed, and read in a group', async () => {
    const kafka = kafkaJs(serve(profile));
    const admin = await connected(kafka.admin());
    await admin.createTopics({ topics: [{ topic: 't', numPartitions: 1, replicationFactor: 3 }] });
    const producer = await connected(kafka.producer());
    for (const acks of [-1, 1, 0]) await producer.send({ topic: 't', acks, messages: [{ value: `acks ${acks}` }] });
    const messages = [{ value: 'packed '.repeat(50) }];
    await producer.send({ topic: 't', compression: CompressionTypes.GZIP, messages });
    const values = await consumeValues(kafka, 't', 'g', 4);
    expect(values).toEqual(['acks -1', 'acks 1', 'acks 0', 'packed '.repeat(50)]);
    const { groups } = await admin.describeGroups(['g']);
    expect(groups).toMatchObject([{ groupId: 'g', state: 'Stable', members: [{ clientId: 'kafkajs' }] }]);
  });
});

/** Writes the numbers from 0 to `count` - 1 to topic t, one after the other. */
async function sendAll(producer: KafkaJsProducer, count: number, afterSend: (index: number) => void): Promise<void> {
  for (let index = 0; index < count; index++) {
    await producer.send({ topic: 't', acks: -1, messages: [{ value: String(index) }] });
    afterSend(index);
  }
}

test('if a leader is killed under load, no acknowledged record is lost or repeated', async () => {
  const served = serve('4.3-kraft');
  const kafka = kafkaJs(served);
  const admin = await connected(kafka.admin());
  const replicaAssignment = [{ partition: 0, replicas: [1, 2, 3] }];
  await admin.createTopics({ topics: [{ topic: 't', replicaAssignment }] });
  const producer = await connected(kafka.producer({ idempotent: true, maxInFlightRequests: 1 }));
  await sendAll(producer, 60, (index) => {
    if (index === 30) {
      served.otherSession.change({ kind: 'command', words: ['test'] }, (turn) => killNode(turn, turn.node(1)!));
      // Move the clock, so that the test does not wait until the broker's session expires.
      served.otherSession.advance(20_000);
    }
  });
  const values = await consumeValues(kafka, 't', 'g', 60);
  expect(values).toEqual(Array.from({ length: 60 }, (_, index) => String(index)));
});

test('@platformatic/kafka writes and reads', async () => {
  const served = serve('4.3-kraft');
  const base = { clientId: 'p', bootstrapBrokers: served.bootstrap };
  const admin = new Admin(base);
  closeAtEnd(() => admin.close());
  await admin.createTopics({ topics: ['t'], partitions: 2, replicas: 2 });
  const producer = new Producer({ ...base, serializers: stringSerializers });
  closeAtEnd(() => producer.close());
  await producer.send({ messages: [1, 2, 3].map((each) => ({ topic: 't', key: 'k', value: String(each) })) });
  const consumer = new Consumer({ ...base, groupId: 'g', deserializers: stringDeserializers, maxWaitTime: 100 });
  closeAtEnd(async () => consumer.close(true));
  const stream = await consumer.consume({ topics: ['t'], mode: 'earliest' });
  const values: (string | undefined)[] = [];
  for await (const { value } of stream) if (values.push(value) === 3) break;
  expect(values).toEqual(['1', '2', '3']);
});

const hasKcat = spawnSync('kcat', ['-V']).status === 0;

test.skipIf(!hasKcat)('kcat lists, writes and reads (skipped where kcat is not installed)', async () => {
  const served = serve('3.9-kraft');
  const admin = await connected(kafkaJs(served).admin());
  await admin.createTopics({ topics: [{ topic: 't', numPartitions: 1, replicationFactor: 3 }] });
  const kcat = (args: readonly string[], input = '') =>
    new Promise<string>((resolve) => {
      const child = spawn('kcat', ['-b', served.bootstrap[0]!, ...args]);
      let text = '';
      child.stdout.on('data', (chunk) => (text += String(chunk)));
      child.on('close', () => resolve(text));
      child.stdin.end(input);
    });
  await kcat(['-P', '-t', 't'], 'one\ntwo\n');
  expect(await kcat(['-C', '-t', 't', '-e', '-q'])).toBe('one\ntwo\n');
  expect(await kcat(['-L', '-t', 't'])).toContain('partition 0, leader');
});
