import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { currentHost } from '../../src/host/host';
import { terminalFolder } from '../features/advice/explain/terminalFolder';
import { isLong } from '../long';
import { seed } from '../seed';

// Plants faults, runs each main tool on a terminal, and judges the hint by its words. Then it follows the hint on a
// copy. It uses no code of the hints, so this file also runs in a checkout of an earlier release.

const server = '--bootstrap-server localhost:9092';
const consume = `kafka-console-consumer ${server} --from-beginning --max-messages 1 --timeout-ms 20000 --topic`;
const elect = `kafka-leader-election ${server} --partition 0 --election-type`;
const tools = [
  `kafka-topics ${server} --describe --topic pay`,
  `kafka-topics ${server} --create --topic fresh --replication-factor 3`,
  `kafka-topics ${server} --alter --topic pay --partitions 2`,
  `kafka-topics ${server} --delete --topic solo`,
  `kafka-configs ${server} --alter --topic pay --add-config retention.ms=90000000`,
  `kafka-configs ${server} --describe --broker 3`,
  `${elect} preferred --topic pay`,
  `${elect} unclean --topic solo`,
  `kafka-console-producer ${server} --topic pay --request-required-acks -1`,
  `kafka-console-producer ${server} --topic solo`,
  `${consume} pay`,
  `${consume} solo --partition 0`,
  `kafka-consumer-groups ${server} --describe --group billing`,
  `kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json`,
  `kafka-delete-records ${server} --offset-json-file delete.json`,
];

interface Fault {
  readonly commands: readonly string[];
  readonly nodes: readonly number[];
  /** How a hint names it. */
  readonly words: RegExp;
}

const fault = (commands: string, nodes: number[], words: string): Fault => ({
  commands: commands.split('; '),
  nodes,
  words: new RegExp(words),
});

const brokerFaults = (id: number) => [
  fault(`broker stop ${id}`, [id], `broker ${id} was stopped`),
  fault(`broker kill ${id}`, [id], `broker ${id} was killed`),
  fault(`fault power-off ${id}`, [id], `broker ${id} is down after a power`),
  fault(`broker stop ${id}; fault lose-disk ${id}; broker start ${id}`, [id], `disk|broker ${id}`),
  fault(`fault pause ${id}`, [id], `broker ${id} is paused`),
  fault(`fault fill-disk ${id}`, [id], `broker ${id} has a full disk`),
  fault(`fault slow-follower ${id}`, [id], `slow-follower keeps broker ${id}`),
  fault(`fault cut ${id}`, [id], `broker ${id} is cut off`),
  fault(`fault cut ${id} clients`, [id], `broker ${id} is cut off`),
  fault(`fault delay ${id} 40s`, [id], `broker ${id} and .* is slow`),
];
const everywhere = [
  ...[1, 2, 3].flatMap(brokerFaults),
  fault('fault cut 2 3', [2, 3], 'broker 2 is cut off from broker 3'),
  fault('fault lose-ack pay-0', [], 'lose-ack'),
];
const cutsFrom = (peer: string) =>
  [1, 2, 3].map((id) => fault(`fault cut ${id} ${peer}`, [id], `broker ${id} is cut off`));
const ofZooKeeper = [
  ...cutsFrom('zookeeper'),
  fault('zookeeper stop', [], 'ZooKeeper (?:is down|does not)'),
  fault('fault pause zookeeper', [], 'ZooKeeper (?:is paused|does not)'),
];
const ofQuorum = [
  ...cutsFrom('controllers'),
  fault('controller stop 103', [103], 'controller 103 was stopped'),
  fault('controller kill 101 102', [101, 102], 'controller 10[12] was killed'),
  fault('fault pause 101 102', [101, 102], 'controller 10[12] is paused'),
  fault('fault cut 101; fault cut 102', [101, 102], 'controller 10[12] is cut off'),
];
const clusters = {
  '--profile 2.8-zk': [...everywhere, ...ofZooKeeper],
  '--profile 3.9-zk': [...everywhere, ...ofZooKeeper],
  '--profile 4.3-kraft': [...everywhere, ...ofQuorum],
  '--profile 3.9-kraft --combined': [...everywhere, fault('broker stop 2 3', [2, 3], 'broker [23] was stopped')],
};

