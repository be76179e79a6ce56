// Writes numbers with kafkajs until standard input ends, and reads them in a group. Prints "written N" and "read N".
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';

const [servers, topic] = process.argv.slice(2);
const retry = { initialRetryTime: 100, maxRetryTime: 1000, retries: 100 };
const kafka = new Kafka({ brokers: servers.split(','), logLevel: logLevel.WARN, retry });
const seen = new Set();
// The session is short. After a lost connection, the consumer joins as a new member, and the group waits until the old
// member's session expires.
const session = { sessionTimeout: 6000, heartbeatInterval: 500 };
const consumer = kafka.consumer({ groupId: topic, ...session, maxWaitTimeInMs: 200 });
await consumer.connect();
await consumer.subscribe({ topic, fromBeginning: true });
await consumer.run({
  eachMessage: async ({ message }) => {
    console.log(`read ${message.value}`);
    seen.add(Number(message.value));
  },
});
const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1 });
await producer.connect();
let isEnding = false;
process.stdin.on('end', () => (isEnding = true)).resume();
let written = 0;
while (!isEnding) {
  await producer.send({ topic, acks: -1, messages: [{ value: String(written + 1) }] });
  console.log(`written ${++written}`);
  await sleep(30);
}
while (seen.size < written) await sleep(50);
await consumer.disconnect();
await producer.disconnect();
// kafkajs can leave a socket open. It removes a stopped broker from its pool, but the consumer keeps that broker as its
// coordinator. A later heartbeat connects to it again, and `disconnect` closes only the connections of the pool.
process.stdout.write('', () => process.exit(0));
