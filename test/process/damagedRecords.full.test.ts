import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { mayFail } from '../uncheckedFailures';
import { type Answer, Sandbox } from './sandbox';

const sandbox = new Sandbox();
const intactFile = join(sandbox.folder, 'whole.db');
const bootstrap = '--bootstrap-server localhost:9092';

beforeAll(() => {
  sandbox.run('kafka-lab init --seed 7');
  sandbox.run(`kafka-topics ${bootstrap} --create --topic a --replica-assignment 1:2:3`);
  for (const value of ['one', 'two', 'three']) sandbox.run(`kafka-lab produce a ${value}`);
  copyFileSync(sandbox.file, intactFile);
});
afterAll(() => sandbox.remove());

/** Ways to damage the second batch. */
const damages: readonly (readonly [name: string, sql: string])[] = [
  ['a byte of a record is another', "records = CAST(replace(CAST(records AS TEXT), 'two', 'twO') AS BLOB)"],
  ['the length of a record has no end', `records = x'${'ff'.repeat(40)}'`],
  ['the length of a record is nothing', `records = x'${'00'.repeat(40)}'`],
  ['the length of a value is negative', "records = x'12000001010d'"],
  ['half of the records is gone', 'records = substr(records, 1, bytes / 2)'],
  ['all records are gone', "records = x''"],
  ['there is text instead of bytes', "records = 'two'"],
  ['it ends before it starts', 'last_offset = 0'],
  ['it has more offsets than records', 'last_offset = 5'],
  ['its time is another', 'base_timestamp_ms = base_timestamp_ms + 1'],
  ['its time is none', "max_timestamp_ms = 'never'"],
  ['its producer is another', 'producer_epoch = 70000'],
  ['its checksum is another', 'checksum = checksum + 1'],
];

/** Restores the cluster from an intact file, and then runs the SQL on it. */
function damage(sql: string, file = intactFile): void {
  copyFileSync(file, sandbox.file);
  const db = new Database(sandbox.file);
  db.exec(sql);
  db.close();
}

/** Runs a command. `Sandbox.run` fails if it does not end. */
function run(command: string): Answer {
  const answer = sandbox.run(command);
  expect(answer.stderr).not.toContain('bug in kafka-lab itself');
  return answer;
}

describe.each(damages)('a batch with damage: %s', (_name, change) => {
  beforeAll(() =>
    damage(`UPDATE batch SET ${change} WHERE base_offset = 1 AND topic = (SELECT key FROM topic WHERE name = 'a')`),
  );

  test('is reported by verify and ledger', () => {
    const verified = run('kafka-lab verify');
    expect(verified.stdout).toMatch(/^broken {2}No batch of records .*\n {10}a-0 at offset 1: /m);
    expect(verified.exitCode).toBe(1);
    const ledger = run('kafka-lab ledger');
    expect(ledger.stdout).toMatch(/^a-0, .*\n +offset 0 +one .*\n$/);
    expect(ledger.stderr).toMatch(/^a-0 is damaged at offset 1: .*\n$/);
    expect(ledger.exitCode).toBe(1);
    for (const options of ['--summary', '--format json']) expect(run(`kafka-lab ledger ${options}`).exitCode).toBe(1);
  });

  test('stops the console consumer, as in real Kafka', () => {
    const consumed = run(`kafka-console-consumer ${bootstrap} --topic a --from-beginning --timeout-ms 1000`);
    expect(consumed.stdout).toBe('one\n');
    expect(consumed.stderr).toContain('Received exception when fetching the next record from a-0.');
    expect(consumed.exitCode).toBe(0);
    const fromOffset2 = '--topic a --partition 0 --offset 2 --timeout-ms 1000';
    expect(run(`kafka-console-consumer ${bootstrap} ${fromOffset2}`).stdout).toBe('three\n');
    expect(
      run(`kafka-console-consumer ${bootstrap} ${fromOffset2.replace('2', '0')} --consumer-property check.crcs=false`),
    ).toMatchObject({ exitCode: 0 });
  });

  test('causes an error for its partition when offsets are looked up by time', () => {
    const last = run(`kafka-get-offsets ${bootstrap} --topic a --time 9999999999999`);
    expect(last.exitCode).toBe(0);
    if (last.stderr !== '')
      expect(last.stderr).toMatch(/^Skip getting .* a-0 due to error: org\.apache.*Exception: .*\n$/);
    const reset = '--reset-offsets --group g --topic a --to-datetime 2100-01-01T00:00:00.000 --dry-run';
    expect(run(`kafka-consumer-groups ${bootstrap} ${reset}`)).toMatchObject({ exitCode: 0 });
  });

  test('is shown as invalid by kafka-dump-log', () => {
    const file = '/var/kafka/data-1/a-0/00000000000000000000.log';
    const dumped = run(`kafka-dump-log --files ${file}`);
    expect(dumped.stdout).toMatch(/^baseOffset: 0 .* isvalid: true\nbaseOffset: 1 .* isvalid: false$/m);
    // With some kinds of damage, the records can still be parsed.
    expect(mayFail(run(`kafka-dump-log --files ${file} --print-data-log`)).stdout).toContain('payload: one');
  });
});

test('consumers skip a missing batch', () => {
  damage("DELETE FROM batch WHERE base_offset = 1 AND topic = (SELECT key FROM topic WHERE name = 'a')");
  expect(run('kafka-lab verify').stdout).toContain('a-0 on broker 1: 1 of 3 records are not there');
  expect(run(`kafka-console-consumer ${bootstrap} --topic a --from-beginning --timeout-ms 1000`).stdout).toBe(
    'one\nthree\n',
  );
});

describe('a batch that compaction has rewritten', () => {
  const compacted = join(sandbox.folder, 'compacted.db');
  beforeAll(() => {
    sandbox.run('kafka-lab init --force --seed 7');
    const configs = ['cleanup.policy=compact', 'segment.ms=1000', 'min.cleanable.dirty.ratio=0.01'];
    const options = configs.map((each) => `--config ${each}`).join(' ');
    sandbox.run(`kafka-topics ${bootstrap} --create --topic c --replica-assignment 1:2:3 ${options}`);
    for (const records of ['k:1\nk:2\nj:3\n', 'k:4\n', 'k:5\n']) {
      const keyed = '--property parse.key=true --property key.separator=:';
      sandbox.shell(`printf '${records}' | kafka-console-producer ${bootstrap} --topic c ${keyed}`);
      sandbox.run('kafka-lab clock advance 1m');
    }
    copyFileSync(sandbox.file, compacted);
  });

  test('is valid', () => {
    copyFileSync(compacted, sandbox.file);
    expect(run('kafka-lab verify').exitCode).toBe(0);
    expect(run('kafka-lab ledger').stdout).toContain('compact');
  });

  test.each([
    `records = x'${'ff'.repeat(12)}'`,
    `records = x'${'00'.repeat(20)}'`,
    "records = 'two'",
    'record_count = 2000000000',
    'checksum = checksum + 1',
  ])('is reported by verify and ledger after damage: %s', (change) => {
    damage(`UPDATE cleaned_batch SET ${change} WHERE record_count > 0`, compacted);
    const verified = run('kafka-lab verify');
    expect(verified.stdout).toMatch(
      /^broken {2}No batch of records .*\n {10}c-0 at offset \d: as compaction left it: /m,
    );
    expect(verified.exitCode).toBe(1);
    const ledger = run('kafka-lab ledger');
    expect(ledger.stderr).toMatch(/^c-0 is damaged at offset \d: .*\n$/);
    expect(ledger.exitCode).toBe(1);
  });
});
