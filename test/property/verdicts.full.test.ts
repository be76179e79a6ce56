import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { profiles } from '../../src/base/profiles/profiles';
import { servingBrokerIds } from '../../src/sim/model/liveness';
import { isLong, printFigure } from '../long';
import { mayFail } from '../uncheckedFailures';
import { Console } from './console';

// Each broker follows each other broker in this topic, so a fault between two brokers shows in an ISR. A fault that
// shows in no tool's output is invisible to every copy.
const everyPair = '1:2:3:4,2:3:4:1,3:4:1:2,4:1:2:3';
const plan = JSON.stringify({ version: 1, partitions: [{ topic: 'b', partition: 0, replicas: [4, 3, 2] }] });

/** Picks `usual` in most cases, because a random cluster would otherwise almost never be safe. */
const mostly = (usual, ...others) =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(usual) }, { weight: 1, arbitrary: fc.constantFrom(...others) });

const fault = fc
  .tuple(
    fc.constantFrom(
      'kafka-lab broker kill ID',
      'kafka-lab broker stop ID',
      'kafka-lab fault pause ID',
      'kafka-lab fault slow-follower ID',
      'kafka-lab fault fill-disk ID',
      'kafka-lab fault cut ID',
      'kafka-lab fault cut ID clients',
      'kafka-lab fault cut ID 1',
      'kafka-lab fault cut ID controllers',
      'kafka-lab fault cut ID zookeeper',
      'kafka-lab fault delay ID 40s',
      'kafka-lab controller kill 101',
      'kafka-lab controller kill 101 103',
      'kafka-reassign-partitions SERVER --execute --throttle 1 --reassignment-json-file plan:',
    ),
    fc.constantFrom(2, 3, 4),
  )
  .map(([line, id]) => line.replace('ID', String(id)));

const alter = (entity, configs) => `kafka-configs SERVER --alter ${entity} --add-config ${configs}`;
const staticSetting = (id, setting) => [
  `kafka-lab broker stop ${id}`,
  `kafka-lab broker start ${id} --broker-config ${setting}`,
  'kafka-leader-election SERVER --election-type preferred --all-topic-partitions',
];

/** Commands that give one broker a setting of its own. */
const brokerSetting = fc
  .tuple(
    fc.constantFrom(2, 3, 4),
    fc.constantFrom('min.insync.replicas=1', 'min.insync.replicas=3', 'min.insync.replicas=4'),
    fc.boolean(),
  )
  .map(([id, setting, isStatic]) => (isStatic ? staticSetting(id, setting) : [alter(`--broker ${id}`, setting)]));

/** Commands that leave a throttle behind. */
const throttle = (brokers, side) => [
  alter(brokers, `${side}.replication.throttled.rate=1`),
  alter('--topic b', `${side}.replication.throttled.replicas=*`),
];

const quorumCommand = 'kafka-metadata-quorum SERVER describe --replication';

const scenario = fc.record({
  profile: fc.constantFrom(...Object.keys(profiles)),
  isCombined: fc.boolean(),
  brokersMinIsr: fc.constantFrom(1, 2),
  replicas: mostly('1:2:3', '1:2', '3', '2:3,3:1'),
  topicConfig: mostly('retention.ms=1000000', 'min.insync.replicas=3', 'unclean.leader.election.enable=true'),
  faults: fc.array(fault, { maxLength: 2 }),
  brokerSetting: fc.oneof(fc.constant([]), brokerSetting),
  throttle: mostly(
    [],
    ...['--broker 2', '--broker-defaults'].flatMap((brokers) => [
      throttle(brokers, 'leader'),
      throttle(brokers, 'follower'),
    ]),
  ),
  /** With KRaft, this stops the fetches of the metadata log three seconds before the text is saved. */
  lateFault: mostly('', 'fault cut 3 controllers', 'fault pause 3', 'controller kill 103', 'controller kill 102 103'),
  /** The text shows a recent fetch for every node, as if the lagging nodes fetched without catching up. */
  keepsFetching: fc.boolean(),
  /** The saved commands. An empty text means that the user has left the command out. */
  saved: fc.tuple(
    mostly('kafka-topics SERVER --describe', 'kafka-topics SERVER --describe --topic a', ...topicFilters()),
    mostly('kafka-configs SERVER --describe --all --entity-type topics', ''),
    mostly(
      'kafka-configs SERVER --describe --all --entity-type brokers',
      'kafka-configs SERVER --describe --all --broker 1',
      'kafka-configs SERVER --describe --entity-type brokers',
      '',
    ),
    mostly('kafka-log-dirs SERVER --describe', ''),
    mostly('kafka-reassign-partitions SERVER --list', ''),
    mostly(quorumCommand, ''),
  ),
  hasPrompts: fc.boolean(),
  /** The user has deleted the lines that begin with this text. */
  deleted: mostly('#', '  min.insync', '  controller.quorum', '  process.roles', '\tTopic: b', 'Topic: b'),
  /** The brokers that die. An empty list means a rolling restart. */
  lost: mostly([], [2], [3], [2, 3]),
});

