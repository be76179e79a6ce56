// node forwarder.mjs PORT=HOST:PORT...: forwards the connections of each port. A line "PORT MS" on standard input
// delays all bytes of this port by MS milliseconds, in each direction.
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';

const delaysMs = new Map();

function forward(from, to, port) {
  let queue = Promise.resolve();
  const later = (action) => {
    const dueMs = Date.now() + (delaysMs.get(port) ?? 0);
    queue = queue.then(() => dueMs > Date.now() && wait(dueMs - Date.now())).then(action);
  };
  from.setNoDelay().on('error', () => undefined);
  from.on('data', (bytes) => later(() => to.write(bytes))).on('close', () => later(() => to.end()));
}

for (const route of process.argv.slice(2)) {
  const [port, host, targetPort] = route.split(/[=:]/);
  createServer((client) => {
    const server = connect(Number(targetPort), host);
    forward(client, server, port);
    forward(server, client, port);
  }).listen(Number(port), '0.0.0.0');
}
for await (const line of createInterface({ input: process.stdin })) {
  const [port, delayMs] = line.split(' ');
  delaysMs.set(port, Number(delayMs));
}
process.exit();
