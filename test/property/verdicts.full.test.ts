import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { profiles } from '../../src/base/profiles/profiles';
import { factKinds, storedKnowledge } from '../../src/sim/model/knowledge';
import { servingBrokerIds } from '../../src/sim/model/liveness';
import { freePortOffset } from '../features/common/wire/served';
import { isLong, printFigure } from '../long';
import { Sandbox } from '../process/sandbox';
import { mayFail } from '../uncheckedFailures';
import { Console } from './console';
import { omissionsOf, withHiddenTopic } from './savedSources';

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
      'kafka-lab zookeeper kill',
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
  // A release without this setting refuses that start, and the broker must not stay down as a further fault.
  `kafka-lab broker start ${id}`,
  'kafka-leader-election SERVER --election-type preferred --all-topic-partitions',
];

/** Commands that give one broker a setting of its own. */
const brokerSetting = fc
  .tuple(
    fc.constantFrom(2, 3, 4),
    fc.constantFrom(
      ...[1, 3, 4].map((count) => `min.insync.replicas=${count}`),
      'message.max.bytes=10',
      'controlled.shutdown.enable=false',
      'cordoned.log.dirs=*',
    ),
    fc.boolean(),
  )
  .map(([id, setting, isStatic]) => (isStatic ? staticSetting(id, setting) : [alter(`--broker ${id}`, setting)]));

/** Commands that leave a throttle behind. */
const throttle = (brokers, side) => [
  alter(brokers, `${side}.replication.throttled.rate=1`),
  alter('--topic b', `${side}.replication.throttled.replicas=*`),
];

const topicsCommand = 'kafka-topics SERVER --describe';
const brokersCommand = 'kafka-configs SERVER --describe --all --entity-type brokers';
const sizesCommand = 'kafka-log-dirs SERVER --describe';
const quorumCommand = 'kafka-metadata-quorum SERVER describe --replication';

/** The commands of the guide that a verdict can depend on. The quorum comes first, because a wait moves the clock. */
const allCommands = [
  quorumCommand,
  topicsCommand,
  'kafka-configs SERVER --describe --all --entity-type topics',
  brokersCommand,
  sizesCommand,
  'kafka-reassign-partitions SERVER --list',
];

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
  /** A reassignment of 40 s has just begun. */
  hasMove: mostly(false, true),
  /** An authorizer hides the topic b from the user who saves the text. */
  hidesTopic: mostly(false, true),
  /** The user has narrowed some commands, or left them out. */
  saved: mostly(allCommands, ...narrowedCommands()),
  hasPrompts: fc.boolean(),
  /** Each number selects one file, row, setting or field that one more copy lacks. */
  omitted: fc.array(fc.nat(), { minLength: 3, maxLength: 3 }),
  /** The running cluster is copied too, through each broker's address. */
  isServed: mostly(false, true),
  /** The user has started a lab in the folder of the copy. */
  hasLab: fc.constant(false),
  action: fc.constantFrom('restart', 'restart', 'lose 2', 'lose 3', 'lose 2 3', 'reassign', 'reassign --throttle 500'),
});

function narrowedCommands() {
  const replaced = (changes) => allCommands.map((command) => changes[command] ?? command).filter(Boolean);
  return [
    ...topicFilters().map((filtered) => replaced({ [topicsCommand]: filtered })),
    [quorumCommand, `${topicsCommand} --topic a`, brokersCommand],
    replaced({ [brokersCommand]: 'kafka-configs SERVER --describe --all --broker 1' }),
    replaced({ [brokersCommand]: 'kafka-configs SERVER --describe --entity-type brokers' }),
    [quorumCommand, topicsCommand, brokersCommand],
    [quorumCommand, topicsCommand, sizesCommand],
  ];
}

function topicFilters() {
  return ['--under-replicated-partitions', '--at-min-isr-partitions'].map(
    (filter) => `kafka-topics SERVER --describe ${filter}`,
  );
}

