import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test } from 'vitest';
import { nearestProfile } from '../../../../../src/base/profiles/profiles';
import { err } from '../../../../../src/base/result';
import { english } from '../../../../../src/base/text/phrase';
import { shellQuote } from '../../../../../src/base/text/shell';
import { readCall } from '../../../../../src/cli/readCall';
import {
  type Check,
  type CheckResult,
  checkResultJson,
  evaluateCheck,
  evaluateOnRealCluster,
  parseCheck,
} from '../../../../../src/features/common/checks/check';
import { type RealView, ValueUnavailable } from '../../../../../src/features/common/checks/realView';
import { ClusterClient } from '../../../../../src/features/course/labs/real/clusterClient';
import {
  type ClusterActions,
  type Fault,
  faultsIn,
  KafkaLabReplacement,
} from '../../../../../src/features/course/labs/real/kafkaLabReplacement';
import { stopNode } from '../../../../../src/sim/cluster/nodes';
import { projectFolder, Sandbox } from '../../../../process/sandbox';
import { Served } from '../../../common/wire/served';

let closing: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const close of closing.reverse()) await close();
  closing = [];
});

function checkOf(text: string): Check {
  const check = parseCheck(text);
  if (!check.ok) throw new Error(english(check.error));
  return check.value;
}

describe('a real cluster that cannot be used', () => {
  const sandbox = new Sandbox();
  afterAll(() => sandbox.remove());
  const lab = join(projectFolder, 'fixtures', 'labs', '04-a-broker-stops.md');
  const home = join(sandbox.folder, 'kafka');
  for (const folder of ['bin', 'libs']) mkdirSync(join(home, folder), { recursive: true });
  for (const file of ['bin/kafka-topics.sh', 'libs/kafka-clients-4.3.1.jar']) writeFileSync(join(home, file), '');

  test.each([
    [
      'no command for its faults is given',
      `--real localhost:1 --kafka-home ${home}`,
      /needs these actions on brokers: kill, stop, start.*Add --with/,
    ],
    [
      'the tools are elsewhere',
      '--real localhost:1 --kafka-home nowhere --with true',
      /nowhere is not an Apache Kafka installation/,
    ],
    ['nobody answers', `--real localhost:1 --kafka-home ${home} --with true`, /No broker .* answers at localhost:1/],
  ])('is reported in one line if %s', (_, options, says) => {
    const answer = sandbox.run(['kafka-lab', 'lab', 'run', lab, ...options.split(' ')]);
    expect(answer).toMatchObject({ stdout: '', exitCode: 1, stderr: expect.stringMatching(says) });
    expect(answer.stderr.trimEnd()).not.toContain('\n');
  });

  test('is reported in one line if other users can change its client', () => {
    const copy = sandbox.copyPackage();
    chmodSync(join(copy, 'dist', 'kafkaClient.cjs'), 0o666);
    const options = `--real localhost:1 --kafka-home ${home} --with true --yes`;
    const answer = sandbox.shell(`node ${join(copy, 'bin', 'kafka-lab.cjs')} lab run ${shellQuote(lab)} ${options}`);
    expect(answer).toMatchObject({ stdout: '', exitCode: 1 });
    expect(answer.stderr).toMatch(/^\S+\/kafkaClient.cjs is not used, because other users can write to it.*\n$/);
  });
});

/** Checks that a Kafka client can evaluate. Some of them pass and some fail. */
const clientChecks = [
  'topic t exists',
  'topic u exists',
  'topic t partitions 2',
  'topic t replication-factor 3',
  'topic t under-replicated 1',
  'topic t under-min-isr some',
  'topic t offline none',
  'topic t config min.insync.replicas 2',
  'topic t config retention.ms 1',
  't-0 leader 1',
  't-0 leader 2',
  't-* leader some',
  't-0 replicas 1,2,3',
  't-0 isr 1,2',
  't-0 leader epoch 1',
  't-1 isr 1,2',
  't-5 isr 1,2',
  'u-0 isr 1,2',
  't-0 elr none',
  't-0 offline',
  't-0 online',
  't-0 log-end 3',
  't-0 log-end of 2 3',
  't-0 log-start 0',
  't-0 high-watermark 3',
  'records t count 3',
  'records t-1 count some',
  'broker 2 alive',
  'broker 3 alive',
  'broker 2 running',
  'broker 2 leads some',
  'broker 2 config log.retention.hours 168',
  'brokers alive 1,2',
  'controller available',
  'controller some',
  'group g exists',
];