/** Broker 4 has no replica, and no tool needs it. So its fault is never the cause. */
const bystander = 'fault slow-follower 4';

function hasFailed(tool: string, { exitCode, out, err }): boolean {
  if (tool.includes('console-consumer')) return !out.includes('first');
  return exitCode !== 0 || /\] ERROR |Got error produce|^Error|\terror: /m.test(`${out}\n${err}`);
}

/** What is wrong with the hint after a failure. */
function flawOf(hint: string | undefined, planted: readonly Fault[]): string | undefined {
  if (hint === undefined) return 'no hint';
  if (!planted.some(({ words }) => words.test(hint))) return 'no planted cause';
  // A command in brackets says how a node came down.
  const named = [...hint.replaceAll(/\(.*?\)/g, '').matchAll(/\b(?:broker|controller|node) (\d+)/gi)];
  if (named.some(([, id]) => !planted.some(({ nodes }) => nodes.includes(Number(id))))) return 'an innocent node';
  return /: (?:kafka-|--bootstrap-server )[^:]*(?::\d[^:]*)*$/.test(hint) ? undefined : 'no next command';
}

test('the judge finds a missing hint, a symptom, an innocent node and a missing command', () => {
  const planted = [brokerFaults(3)[0]];
  const hints = [undefined, 'pay-0 has no leader.', 'broker 3 was stopped; broker 2 too', 'broker 3 was stopped'];
  expect(hints.map((hint) => flawOf(hint, planted))).toEqual([
    'no hint',
    'no planted cause',
    'an innocent node',
    'no next command',
  ]);
});

const tally = { clusters: 0, failures: 0, commands: 0, pages: 0 };

/** A fix, or the time at which the failure ends. */
const wayOn = /\$ kafka-|: kafka-lab fault clear|In [\d.]+ (?:s|min), (?:the problem ends|broker|writes|all replicas)/;

/** What is wrong with the rows of a page that stay on the screen. */
function flawOfPage(page: string, hint: string): string | undefined {
  const screen = page.trimEnd().split('\n').slice(-23).join(' ').replaceAll(/ +/g, ' ');
  if (/finds nothing|kafka-lab undo/.test(screen)) return 'an unrelated page';
  const named = hint.match(/(?:broker|controller) \d+|ZooKeeper|\w+-\d+/g) ?? [];
  if (!named.some((name) => screen.toLowerCase().includes(name.toLowerCase()))) return 'another failure';
  return wayOn.test(screen) || screen.includes('(kafka-lab explain broker') ? undefined : 'no way on';
}

test('the judge finds a page without the failure, and a fix that has scrolled away', () => {
  const pages = ['Take it back: kafka-lab undo', 'broker 2', `$ kafka-lab broker start 3${'\nbroker 3'.repeat(23)}`];
  expect(pages.map((page) => flawOfPage(page, 'broker 3 was stopped'))).toEqual([
    'an unrelated page',
    'another failure',
    'no way on',
  ]);
});

