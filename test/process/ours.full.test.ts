import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { expectRefusal } from './refusal';
import { canRunWithoutRights, isRoot, projectFolder, Sandbox } from './sandbox';
import { shellWriterId } from './writerId';

// Tests which files kafka-lab may delete or replace, and which users' clusters it agrees to use.
// `sandbox.home` is KAFKA_LAB_HOME, and `sandbox.file` is the cluster.db in it. Commands run in `sandbox.folder`.

const list = 'kafka-topics --bootstrap-server localhost:9092 --list';
const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

describe('kafka-lab destroy', () => {
  test('deletes the cluster and no other files', () => {
    mkdirSync(join(sandbox.home, 'path'), { recursive: true });
    writeFileSync(join(sandbox.home, 'path', 'thesis.txt'), 'hi');
    writeFileSync(join(sandbox.home, 'notes.txt'), 'hi');
    sandbox.run('kafka-lab init');
    const answer = sandbox.run('kafka-lab destroy --yes');
    expect(answer.exitCode).toBe(0);
    expect(readdirSync(sandbox.home, { recursive: true }).sort()).toEqual(['notes.txt', 'path', 'path/thesis.txt']);
  });

  test('deletes the links to this installation that `kafka-lab env` creates, and no other links', () => {
    sandbox.run('kafka-lab init');
    const folder = join(sandbox.home, 'path');
    const launcher = join(projectFolder, 'bin', 'kafka-lab.cjs');
    mkdirSync(folder);
    symlinkSync(launcher, join(folder, 'kafka-topics'));
    symlinkSync(launcher, join(folder, 'kafka-topics.sh'));
    symlinkSync(launcher, join(folder, 'mine'));
    symlinkSync('/elsewhere/kafka-lab.cjs', join(folder, 'kafka-lab'));
    writeFileSync(join(folder, 'kafka-configs'), '#!/bin/sh\n');
    expect(sandbox.run('kafka-lab destroy --yes').exitCode).toBe(0);
    expect(readdirSync(folder).sort()).toEqual(['kafka-configs', 'kafka-lab', 'mine']);
  });

  test('deletes a folder that init created', () => {
    const inFolder = (line: string) => sandbox.shell(`unset KAFKA_LAB_HOME; ${line}`);
    expect(inFolder('kafka-lab init && kafka-lab destroy --yes').exitCode).toBe(0);
    expect(existsSync(join(sandbox.folder, '.kafka-lab'))).toBe(false);
  });

  test('keeps a folder that existed before', () => {
    mkdirSync(sandbox.home, { mode: 0o700 });
    sandbox.run('kafka-lab init');
    sandbox.run('kafka-lab destroy --yes');
    expect(readdirSync(sandbox.home)).toEqual([]);
  });
});

describe('a file that has the name of a cluster but is not one', () => {
  const createOtherFile: Readonly<Record<string, () => void>> = {
    'a text': () => writeFileSync(sandbox.file, 'dear diary, '.repeat(1000)),
    'an empty file': () => writeFileSync(sandbox.file, ''),
    'a link to a cluster': () => {
      sandbox.run('kafka-lab init', { KAFKA_LAB_HOME: join(sandbox.folder, 'other') });
      symlinkSync(join(sandbox.folder, 'other', 'cluster.db'), sandbox.file);
    },
    "another program's database": () => {
      const db = new Database(sandbox.file);
      db.exec('CREATE TABLE letter (text); INSERT INTO letter VALUES (1); PRAGMA user_version = 1');
      db.close();
    },
  };
  test.each(Object.keys(createOtherFile))('is neither replaced nor deleted: %s', (what) => {
    mkdirSync(sandbox.home);
    createOtherFile[what]!();
    const before = readFileSync(sandbox.file);
    for (const command of ['kafka-lab destroy --yes', 'kafka-lab init --force', 'kafka-lab init'])
      expectRefusal(
        sandbox.run(command),
        what === 'a link to a cluster' ? /link|already/ : /not a cluster.*[Mm]ove it/,
      );
    expect(readFileSync(sandbox.file).equals(before)).toBe(true);
    expect(readdirSync(sandbox.home)).toEqual(['cluster.db']);
  });

  test.each(['cluster.db-wal', 'cluster.db-journal', 'cluster.db-shm'])(
    'is not deleted if it has the name of a journal: %s',
    (name) => {
      mkdirSync(sandbox.home);
      writeFileSync(join(sandbox.home, name), 'dear diary');
      expectRefusal(sandbox.run('kafka-lab init'), new RegExp(`${name} .*[Mm]ove it`));
      expect(readdirSync(sandbox.home)).toEqual([name]);
      expect(readFileSync(join(sandbox.home, name), 'utf8')).toBe('dear diary');
    },
  );
});

describe('a damaged cluster', () => {
  test.each(['kafka-lab destroy --yes', 'kafka-lab init --force'])('can be deleted or replaced: %s', (command) => {
    sandbox.run('kafka-lab init');
    writeFileSync(sandbox.file, readFileSync(sandbox.file).subarray(0, 5000));
    expectRefusal(sandbox.run(list), /damaged/);
    expect(sandbox.run(command).exitCode).toBe(0);
  });
});