const execute = 'kafka-reassign-partitions SERVER --execute --reassignment-json-file plan:';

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
  if (each.hasMove) {
    const load = 'kafka-producer-perf-test --topic b --num-records 40 --record-size 100000 --throughput -1';
    mayFail(await original.run(`${load} --producer-props bootstrap.servers=localhost:9092`));
    mayFail(await original.run(withServer(`${execute} --throttle 100000`)));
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

/** The files that a user saves with ">": standard output, also of a command that fails. */
async function savedFiles(original, { profile, saved, keepsFetching, hidesTopic }) {
  const files = [];
  for (const command of saved.filter((each) => each !== quorumCommand || profile.endsWith('kraft'))) {
    const { out } = mayFail(await original.run(withServer(command)));
    files.push({ command, text: command === quorumCommand && keepsFetching ? withRecentFetches(out) : out });
  }
  return hidesTopic ? withHiddenTopic(files, 'b') : files;
}

/** The JSON of a rehearsal; undefined if it is refused. */
async function rehearsal(cluster, action) {
  const planFile = join(cluster.home, 'plan.json');
  writeFileSync(planFile, plan);
  const words = action.replace('restart', 'restart --safe-order').replace('reassign', `reassign ${planFile}`);
  const { out, err, exitCode } = await cluster.run(`kafka-lab rehearse ${words} --format json`);
  expect(err).not.toContain('bug in kafka-lab');
  const result = out === '' ? undefined : JSON.parse(out).data;
  expect(exitCode === 0, 'the exit code is 0 only for "safe"').toBe(result?.verdict === 'safe');
  return result;
}

/** Makes a copy with these arguments of --like, leaves it alone for an hour, and rehearses on it. */
async function rehearsalOnCopy({ action, hasLab }, sourceIn, afterInit) {
  const copy = new Console();
  try {
    const init = await copy.run(`kafka-lab init --like ${sourceIn(copy.home)}`);
    expect(init.err).not.toContain('bug in kafka-lab');
    if (init.exitCode !== 0) return undefined;
    afterInit?.(copy);
    copy.wallMs += 3_600_000;
    if (hasLab) await copy.ok('kafka-lab lab start 1');
    return await rehearsal(copy, action);
  } finally {
    copy.remove();
  }
}

/** Serves a twin of the original, and calls `use` with the address of each broker. */
async function whileServed(original, use) {
  const sandbox = new Sandbox();
  mkdirSync(sandbox.home);
  writeFileSync(sandbox.file, original.save());
  const brokers = original.withSession(({ view }) =>
    view.nodes().filter(({ id, process }) => id < 5 && process === 'running'),
  );
  const offset = freePortOffset();
  const { child, answer } = sandbox.start(`kafka-lab serve --clock manual --log requests --port-offset ${offset}`);
  let log = '';
  child.stdout.on('data', (text) => (log += text));
  try {
    while (child.exitCode === null && !brokers.every(({ id }) => log.includes(`node ${id} listens`))) await sleep(10);
    expect(child.exitCode, log).toBeNull();
    for (const { id, port } of brokers) await use(id, `localhost:${port + offset}`);
  } finally {
    child.kill();
    await answer;
    sandbox.remove();
  }
}

/** The rehearsals on all copies of a scenario, by their source. `isWhole`: the user has followed the guide. */
async function rehearsalsOnCopies(original, each, afterInit) {
  const results = [];
  const saveIn = (folder, name, text) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  if (each.isServed) {
    // The manual clock never ends a wait. A timeout that comes too early only costs a "safe".
    const limits = each.faults.length > 0 || each.lateFault ? 'request.timeout.ms=500\nretries=0\n' : '';
    await whileServed(original, async (id, address) => {
      const sourceIn = (folder) => `${address} --command-config ${saveIn(folder, 'client.properties', limits)}`;
      results.push({ source: `broker ${id}`, isWhole: true, result: await rehearsalOnCopy(each, sourceIn, afterInit) });
    });
  }
  const files = await savedFiles(original, each);
  const omissions = each.saved === allCommands ? omissionsOf(files) : [];
  const chosen =
    each.omitted instanceof RegExp
      ? omissions.filter(({ name }) => each.omitted.test(name))
      : each.omitted.flatMap((number) => omissions[number % omissions.length] ?? []);
  for (const { name, files: shortened } of [{ name: undefined, files: () => files }, ...chosen]) {
    const texts = shortened().map(({ command, text }) =>
      each.hasPrompts ? `$ ${withServer(command)}\n${text}` : text,
    );
    const sourceIn = (folder) => texts.map((text, at) => saveIn(folder, `${at}.txt`, text)).join(' ');
    results.push({
      source: name ? `the text without ${name}` : 'the text',
      // With ZooKeeper, the guide imports the running cluster.
      isWhole:
        !name && each.profile.endsWith('kraft') && each.saved === allCommands && !each.hidesTopic && !each.hasLab,
      result: await rehearsalOnCopy(each, sourceIn, afterInit),
    });
  }
  return results;
}

async function expectHealthy(original, moment) {
  const hasController = original.withSession((session) =>
    session.read((view) => view.controller.quorum.hasMajority(view) && servingBrokerIds(view).size > 0),
  );
  expect(hasController, `a controller ${moment}`).toBe(true);
  expect(await refusedWrites(original), `refused writes ${moment}`).toEqual([]);
}

async function expectHarmless(original, action, { brokers }) {
  const lostRecords = async () =>
    JSON.parse((await original.run('kafka-lab status --format json')).out).data.lostRecords;
  const lostBefore = await lostRecords();
  if (action.startsWith('reassign')) {
    // A plan may well repair one topic while another one refuses writes.
    const refusedBefore = (await refusedWrites(original)).filter((name) => name !== 'b-0');
    await original.ok(withServer(action.replace('reassign', execute)), 'kafka-lab clock advance 10m');
    expect(await original.ok(withServer('kafka-reassign-partitions SERVER --list'))).toContain('No partition');
    expect(refusedBefore).toEqual(expect.arrayContaining(await refusedWrites(original)));
  } else if (action.startsWith('lose')) {
    // One command for all would kill none if one of them is already down.
    for (const id of brokers)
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
    for (const { broker: id } of brokers) {
      expect((await original.run(`kafka-lab broker stop ${id}`)).exitCode).toBe(0);
      await expectHealthy(original, `while broker ${id} is down`);
      expect((await original.run(`kafka-lab broker start ${id}`)).exitCode).toBe(0);
      const missing = underReplicated().filter(({ isr, replicas }) => replicas.includes(id) && !isr.includes(id));
      expect(missing, `ISRs without broker ${id} after its restart`).toEqual([]);
    }
  }
  if (!action.startsWith('reassign')) await expectHealthy(original, 'at the end');
  expect(await lostRecords()).toBe(lostBefore);
}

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
  hasMove: false,
  hidesTopic: false,
  saved: allCommands,
  hasPrompts: true,
  omitted: [],
  isServed: false,
  hasLab: false,
  action: 'lose 2',
};