function clusterFolder() {
  const terminal = terminalFolder();
  const rows = vi.spyOn(currentHost().terminal, 'rows', 'get').mockReturnValue(24);
  onTestFinished(() => rows.mockRestore());
  const { folder, run, succeed } = terminal;
  const copy = (from: string, to: string) => {
    rmSync(join(folder, to), { recursive: true, force: true });
    cpSync(join(folder, from), join(folder, to), { recursive: true });
  };
  const lostRecords = async () => {
    const { out } = await succeed('kafka-lab ledger pay --summary');
    const [, count] = /(none|\d+) (?:of these )?lost/.exec(out) ?? expect.unreachable(out);
    return count === 'none' ? 0 : Number(count);
  };
  /** Runs the command at the end of a hint. Returns what is wrong with its result. */
  const follow = async (hint: string): Promise<string | undefined> => {
    const [, command] = /.*(?:: |, or )(kafka-lab [^:]*)$/.exec(hint) ?? [];
    if (command === undefined || hint.includes('Careful')) return undefined;
    if (command.startsWith('kafka-lab explain')) {
      tally.pages++;
      const { out } = await succeed(command, { showsOutput: true, shownColumns: 80, variables: { NO_COLOR: '1' } });
      const flaw = flawOfPage(out, hint);
      return flaw && `${flaw} in\n${out}`;
    }
    tally.commands++;
    const before = await lostRecords();
    // A start may be refused, and KRaft's unclean election comes within five minutes.
    for (const each of [...command.split(' && '), 'kafka-lab clock advance 6m']) await run(each);
    return (await lostRecords()) > before ? 'lost records' : undefined;
  };
  return { ...terminal, copy, follow };
}

async function flawsIn(options: string, cases: readonly (readonly [Fault[], string])[]): Promise<string[]> {
  const { run, succeed, write, copy, follow } = clusterFolder();
  const flaws: string[] = [];
  write('plan.json', '{"version":1,"partitions":[{"topic":"pay","partition":0,"replicas":[3,2]}]}');
  write('delete.json', '{"version":1,"partitions":[{"topic":"solo","partition":0,"offset":0}]}');
  for (const line of [
    `kafka-lab init --seed 7 ${options} --broker-config offsets.topic.num.partitions=1`,
    `kafka-topics ${server} --create --topic pay --replica-assignment 2:3 --config min.insync.replicas=2`,
    `kafka-topics ${server} --create --topic solo --replica-assignment 3`,
    'kafka-lab produce pay first',
    'kafka-lab produce solo first',
    `${consume} pay --group billing`,
    'kafka-lab broker add',
    `kafka-lab ${bystander}`,
  ])
    await succeed(line);
  copy('.kafka-lab', 'healthy');
  /** The failed tools with their hints. Undefined if the first fault of a pair prevents the second. */
  const failuresAfter = async (planted: readonly Fault[], wait: string) => {
    copy('healthy', '.kafka-lab');
    for (const command of [...planted.flatMap((each) => each.commands), `clock advance ${wait}`])
      if ((await (planted.length > 1 ? run : succeed)(`kafka-lab ${command}`)).exitCode !== 0) return undefined;
    copy('.kafka-lab', 'broken');
    const failures = new Map<string, string | undefined>();
    const followed = new Set<string>();
    for (const tool of tools) {
      copy('broken', '.kafka-lab');
      const result = await run(tool, { input: 'second\n' });
      if (!hasFailed(tool, result)) continue;
      // No command has a slip, so a note on one would stand here in the place of the cause.
      const [hint] = result.hints;
      failures.set(tool, hint);
      const next = hint?.split(': ').at(-1);
      // The trials of a page are slow, so a cluster gets only one page outside the long run.
      if (!hint || !next || followed.has(next) || (!isLong && followed.size > 0)) continue;
      followed.add(next);
      const flaw = await follow(hint);
      if (flaw) flaws.push(`${planted.flatMap((each) => each.commands)}, ${wait}, ${tool}: ${hint}: ${flaw}`);
    }
    return failures;
  };
  for (const [planted, wait] of cases) {
    const failures = await failuresAfter(planted, wait);
    if (!failures) continue;
    tally.clusters++;
    tally.failures += failures.size;
    for (const [tool, hint] of failures) {
      // These tools need only the brokers 1 and 3, unless broker 2 is a voter.
      const avoidsBroker2 = /solo --partition|--broker 3|delete-records/.test(tool) && !options.includes('--combined');
      const suspects = planted.filter(({ nodes }) => !avoidsBroker2 || nodes.join() !== '2');
      const flaw = flawOf(hint, suspects);
      if (flaw) flaws.push(`${flaw}: ${planted.flatMap((each) => each.commands)}, ${wait}, ${tool}: ${hint}`);
    }
  }
  return flaws;
}

