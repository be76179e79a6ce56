import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { SeededRandom } from '../../src/storage/sessions/seededRandom';
import { isLong, printFigure } from '../long';
import { mayFail } from '../uncheckedFailures';
import { Sandbox } from './sandbox';

/** The number of kills in each of the two tests. */
const kills = isLong ? 250 : 8;
/** Checking the whole cluster takes longer than a kill, so it is done once for several kills. */
const killsPerCheck = 5;
const cluster = '--seed 1 --clock script --profile 3.9-zk';
const brokers = '--bootstrap-server localhost:9092,localhost:9093';

let sandbox: Sandbox;
let chance: SeededRandom;
/** How long the last finished command took, ms. It is the estimate for the next one, as the machine's speed changes. */
let estimatedMs: number;
beforeEach(async () => {
  sandbox = new Sandbox();
  chance = SeededRandom.fromSeed(7n);
  const start = performance.now();
  await sandbox.start(`kafka-lab init ${cluster}`).answer;
  estimatedMs = performance.now() - start;
});
afterEach(() => {
  sandbox.remove();
});

interface Outcome {
  readonly wasKilled: boolean;
  readonly isDone: boolean;
  readonly stdout: string;
}

/** Starts a command and kills it after a random delay of up to 130 % of the estimated duration. It may finish first. */
async function runAndKill(command: string, input = ''): Promise<Outcome> {
  const startMs = performance.now();
  const { child, answer } = sandbox.start(command, input);
  const timer = setTimeout(() => child.kill('SIGKILL'), chance.nextInt(Math.ceil(estimatedMs * 1.3)));
  const { exitCode, stdout } = await answer;
  clearTimeout(timer);
  if (exitCode === 0) estimatedMs = performance.now() - startMs;
  return { wasKilled: exitCode === null, isDone: exitCode === 0, stdout };
}

function verify(): void {
  const { stdout, exitCode } = sandbox.run('kafka-lab verify');
  expect(stdout).not.toContain('broken');
  expect(exitCode).toBe(0);
}

/** Numbers of partitions by topic. */
function partitionCounts(): ReadonlyMap<string, number> {
  const status = JSON.parse(sandbox.run('kafka-lab status --all --format json').stdout) as {
    data: { partitions: { topic: string }[] };
  };
  const counts = new Map<string, number>();
  for (const { topic } of status.data.partitions) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  return counts;
}

test(
  `${kills} kills of commands that change a cluster: it stays consistent and keeps all acknowledged data`,
  async () => {
    /** The numbers of partitions that a topic may have now. */
    const expected = new Map<string, readonly number[]>();
    /** The records that a producer sent before it was killed, and whether all were acknowledged. */
    const sent: { readonly values: readonly string[]; readonly isDone: boolean }[] = [];
    sandbox.run(`kafka-topics ${brokers} --create --topic log --replica-assignment 1:2`);
    const steps: readonly ((n: number) => Promise<Outcome>)[] = [
      async (n) => {
        const topic = `t-${n}`;
        const outcome = await runAndKill(
          `kafka-topics ${brokers} --create --topic ${topic} --partitions 40 --replication-factor 2`,
        );
        expected.set(topic, outcome.stdout.includes('Created topic') ? [40] : [0, 40]);
        return outcome;
      },
      async () => {
        const topic = [...expected.keys()].find((name) => expected.get(name)![0] === 40);
        if (topic === undefined) return runAndKill('kafka-lab settle');
        const outcome = await runAndKill(`kafka-topics ${brokers} --alter --topic ${topic} --partitions 90`);
        expected.set(topic, outcome.isDone ? [90] : [40, 90]);
        return outcome;
      },
      async (n) => {
        const values = Array.from({ length: 400 }, (_, index) => `${n}:${index}`);
        const outcome = await runAndKill(
          `kafka-console-producer ${brokers} --topic log --batch-size 200`,
          `${values.join('\n')}\n`,
        );
        sent.push({ values, isDone: outcome.isDone });
        return outcome;
      },
      async (n) => {
        const outcome = await runAndKill(`kafka-lab produce log ${n}:0 --transactional-id t${n}`);
        sent.push({ values: [`${n}:0`], isDone: outcome.isDone });
        return outcome;
      },
      // These commands may be killed too. Broker 3 leads a third of all partitions.
      (n) => runAndKill(`kafka-lab broker ${n % 2 === 0 ? 'stop' : 'kill'} 3`),
      () => runAndKill('kafka-lab broker start 3'),
      () => runAndKill('kafka-lab clock advance 30s'),
      () => runAndKill('kafka-lab compact'),
      () =>
        runAndKill(
          `kafka-configs ${brokers} --alter --entity-type topics --entity-name log --add-config ` +
            'retention.ms=1000000000',
        ),
      () => runAndKill(`kafka-console-consumer ${brokers} --topic log --group g --from-beginning --timeout-ms 500`),
      () =>
        runAndKill(`kafka-consumer-groups ${brokers} --group g --reset-offsets --to-earliest --topic log --execute`),
    ];
    const checkCluster = () => {
      const counts = partitionCounts();
      for (const [topic, allowed] of expected) expect(allowed, topic).toContain(counts.get(topic) ?? 0);
      const log = sandbox.run(
        `kafka-console-consumer ${brokers} --topic log --partition 0 --offset earliest --timeout-ms 500`,
      ).stdout;
      expectPrefixes(log.split('\n').slice(0, -1), sent);
      verify();
    };
    let killed = 0;
    for (let n = 0; killed < kills; n++) {
      const { wasKilled } = await steps[n % steps.length]!(n);
      if (!wasKilled) continue;
      if (++killed % killsPerCheck === 0) checkCluster();
    }
    checkCluster();
    printFigure(`${killed} kills of commands that change a cluster: nothing lost`);
  },
  180_000 + kills * 5000,
);

