import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { get } from 'node:http';
import { connect } from 'node:net';
import { basename } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Computer } from './computer';
import { test } from './harness';
import type { Program } from './program';
import { settings } from './settings';

const server = '--bootstrap-server localhost:9092';
const consume = `kafka-console-consumer ${server} --topic orders --from-beginning --group billing`;

async function createOrders(computer: Computer): Promise<void> {
  await computer.output('kafka-lab init --seed 7 --clock script');
  await computer.output(`kafka-topics ${server} --create --topic orders --replication-factor 3`);
  await computer.output('kafka-lab produce orders first');
}

/**
 * Starts a command, and returns a function that sends it a signal. Wine turns a SIGINT of Linux into a real Ctrl-C.
 * Otherwise only a console sends signals, to all of its processes. So a script raises Node's event inside the process.
 */
function startWithSignal(computer: Computer, command: string, signal: string): [Program, () => void] {
  if (settings.isWine && signal === 'SIGINT') {
    const program = computer.start(command, { input: null });
    return [program, () => pressCtrlC(computer, program)];
  }
  const trigger = `${signal}-${Math.random()}`;
  const script = `setInterval(() => {
    if (!require('node:fs').existsSync(${JSON.stringify(computer.path(trigger))}) || globalThis.isSent) return;
    globalThis.isSent = true;
    if (!process.emit('${signal}', '${signal}')) process.abort();
  }, 20).unref();`;
  computer.write(`${trigger}.cjs`, script);
  const environment = { NODE_OPTIONS: `--require ./${trigger}.cjs` };
  return [computer.start(command, { environment, input: null }), () => computer.write(trigger, '')];
}

/** Finds the process of Linux by its folder and its arguments, because wine has its own process ids. */
function pressCtrlC(computer: Computer, { child }: Program): void {
  const words = [basename(child.spawnargs[1]!), ...child.spawnargs.slice(2)].join(' ');
  const isProgram = `[ "$entry/cwd" -ef . ] && [[ "$(tr '\\0' ' ' < $entry/cmdline)" == *'${words} '* ]]`;
  const send = `[ $entry != /proc/$$ ] && ${isProgram} && kill -INT \${entry#/proc/} && exit`;
  assert.equal(computer.runOnLinux(`for entry in /proc/[0-9]*; do ${send}; done; exit 1`).exitCode, 0);
}

async function groupState(computer: Computer): Promise<string> {
  return computer.output(`kafka-consumer-groups ${server} --describe --group billing --state`);
}

for (const [signal, exitCode] of Object.entries({ SIGINT: 130, SIGBREAK: 130, SIGHUP: 129 }))
  test(`a consumer leaves its group after ${signal}`, async (computer) => {
    await createOrders(computer);
    const [consumer, sendSignal] = startWithSignal(computer, consume, signal);
    await consumer.waitFor(/first/);
    sendSignal();
    assert.equal((await consumer.answer).exitCode, exitCode);
    assert.match(consumer.stderr, /Processed a total of 1 messages/);
    assert.match(await groupState(computer), /Empty/);
  });

test('a consumer stays in its group while it runs, and not after it was killed', async (computer) => {
  await createOrders(computer);
  const consumer = computer.start(consume);
  const producer = computer.start(`kafka-console-producer ${server} --topic orders`, { input: null });
  await consumer.waitFor(/first/);
  producer.child.stdin.write('둘째\n');
  await consumer.waitFor(/둘째/);
  producer.child.stdin.end();
  assert.equal((await producer.answer).exitCode, 0);
  await computer.output('kafka-lab clock advance 2m');
  assert.match(await groupState(computer), /Stable/);
  consumer.kill();
  await consumer.answer;
  await computer.output('kafka-lab clock advance 2m');
  assert.match(await groupState(computer), /Empty/);
  assert.deepEqual(readdirSync(computer.environment.TEMP!), []);
});

test('a producer that waits for input ends after Ctrl-C, and keeps its records', async (computer) => {
  await createOrders(computer);
  const consumer = computer.start(consume);
  const [producer, sendSignal] = startWithSignal(computer, `kafka-console-producer ${server} --topic orders`, 'SIGINT');
  producer.child.stdin.write('second\n');
  await consumer.waitFor(/second/);
  sendSignal();
  assert.equal((await producer.answer).exitCode, 130);
  assert.equal(await computer.output(`kafka-get-offsets ${server} --topic orders`), 'orders:0:2\n');
});

