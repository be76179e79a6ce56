import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { killNode } from '../../../../src/sim/cluster/nodes';
import { batchesOf, leaderLog } from '../../../../src/sim/log/read';
import type { Turn } from '../../../../src/sim/model/turn';
import { spawn, spawnSync } from '../../../childProcess.mjs';
import { projectFolder } from '../../../process/sandbox';
import { connected, consume, kafkaJs, serve, startGroupMember } from './kafkaJs';
import type { Served } from './served';

/** Changes the served cluster through a second session, as a command in another process would. */
const command = (served: Served, act: (turn: Turn) => unknown) =>
  served.otherSession.change({ kind: 'command', words: ['test'] }, act);

async function create(served: Served, partitions = 1): Promise<void> {
  const admin = await connected(kafkaJs(served).admin());
  const replicaAssignment = Array.from({ length: partitions }, (_, partition) => ({ partition, replicas: [1, 2, 3] }));
  await admin.createTopics({ topics: [{ topic: 't', replicaAssignment }] });
}

test('the ledger lists exactly the lost records that were acknowledged with acks=1', async () => {
  const served = serve('4.3-kraft');
  await create(served);
  const producer = await connected(kafkaJs(served).producer());
  const send = async (acks: number, from: number, count: number) => {
    for (let value = from; value < from + count; value++)
      await producer.send({ topic: 't', acks, messages: [{ value: String(value) }] });
  };
  await send(-1, 0, 5);
  const setSlowFollowers = (isSlow: boolean) =>
    command(served, (turn) => {
      for (const id of ['2', '3'])
        turn.emit({ type: 'FaultRecord', kind: 'slow-follower', target: id, sinceMs: isSlow ? turn.nowMs : null });
    });
  setSlowFollowers(true);
  await send(1, 5, 5);
  command(served, (turn) => killNode(turn, turn.node(1)!));
  served.otherSession.advance(20_000);
  // With a slow follower, the group's first writes would wait in real time until that follower leaves the ISR.
  setSlowFollowers(false);
  await send(1, 10, 5);
  const read = await consume(kafkaJs(served), 't', 'g', 10);
  const lost = served.otherSession.read((view) =>
    [...view.ledger.fates(view.topic('t')!)]
      .filter(({ fate }) => fate === 'lost')
      .map(({ record }) => String(Buffer.from(record.value!))),
  );
  expect(lost).toEqual(['5', '6', '7', '8', '9']);
  expect(read).toEqual(['0', '1', '2', '3', '4', '10', '11', '12', '13', '14']);
});

test.each(['2.8-zk', '4.3-kraft'] as const)('%s: consumers read exactly the committed records', async (profile) => {
  const served = serve(profile);
  await create(served);
  const producer = await connected(
    kafkaJs(served).producer({ transactionalId: 'tx', idempotent: true, maxInFlightRequests: 1 }),
  );
  for (const value of ['kept', 'dropped', 'kept too']) {
    const transaction = await producer.transaction();
    await transaction.send({ topic: 't', messages: [{ value }] });
    await (value === 'dropped' ? transaction.abort() : transaction.commit());
  }
  expect(await consume(kafkaJs(served), 't', 'g', 2)).toEqual(['kept', 'kept too']);
});

/** The program of a member of group g. It runs in its own process, so that the test can kill it. */
const member = `
const { Kafka, logLevel } = require('kafkajs');
const kafka = new Kafka({ brokers: process.argv.slice(1), logLevel: logLevel.NOTHING });
const consumer = kafka.consumer({ groupId: 'g', sessionTimeout: 6000, heartbeatInterval: 200 });
consumer.connect().then(() => consumer.subscribe({ topic: 't', fromBeginning: true })).then(() =>
  consumer.run({ eachMessage: async () => undefined }));
`;

test('after one of three group members is killed, the others read each record once', async () => {
  const served = serve('3.9-kraft');
  await create(served, 3);
  const child = spawn(process.execPath, ['-e', member, ...served.bootstrap], { cwd: projectFolder, stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  const values: string[] = [];
  const kafka = kafkaJs(served);
  // For each of the two other members: a function that returns how many partitions are assigned to it.
  const others = [
    await startGroupMember(kafka, 't', 'g', (value) => values.push(value)),
    await startGroupMember(kafka, 't', 'g', (value) => values.push(value)),
  ];
  while (!others.every((partitions) => partitions() === 1)) await sleep(20);
  child.kill('SIGKILL');
  served.otherSession.advance(7000);
  while (others.reduce((sum, partitions) => sum + partitions(), 0) < 3) await sleep(20);
  const producer = await connected(kafka.producer());
  const messages = Array.from({ length: 30 }, (_, index) => ({ value: String(index), partition: index % 3 }));
  await producer.send({ topic: 't', acks: -1, messages });
  while (values.length < messages.length) await sleep(20);
  await sleep(100);
  expect(values.map(Number).sort((a, b) => a - b)).toEqual(messages.map(({ value }) => Number(value)));
});

const hasKcat = spawnSync('kcat', ['-V']).status === 0;

test.skipIf(!hasKcat)('batches are stored with their compression (skipped without kcat)', async () => {
  const served = serve('4.3-kraft');
  await create(served);
  const kcat = (args: readonly string[], input = '') =>
    new Promise<string>((resolve) => {
      const child = spawn('kcat', ['-b', served.bootstrap[0]!, '-t', 't', ...args]);
      let text = '';
      child.stdout.on('data', (chunk) => (text += String(chunk)));
      child.on('close', () => resolve(text));
      child.stdin.end(input);
    });
  const codecs = ['gzip', 'snappy', 'lz4', 'zstd'];
  const lines = codecs.map((codec) => `${codec} `.repeat(100));
  for (const [index, codec] of codecs.entries()) await kcat(['-P', '-z', codec], `${lines[index]}\n`);
  expect(await kcat(['-C', '-e', '-q'])).toBe(`${lines.join('\n')}\n`);
  const compressions = served.otherSession.read((view) => {
    const partition = view.partition(view.topic('t')!, 0)!;
    return Array.from(batchesOf(view, partition, leaderLog(view, partition)), ({ compression }) => compression);
  });
  // Kafka's numbers for gzip, snappy, lz4 and zstd.
  expect(compressions).toEqual([1, 2, 3, 4]);
});
