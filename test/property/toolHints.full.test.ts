import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { terminalFolder } from '../features/advice/explain/terminalFolder';
import { isLong } from '../long';
import { seed } from '../seed';

// Plants faults, runs each main tool on a terminal, and judges the hint by its words. It uses no code of the hints, so
// this file also runs in a checkout of an earlier release.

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
  fault(`fault pause ${id}`, [id], `broker ${id} is frozen`),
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
  fault('fault pause zookeeper', [], 'ZooKeeper (?:is frozen|does not)'),
];
const ofQuorum = [
  ...cutsFrom('controllers'),
  fault('controller stop 103', [103], 'controller 103 was stopped'),
  fault('controller kill 101 102', [101, 102], 'controller 10[12] was killed'),
  fault('fault pause 101 102', [101, 102], 'controller 10[12] is frozen'),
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

const tally = { clusters: 0, failures: 0 };

async function flawsIn(options: string, cases: readonly (readonly [Fault[], string])[]): Promise<string[]> {
  const { folder, run, succeed, write } = terminalFolder();
  const copy = (from: string, to: string) => {
    rmSync(join(folder, to), { recursive: true, force: true });
    cpSync(join(folder, from), join(folder, to), { recursive: true });
  };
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
    for (const tool of tools) {
      copy('broken', '.kafka-lab');
      const result = await run(tool, { input: 'second\n' });
      if (hasFailed(tool, result)) failures.set(tool, result.hints[0]);
    }
    return failures;
  };
  const flaws: string[] = [];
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
    expect(await flawsIn(options, isLong ? all : sample(1, 4))).toEqual([]);
  });

  test('after two faults', { timeout: 1_800_000 }, async () => {
    expect(await flawsIn(options, sample(2, isLong ? 80 : 4))).toEqual([]);
  });
});

afterAll(() => console.log(`figure: ${tally.failures} failures of tools in ${tally.clusters} broken clusters`));