describe.each(Object.entries(clusters))('each failure of a tool names a planted cause, with %s', (options, faults) => {
  const waits = ['1ms', '1m'];
  const sample = (count: number, numRuns: number) =>
    fc.sample(
      fc.tuple(fc.shuffledSubarray(faults, { minLength: count, maxLength: count }), fc.constantFrom(...waits)),
      {
        seed: seed + options.length,
        numRuns,
        unbiased: true,
      },
    );

  test('after one fault', { timeout: 1_800_000 }, async () => {
    const all = faults.flatMap((each) => waits.map((wait) => [[each], wait] as const));
    expect(await flawsIn(options, isLong ? all : sample(1, 4)), `KAFKA_LAB_SEED=${seed}`).toEqual([]);
  });

  test('after two faults', { timeout: 1_800_000 }, async () => {
    expect(await flawsIn(options, sample(2, isLong ? 80 : 4)), `KAFKA_LAB_SEED=${seed}`).toEqual([]);
  });
});

const produce = (acks: string) => `produce pay paid --acks ${acks}`;
/** Each leaves replicas with different records. */
const accidents = [
  `broker stop 1; ${produce('all')}; broker stop 2 3`,
  `${produce('all')}; broker stop 3 2 1; fault lose-disk 1; broker start 2 3`,
  `${produce('all')}; broker stop 3 2; fault power-off 1; clock advance 1m; broker start 2 3`,
  `fault pause 1; clock advance 1m; ${produce('all')}; broker stop 2 3`,
  `fault slow-follower 2 3; ${produce('1')}; broker kill 1`,
  `fault slow-follower 2 3; ${produce('1')}; fault pause 1`,
  `broker stop 2 3; ${produce('all')}; broker kill 1; clock advance 1m`,
  `broker stop 1; ${produce('all')}`,
  `fault slow-follower 2 3; ${produce('1')}; zookeeper stop; broker kill 1`,
];
const askingCommands = [
  tools[0],
  'kafka-topics --bootstrap-server localhost:9093 --list',
  'kafka-topics --bootstrap-server localhost:9093 --create --topic fresh --partitions 1 --replication-factor 1',
  'kafka-lab broker start 1',
  'kafka-lab broker stop 1',
];

test.each(['2.8-zk', '3.9-kraft', '4.3-kraft'])(
  'no suggested command loses a record in %s',
  { timeout: 1_800_000 },
  async (profile) => {
    const { run, succeed, copy, follow } = clusterFolder();
    const possible = accidents.filter((each) => profile.endsWith('zk') || !each.includes('zookeeper'));
    const all = possible.flatMap((accident) => [true, false].map((isUnclean) => ({ accident, isUnclean })));
    const flaws: string[] = [];
    for (const { accident, isUnclean } of isLong ? all : [all[0], all[3], all.at(-1)!]) {
      const setting = `unclean.leader.election.enable=${isUnclean}`;
      await succeed(`kafka-lab init --force --seed 7 --profile ${profile}`);
      await succeed(`kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3 --config ${setting}`);
      for (const command of accident.split('; ')) await succeed(`kafka-lab ${command}`);
      copy('.kafka-lab', 'broken');
      for (const command of askingCommands) {
        copy('broken', '.kafka-lab');
        const advice = (await run(command)).err.trimEnd().split('\n').at(-1)!;
        const flaw = await follow(advice);
        if (flaw) flaws.push(`${accident}, unclean ${isUnclean}, ${command}: ${advice}: ${flaw}`);
      }
    }
    expect(flaws).toEqual([]);
  },
);

afterAll(() => {
  console.log(`figure: ${tally.failures} failures of tools in ${tally.clusters} broken clusters`);
  console.log(`figure: ${tally.commands} suggested commands and ${tally.pages} pages of explain`);
});