describe('a cluster in a folder above', () => {
  const inSubfolder = (line: string) => sandbox.runIn('sub', line);
  const inParentFolder = (line: string) => sandbox.runIn('.', line);

  test.each(['kafka-lab init', 'kafka-lab init --force'])('stays if %s makes another one below it', (command) => {
    inParentFolder('kafka-lab init --seed 1');
    inParentFolder(`${create} kept`);
    expect(inSubfolder(command).exitCode).toBe(0);
    expect(inSubfolder(list).stdout).not.toContain('kept');
    expect(inParentFolder(list).stdout).toBe('kept\n');
  });

  test('is not deleted', () => {
    inParentFolder('kafka-lab init --seed 1');
    inParentFolder(`${create} kept`);
    expectRefusal(
      inSubfolder('kafka-lab destroy --yes'),
      /parent folder.*\.kafka-lab\/cluster\.db\. Remove it from there/,
    );
    expect(inParentFolder(list).stdout).toBe('kept\n');
    expect(inParentFolder('kafka-lab destroy --yes').exitCode).toBe(0);
  });

  test('is found even if a folder in between has a file named .kafka-lab', () => {
    inParentFolder('kafka-lab init --seed 1');
    expect(
      sandbox.shell('unset KAFKA_LAB_HOME; mkdir -p one/two; touch one/.kafka-lab; cd one/two; kafka-lab status')
        .exitCode,
    ).toBe(0);
  });

  test('does not prevent a new one', () => {
    inParentFolder('kafka-lab init --seed 1 --brokers 4');
    inParentFolder(`${create} kept`);
    expect(sandbox.runIn('sub', 'kafka-lab init --seed 1', { KAFKA_LAB_HOME: '.kafka-lab' }).exitCode).toBe(0);
    expect(inSubfolder(list).stdout).toBe('\n');
    expect(inSubfolder('kafka-lab init --force').exitCode).toBe(0);
    expect(inParentFolder(list).stdout).toBe('kept\n');
  });
});

describe('a folder that other users can write to', () => {
  test.each([list, 'kafka-lab status', 'kafka-lab init --force', 'kafka-lab destroy --yes'])(
    'is refused: %s',
    (command) => {
      sandbox.run('kafka-lab init');
      chmodSync(sandbox.home, 0o777);
      expectRefusal(sandbox.run(command), /other users can write to it.*chmod go-w.*KAFKA_LAB_TRUST=/);
      chmodSync(sandbox.home, 0o755);
      chmodSync(sandbox.file, 0o666);
      expectRefusal(sandbox.run(command), /cluster\.db is not used, because other users can write to it/);
      expect(sandbox.run(command, { KAFKA_LAB_TRUST: sandbox.home }).exitCode).toBe(0);
    },
  );

  test('is never created by init, with any umask', () => {
    for (const umask of ['000', '002', '077']) {
      expect(sandbox.shell(`umask ${umask}; kafka-lab init && kafka-lab status && ${create} a`).stderr).toBe('');
      expect(statSync(sandbox.home).mode & 0o022).toBe(0);
      expect(statSync(sandbox.file).mode & 0o022).toBe(0);
      rmSync(sandbox.home, { recursive: true });
    }
  });

  test("can be above the cluster's folder, such as /tmp", () => {
    chmodSync(sandbox.folder, 0o1777);
    expect(sandbox.shell(`unset KAFKA_LAB_HOME; kafka-lab init && ${list}`).exitCode).toBe(0);
  });
});