/** A fake of a real cluster with topic t on brokers 1, 2 and 3. It only lists the faults and writes that it gets. */
class FakeCluster implements RealView {
  /** The brokers that are down. KafkaLabReplacement updates this map. */
  readonly downNodes = new Map<number, 'stopped' | 'killed' | 'paused'>();
  /** The faults and writes so far, as text. */
  readonly done: string[] = [];
  readonly actions: ClusterActions = {
    injectFault: async (fault: Fault, id: number) => void this.done.push(`${fault} ${id}`),
    write: async ({ topic, values, acks }: { topic: string; values: readonly string[]; acks?: string }) =>
      void this.done.push(`write ${topic} ${values} ${acks}`),
  };
  topics = async () => ['t'];
  partitions = async () => {
    const isr = await this.aliveBrokers();
    return [
      { partition: 0, leader: isr[0] ?? -1, leaderEpoch: 0, replicas: [1, 2, 3], isr, elr: [], lastKnownElr: [] },
    ];
  };
  brokers = async () => [1, 2, 3];
  aliveBrokers = async () => [1, 2, 3].filter((id) => !this.downNodes.has(id));
  controller = async () => null;
  config = async () => undefined;
  offset = async (): Promise<number> => {
    throw new ValueUnavailable(['only a leader reports its high watermark']);
  };
  group = async () => undefined;
  committedOffsets = async () => new Map();
  processState = async (id: number) => this.downNodes.get(id) ?? 'running';
  sessionState = async () => 'alive';
}

describe('kafka-lab on a real cluster', () => {
  /** Runs commands of kafka-lab on a fake cluster. Each reading of the fake clock advances it by one second. */
  const play = async (lines: readonly string[], stepChecks: readonly string[] = []) => {
    const cluster = new FakeCluster();
    let nowMs = 0;
    const commands = new KafkaLabReplacement(cluster, cluster.actions, () => (nowMs += 1000), readCall);
    commands.stepChecks = stepChecks.map(checkOf);
    for (const line of lines) {
      const argv = line.split(' ');
      await commands.answer({ folder: '', home: '', name: 'kafka-lab', argv, input: new Uint8Array() });
    }
    return { cluster, commands, waitedMs: () => nowMs };
  };

  test('lets other programs cause faults, and reverses them afterwards', async () => {
    const { cluster, commands } = await play([
      'broker stop 1',
      'broker kill 2',
      'broker start 1',
      'fault slow-follower 3',
    ]);
    expect(cluster.done).toEqual(['stop 1', 'kill 2', 'start 1', 'slow-follower 3']);
    expect(await cluster.processState(2)).toBe('killed');
    await commands.restore();
    expect(cluster.done.slice(4)).toEqual(['start 2', 'clear 3']);
  });

  test('writes records with the official producer, and skips commands that only the simulation has', async () => {
    const lines = ['produce t a b --acks all', 'produce t c --transactional-id x', 'events', 'clock advance 7h'];
    const { cluster, commands } = await play(lines);
    expect(cluster.done).toEqual(['write t a,b all']);
    expect(commands.skippedCommands).toEqual(lines.slice(1).map((line) => `kafka-lab ${line}`));
  });

  test('waits until the checks of the step hold, if it can evaluate them', async () => {
    const { waitedMs } = await play(['clock advance 5m'], ['t-0 leader 1', 't-0 log-end 5', 'no record lost']);
    expect(waitedMs()).toBeLessThan(10_000);
  });

  test('reports an error also if a shell runs the command', async () => {
    const cluster = new FakeCluster();
    const failingFault = () => Promise.reject(new Error('no'));
    const commands = new KafkaLabReplacement(
      cluster,
      { ...cluster.actions, injectFault: failingFault },
      () => 0,
      readCall,
    );
    const call = { folder: '', home: '', name: 'kafka-lab', argv: ['broker', 'kill', '1'], input: new Uint8Array() };
    expect(await commands.answer(call)).toMatchObject({ exitCode: 1 });
    expect(commands.error).toEqual(new Error('no'));
  });

  test("finds the faults that a lab's commands would cause", () => {
    expect(faultsIn(['kafka-lab broker stop 1 && kafka-lab fault pause 2', 'kafka-lab status'])).toEqual([
      'stop',
      'pause',
    ]);
  });
});

