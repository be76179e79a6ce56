import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commands } from '../cli/helpTexts';
import { isLong, printFigure } from '../long';
import { expectWithinTimeLimit } from '../soon';
import { type Answer, Sandbox } from './sandbox';

/**
 * `npm run test:long` measures the limits in docs/RELIABILITY.md. Other runs use a smaller cluster, which also reveals
 * quadratic time.
 */
const topics = isLong ? 20 : 2;
const partitionsOfTopic = isLong ? 5000 : 1000;
const records = isLong ? 3_000_000 : 300_000;
/**
 * Limits: processor time in seconds, which depends least on other processes, and the highest memory use in megabytes.
 */
const limits = isLong ? { seconds: 3, megabytes: 300 } : { seconds: 1.5, megabytes: 400 };
/** Limits for commands about one topic. They do not depend on the number of topics. */
const limitsOfOneTopic = { seconds: 0.3, megabytes: isLong ? 150 : limits.megabytes };
/** Limits for commands that read the whole history, or change the leader or the ISR of every partition. */
const limitsOfWholeCluster = { seconds: 2 * limits.seconds };
/** Limits for commands that restart every broker, or print several log lines for each change of each partition. */
const limitsOfSlowest = { seconds: 5 * limits.seconds };

const bootstrap = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const kafkaTopics = `kafka-topics ${bootstrap}`;

/** A command, with its own limits if they differ. */
type Step = string | readonly [command: string, limits: Partial<typeof limits>];

/**
 * The commands to measure, in order. The lists `kraft` and `zooKeeper` together have each command of kafka-lab, except
 * `lab` and the commands that run until the user stops them. They also have tools that read all partitions. Commands
 * that read the whole history come after the first failover, because the failover makes the history longer.
 */
const kraft: readonly Step[] = [
  'kafka-lab broker kill 2',
  ['kafka-lab clock advance 30s', limitsOfWholeCluster],
  'kafka-lab status',
  'kafka-lab status --all',
  'kafka-lab status --format json',
  'kafka-lab status --all --format json',
  'kafka-lab status --topic t1',
  'kafka-lab metrics',
  ['kafka-lab rehearse lose 1', limitsOfWholeCluster],
  ['kafka-lab broker start 2', limitsOfWholeCluster],
  ['kafka-lab settle', limitsOfWholeCluster],
  ['kafka-lab events', limitsOfOneTopic],
  ['kafka-lab events --format json', limitsOfOneTopic],
  ['kafka-lab events --last 5', limitsOfOneTopic],
  ['kafka-lab events --topic t1', limitsOfOneTopic],
  'kafka-lab events --all --topic t1',
  ['kafka-lab events --all', limitsOfWholeCluster],
  ['kafka-lab events --all --format json', limitsOfWholeCluster],
  ['kafka-lab timeline', limitsOfWholeCluster],
  ['kafka-lab log 1', limitsOfSlowest],
  ['kafka-lab explain t1-7', limitsOfOneTopic],
  ['kafka-lab explain t1-7 --format json', limitsOfOneTopic],
  ["kafka-lab assert 't1-7 leader some'", limitsOfOneTopic],
  ['kafka-lab metadata log', limitsOfWholeCluster],
  ['kafka-lab metadata log --format json', limitsOfWholeCluster],
  ['kafka-lab metadata log --from 1000', limitsOfWholeCluster],
  ['kafka-lab verify', limitsOfWholeCluster],
  ['kafka-lab verify --format json', limitsOfWholeCluster],
  'kafka-lab rehearse reassign plan.json',
  `${kafkaTopics} --list`,
  `${kafkaTopics} --describe`,
  `kafka-get-offsets ${bootstrap}`,
  `kafka-log-dirs ${bootstrap} --describe`,
  `kafka-metadata-quorum ${bootstrap} describe --status`,
  `kafka-leader-election ${bootstrap} --election-type preferred --all-topic-partitions`,
  `kafka-console-consumer ${bootstrap} --topic t1 --from-beginning --timeout-ms 1000`,
  `kafka-consumer-groups ${bootstrap} --describe --all-groups`,
  'kafka-lab produce t1 a b c --acks all',
  ['kafka-lab replication show t1-0', limitsOfOneTopic],
  'kafka-lab replication stepwise',
  'kafka-lab produce t1 d --acks 1',
  'kafka-lab clock step',
  'kafka-lab replication settled',
  'kafka-lab ledger',
  'kafka-lab ledger --format json',
  'kafka-lab ledger --summary',
  ['kafka-lab ledger t1', { ...limitsOfOneTopic, seconds: 0.6 }],
  'kafka-lab broker list',
  'kafka-lab controller list',
  'kafka-lab clock show',
  'kafka-lab clock manual',
  ['kafka-lab broker stop 3', limitsOfWholeCluster],
  'kafka-lab undo',
  'kafka-lab redo',
  ['kafka-lab broker start 3', limitsOfWholeCluster],
  'kafka-lab broker add',
  'kafka-lab broker config 4',
  'kafka-lab broker remove 4',
  'kafka-lab controller kill 101',
  'kafka-lab controller start 101',
  'kafka-lab controller stop 102',
  'kafka-lab controller start 102',
  `kafka-features ${bootstrap} upgrade --feature kraft.version=1`,
  'kafka-lab controller add',
  'kafka-lab controller config 104',
  'kafka-lab metadata files 1',
  'kafka-lab fault slow-follower 1',
  ['kafka-lab clock advance 1m', limitsOfWholeCluster],
  'kafka-lab fault clear',
  'kafka-lab fault delay 2 200ms',
  'kafka-lab fault cut 1',
  ['kafka-lab clock advance 1m', limitsOfWholeCluster],
  ['kafka-lab fault clear', limitsOfWholeCluster],
  'kafka-lab fault lose-ack t1-0',
  'kafka-lab fault pause 1',
  ['kafka-lab clock advance 10m', limitsOfWholeCluster],
  'kafka-lab fault resume 1',
  ['kafka-lab broker kill 2', limitsOfWholeCluster],
  'kafka-lab fault lose-disk 2',
  ['kafka-lab clock advance 30s', limitsOfWholeCluster],
  ['kafka-lab broker start 2', limitsOfWholeCluster],
  'kafka-lab ledger --summary',
  'kafka-lab fault fill-disk 3',
  'kafka-lab fault clear',
  'kafka-lab compact',
  'kafka-lab snapshot save s',
  'kafka-lab snapshot list',
  'kafka-lab snapshot restore s',
  'kafka-lab snapshot delete s',
  'kafka-lab export --force whole.klab',
  'kafka-lab import --force whole.klab',
  'kafka-lab clock live',
  'kafka-lab env',
  'kafka-lab completion bash',
  'kafka-lab tour',
  'kafka-lab reset --yes',
  'kafka-lab init --force --seed 1',
  'kafka-lab destroy --yes',
];