const strictBroker = { brokerSetting: staticSetting(3, 'min.insync.replicas=3'), replicas: '2:3:1' };

/** Each of these is "safe" on a copy that takes what it has not read for good news. */
const traps = {
  'two separate controllers are dead': {
    isCombined: false,
    lateFault: 'controller kill 102 103',
    omitted: /quorum SERVER/,
  },
  'a broker is cut off from the controllers': {
    isCombined: false,
    replicas: '1:2',
    lateFault: 'fault cut 3 controllers',
    keepsFetching: true,
    omitted: /quorum SERVER/,
  },
  'the target of a plan is cordoned': {
    profile: '4.4-kraft',
    brokerSetting: [alter('--broker 4', 'cordoned.log.dirs=*')],
    action: 'reassign',
    omitted: /cordoned|all of/,
    isServed: true,
  },
  'the next leader refuses records': {
    brokerSetting: [alter('--broker 3', 'message.max.bytes=10')],
    replicas: '2:3:1',
    omitted: /message\.max|all of/,
  },
  'a topic refuses records': { topicConfig: 'max.message.bytes=10', replicas: '2:3:1', omitted: /max\.message/ },
  'an authorizer hides a weak topic': { replicas: '2', hidesTopic: true, omitted: /log-dirs/ },
  'a broker has old metadata': { profile: '3.9-zk', faults: ['kafka-lab fault cut 3 1'], isServed: true },
  'a move is under way': { isCombined: false, brokersMinIsr: 1, replicas: '1', hasMove: true, action: 'lose 1' },
  'a lab hides the copy': { replicas: '2', hasLab: true },
};

