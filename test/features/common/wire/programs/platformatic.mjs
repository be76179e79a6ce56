// Writes numbers with @platformatic/kafka until its input ends, and reads them in a group.
// Prints "written N" and "read N".

import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

// This program runs with a newer Node than the project. The library is installed next to that Node.
const { Consumer, MessagesStreamModes, Producer, stringDeserializers, stringSerializers } = createRequire(
  process.execPath,
)('@platformatic/kafka');
const [servers, topic] = process.argv.slice(2);
const bootstrapBrokers = servers.split(',');
const seen = new Set();
let hasReadAll = false;

/**
 * Reads the topic. The stream ends with an error when the leader changes or dies, and the program then opens a new one.
 */
async function read() {
  // The session is short. After a lost connection, the consumer joins as a new member, and the group waits until the
  // old member's session expires.
  const session = { sessionTimeout: 6000, heartbeatInterval: 500 };
  const settings = { bootstrapBrokers, clientId: 'reader', groupId: topic, ...session };
  const consumer = new Consumer({ ...settings, deserializers: stringDeserializers });
  try {
    const mode = MessagesStreamModes.COMMITTED;
    const stream = await consumer.consume({
      topics: [topic],
      mode,
      fallbackMode: 'earliest',
      maxWaitTime: 200,
      autocommit: 300,
    });
    stream.on('data', ({ value }) => {
      console.log(`read ${value}`);
      seen.add(Number(value));
    });
    const broken = new Promise((resolve) => stream.once('error', resolve));
    while (!hasReadAll && (await Promise.race([broken, sleep(50)])) === undefined);
  } catch (error) {
    console.log(`reads again: ${error.message}`);
  } finally {
    await consumer.close(true).catch(() => undefined);
  }
}

const reading = (async () => {
  while (!hasReadAll) await read();
})();
const serializers = stringSerializers;
const retrySettings = { retries: 200, retryDelay: 100 };
const producer = new Producer({
  bootstrapBrokers,
  ...retrySettings,
  clientId: 'writer',
  serializers,
  idempotent: true,
  acks: -1,
});
let hasInputEnded = false;
process.stdin.on('end', () => (hasInputEnded = true)).resume();
let written = 0;
while (!hasInputEnded) {
  await producer.send({ messages: [{ topic, value: String(written + 1) }] });
  console.log(`written ${++written}`);
  await sleep(30);
}
// A failed test prints these lines, which show where the program has hung.
console.log(`waits for the reader, which has ${seen.size} of ${written} numbers`);
while (seen.size < written) await sleep(50);
hasReadAll = true;
console.log('closes the reader');
await reading;
console.log('closes the writer');
await producer.close();
console.log('has closed both');