// `changeOwner(uid)` makes that user the owner of all files in the sandbox. `runWithoutRights` and `asNobody` run a
// command as the user nobody. `runWithoutRights` first makes that user the owner.
describe.runIf(isRoot && canRunWithoutRights())("another user's cluster", () => {
  const stranger = 4321;
  const defaultHome = () => join(sandbox.folder, '.kafka-lab');

  test('is refused everywhere until the user trusts it', () => {
    sandbox.run('kafka-lab init');
    sandbox.changeOwner(stranger);
    for (const command of [list, 'kafka-lab status', 'kafka-lab init --force', 'kafka-lab destroy --yes'])
      expectRefusal(sandbox.run(command), /belongs to another user \(uid 4321\).*export KAFKA_LAB_TRUST='.*home'$/);
    expect(sandbox.run(list, { KAFKA_LAB_TRUST: `/x:${sandbox.home}` }).exitCode).toBe(0);
    expect(sandbox.run(list, { SUDO_UID: String(stranger) }).exitCode).toBe(0);
  });

  test("is refused to a normal user, but root's is accepted", () => {
    sandbox.run('kafka-lab init');
    expect(sandbox.runWithoutRights('kafka-lab status').exitCode).toBe(0);
    sandbox.changeOwner(0);
    chmodSync(sandbox.folder, 0o755);
    expectRefusal(sandbox.asNobody('kafka-lab status'), /may not be written/);
    sandbox.changeOwner(stranger);
    expectRefusal(sandbox.asNobody('kafka-lab status'), /belongs to another user/);
  });

  test('cannot be loaded through a journal beside our own cluster', () => {
    mkdirSync(sandbox.home);
    chmodSync(sandbox.home, 0o1777);
    sandbox.run('kafka-lab init');
    writeFileSync(`${sandbox.file}-wal`, '');
    chownSync(`${sandbox.file}-wal`, stranger, stranger);
    expectRefusal(sandbox.run(list), /cluster\.db-wal belongs to another user/);
  });

  test("cannot be loaded through a link in another user's folder", () => {
    const other = join(sandbox.folder, 'other');
    sandbox.run('kafka-lab init', { KAFKA_LAB_HOME: other });
    mkdirSync(sandbox.home);
    symlinkSync(join(other, 'cluster.db'), sandbox.file);
    expect(sandbox.run(list).exitCode).toBe(0);
    chownSync(other, stranger, stranger);
    expectRefusal(sandbox.run(list), /other belongs to another user/);
  });

  test('in a folder above does not prevent a user from creating a new cluster', () => {
    sandbox.runIn('.', 'kafka-lab init');
    mkdirSync(join(sandbox.folder, 'mine'));
    sandbox.changeOwner(stranger);
    const inMine = (line: string) => sandbox.runIn('mine', line);
    expectRefusal(inMine(list), /another user/);
    const before = readFileSync(join(defaultHome(), 'cluster.db'));
    expect(inMine('kafka-lab init').exitCode).toBe(0);
    expect(inMine(list).exitCode).toBe(0);
    expect(readFileSync(join(defaultHome(), 'cluster.db')).equals(before)).toBe(true);
  });
});

describe('files of a killed init', () => {
  test.each(['kafka-lab init', 'kafka-lab init --force', 'kafka-lab destroy --yes'])(
    'are deleted by the next command: %s',
    (command) => {
      if (command !== 'kafka-lab init') sandbox.run('kafka-lab init');
      else mkdirSync(sandbox.home);
      // init first writes a temporary file .new-PID. No process has this id, because it is above Linux's limit.
      const leftover = join(sandbox.home, '.new-99999999');
      writeFileSync(leftover, '');
      writeFileSync(join(sandbox.home, '.new-1234x'), '');
      writeFileSync(join(sandbox.home, '.new-88888888'), 'dear diary, '.repeat(100));
      expect(sandbox.run(command).exitCode).toBe(0);
      const names = readdirSync(sandbox.home).filter((name) => name !== 'cluster.db');
      expect(names.sort()).toEqual(['.new-1234x', '.new-88888888']);
    },
  );

  test("do not include a user's file that has the name of init's temporary file", () => {
    const answer = sandbox.shell(`mkdir home; echo hi > home/.new-${shellWriterId()}; exec kafka-lab init`);
    expectRefusal(answer, /\.new-\w+ already exists\. Move it away/);
    const [name] = readdirSync(sandbox.home);
    expect(readFileSync(join(sandbox.home, name!), 'utf8')).toBe('hi\n');
  });

  test('can be in rollback-journal mode, and the write-ahead log is enabled again', () => {
    sandbox.run('kafka-lab init --seed 1');
    const db = new Database(sandbox.file);
    db.pragma('journal_mode = DELETE');
    db.close();
    expect(sandbox.run(`${create} a`).exitCode).toBe(0);
    // Bytes 18 and 19 of SQLite's header are 2 if the file uses the write-ahead log.
    expect(readFileSync(sandbox.file).subarray(18, 20)).toEqual(Buffer.from([2, 2]));
    expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
  });

  test('can be a journal without a cluster, which the next cluster ignores', () => {
    sandbox.run('kafka-lab init --seed 1');
    const db = new Database(sandbox.file);
    db.exec('CREATE TABLE left_over (a)');
    const journal = readFileSync(`${sandbox.file}-wal`);
    db.close();
    sandbox.run('kafka-lab destroy --yes');
    mkdirSync(sandbox.home, { recursive: true });
    writeFileSync(`${sandbox.file}-wal`, journal);
    expect(sandbox.run('kafka-lab init').exitCode).toBe(0);
    expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
    expect(readdirSync(sandbox.home)).toEqual(['cluster.db']);
  });
});

test('a cluster that another process uses is neither replaced nor deleted', async () => {
  sandbox.run('kafka-lab init --seed 1');
  const db = new Database(sandbox.file);
  db.exec('BEGIN; SELECT * FROM meta');
  const waitFile = join(sandbox.folder, 'waits');
  const preload = `--require "${join(import.meta.dirname, 'notesWait.cjs')}"`;
  const force = sandbox.start('kafka-lab init --force', '', { NODE_OPTIONS: preload, WAIT_FILE: waitFile });
  await expect.poll(() => existsSync(waitFile) || force.child.exitCode !== null).toBe(true);
  expect(force.child.exitCode).toBeNull();
  expect(db.prepare('SELECT count(*) AS n FROM topic').get()).toEqual({ n: 0 });
  db.exec('COMMIT');
  db.close();
  expect((await force.answer).exitCode).toBe(0);
  expect(readdirSync(sandbox.home)).toEqual(['cluster.db']);
});
