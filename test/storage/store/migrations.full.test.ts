import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import Database from 'better-sqlite3';
import { afterEach, describe, expect, test } from 'vitest';
import { openDatabase } from '../../../src/storage/store/database';
import { schemaVersion } from '../../../src/storage/store/fileLayout';
import { migrate } from '../../../src/storage/store/migrations';
import { schema } from '../../../src/storage/store/schema';
import { Sandbox } from '../../process/sandbox';
import { failed } from '../../uncheckedFailures';
import { withCausesAbove } from './oldEventText';

/**
 * Cluster files of earlier schema versions, as [version, name]. facts/NAME.db.gz is the file. facts/NAME.txt has
 * commands with the output that kafka-lab gave at that time. facts/makeVersion*.sh created both.
 */
const oldFiles = [
  [1, 'version1.kraft'],
  [1, 'version1.zookeeper'],
  [3, 'version3.kraft'],
  [3, 'version3.undone'],
  [4, 'version4.kraft'],
  [5, 'version5.kraft'],
  [5, 'version5.zookeeper'],
  [6, 'version6.kraft'],
  [6, 'version6.zookeeper'],
  [7, 'version7.kraft'],
  [7, 'version7.zookeeper'],
  [8, 'version8.kraft'],
  [8, 'version8.zookeeper'],
  [9, 'version9.kraft'],
  [9, 'version9.zookeeper'],
  [10, 'version10.kraft'],
  [10, 'version10.zookeeper'],
  [11, 'version11.kraft'],
  [11, 'version11.zookeeper'],
  [12, 'version12.kraft'],
  [12, 'version12.zookeeper'],
  [13, 'version13.kraft'],
  [13, 'version13.zookeeper'],
  [13, 'version13-1.5.0.kraft'],
  [13, 'version13-1.5.0.zookeeper'],
  [13, 'version13-1.6.0.kraft'],
  [13, 'version13-1.6.0.zookeeper'],
  [14, 'version14.kraft'],
  [14, 'version14.zookeeper'],
  [15, 'version15.kraft'],
  [15, 'version15.zookeeper'],
  [16, 'version16.kraft'],
  [16, 'version16.zookeeper'],
  [16, 'version16-1.10.0.kraft'],
  [16, 'version16-1.10.0.zookeeper'],
  [17, 'version17.kraft'],
  [17, 'version17.zookeeper'],
  [18, 'version18.kraft'],
  [18, 'version18.zookeeper'],
  [18, 'version18-1.13.0.kraft'],
  [18, 'version18-1.13.0.zookeeper'],
] as const;

/** Replaces the wording of earlier releases by today's. All values must still be the same. */
const reworded = (text: string) =>
  text
    .replaceAll(' alike, such as', ' similar events, such as')
    .replace(/(process stopped\n.*no longer registered): its session expired/g, '$1')
    .replace(/(the ISR|the leader) has it/g, '$1 got it')
    .replace(/^ {4}by /gm, '    cause: ')
    .replace('cluster: made with', 'cluster: created with')
    .replaceAll('its leaders move to other brokers', 'other brokers take over the partitions that it leads')
    .replaceAll('it can lead where it is in sync', 'it can lead partitions again')
    .replace(/because (\S+) passed/g, 'because of the periodic check ($1)')
    .replace(/: (\d+ records?) from offset (\d+) on deleted/g, ': it deletes $1, starting at offset $2')
    .replaceAll('for all it hosts', 'for all hosted partitions')
    .replace(/as controller of epoch (\d+) sends/g, 'as the controller (epoch $1), sends')
    .replaceAll('now fetch one at a time', 'now fetch step by step')
    .replaceAll('not led by the preferred replica', 'not led by the preferred leader')
    .replace(
      /It becomes the leader at (.*) without a command, because\n {4}(\S+) passed/,
      'It automatically becomes the leader at $1, because of the periodic\n    check ($2)',
    )
    .replaceAll('none lost', 'none of these lost')
    .replaceAll('leader knows ', 'leader knows LEO ')
    .replace('Each character is a record', 'Each character is one record')
    .replace(
      /\| is the high watermark that the replica knows, \. is/,
      '"|" marks the high watermark of the replica. "." marks',
    )
    .replace(/^(Took back: .*), (just now)$/gm, '$1 (it ran $2, cluster time)')
    .replace(
      /also with acks=all: (\d) in the ISR(.*) \(from the brokers\)/,
      "even with acks=all: the ISR size is $1$2 (the brokers'\n    value)",
    )
    .replaceAll('Brought back:', 'Repeated:');
