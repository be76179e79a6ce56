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

/**
 * Cluster files of earlier schema versions, as [version, name]. facts/NAME.db.gz is the file. facts/NAME.txt has
 * commands with their output, and facts/makeVersion*.sh created both. The sentences of `kafka-lab` may improve, so
 * its commands have JSON. Up to `18-1.13.0` that JSON is from 1.13.0, which showed the values of the earlier releases.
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
  [19, 'version19.kraft'],
  [19, 'version19.zookeeper'],
  [20, 'version20.kraft'],
  [20, 'version20.zookeeper'],
  [20, 'version20-4.0.0.kraft'],
  [20, 'version20-4.0.0.zookeeper'],
] as const;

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

/** The `status` of version 1 listed the troubled partitions of a topic first. */
function inPresentOrder<Output extends { kind: string; data: { partitions: { partition: number }[] } }>(
  output: Output,
) {
  if (output.kind === 'status') output.data.partitions.sort((a, b) => a.partition - b.partition);
  return output;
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
    const recorded = readFileSync(join(facts, `${name}.txt`), 'utf8').split(/^\$ /m);
    for (const commandWithOutput of recorded.slice(1)) {
      const [command = '', ...lines] = commandWithOutput.trimEnd().split('\n');
      const { stdout, stderr } = sandbox.run(command, { TZ: 'UTC' });
      // A stored command line names the temporary folder in which the file was created.
      const printed = stdout.replaceAll(sandbox.home, 'HOME').replace(/\/tmp\/tmp\.\w+/g, 'HOME');
      if (command.endsWith('--format json'))
        expect(JSON.parse(printed), command).toMatchObject(inPresentOrder(JSON.parse(lines.join(''))));
      else expect(printed.trimEnd(), command).toBe(lines.join('\n'));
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
