import { expect, onTestFinished, test } from 'vitest';
import { isLong, printFigure } from '../long';
import { seed } from '../seed';
import { judgeWalk } from './claims/judge';
import { firstLineAfter, shownStates } from './claims/laterStateClaims';
import { servers } from './claims/layouts';
import { Probe } from './claims/probe';
import { Verdicts } from './claims/verdicts';
import { fixedWalk, uncleanElection, type Walk, walkOf, walkWithoutThirdVoter } from './claims/walks';

/** A long run is sure to meet every kind of claim in so many walks. */
const longCount = 400;
/** KAFKA_LAB_SEED=n KAFKA_LAB_WALKS=1 repeats walk n. */
const count = Number(process.env.KAFKA_LAB_WALKS ?? (isLong ? longCount : 0));
/**
 * The short run has few walks that meet many kinds. Walk 8 fails if records are matched without their epochs, walk 18
 * if the disks of another partition are shown, and walk 3760 if acks=1 is offered while a broker names an old leader.
 * In walk 12, ZooKeeper fails. In walk 100138576, it loses its data. In walk 13, a broker needs time to catch up.
 * In walk 257564742, the next leader has a wrong address, and in walk 66459620 the next controller. In walk 66459555,
 * the next leader is cut off from the clients. In walk 120407375, a broker cannot give a producer id.
 */
const numbers =
  count > 0
    ? Array.from({ length: count }, (_, index) => seed + index)
    : [7, 8, 9, 10, 11, 12, 13, 15, 16, 18, 3760, 100138576, 257564742, 66459555, 66459620, 331468354, 120407375];

const lateStart = (time: string) => `replication catch-up ${time}, broker stop 2, produce t a1, broker start 2`;
const throttleOf = (rate: number) =>
  `kafka-configs ${servers} --alter --broker 1 --add-config leader.replication.throttled.rate=${rate}`;
const throttled = '1:2:3 --config leader.replication.throttled.replicas=*';
const largeWrites = [...'123'].map((digit) => `produce t a${digit.repeat(10_000)}`).join(', ');

const lagging = 'produce t a1 --acks 1, clock advance 1m';
const withOtherId = `kafka-server-start -daemon plan:${[
  'broker.id=7',
  'zookeeper.connect=localhost:2181',
  'listeners=PLAINTEXT://localhost:9094',
  'log.dirs=/var/kafka/data-3',
].join('\n')}`;

const withoutVoters = (id: number) =>
  `kafka-server-start -daemon plan:${[
    'process.roles=controller',
    `node.id=${id}`,
    'controller.listener.names=CONTROLLER',
    `listeners=CONTROLLER://localhost:${18_991 + id}`,
    'controller.quorum.bootstrap.servers=localhost:19092',
    `log.dirs=/var/kafka/data-${id}`,
  ].join('\n')}`;

/** They have long catch-ups, failed starts, and the obstacles that the short run would miss. */
const fixedWalks = [
  fixedWalk('--profile 4.3-kraft', '2:1:3', lateStart('15m')),
  fixedWalk('--profile 3.9-zk', '2:1 --config min.insync.replicas=2', lateStart('1h')),
  fixedWalk('--profile 4.3-kraft', '1:2:3 --config min.insync.replicas=2', lateStart('45s')),
  fixedWalk('--profile 4.3-kraft', throttled, `${throttleOf(10_000_000)}, ${lateStart('45s')}`),
  fixedWalk('--profile 4.3-kraft', throttled, `${throttleOf(1)}, ${lateStart('0s')}`),
  // A throttle holds back only a copy that needs several fetches.
  fixedWalk(
    '--profile 4.3-kraft --broker-config replica.fetch.max.bytes=100',
    throttled,
    `${throttleOf(1000)}, broker stop 2, ${largeWrites}, broker start 2`,
  ),
  fixedWalk(
    '--profile 4.3-kraft --brokers 2 --broker-config offsets.topic.replication.factor=3',
    '1:2',
    'produce t a1',
  ),
  fixedWalk('--profile 3.9-zk', '2:1:3', 'fault cut 2 zookeeper, clock advance 1m'),
  fixedWalk('--profile 4.3-kraft', '1:2:3', 'broker stop 1 2 3, broker start 1 2 3 --broker-config num.partitions=2'),
  fixedWalk('--profile 2.8-zk', '1:2', `broker stop 3, ${withOtherId}`),
  fixedWalk('--profile 3.9-zk', '1:2', `broker stop 3, ${withOtherId}`),
  fixedWalk('--profile 4.3-kraft', '1', 'fault lose-disk 1 --dir /var/kafka/data-1, broker start 1'),
  fixedWalk('--profile 2.8-zk', '1:2:9', 'produce t a1'),
  fixedWalk(
    '--profile 4.3-kraft',
    '1:2:3',
    'broker stop 3, broker start 3 --broker-config advertised.listeners=PLAINTEXT://nowhere:9092',
  ),
  fixedWalk(
    '--profile 3.9-zk --broker-config log.dirs=/disk1/kafka-{id},/disk2/kafka-{id}',
    '1:2:3',
    'fault lose-disk 2 --dir /disk1/kafka-2, fault delay 3 1 200ms, produce t a1, clock advance 1m',
  ),
  fixedWalk('--profile 3.9-zk', '1:2:3', 'fault fill-disk 2, produce t a1, zookeeper stop'),
  fixedWalk('--profile 3.9-zk --brokers 4', '2:4:3', `fault cut 1 3, clock advance 1s, broker stop 2, ${lagging}`),
  fixedWalk(
    '--profile 4.3-kraft',
    '1:2:3',
    `fault cut 1 2, fault slow-follower 3, ${lagging}, controller stop 101 102, fault clear 3`,
  ),
  fixedWalk('--profile 4.3-kraft', '1:2:3', `controller stop 101 102 103, ${[101, 102].map(withoutVoters).join(', ')}`),
  walkWithoutThirdVoter(),
];

/** The lines of a walk with its false claims. Empty if all claims are true. */
async function findingsOf(walk: Walk, verdicts: Verdicts): Promise<readonly string[]> {
  await judgeWalk(walk, verdicts).catch((error) => verdicts.falseClaims.push(`error: ${error.stack}`));
  const found = verdicts.falseClaims.splice(0).map((text) => `# ${text}`);
  const title = `# walk ${walk.number}, about ${walk.judged.topic}-${walk.judged.partition}`;
  return found.length > 0 ? [title, ...walk.lines, ...found, ''] : [];
}

