// Clients that keep running while other commands change the cluster.
import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { type ISocketFactory, Kafka, logLevel, Partitioners } from 'kafkajs';
import type { Computer } from './computer';
import { test } from './harness';

const server = '--bootstrap-server localhost:9092';

/** KafkaJS would turn on TCP's keep-alive before it connects, and wine refuses such a socket. */
const socketFactory: ISocketFactory = ({ host, port, onConnect }) => connect({ host, port }, onConnect);

async function createCluster(computer: Computer): Promise<void> {
  await computer.output('kafka-lab init --seed 7 --clock script --broker-config group.initial.rebalance.delay.ms=0');
  await computer.output(`kafka-topics ${server} --create --topic orders --replica-assignment 2:3:1`);
}

test(
  'serve lets KafkaJS write and read while the leader stops',
  async (computer) => {
    await createCluster(computer);
    await computer.start('kafka-lab serve', { input: null }).waitFor(/listens on port 9094/);
    const retry = { initialRetryTime: 50, maxRetryTime: 500, retries: 60 };
    const kafka = new Kafka({ brokers: ['localhost:9092'], logLevel: logLevel.NOTHING, retry, socketFactory });
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
    try {
      await producer.connect();
      await producer.send({ topic: 'orders', messages: [{ value: '첫 주문' }] });
      await computer.output('kafka-lab broker stop 2');
      await producer.send({ topic: 'orders', messages: [{ value: 'second' }] });

      const values = new Set<string>();
      await consumer.subscribe({ topic: 'orders', fromBeginning: true });
      await consumer.run({ eachMessage: async ({ message }) => void values.add(String(message.value)) });
      await computer.output('kafka-lab produce orders third');
      while (!values.has('third')) await setTimeout(20);
      assert.deepEqual([...values], ['첫 주문', 'second', 'third']);
    } finally {
      await Promise.all([producer.disconnect(), consumer.disconnect()]);
    }
    assert.match(await computer.output(`kafka-consumer-groups ${server} --list`), /billing/);
  },
  { runsAlone: true },
);

test('a console consumer prints the lines of a console producer while both run', async (computer) => {
  await createCluster(computer);
  const consumer = computer.start(`kafka-console-consumer ${server} --topic orders --from-beginning`, { input: null });
  const producer = computer.start(`kafka-console-producer ${server} --topic orders`, { input: null });
  for (const value of ['첫 주문', 'second']) {
    producer.child.stdin.write(`${value}\r\n`);
    await consumer.waitFor(new RegExp(value));
  }
  producer.child.stdin.end();
  assert.equal((await producer.answer).exitCode, 0);
  assert.equal(consumer.stdout, '첫 주문\nsecond\n');
});