test('log --follow notices the changes of a command that keeps the file open', async (computer) => {
  await createOrders(computer);
  const [log, sendSignal] = startWithSignal(computer, 'kafka-lab log 1 --follow', 'SIGINT');
  await log.waitFor(/orders/);
  computer.start(`kafka-console-consumer ${server} --topic payments`);
  await log.waitFor(/payments/);
  sendSignal();
  assert.equal((await log.answer).stderr, '');
});

test('web serves its page and follows changes', async (computer) => {
  await createOrders(computer);
  const web = computer.start('kafka-lab web --port 0');
  const [address] = await web.waitFor(/http:\S+token=[\w-]+/);
  const [response] = await once(get(address.replace('/?', '/events?')), 'response');
  let events = '';
  response.on('data', (bytes: Buffer) => (events += bytes)).on('error', () => undefined);
  await computer.output(`kafka-topics ${server} --create --topic payments`);
  while (!events.includes('payments') && web.isRunning) await setTimeout(20);
  assert.match(events, /payments/);
  response.destroy();
});

test(
  'serve opens the ports, and reports taken ones',
  async (computer) => {
    await createOrders(computer);
    const [serve, sendSignal] = startWithSignal(computer, 'kafka-lab serve', 'SIGINT');
    await serve.waitFor(/listens on port 9094/);
    const socket = connect(9092, '127.0.0.1');
    // ApiVersions in version 0, with the correlation id 7 and no client id.
    socket.write(Buffer.from('0000000a0012000000000007ffff', 'hex'));
    const [answer] = await once(socket, 'data');
    socket.destroy();
    assert.equal(answer.readInt32BE(4), 7);
    assert.match((await computer.run('kafka-lab serve')).stderr, /Port 9092 of node 1 is taken/);
    await computer.output('kafka-lab broker stop 2');
    await serve.waitFor(/port 9093 is closed/);
    sendSignal();
    await serve.answer;
    assert.deepEqual(readdirSync(computer.path('.kafka-lab')), ['cluster.db']);
  },
  { runsAlone: true },
);

test('kafka-server-start stops its broker after Ctrl-C, and kills it if it is killed', async (computer) => {
  await computer.output('kafka-lab init --seed 7 --clock script --profile 2.8-zk');
  const lines = ['broker.id=4', 'listeners=PLAINTEXT://:9095', 'log.dirs=/var/kafka/data-4'];
  computer.write('server.properties', [...lines, 'zookeeper.connect=localhost:2181'].join('\r\n'));
  const command = 'kafka-server-start server.properties';
  const [stopped, sendSignal] = startWithSignal(computer, command, 'SIGINT');
  await stopped.waitFor(/id=4\] started/);
  assert.match(stopped.stdout, /\/var\/kafka\/data-4/);
  sendSignal();
  assert.equal((await stopped.answer).exitCode, 130);
  const killed = computer.start(command);
  await killed.waitFor(/id=4\] started/);
  assert.doesNotMatch(await computer.output('kafka-lab events'), /killed/);
  killed.kill();
  while (!/killed/.test(await computer.output('kafka-lab events'))) await setTimeout(100);
});

test('Ctrl-C removes the temporary cluster of lab run', async (computer) => {
  const commands = ['kafka-lab init', ...Array<string>(2000).fill('kafka-lab clock advance 1s > /dev/null')];
  computer.write('long.md', ['```console', ...commands.map((command) => `$ ${command}`), '```', ''].join('\n'));
  const [run, sendSignal] = startWithSignal(computer, 'kafka-lab lab run long.md --yes --shell', 'SIGINT');
  const tempFiles = () => readdirSync(computer.environment.TEMP!, { recursive: true });
  while (run.isRunning && !tempFiles().some((path) => path.includes('cluster.db'))) await setTimeout(20);
  sendSignal();
  assert.equal((await run.answer).exitCode, 130, run.describe());
  assert.deepEqual(tempFiles(), []);
});

test('commands of a drill take turns', async (computer) => {
  await computer.output('kafka-lab drill start 1 --seed 1');
  await Promise.all([1, 2, 3].map(() => computer.output(`kafka-topics ${server} --list`)));
  const { moves } = JSON.parse(computer.read('.kafka-lab/labs/current-drill/running.json'));
  assert.equal(moves.length, 3);
  await computer.output('kafka-lab drill quit');
});