/** Scenarios that are rare among the random ones. */
const examples = [
  ...Object.values(traps),
  { isServed: true },
  { profile: '2.8-zk', isServed: true, action: 'restart' },
  // The text has the heading of broker 4's settings, but the tool could not reach that broker.
  {
    profile: '2.8-zk',
    brokersMinIsr: 1,
    faults: ['kafka-lab fault delay 4 40s', 'kafka-lab fault cut 4 clients'],
    saved: [topicsCommand, brokersCommand],
  },
  { profile: '2.8-zk', brokersMinIsr: 1, brokerSetting: staticSetting(3, 'cordoned.log.dirs=*'), action: 'reassign' },
  { ...strictBroker, omitted: /min\.insync|all of/ },
  { lateFault: 'fault cut 3 controllers', keepsFetching: true },
  { throttle: throttle('--broker-defaults', 'follower'), action: 'restart', omitted: /throttled/ },
].map((differences) => [{ ...healthy, ...differences }]);

/** Builds the original, and passes it to `use` with its own rehearsal and those on its copies. */
async function withScenario(each, use, afterInit?) {
  const original = new Console(() => plan);
  try {
    await buildOriginal(original, each);
    const onCopies = await rehearsalsOnCopies(original, each, afterInit);
    await use(original, await rehearsal(original, each.action), onCopies);
  } finally {
    original.remove();
  }
}

const isSafe = (result) => result?.verdict === 'safe';
const safeSources = (onCopies) => onCopies.filter(({ result }) => isSafe(result)).map(({ source }) => source);

/** Lets a copy believe that it has read everything. */
function forgetGaps(copy) {
  const facts = Object.fromEntries(factKinds.map((kind) => [kind, 'read']));
  const knowledge = { facts, absentBrokers: [], laggingBrokers: [], movingPartitions: 0 };
  copy.withSession(({ store }) => store.setMeta('knowledge', storedKnowledge(knowledge)));
}

test.each([
  'two separate controllers are dead',
  'the target of a plan is cordoned',
  'an authorizer hides a weak topic',
])('the search finds the wrong "safe" of a trusting copy if %s', { timeout: 600_000 }, async (name) => {
  const expectWrongSafe = (_, onOriginal, onCopies) => {
    expect(isSafe(onOriginal)).toBe(false);
    expect(safeSources(onCopies)).not.toEqual([]);
  };
  await withScenario({ ...healthy, ...traps[name], isServed: false }, expectWrongSafe, forgetGaps);
});

test('a copy is never more hopeful than its original, and what is called safe does no harm', async () => {
  const counts = { originals: 0, safeOriginals: 0, copies: 0, wholeCopiesOfSafe: 0, needlessUnknown: {} };
  const property = fc.asyncProperty(scenario, (each) =>
    withScenario(each, async (original, onOriginal, onCopies) => {
      counts.originals++;
      counts.copies += onCopies.length;
      if (!isSafe(onOriginal)) {
        expect(safeSources(onCopies), 'the original is not safe, but these copies are').toEqual([]);
        return;
      }
      counts.safeOriginals++;
      for (const { result } of onCopies.filter(({ isWhole }) => isWhole)) {
        counts.wholeCopiesOfSafe++;
        if (isSafe(result)) continue;
        const reason = result?.unknowns[0]?.fact ?? result?.verdict ?? 'refused';
        counts.needlessUnknown[reason] = (counts.needlessUnknown[reason] ?? 0) + 1;
        // A copy cannot know that the partition of a slow move is empty.
        const hasCause = each.faults.length > 0 || each.lateFault !== '' || each.hasMove || reason === 'writeRate';
        expect(hasCause, `${reason} without a fault`).toBe(true);
      }
      await expectHarmless(original, each.action, onCopies.map(({ result }) => result).find(isSafe) ?? onOriginal);
    }),
  );
  await fc.assert(property, { numRuns: examples.length + (isLong ? 250 : 3), examples, endOnFailure: true });
  printFigure(`verdicts: ${JSON.stringify(counts)}`);
  // A program that never says "safe" would satisfy the property too.
  expect(counts.wholeCopiesOfSafe).toBeGreaterThan(0);
}, 3_600_000);