const zooKeeper: readonly Step[] = [
  'kafka-lab broker kill 1',
  ['kafka-lab clock advance 30s', limitsOfWholeCluster],
  ['kafka-lab broker start 1', limitsOfWholeCluster],
  ['kafka-lab settle', limitsOfWholeCluster],
  ['kafka-lab events', limitsOfOneTopic],
  ['kafka-lab events --all', limitsOfWholeCluster],
  ['kafka-lab explain t1-7', limitsOfOneTopic],
  'kafka-lab status',
  ['kafka-lab log 1', limitsOfSlowest],
  ['kafka-lab verify', limitsOfWholeCluster],
  ['kafka-lab rehearse restart', limitsOfSlowest],
  ['kafka-lab broker stop 2', limitsOfWholeCluster],
  ['kafka-lab broker start 2', limitsOfWholeCluster],
  'kafka-lab migrate status',
  'kafka-lab migrate next',
  ['kafka-lab migrate next', limitsOfSlowest],
  ['kafka-lab migrate rollback', limitsOfSlowest],
];

const readOnlyCommand =
  /^kafka-lab (?:status|metrics|events|explain|metadata|verify|ledger|replication show|\w+ list)\b/;
/** The benchmark repeats a command that only reads, because other processes increase the processor time. */
const attempts = isLong ? 3 : 1;

/**
 * Runs a command and measures it. Usually the commands share one process, so the measured memory is the peak of
 * all commands so far. A command gets its own process in `npm run test:long`, or if its quotes need a shell.
 */
function measure(sandbox: Sandbox, command: string): readonly [Answer, typeof limits] {
  if (!isLong && !command.includes("'")) return sandbox.measure(command);
  return [sandbox.shell(command, measuringEnvironment(sandbox)), readUsedResources(sandbox)];
}

/** The environment for a command that writes its use of resources into a file. */
function measuringEnvironment({ folder }: Sandbox): Readonly<Record<string, string>> {
  const preload = join(import.meta.dirname, 'resources.cjs');
  return { NODE_OPTIONS: `--require "${preload}"`, RESOURCES: join(folder, 'resources.json') };
}

function readUsedResources({ folder }: Sandbox): typeof limits {
  return JSON.parse(readFileSync(join(folder, 'resources.json'), 'utf8')) as typeof limits;
}