/** Version 1 stored the sentences about timers, so they keep their words. Later versions store the data. */
const rewordedTimers = (text: string) =>
  text.replace(/(because |\()session of/g, '$1the session of').replaceAll(' caught up with its leaders', ' caught up');

/** In the files of version 1, the only copy of a record was lost with its disk, a second before the election. */
const correctedLoss = (text: string) =>
  text
    .replace('cause: unclean election of broker 3', 'cause: disk of broker 2 lost')
    .replace(
      /1 lost: unclean election of broker 3 .*/,
      '1 lost: disk of broker 2 lost at 2026-01-01 00:00:30,600 UTC (kafka-lab fault lose-disk 2)',
    );

const facts = join(import.meta.dirname, 'facts');
const unpacked = (name: string) => gunzipSync(readFileSync(join(facts, `${name}.db.gz`)));

/** The columns and indexes of every table. */
function layoutOf(db: Database.Database): unknown {
  const tables = db.prepare("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name").pluck().all();
  return (tables as string[]).map((name) => [
    name,
    db.pragma(`table_xinfo("${name}")`),
    db.prepare("SELECT name, sql FROM sqlite_schema WHERE type = 'index' AND tbl_name = ? ORDER BY name").all(name),
  ]);
}

describe.each(oldFiles)('a file of version %i (%s)', (version, name) => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-test-'));
  const path = join(folder, 'cluster.db');
  const sandbox = new Sandbox();
  afterEach(() => {
    rmSync(folder, { recursive: true, force: true });
    sandbox.remove();
  });

  test('gets the layout of a new file when it is opened', () => {
    writeFileSync(path, unpacked(name));
    const before = new Database(path);
    expect(before.pragma('user_version', { simple: true })).toBe(version);
    before.close();
    const fresh = new Database(':memory:');
    fresh.exec(schema);
    const db = openDatabase(path);
    expect(db.pragma('user_version', { simple: true })).toBe(schemaVersion);
    expect(layoutOf(db)).toEqual(layoutOf(fresh));
    db.close();
  });

  test('gives the same output as the release that wrote it', () => {
    sandbox.run('kafka-lab init');
    writeFileSync(sandbox.file, unpacked(name));
    const recorded = readFileSync(join(facts, `${name}.txt`), 'utf8')
      // The migration removes passwords.
      .replace('[password=x]', '[password=hidden]')
      // Before 1.5.0, the ledger called the record of an open transaction committed.
      .replace(/^(open +orders-1 .*)committed$/m, '$1waiting\n    its transaction is open')
      .split(/^\$ /m)
      .slice(1);
    for (const commandWithOutput of recorded) {
      const [command, ...lines] = withCausesAbove(commandWithOutput).trimEnd().split('\n');
      const { stdout, stderr } = sandbox.run(command!, { TZ: 'UTC' });
      // A stored command line names the temporary folder in which the file was created.
      const outputLines = stdout
        .replaceAll(sandbox.home, 'HOME')
        .replace(/\/tmp\/tmp\.\w+/g, 'HOME')
        .trimEnd()
        .split('\n');
      // The wording is stable since version 9.
      if (version >= 9) expect([command, ...outputLines]).toEqual([command, ...lines]);
      // Today `verify` has more checks, and other sentences for them. Its JSON keeps the old sentences.
      else if (command === 'kafka-lab verify') {
        const { holds, checks } = JSON.parse(sandbox.run(`${command} --format json`).stdout).data;
        const oldSentences = lines
          .filter((line) => line.startsWith('holds'))
          .map((line) => line.replace(/^holds +/, ''));
        expect(checks.map(({ says }: { says: string }) => says)).toEqual(expect.arrayContaining(oldSentences));
        expect([holds, oldSentences.length > 0]).toEqual([true, true]);
      } else {
        // In the files of version 6, the slow broker also has a cut link. Today the output names the cut link instead.
        const text =
          version === 6
            ? outputLines.join('\n').replace('in sync, link cut', 'in sync, slow    ')
            : outputLines.join('\n');
        const expected = reworded(lines.join('\n'));
        expect([command, text]).toEqual([command, version === 1 ? correctedLoss(expected) : rewordedTimers(expected)]);
      }
      expect(stderr).toBe('');
    }
  });
});

test('a command that was undone in version 3 and is redone now finds its node', () => {
  const sandbox = new Sandbox();
  try {
    sandbox.run('kafka-lab init');
    writeFileSync(sandbox.file, unpacked('version3.undone'));
    const { stdout } = failed(sandbox.shell("kafka-lab redo && kafka-lab assert 'broker 2 running'"));
    expect(stdout).toContain('broker 2 was stopped by kafka-lab broker stop 2');
  } finally {
    sandbox.remove();
  }
});

test('commands from version 7 can be undone and redone, together with the failed starts that follow them', () => {
  const sandbox = new Sandbox();
  try {
    sandbox.run('kafka-lab init');
    writeFileSync(sandbox.file, unpacked('version7.zookeeper'));
    const errorsAfter = (command: string) => {
      expect(sandbox.run(command).stderr, command).toBe('');
      return sandbox.run('kafka-lab log 1 --grep NodeExists').stdout;
    };
    expect(errorsAfter('kafka-lab redo')).toBe('');
    expect(sandbox.run('kafka-lab broker start 1 --as-duplicate')).toMatchObject({ exitCode: 1 });
    expect(errorsAfter('kafka-lab undo 2')).toBe('');
    expect(errorsAfter('kafka-lab redo 2')).toContain('Fatal error during KafkaServer startup');
    expect(sandbox.run('kafka-lab verify').stdout).not.toContain('broken');
  } finally {
    sandbox.remove();
  }
});

test('a failed migration does not change the file', () => {
  const db = new Database(':memory:');
  db.exec('CREATE TABLE kept (x); PRAGMA user_version = 1');
  const failing = {
    1: (file: Database.Database) => {
      file.exec('DROP TABLE kept');
      throw new Error('no room');
    },
  };
  expect(() => migrate(db, undefined, failing)).toThrow('no room');
  expect(db.pragma('user_version', { simple: true })).toBe(1);
  expect(db.prepare('SELECT name FROM sqlite_schema').pluck().all()).toEqual(['kept']);
});

test('a second call of migrate, as from another process, does not migrate the file again', () => {
  const db = new Database(':memory:');
  db.exec('PRAGMA user_version = 1');
  let runs = 0;
  const counting = { 1: () => void runs++ };
  migrate(db, undefined, counting);
  migrate(db, undefined, counting);
  expect(runs).toBe(1);
});