test('what explain, status, assert and the ledger say is true in random clusters', {
  timeout: 400_000 + count * 20_000,
}, async () => {
  const verdicts = new Verdicts();
  const findings: string[] = [];
  const walks = [...numbers.map(walkOf), ...(count === 0 || count >= longCount ? fixedWalks : [])];
  for (const walk of walks) findings.push(...(await findingsOf(walk, verdicts)));
  printFigure(`${count} walks from number ${seed} tested ${JSON.stringify(Object.fromEntries(verdicts.tested))}`);
  printFigure(`claims that no trial could decide: ${JSON.stringify(Object.fromEntries(verdicts.skipped))}`);
  expect.soft(findings.join('\n')).toBe('');
  if (count > 0 && count < longCount) return;
  expect.soft(verdicts.untested(count === 0 ? ['common'] : ['common', 'rare'])).toEqual([]);
  expect.soft(verdicts.unjudgedFields()).toEqual([]);
  expect.soft(verdicts.undrawnObstacles()).toEqual([]);
});

test('a run finds a field that no judge reads, and an obstacle that no walk draws', () => {
  const verdicts = new Verdicts();
  expect(verdicts.watch('explain', { judged: 1, forecast: 2 }).judged).toBe(1);
  expect(verdicts.unjudgedFields()).toEqual(['explain: forecast']);
  verdicts.drawn.add('cut');
  expect(verdicts.undrawnObstacles()).toContain('catching-up');
  expect(verdicts.undrawnObstacles()).not.toContain('cut');
});

test('the sentence below a fix is false for its steps in reverse order, and with a further step', async () => {
  const walk = fixedWalk('--profile 3.9-zk', '1:2', 'produce t a1, broker stop 1, broker stop 2, fault lose-disk 2');
  const cluster = new Probe(walk.judged);
  onTestFinished(() => cluster.remove());
  for (const line of walk.lines) await cluster.run(line);
  const fix = (await shownStates(cluster)).ofFixes.find(({ commands }) => commands.length > 1)!;
  const after = (commands) => firstLineAfter(cluster, { ...fix, commands });
  expect(await after(fix.commands)).toBe(fix.sentence);
  expect(await after(fix.commands.toReversed())).not.toBe(fix.sentence);
  expect(await after([...fix.commands, ['kafka-lab', 'fault', 'lose-disk', '1']])).not.toBe(fix.sentence);
});

test('a loss does not name an election that has only waited for a controller', async () => {
  const lines = [
    'kafka-lab init --seed 7 --brokers 4 --profile 3.9-zk --broker-config offsets.topic.num.partitions=1',
    `kafka-topics ${servers} --create --topic t --replica-assignment 2:3`,
    'kafka-lab produce t a1 --acks all',
    'kafka-lab fault power-off 3 1',
    'kafka-lab broker kill 2',
    uncleanElection,
    'kafka-lab broker start 3',
  ];
  const verdicts = new Verdicts();
  expect(await findingsOf({ number: 4, lines, judged: { topic: 't', partition: 0 } }, verdicts)).toEqual([]);
  expect([...verdicts.tested.keys()]).toContain('a loss names the needed events, and no others');
});

// In each of these clusters, the obvious claim is false.
test.each([
  [
    'the last member of the ISR has lost its disk',
    '--profile 2.8-zk',
    '2:3',
    'produce t a1, broker stop 3, produce t a2, broker kill 2, clock advance 30s, fault lose-disk 2, broker start 3',
  ],
  [
    'the controllers and the only replica are down',
    '--profile 4.3-kraft',
    '2',
    'produce t a1, controller stop 101 102, broker kill 2, clock advance 1m',
  ],
  [
    'the leader has not learned that its follower left the ISR',
    '--profile 4.3-kraft',
    '1:3',
    'produce t a1, fault pause 3, clock advance 5s, fault cut 1 controllers, clock advance 5s',
  ],
  ['the only broker is dead', '--profile 2.8-zk --brokers 1', '1', 'broker kill 1'],
  ['the follower is cut off from the controller', '--profile 3.9-zk', '2:3', 'fault cut 1 3, clock advance 2m'],
])('the warnings and forecasts are true if %s', async (_, options, replicas, steps) => {
  expect(await findingsOf(fixedWalk(options, replicas, steps), new Verdicts())).toEqual([]);
});