function topicFilters() {
  return ['--under-replicated-partitions', '--at-min-isr-partitions'].map(
    (filter) => `kafka-topics SERVER --describe ${filter}`,
  );
}

const withServer = (line) => line.replace('SERVER', '--bootstrap-server localhost:9092');

/** Writes to every partition with acks=all, and returns the partitions that did not accept the write. */
async function refusedWrites(original) {
  const partitions = original.withSession((session) =>
    session.read((view) => view.topics().flatMap((topic) => view.partitions(topic))),
  );
  const refused = [];
  for (const { topic, partition } of partitions) {
    const { exitCode } = await original.run(`kafka-lab produce ${topic} x --acks all --partition ${partition}`);
    if (exitCode !== 0) refused.push(`${topic}-${partition}`);
  }
  return refused;
}

async function buildOriginal(original, each) {
  const { profile, isCombined, brokersMinIsr, replicas, topicConfig, faults, lateFault } = each;
  const roles = isCombined && profile.endsWith('kraft') ? ' --combined' : '';
  const minIsr = `--broker-config min.insync.replicas=${brokersMinIsr}`;
  // A throttle lets the first fetch pass. With tiny fetches, one record is enough to feel the throttle.
  const fetchSize = each.throttle.length > 0 ? ' --broker-config replica.fetch.max.bytes=1' : '';
  const lines = [
    `kafka-lab init --seed 7 --brokers 4 --profile ${profile}${roles} ${minIsr}${fetchSize}`,
    `kafka-topics SERVER --create --topic a --replica-assignment ${everyPair}`,
    `kafka-topics SERVER --create --topic b --replica-assignment ${replicas} --config ${topicConfig}`,
  ];
  for (const line of lines) expect((await original.run(withServer(line))).exitCode, line).toBe(0);
  // A fault that does not fit the cluster is refused, and the scenario goes on without it.
  for (const line of [...each.brokerSetting, ...each.throttle, ...faults])
    mayFail(await original.run(withServer(line)));
  if (faults.length > 0) {
    await refusedWrites(original);
    await original.run('kafka-lab clock advance 60s');
  }
  if (lateFault && profile.endsWith('kraft')) {
    for (const line of ['clock advance 1s', lateFault, 'clock advance 3s'])
      mayFail(await original.run(`kafka-lab ${line}`));
  }
}

/** Gives every row of the quorum's table the LastFetchTimestamp of the first row, which is the leader. */
function withRecentFetches(table) {
  const [leaderMs] = /\d{13}/.exec(table) ?? [];
  return table.replaceAll(/\d{13}(?=\s+\d{13})/g, leaderMs);
}

/** The text that a user saves with ">": standard output, also of a command that fails. */
async function savedText(original, { profile, saved, hasPrompts, deleted, lateFault, keepsFetching }) {
  // Only the quorum shows a late fault. It is saved first, because a tool that waits moves the clock.
  const commands = new Set([lateFault && quorumCommand, ...saved]);
  if (!profile.endsWith('kraft')) commands.delete(quorumCommand);
  let text = '';
  for (const command of [...commands].filter(Boolean)) {
    if (hasPrompts) text += `$ ${withServer(command)}\n`;
    const { out, err } = await original.run(withServer(command));
    text += command === quorumCommand && keepsFetching ? withRecentFetches(out) : out;
    // Only this error shows a lost majority. Without it, a copy assumes a majority (docs/guide/your-cluster.md).
    if (command === quorumCommand) text += err;
  }
  return text
    .split('\n')
    .filter((line) => !line.startsWith(deleted))
    .join('\n');
}

/** The brokers in the order of a rehearsal that is called safe; undefined for any other result. */
async function safeSteps(cluster, lost) {
  if (lost.length > 0) {
    const { out, err } = await cluster.run(`kafka-lab rehearse lose ${lost.join(' ')} --format json`);
    expect(err).not.toContain('bug in kafka-lab');
    return out !== '' && JSON.parse(out).data.verdict === 'safe' ? lost : undefined;
  }
  const { out, err } = await cluster.run('kafka-lab rehearse restart --safe-order');
  expect(err).not.toContain('bug in kafka-lab');
  return /^A safe order: (.*)/.exec(out)?.[1].split(', ').map(Number);
}