test('skips a check whose value clients cannot read, and prints the reason', async () => {
  const cluster = new FakeCluster();
  const evaluate = async (text: string) => evaluateOnRealCluster(cluster, checkOf(text));
  expect(await evaluate('happened unclean election')).toEqual(err(['only the simulation knows it']));
  expect(await evaluate('t-0 log-end 3')).toEqual(err(['only a leader reports its high watermark']));
  const result = await evaluate('t-* isr 1,2');
  expect(checkResultJson(result.value)).toMatchObject({
    holds: false,
    says: 'ISR of t-0 is 1,2,3, but should be 1,2 in any order',
  });
});

test('a real cluster is compared with the most similar profile', () => {
  const all = ['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const;
  expect(nearestProfile(all, '3.9.2', 'zookeeper')).toBe('3.9-zk');
  expect(nearestProfile(all, '4.1.0', 'kraft')).toBe('4.3-kraft');
  expect(nearestProfile(all, '3.3.0', 'kraft')).toBe('3.9-kraft');
  expect(nearestProfile(all, '5.0.0-rc1', 'kraft')).toBe('4.3-kraft');
  expect(nearestProfile(['2.8-zk'], '4.3.1', 'kraft')).toBe('2.8-zk');
});

describe.each(['2.8-zk', '4.3-kraft'] as const)('a cluster of %s that is reached through its ports', (profile) => {
  test('reports the same values as the simulation', async () => {
    const served = new Served(profile);
    closing.push(() => served.close());
    const client = await ClusterClient.connect(served.bootstrap.join());
    const { Kafka, logLevel } = await import('kafkajs');
    const kafka = new Kafka({ brokers: served.bootstrap, logLevel: logLevel.NOTHING });
    const admin = kafka.admin();
    const producer = kafka.producer();
    await Promise.all([admin.connect(), producer.connect()]);
    closing.push(() => Promise.all([admin.disconnect(), producer.disconnect()]));
    const replicaAssignment = [1, 2].map((first, partition) => ({ partition, replicas: [first, 3 - first, 3] }));
    const configEntries = [{ name: 'min.insync.replicas', value: '2' }];
    await admin.createTopics({ topics: [{ topic: 't', replicaAssignment, configEntries }] });
    await producer.send({ topic: 't', messages: ['a', 'b', 'c'].map((value) => ({ partition: 0, value })) });
    served.otherSession.change({ kind: 'command', words: ['test'] }, (turn) => stopNode(turn, turn.node(3)!));
    served.otherSession.advance(3000);

    for (const text of clientChecks) {
      const check = checkOf(text);
      const simulated = served.otherSession.read((view) => evaluateCheck(view, check));
      const expected: Partial<CheckResult> = { check: text, passed: simulated.passed, message: simulated.message };
      expect((await evaluateOnRealCluster(client, check)).value, text).toMatchObject(expected);
    }
    await client.deleteTopics(['t', 'missing']);
    if (client.hasQuorum) expect(await client.topics()).toEqual([]);
  });
});
