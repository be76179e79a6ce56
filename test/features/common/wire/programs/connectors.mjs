// Creates a file source and a file sink in a Kafka Connect worker, and waits until both run. Arguments: the source's
// file, the sink's file, the topic between them.
import { setTimeout as sleep } from 'node:timers/promises';

const [source, sink, topic] = process.argv.slice(2);
const worker = 'http://localhost:8083/connectors';
const wanted = [
  { name: 'source', config: { 'connector.class': 'FileStreamSource', file: source, topic } },
  { name: 'sink', config: { 'connector.class': 'FileStreamSink', file: sink, topics: topic } },
];

/** Repeats a request while the worker starts or its group rebalances. */
async function retryUntil(path, isDone, request) {
  for (;;) {
    const answer = await fetch(worker + path, request).catch(() => undefined);
    const body = await answer?.json().catch(() => undefined);
    if (answer && isDone(answer, body)) return;
    await sleep(300);
  }
}

for (const each of wanted) {
  const headers = { 'Content-Type': 'application/json' };
  // A request that timed out may still have created the connector. A repeated POST would then be refused for ever.
  await retryUntil(`/${each.name}/config`, ({ ok }) => ok, {
    method: 'PUT',
    headers,
    body: JSON.stringify(each.config),
  });
  const runs = (_, body) => body?.tasks?.length > 0 && body.tasks.every(({ state }) => state === 'RUNNING');
  await retryUntil(`/${each.name}/status`, runs);
  console.log(`${each.name} runs`);
}
