// Lets the leader fail under a writer and a reader, with a live clock. Prints what the writer notices.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { builtCommands } from './builtCommands.mjs';

const topic = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094 --topic orders';
/** After this time the session of a killed broker has expired, also in ZooKeeper. */
const recoveryMs = { stop: 4_000, kill: 24_000 };

function onEachEvent(tool, handle) {
  createInterface({ input: tool.stdout }).on('line', (line) => handle(JSON.parse(line)));
}

function watchWriter(writer) {
  const seen = { acknowledged: [], errors: [], longestPauseMs: 0 };
  let lastSuccessMs;
  onEachEvent(writer, ({ name, value, exception }) => {
    if (name === 'producer_send_error') seen.errors.push(exception.split('.').at(-1));
    if (name !== 'producer_send_success') return;
    // The tool's own timestamps jump at each `broker start`.
    const nowMs = performance.now();
    seen.longestPauseMs = Math.max(seen.longestPauseMs, nowMs - (lastSuccessMs ?? nowMs));
    lastSuccessMs = nowMs;
    seen.acknowledged.push(value);
  });
  return seen;
}

function countReads(reader) {
  const counts = new Map();
  onEachEvent(reader, ({ name, value }) => {
    if (name === 'record_data') counts.set(value, (counts.get(value) ?? 0) + 1);
  });
  return counts;
}

async function end(tool) {
  tool.kill();
  await once(tool, 'close');
}

async function measure(profile, failure, restarts) {
  const { run, start, remove } = builtCommands();
  run(`kafka-lab init --quiet --profile ${profile}`);
  run(`kafka-topics ${topic} --create --replica-assignment 1:2:3 --config min.insync.replicas=2`);
  const reader = start(`kafka-verifiable-consumer ${topic} --group-id readers --verbose`, 'pipe');
  const writer = start(`kafka-verifiable-producer ${topic} --throughput 100`, 'pipe');
  const reads = countReads(reader);
  const seen = watchWriter(writer);
  await setTimeout(6_000);
  for (const leader of restarts ? [1, 2] : [1]) {
    await once(start(`kafka-lab broker ${failure} ${leader}`), 'close');
    await setTimeout(recoveryMs[failure]);
    if (restarts) await once(start(`kafka-lab broker start ${leader}`), 'close');
    await setTimeout(4_000);
  }
  await end(writer);
  await setTimeout(3_000);
  await end(reader);
  remove();
  const countAcknowledged = (matches) => seen.acknowledged.filter((value) => matches(reads.get(value) ?? 0)).length;
  console.log(
    `${profile}, ${failure}${restarts ? ' and restart' : ''}: pause ${(seen.longestPauseMs / 1000).toFixed(1)} s,`,
    `${seen.errors.length} failed (${[...new Set(seen.errors)].join(', ')}), ${seen.acknowledged.length} acknowledged,`,
    `${countAcknowledged((count) => count === 0)} lost, ${countAcknowledged((count) => count > 1)} doubled`,
  );
}

for (const restarts of [false, true])
  for (const failure of ['stop', 'kill'])
    await Promise.all(['4.3-kraft', '3.9-zk'].map((profile) => measure(profile, failure, restarts)));
