import { cpSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, onTestFinished, test } from 'vitest';
import { fillWithLetters } from '../../../src/base/loadValues';
import { recordsOfRecipe } from '../../../src/storage/store/batchRecipe';
import { Sandbox } from '../../process/sandbox';

const server = '--bootstrap-server localhost:9092';
const load = (options: string) => `kafka-producer-perf-test ${server} --topic t --num-records 60 ${options}`;

function clusterAfter(topicOptions: string, ...commands: string[]) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const run = (command: string, name = 'short') => sandbox.run(command, { KAFKA_LAB_HOME: join(sandbox.folder, name) });
  const inFile = (action, name = 'short') => {
    const db = new Database(join(sandbox.folder, name, 'cluster.db'));
    try {
      return action(db);
    } finally {
      db.close();
    }
  };
  for (const command of [
    'kafka-lab init --seed 7 --profile 4.4-kraft --broker-config transaction.state.log.num.partitions=1',
    `kafka-topics ${server} --create --topic t --replica-assignment 1:2,2:1 ${topicOptions}`.trim(),
    ...commands,
  ])
    expect(run(command), command).toMatchObject({ exitCode: 0 });
  const storedForms = () =>
    inFile((db) =>
      db.prepare("SELECT DISTINCT typeof(records) FROM batch WHERE topic = 1 AND control = 'none'").pluck().all(),
    );
  return { folder: sandbox.folder, run, inFile, storedForms };
}

test('the generator gives the letters of earlier releases, and a recipe keeps its meaning', () => {
  const letters = new Uint8Array(20);
  fillWithLetters(letters, 0);
  expect(Buffer.from(letters).toString()).toBe('JZSNNKQPUXBNBMDCDANM');
  const records = Buffer.from(recordsOfRecipe('0 [2,[2,0,0,null],[1,0,5,"k"]]')).toString('latin1');
  expect(records).toBe('\x10\0\0\0\x01\x04JZ\0\x10\0\0\x02\x01\x04SN\0\x12\0\x0a\x04\x02k\x04JZ\0');
});

test.each([
  ['', '--record-size 1000 --throughput -1'],
  ['', '--record-size 100 --throughput 200 --command-property linger.ms=50'],
  ['--config message.timestamp.type=LogAppendTime', '--record-size 20000 --throughput -1 --transaction-duration-ms 9'],
  [
    '--config cleanup.policy=compact --config segment.ms=1000',
    '--record-size 1000 --throughput 20 --key-distribution random --record-key-range 5',
  ],
])('each reader gets the same from a recipe as from the bytes: %s %s', (topicOptions, options) => {
  const { folder, run, inFile, storedForms } = clusterAfter(topicOptions, load(options));
  expect(storedForms()).toEqual(['text']);
  cpSync(join(folder, 'short'), join(folder, 'full'), { recursive: true });
  inFile((db) => {
    db.function('bytes_of', recordsOfRecipe);
    db.exec("UPDATE batch SET records = bytes_of(records) WHERE typeof(records) = 'text'");
  }, 'full');
  for (const command of [
    'kafka-lab undo',
    'kafka-lab redo',
    'kafka-lab ledger --summary --format json',
    'kafka-lab clock advance 5m',
    `kafka-console-consumer ${server} --topic t --partition 0 --from-beginning --timeout-ms 1000`,
    'kafka-dump-log --print-data-log --files /var/kafka/data-1/t-1/00000000000000000000.log',
    `kafka-log-dirs ${server} --describe --topic-list t`,
    'kafka-lab broker stop 1 2',
    'kafka-lab fault lose-disk 1 2',
    'kafka-lab broker start 1 2',
    'kafka-lab ledger --problems',
    // The producer has calculated the checksums from the original bytes.
    'kafka-lab verify',
  ])
    expect(run(command), command).toEqual({ ...run(command, 'full'), exitCode: 0 });
});

test.each([
  ['', '--record-size 1000 --command-property compression.type=gzip'],
  ['--config compression.type=gzip', '--record-size 1000'],
  ['', '--payload-monotonic'],
])('other records are stored in full: %s %s', (topicOptions, options) => {
  expect(clusterAfter(topicOptions, load(`--throughput -1 ${options}`)).storedForms()).toEqual(['blob']);
});

test.each([
  "records = '1 [1000,[16,5,0,null]]'",
  "records = '1 [2000000000,[1,0,0,null]]'",
  "records = '1 [0,[9000000000000,0,0,null]]'",
  "records = '1 [-5,[1,0,0,7]]'",
  "records = 'nonsense'",
  'producer_epoch = 9',
])('a batch with %s gets a one-line error', (damage) => {
  const { run, inFile } = clusterAfter('', load('--record-size 1000 --throughput -1'));
  inFile((db) => db.exec(`UPDATE batch SET ${damage} WHERE id = 1`));
  expect(run('kafka-lab ledger --summary')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringMatching(/^.*t-\d is damaged at offset 0.*\n$/),
  });
  expect(run('kafka-lab verify').exitCode).toBe(1);
});