/**
 * Checks that a log has each producer's records from the first one on, in order, and all of them if they were
 * acknowledged.
 */
function expectPrefixes(
  log: readonly string[],
  sent: readonly { readonly values: readonly string[]; readonly isDone: boolean }[],
): void {
  let at = 0;
  for (const { values, isDone } of sent) {
    const from = at;
    while (at - from < values.length && log[at] === values[at - from]) at++;
    if (isDone) expect(at - from, `records of ${values[0]}`).toBe(values.length);
  }
  expect(log.slice(at)).toEqual([]);
}

/**
 * The allowed states after each command. The last one is required if the command has finished. A state is the list of
 * topics: 'old' for the old cluster, '' for a new cluster, and undefined if there is no cluster.
 */
const wholeFileSteps: readonly { readonly command: string; readonly allowed: readonly (string | undefined)[] }[] = [
  { command: 'kafka-lab destroy --yes', allowed: ['old', undefined] },
  { command: `kafka-lab init ${cluster}`, allowed: [undefined, ''] },
  { command: `kafka-lab init --force ${cluster}`, allowed: ['old', ''] },
  { command: 'kafka-lab migrate next', allowed: ['old'] },
  { command: 'kafka-lab compact', allowed: ['old'] },
];

test(
  `${kills} kills of commands on the whole file: the old cluster, a new one or none is left, and no other file`,
  async () => {
    const files = () => (existsSync(sandbox.home) ? readdirSync(sandbox.home) : []);
    /** The topics of the cluster, which distinguish the old one from a new one. Undefined without a cluster. */
    const state = () =>
      existsSync(sandbox.file) ? sandbox.run(`kafka-topics ${brokers} --list`).stdout.trim() : undefined;
    const makeOld = () => {
      expect(sandbox.run(`kafka-lab init --force ${cluster}`).exitCode).toBe(0);
      expect(files()).toEqual(['cluster.db']);
      expect(sandbox.run(`kafka-topics ${brokers} --create --topic old`).exitCode).toBe(0);
    };
    let killed = 0;
    for (let n = 0; killed < kills; n++) {
      const { command, allowed } = wholeFileSteps[n % wholeFileSteps.length]!;
      // An earlier step may have left no cluster.
      if (!allowed.includes('old')) mayFail(sandbox.run('kafka-lab destroy --yes'));
      else if (state() !== 'old') makeOld();
      const { wasKilled, isDone } = await runAndKill(command);
      const after = state();
      expect(isDone ? allowed.slice(-1) : allowed, command).toContain(after);
      if (!wasKilled) continue;
      // Besides the cluster and SQLite's journal files, a kill may leave only a temporary file (.new-N).
      expect(files().filter((name) => !/^(?:cluster\.db(?:-wal|-shm)?|\.new-\w+)$/.test(name))).toEqual([]);
      if (after === undefined) expect(sandbox.run('kafka-lab status').stderr).toContain('There is no cluster here');
      else if (killed % killsPerCheck === 0) verify();
      // Bytes 18 and 19 of a SQLite file are 2 if the database is in WAL mode.
      if (after !== undefined) expect(readFileSync(sandbox.file).subarray(18, 20)).toEqual(Buffer.from([2, 2]));
      killed++;
    }
    makeOld();
    printFigure(`${killed} kills of commands about the whole file: the old cluster, a new one or none`);
  },
  180_000 + kills * 5000,
);