test('the list of measured commands is complete', () => {
  const steps = [...kraft, ...zooKeeper].map((step) => (typeof step === 'string' ? step : step[0]));
  // Labs, drills and exams have their own small clusters. Endless commands cannot be measured like this.
  const endless = ['serve', 'shell', 'watch', 'web'];
  const withOwnTest = ['share', 'open'];
  const leafCommands = commands
    .filter((name) => !endless.includes(name) && !withOwnTest.includes(name))
    .filter((name) => !commands.some((other) => other.startsWith(`${name} `)))
    .filter((name) => !/^(?:lab|drill|exam) /.test(name));
  expect(leafCommands.length).toBeGreaterThan(25);
  expect(leafCommands.filter((name) => !steps.some((step) => `${step} `.startsWith(`kafka-lab ${name} `)))).toEqual([]);
});

describe.each([
  ['4.3-kraft', kraft],
  ['3.9-zk', zooKeeper],
])(`${topics * partitionsOfTopic} partitions, %s`, (profile, steps) => {
  const sandbox = new Sandbox();
  beforeAll(() => {
    expect(sandbox.run(`kafka-lab init --seed 1 --profile ${profile}`).exitCode).toBe(0);
    for (let topic = 0; topic < topics; topic++)
      sandbox.run(`${kafkaTopics} --create --topic t${topic} --partitions ${partitionsOfTopic} --replication-factor 3`);
    const partitions = [{ topic: 't1', partition: 0, replicas: [3, 1] }];
    writeFileSync(join(sandbox.folder, 'plan.json'), JSON.stringify({ version: 1, partitions }));
  }, 600_000);
  afterAll(() => sandbox.remove());

  test('kafka-lab share and open', () => {
    const outputOf = (command: string) => {
      const [{ stdout, exitCode }, used] = measure(sandbox, command);
      expect(exitCode).toBe(0);
      printFigure(`${used.seconds.toFixed(2)} s ${used.megabytes.toFixed(0)} MB ${command.slice(0, 20)} (${profile})`);
      expectWithinTimeLimit(used.seconds * 1000, limitsOfSlowest.seconds * 1000);
      expect(used.megabytes, 'megabytes').toBeLessThan(limits.megabytes);
      return stdout.trim();
    };
    outputOf(`kafka-lab open --yes ${outputOf('kafka-lab share')}`);
    expect(sandbox.run('kafka-lab open --back').exitCode).toBe(0);
  }, 600_000);

  test.each(steps.map((step) => (typeof step === 'string' ? ([step, {}] as const) : step)))(
    '%s',
    (command, ownLimits) => {
      const allowed = { ...limits, ...ownLimits };
      let used = { seconds: Number.POSITIVE_INFINITY, megabytes: Number.POSITIVE_INFINITY };
      for (let attempt = readOnlyCommand.test(command) ? attempts : 1; attempt > 0; attempt--) {
        const [{ stderr, exitCode }, usedNow] = measure(sandbox, command);
        expect([exitCode, command.startsWith('kafka-lab') ? stderr : '']).toEqual([0, '']);
        used = usedNow;
        printFigure(`${used.seconds.toFixed(2)} s ${used.megabytes.toFixed(0)} MB ${command} (${profile})`);
        if (used.seconds < allowed.seconds && used.megabytes < allowed.megabytes) break;
      }
      expectWithinTimeLimit(used.seconds * 1000, allowed.seconds * 1000);
      expect(used.megabytes, 'megabytes').toBeLessThan(allowed.megabytes);
    },
    600_000,
  );
});

describe(`a topic with ${records} records`, () => {
  const sandbox = new Sandbox();
  afterAll(() => sandbox.remove());

  test('is read by the ledger one record at a time', () => {
    sandbox.run('kafka-lab init --seed 1');
    sandbox.run(`${kafkaTopics} --create --topic many --partitions 6 --replication-factor 3`);
    const recordsPerRun = 300_000;
    for (let count = 0; count < records; count += recordsPerRun)
      sandbox.run(
        `kafka-producer-perf-test --topic many --num-records ${recordsPerRun} --record-size 20 --throughput -1 ` +
          '--producer-props bootstrap.servers=localhost:9092',
      );
    for (const command of isLong ? ['ledger --format json', 'ledger', 'ledger --summary'] : ['ledger --format json']) {
      // The output is too long for a string.
      const { exitCode, stdout } = sandbox.shell(`kafka-lab ${command} | tail -n 12`, measuringEnvironment(sandbox));
      expect([exitCode, stdout]).toEqual([0, expect.stringContaining(String(records))]);
      printFigure(`${readUsedResources(sandbox).megabytes.toFixed(0)} MB kafka-lab ${command} of ${records} records`);
      expect(readUsedResources(sandbox).megabytes).toBeLessThan(150);
    }
  }, 600_000);
});