async function expectHealthy(original, moment) {
  const hasController = original.withSession((session) =>
    session.read((view) => view.controller.quorum.hasMajority(view) && servingBrokerIds(view).size > 0),
  );
  expect(hasController, `a controller ${moment}`).toBe(true);
  expect(await refusedWrites(original), `refused writes ${moment}`).toEqual([]);
}

async function expectHarmless(original, steps, isLoss) {
  const lostRecords = async () =>
    JSON.parse((await original.run('kafka-lab status --format json')).out).data.lostRecords;
  const lostBefore = await lostRecords();
  if (isLoss) {
    // One command for all would kill none if one of them is already down.
    for (const id of steps)
      expect((await original.run(`kafka-lab broker kill ${id}`)).err).toMatch(/^$|is not running/);
    await original.run('kafka-lab clock advance 60s');
  } else {
    const underReplicated = () =>
      original.withSession((session) =>
        session.read((view) =>
          view
            .topics()
            .flatMap((topic) => view.partitions(topic))
            .filter(({ isr, replicas }) => isr.length < replicas.length),
        ),
      );
    for (const id of steps) {
      expect((await original.run(`kafka-lab broker stop ${id}`)).exitCode).toBe(0);
      await expectHealthy(original, `while broker ${id} is down`);
      expect((await original.run(`kafka-lab broker start ${id}`)).exitCode).toBe(0);
      const missing = underReplicated().filter(({ isr, replicas }) => replicas.includes(id) && !isr.includes(id));
      expect(missing, `ISRs without broker ${id} after its restart`).toEqual([]);
    }
  }
  await expectHealthy(original, 'at the end');
  expect(await lostRecords()).toBe(lostBefore);
}

const topicsCommand = 'kafka-topics SERVER --describe';
const brokersCommand = 'kafka-configs SERVER --describe --all --entity-type brokers';
const sizesCommand = 'kafka-log-dirs SERVER --describe';

const healthy = {
  profile: '3.9-kraft',
  isCombined: true,
  brokersMinIsr: 2,
  replicas: '1:2:3',
  topicConfig: 'retention.ms=1000000',
  faults: [],
  brokerSetting: [],
  throttle: [],
  lateFault: '',
  keepsFetching: false,
  saved: [topicsCommand, brokersCommand, sizesCommand, quorumCommand],
  hasPrompts: true,
  deleted: '#',
  lost: [2],
};

const strictBroker = { brokerSetting: staticSetting(3, 'min.insync.replicas=3'), replicas: '2:3:1' };

/** Scenarios that are rare among the random ones. */
const examples = [
  {},
  // The text has the heading of broker 4's settings, but the tool could not reach that broker.
  {
    profile: '2.8-zk',
    brokersMinIsr: 1,
    faults: ['kafka-lab fault delay 4 40s', 'kafka-lab fault cut 4 clients'],
    saved: [topicsCommand, brokersCommand],
  },
  strictBroker,
  { ...strictBroker, saved: [topicsCommand, sizesCommand, quorumCommand] },
  { lateFault: 'fault cut 3 controllers', keepsFetching: true },
  { isCombined: false, lateFault: 'controller kill 102 103' },
  { isCombined: false, replicas: '1:2', lateFault: 'fault cut 3 controllers', lost: [3] },
  { throttle: throttle('--broker-defaults', 'follower'), lost: [] },
].map((differences) => [{ ...healthy, ...differences }]);

test('a copy is never more hopeful than its original, and what is called safe does no harm', async () => {
  const counts = { runs: 0, safeOriginals: 0, safeCopies: 0 };
  const property = fc.asyncProperty(scenario, async (each) => {
    const [original, copy] = [new Console(() => plan), new Console()];
    try {
      await buildOriginal(original, each);
      const file = join(copy.home, 'saved.txt');
      writeFileSync(file, await savedText(original, each));
      const init = await copy.run(`kafka-lab init --seed 7 --like ${file}`);
      expect(init.err).not.toContain('bug in kafka-lab');
      const onCopy = init.exitCode === 0 ? await safeSteps(copy, each.lost) : undefined;
      const onOriginal = await safeSteps(original, each.lost);
      counts.runs++;
      if (onCopy) {
        counts.safeCopies++;
        expect(onOriginal, 'the copy says "safe", so the original must').toBeDefined();
      }
      if (!onOriginal) return;
      counts.safeOriginals++;
      await expectHarmless(original, onCopy ?? onOriginal, each.lost.length > 0);
    } finally {
      original.remove();
      copy.remove();
    }
  });
  await fc.assert(property, { numRuns: isLong ? 250 : 28, examples, endOnFailure: true });
  printFigure(`verdicts: ${JSON.stringify(counts)}`);
  // A program that never says "safe" would satisfy the property too.
  expect(counts.safeCopies).toBeGreaterThan(0);
}, 1_200_000);
