import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isLong, printFigure } from '../long';
import { corrupted } from './corrupted';
import { type Answer, Sandbox } from './sandbox';

const profiles = ['4.3-kraft', '2.8-zk'];
const filesPerProfile = isLong ? 150 : 8;

const brokers = '--bootstrap-server localhost:9092';
const setupCommands = [
  `kafka-topics ${brokers} --create --topic orders --partitions 3 --replication-factor 3`,
  `kafka-topics ${brokers} --create --topic pay --partitions 2 --replication-factor 2 --config min.insync.replicas=2`,
  'kafka-lab produce orders a b c d',
  'kafka-lab produce pay x y --transactional-id t1 --end none',
  `kafka-console-consumer ${brokers} --topic orders --from-beginning --group g --timeout-ms 2000`,
  'kafka-lab broker kill 2',
  'kafka-lab clock advance 30s',
  'kafka-lab produce orders e --acks all',
  'kafka-lab broker start 2',
  'kafka-lab clock advance 10s',
  'kafka-lab broker stop 3',
];
const readingCommands = [
  `kafka-topics ${brokers} --list`,
  `kafka-topics ${brokers} --describe`,
  `kafka-configs ${brokers} --describe --entity-type topics --entity-name pay`,
  `kafka-configs ${brokers} --describe --entity-type brokers --entity-name 1 --all`,
  `kafka-console-consumer ${brokers} --topic orders --from-beginning --timeout-ms 1000`,
  `kafka-consumer-groups ${brokers} --describe --all-groups`,
  `kafka-get-offsets ${brokers}`,
  `kafka-log-dirs ${brokers} --describe`,
  'kafka-dump-log --files /var/kafka/data-1/orders-0/00000000000000000000.log --print-data-log',
  `kafka-transactions ${brokers} list`,
  `kafka-cluster cluster-id ${brokers}`,
  `kafka-broker-api-versions ${brokers}`,
  'kafka-lab status',
  'kafka-lab status --all --format json',
  'kafka-lab events',
  'kafka-lab explain orders-0',
  'kafka-lab replication show orders-0',
  'kafka-lab ledger',
  'kafka-lab metadata log',
  'kafka-lab verify',
  'kafka-lab broker list',
  'kafka-lab clock show',
];

describe.each(profiles)('corrupted files of %s', (profile) => {
  const sandbox = new Sandbox();
  let intactBytes: Buffer;
  beforeAll(() => {
    expect(sandbox.run(`kafka-lab init --seed 7 --profile ${profile}`).exitCode).toBe(0);
    for (const command of setupCommands)
      expect(sandbox.run(command), command).toMatchObject({
        exitCode: 0,
        stderr: expect.not.stringContaining('bug in kafka-lab'),
      });
    intactBytes = readFileSync(sandbox.file);
  });
  afterAll(() => {
    sandbox.remove();
  });

  test(
    `${isLong ? 'all' : 'a few'} reading commands answer or report the damage, for each of ${filesPerProfile} files`,
    () => {
      const wrong: string[] = [];
      for (let seed = 0; seed < filesPerProfile; seed++) {
        const { bytes, kind } = corrupted(intactBytes, seed);
        for (const command of isLong ? readingCommands : someReadingCommands(seed)) {
          writeFileSync(sandbox.file, bytes);
          const problem = findProblem(sandbox, command);
          if (problem !== undefined) wrong.push(`file ${seed} (${kind}), ${command}: ${problem}`);
        }
      }
      expect(wrong).toEqual([]);
      printFigure(
        `${filesPerProfile} corrupted files of ${profile} x ${readingCommands.length} commands: an answer or "damaged"`,
      );
    },
    filesPerProfile * readingCommands.length * 1000,
  );
});

test('after verify has found a damaged table, the same process can replace the cluster', ({ onTestFinished }) => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  sandbox.run('kafka-lab init');
  new Database(sandbox.file).exec('DROP TABLE cleaned_batch').close();

  expect(findProblem(sandbox, 'kafka-lab verify')).toBeUndefined();
  expect(sandbox.run('kafka-lab init --force')).toMatchObject({ stderr: '', exitCode: 0 });
});

/** The four commands that `npm test` runs on one file. They rotate with the seed, so that every command is used. */
function someReadingCommands(seed: number): readonly string[] {
  const few = 4;
  return Array.from({ length: few }, (_, n) => readingCommands[(seed * few + n) % readingCommands.length]!);
}

/** Returns what is wrong with the output for a damaged file, or undefined. */
function findProblem(sandbox: Sandbox, command: string): string | undefined {
  let answer: Answer;
  try {
    answer = sandbox.run(command);
  } catch (error) {
    return `crashes, or does not end: ${error}`;
  }
  if (existsSync(`${sandbox.file}-wal`)) return 'leaves the file open';
  const { stdout, stderr, exitCode } = answer;
  if (/bug in kafka-lab itself|SQLITE|in JSON|JSON at|no such (?:table|column)|malformed/i.test(stderr + stdout))
    return `shows its insides: ${stderr}`;
  // The message about the damage must be the last line. A tool may print other lines before it.
  if (stderr.includes('damaged'))
    return exitCode === 1 && stderr.trimEnd().split('\n').at(-1)!.includes('damaged')
      ? undefined
      : `ends with ${exitCode}: ${stderr}`;
  if (/^\s+at .*(?:node:|\.cjs)/m.test(stderr)) return `shows a stack: ${stderr}`;
  // Any other output is acceptable, because the damage may have produced another valid cluster.
  return undefined;
}
